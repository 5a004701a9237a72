package conformance_test

import (
	"bufio"
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// transportAssertions cover TLS.
var transportAssertions = map[string]assertion{
	"SEC_TLS_1_1":                   {check: checkHandshake},
	"SEC_CERTS_CONFORM_X509V3":      {check: checkHandshake},
	"SEC_DEFAULT_CERT_REPLACE":      {check: checkCertificateReplaceable},
	"SEC_BASIC_AUTH_OVER_HTTPS":     {check: checkPlainHTTPFails},
	"SEC_SESSION_CREATE_HTTPS_ONLY": {check: checkPlainHTTPFails},
}

func (s *testEnv) address() string { return strings.TrimPrefix(s.URL, "https://") }

func checkHandshake(t *testing.T, s *testEnv) {
	config := s.Client().Transport.(*http.Transport).TLSClientConfig.Clone()
	config.ServerName = "example.com" // a name of the test server's certificate
	dialer := tls.Dialer{Config: config}
	plain, err := dialer.DialContext(t.Context(), "tcp", s.address())
	require.NoError(t, err)
	defer func() { _ = plain.Close() }()
	state := plain.(*tls.Conn).ConnectionState()
	require.Equal(t, 3, state.PeerCertificates[0].Version)
	dialer.Config.MinVersion, dialer.Config.MaxVersion = tls.VersionTLS10, tls.VersionTLS11
	_, err = dialer.DialContext(t.Context(), "tcp", s.address())
	require.ErrorContains(t, err, "protocol version not supported")
}

func checkCertificateReplaceable(t *testing.T, s *testEnv) {
	https, _ := s.get(t, networkProtocolURI).Body["HTTPS"].(map[string]any)
	require.NotEmpty(t, https)
	collection, _ := https["Certificates"].(map[string]any)
	require.Len(t, s.get(t, collection["@odata.id"].(string)).Body["Members"], 1)
	actions, _ := s.get(t, "/redfish/v1/CertificateService").Body["Actions"].(map[string]any)
	require.Contains(t, actions, "#CertificateService.ReplaceCertificate")
}

func checkPlainHTTPFails(t *testing.T, s *testEnv) {
	for _, request := range []string{"GET " + sessionsURI, "POST " + sessionsURI} {
		c, err := new(net.Dialer).DialContext(t.Context(), "tcp", s.address())
		require.NoError(t, err)
		_, err = fmt.Fprintf(c, "%s HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n", request)
		require.NoError(t, err)
		got, err := http.ReadResponse(bufio.NewReader(c), nil)
		require.NoError(t, err)
		require.NoError(t, got.Body.Close())
		require.Equal(t, http.StatusBadRequest, got.StatusCode)
		require.NoError(t, c.Close())
	}
}
