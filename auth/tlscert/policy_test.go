package tlscert

import (
	"crypto/tls"
	"crypto/x509"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	ecdsa128 = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"
	ecdsa256 = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"
	rsa128   = "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"
)

func TestSettingsReachTheConfiguration(t *testing.T) {
	tests := map[string]struct {
		version     string
		suites      []string
		wantVersion uint16
		wantSuites  []uint16
	}{
		"defaults":      {wantVersion: tls.VersionTLS12},
		"an empty list": {version: "1.2", suites: []string{}, wantVersion: tls.VersionTLS12},
		"only 1.3":      {version: "1.3", wantVersion: tls.VersionTLS13},
		"two suites": {
			suites: []string{ecdsa256, rsa128}, wantVersion: tls.VersionTLS12,
			wantSuites: []uint16{tls.TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384, tls.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256},
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			policy, err := ParsePolicy(test.version, test.suites)
			require.NoError(t, err)
			config := &tls.Config{}
			policy.Apply(config)
			require.Equal(t, test.wantVersion, config.MinVersion)
			require.Equal(t, test.wantSuites, config.CipherSuites)
		})
	}
}

func TestUnusableSettingsAreRefused(t *testing.T) {
	tests := map[string]struct {
		version string
		suites  []string
		want    string
	}{
		"an old version":     {"1.1", nil, `must be 1.2 or 1.3, not "1.1"`},
		"an OpenSSL name":    {"", []string{"ECDHE-RSA-AES128-GCM-SHA256"}, `unknown name "ECDHE-RSA-AES128-GCM-SHA256"; use IANA names`},
		"an empty name":      {"", []string{ecdsa128, ""}, `unknown name ""`},
		"an insecure suite":  {"", []string{ecdsa128, "TLS_RSA_WITH_RC4_128_SHA"}, "TLS_RSA_WITH_RC4_128_SHA, which is insecure"},
		"a suite of TLS 1.3": {"", []string{ecdsa128, "TLS_AES_128_GCM_SHA256"}, "the cipher suites of TLS 1.3 cannot be configured"},
		"suites with 1.3":    {"1.3", []string{ecdsa128}, "has no effect"},
		"nothing for HTTP/2": {"", []string{ecdsa256}, "which HTTP/2 requires"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			_, err := ParsePolicy(test.version, test.suites)
			require.ErrorContains(t, err, test.want)
		})
	}
}

func TestSuitesMustFitTheKey(t *testing.T) {
	policy, err := ParsePolicy("", []string{ecdsa256, rsa128})
	require.NoError(t, err)
	require.NoError(t, policy.CheckKey(x509.RSA))
	require.EqualError(t, policy.CheckKey(x509.ECDSA), "must include "+ecdsa128+" for a certificate with an ECDSA key")
	require.NoError(t, Policy{}.CheckKey(x509.ECDSA))
}
