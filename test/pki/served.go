package pki

import (
	"crypto/tls"
	"testing"

	"github.com/stretchr/testify/require"
)

// Served returns the PEM certificate that the server at HOST:PORT presents.
func Served(t testing.TB, address string) []byte {
	t.Helper()
	dialer := tls.Dialer{Config: &tls.Config{InsecureSkipVerify: true}}
	conn, err := dialer.DialContext(t.Context(), "tcp", address)
	require.NoError(t, err)
	defer func() { _ = conn.Close() }()
	return encode("CERTIFICATE", conn.(*tls.Conn).ConnectionState().PeerCertificates[0].Raw)
}
