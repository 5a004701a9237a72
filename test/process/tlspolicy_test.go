package process

import (
	"crypto/tls"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/console"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
)

const (
	aes128   = tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
	aes256   = tls.TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384
	chacha20 = tls.TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256
)

// acceptsSuite reports whether a TLS 1.2 handshake succeeds.
func acceptsSuite(t *testing.T, s harness.Server, suite uint16) bool {
	t.Helper()
	dialer := tls.Dialer{Config: &tls.Config{InsecureSkipVerify: true, MaxVersion: tls.VersionTLS12, CipherSuites: []uint16{suite}}}
	conn, err := dialer.DialContext(t.Context(), "tcp", strings.TrimPrefix(s.URL, "https://"))
	if err != nil {
		require.ErrorContains(t, err, "remote error: tls:")
		return false
	}
	require.NoError(t, conn.Close())
	return true
}

func TestTLSVersionAndSuitesFollowTheConfiguration(t *testing.T) {
	t.Parallel()
	caFile := harness.File(t, string(pki.NewAuthority(t).PEM()))
	suites := fmt.Sprintf("cipher_suites: [%s, %s]", tls.CipherSuiteName(aes128), tls.CipherSuiteName(chacha20))
	tests := map[string]struct {
		keys     string
		accepted map[uint16]bool
	}{
		"only 1.3": {"min_version: 1.3", map[uint16]bool{aes128: false}},
		// With client CAs, each handshake has its own copy of the configuration.
		"two suites": {suites + ", client_auth: optional, client_ca_file: " + caFile, map[uint16]bool{aes128: true, chacha20: true, aes256: false}},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			s := startCluster(t, configYAML("password-A")+"server: {tls: {"+test.keys+"}}").serve(t)
			operator(s).Get(t, "/Systems")
			for suite, accepted := range test.accepted {
				require.Equal(t, accepted, acceptsSuite(t, s, suite), tls.CipherSuiteName(suite))
			}
		})
	}
}

func TestUnusableTLSSettingsStopTheStart(t *testing.T) {
	t.Parallel()
	serve := func(suite string) []string {
		c := startCluster(t, configYAML("password-A")+"server: {tls: {cipher_suites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, "+suite+"]}}")
		return c.serveArgs(t)
	}
	tests := map[string]struct {
		godebug string
		args    []string
		want    string
	}{
		"no suite for the key": {"", serve(tls.CipherSuiteName(aes256)), "server.tls: cipher_suites must include " + tls.CipherSuiteName(aes128)},
		"unapproved suite":     {"fips140=on", serve(tls.CipherSuiteName(chacha20)), "which is not approved in FIPS mode"},
		"strict FIPS mode":     {"fips140=only", []string{"version"}, "use fips140=on"},
		"controller's version": {"", []string{"controller", "--tls-min-version", "1.1"}, `--tls-min-version must be 1.2 or 1.3, not "1.1"`},
		"controller's suites":  {"", []string{"controller", "--tls-cipher-suites", "a,b"}, `--tls-cipher-suites has the unknown name "a"`},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			p := harness.Product(t).Start(t, []string{"GODEBUG=" + test.godebug}, test.args...)
			require.NotZero(t, p.Exit(t))
			require.Contains(t, p.Log.String(), test.want)
		})
	}
}

// The server generates its certificate, and reaches the simulated API server over TLS.
func TestServerWorksInFIPSMode(t *testing.T) {
	t.Parallel()
	const system = "cp1.node-1"
	s := startCluster(t, configYAML("password-A")+"console: {enabled: true}").serve(t, "GODEBUG=fips140=on")
	waitForOutput(t, s.Log, `"fips":true`)
	require.True(t, acceptsSuite(t, s, aes128))
	require.False(t, acceptsSuite(t, s, chacha20))
	require.False(t, acceptsSuite(t, s, tls.TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA))
	require.Equal(t, http.StatusUnauthorized, login(s, "operator1", "wrong").Do(t, "GET /Systems/"+system, nil).Status)
	operator(s).Get(t, "/Systems/"+system)

	opened := s.Must(t, "POST /redfish/v1/SessionService/Sessions", harness.Raw(`{"UserName":"operator1","Password":"password-A"}`))
	serial, status := console.Dial(t, s.URL, system, redfish.SerialConsole, http.Header{"X-Auth-Token": opened.Header["X-Auth-Token"]})
	require.Equal(t, http.StatusSwitchingProtocols, status)
	reset := operator(s).Do(t, "POST /Systems/"+system+"/Actions/ComputerSystem.Reset", harness.Raw(`{"ResetType":"On"}`))
	require.Equal(t, http.StatusNoContent, reset.Status)
	console.ReadUntil(t, serial, "firmware")
}
