package e2e

import (
	"crypto/tls"
	"fmt"
	"net/http"
	"net/url"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
)

const (
	aes128   = tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
	aes256   = tls.TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384
	chacha20 = tls.TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256
)

// simulatorFlags starts a simulated cluster, and returns the flags of serve for it. The configuration ends with more.
func simulatorFlags(t *testing.T, more string) []string {
	t.Helper()
	_, kubeconfig := startOddCluster(t)
	file := filepath.Join(t.TempDir(), "config.yaml")
	writeFile(t, file, configYAML("password-A")+more+"\n")
	return []string{"--config", file, "--kubeconfig", kubeconfig}
}

// acceptsSuite reports whether a TLS 1.2 handshake succeeds.
func (e Endpoint) acceptsSuite(t *testing.T, suite uint16) bool {
	t.Helper()
	dialer := tls.Dialer{Config: &tls.Config{InsecureSkipVerify: true, MaxVersion: tls.VersionTLS12, CipherSuites: []uint16{suite}}}
	conn, err := dialer.DialContext(t.Context(), "tcp", strings.TrimPrefix(e.URL, "https://"))
	if err != nil {
		require.ErrorContains(t, err, "remote error: tls:")
		return false
	}
	require.NoError(t, conn.Close())
	return true
}

func TestTLSVersionAndSuitesFollowTheConfiguration(t *testing.T) {
	t.Parallel()
	caFile := filepath.Join(t.TempDir(), "ca.crt")
	writeFile(t, caFile, string(pki.NewAuthority(t).PEM()))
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
			_, e := Serving(t, nil, simulatorFlags(t, "server: {tls: {"+test.keys+"}}")...)
			require.Equal(t, http.StatusOK, e.Status(t, "/Systems", Operator, "password-A"))
			for suite, accepted := range test.accepted {
				require.Equal(t, accepted, e.acceptsSuite(t, suite), tls.CipherSuiteName(suite))
			}
		})
	}
}

func TestUnusableTLSSettingsStopTheStart(t *testing.T) {
	t.Parallel()
	serve := func(suite string) []string {
		flags := simulatorFlags(t, "server: {tls: {cipher_suites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, "+suite+"]}}")
		return append([]string{"serve", "--listen", FreeAddress(t), "--metrics-listen", FreeAddress(t)}, flags...)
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
			p := Run(t, []string{"GODEBUG=" + test.godebug}, test.args...)
			require.NotZero(t, p.Exit(t))
			require.Contains(t, p.Log.String(), test.want)
		})
	}
}

// The server generates its certificate, and reaches the simulated API server over TLS.
func TestServerWorksInFIPSMode(t *testing.T) {
	t.Parallel()
	const system = "cp1.node-1"
	p, e := Serving(t, []string{"GODEBUG=fips140=on"}, simulatorFlags(t, "console: {enabled: true}")...)
	eventually(t, "the log shows the mode", func() bool { return strings.Contains(p.Log.String(), `"fips":true`) })
	require.True(t, e.acceptsSuite(t, aes128))
	require.False(t, e.acceptsSuite(t, chacha20))
	require.False(t, e.acceptsSuite(t, tls.TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA))
	require.Equal(t, http.StatusUnauthorized, e.Status(t, "/Systems/"+system, Operator, "wrong"))
	require.Equal(t, http.StatusOK, e.Status(t, "/Systems/"+system, Operator, "password-A"))

	body := strings.NewReader(`{"UserName":"operator1","Password":"password-A"}`)
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, e.URL+"/redfish/v1/SessionService/Sessions", body)
	require.NoError(t, err)
	r.Header.Set("Content-Type", "application/json")
	opened, err := insecureClient.Do(r)
	require.NoError(t, err)
	require.NoError(t, opened.Body.Close())
	serial, status := dialConsole(t, e.URL, system, redfish.SerialConsole, http.Header{"X-Auth-Token": opened.Header["X-Auth-Token"]})
	require.Equal(t, http.StatusSwitchingProtocols, status)
	status, _ = e.Do(t, url.UserPassword("operator1", "password-A"), "POST /Systems/"+system+"/Actions/ComputerSystem.Reset", `{"ResetType":"On"}`)
	require.Equal(t, http.StatusNoContent, status)
	readUntil(t, serial, "firmware")
}
