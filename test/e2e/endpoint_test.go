package e2e

import (
	"bytes"
	"crypto/tls"
	"io"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// insecureClient skips certificate verification, like most BMC clients.
var insecureClient = &http.Client{Timeout: waitTimeout, Transport: &http.Transport{
	TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, DisableKeepAlives: true,
}}

func (e Endpoint) waitReady(t testing.TB) {
	t.Helper()
	poll.Until(t, func() bool { status, _ := e.get(t, e.Metrics+"/readyz", "", ""); return status == http.StatusOK },
		waitTimeout, 20*time.Millisecond, "the program does not become ready")
}

// get sends a GET with Basic authentication. The status is 0 if there is no response.
func (e Endpoint) get(t testing.TB, url string, user auth.UserName, password string) (int, string) {
	t.Helper()
	return e.do(t, http.MethodGet, url, user, password, "")
}

func (e Endpoint) do(t testing.TB, method, url string, user auth.UserName, password, body string) (int, string) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), method, url, bytes.NewBufferString(body))
	require.NoError(t, err)
	if user != "" {
		r.SetBasicAuth(string(user), password)
	}
	r.Header.Set("Content-Type", "application/json")
	response, err := insecureClient.Do(r)
	if err != nil {
		return 0, err.Error()
	}
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	return response.StatusCode, string(text)
}
