package guard

import (
	"crypto/tls"
	"net"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/util/cert"
)

func TestListenerFollowsTheTLSOptions(t *testing.T) {
	chain, key, err := cert.GenerateSelfSignedCertKey("guard.test", nil, nil)
	require.NoError(t, err)
	pair, err := tls.X509KeyPair(chain, key)
	require.NoError(t, err)
	roots, err := cert.NewPoolFromBytes(chain)
	require.NoError(t, err)
	onlyECDSA := &tls.Config{CipherSuites: []uint16{tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256}}
	tests := map[string]struct {
		options  *tls.Config
		client   uint16
		accepted bool
	}{
		"1.2 by default":                  {nil, tls.VersionTLS12, true},
		"1.2 below the minimum":           {&tls.Config{MinVersion: tls.VersionTLS13}, tls.VersionTLS12, false},
		"1.2 without a suite for the key": {onlyECDSA, tls.VersionTLS12, false},
		"1.3 whatever the suites":         {onlyECDSA, tls.VersionTLS13, true},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			s := &server{Options: Options{TLS: test.options}, certificate: &certificate{}}
			s.certificate.serving.Store(&pair)
			near, far := net.Pipe()
			defer func() { _ = near.Close() }()
			go func() { _ = tls.Server(far, s.tlsConfig()).HandshakeContext(t.Context()) }()
			err := tls.Client(near, &tls.Config{RootCAs: roots, ServerName: "guard.test", MaxVersion: test.client}).HandshakeContext(t.Context())
			require.Equal(t, test.accepted, err == nil, "%v", err)
		})
	}
}
