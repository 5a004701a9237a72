package e2e

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// adminConfigYAML adds a service administrator to configYAML.
func adminConfigYAML(extra string) string {
	return configYAML("password-A") + "    - {username: admin, password: password-A, chassis: ['*']}\n" + extra
}

func (e Endpoint) resetManager(t *testing.T) {
	t.Helper()
	status, text := e.do(t, http.MethodPost, e.URL+"/redfish/v1/Managers/cp1.node-0/Actions/Manager.Reset", "admin", "password-A", `{"ResetType":"GracefulRestart"}`)
	require.Equal(t, http.StatusNoContent, status, text)
}

// The restart also reloads the configuration, unless it is invalid.
func TestManagerRestartKeepsRequestsSessionsAndCertificate(t *testing.T) {
	t.Parallel()
	server, kubeconfig := startOddCluster(t)
	path := filepath.Join(t.TempDir(), "config.yaml")
	writeFile(t, path, adminConfigYAML(""))
	p, e := Serving(t, nil, "--config", path, "--kubeconfig", kubeconfig)
	status, text := e.do(t, http.MethodPost, e.URL+sessionsURI, "", "", `{"UserName":"operator1","Password":"password-A"}`)
	require.Equal(t, http.StatusCreated, status, text)
	var session struct {
		ID string `json:"@odata.id"`
	}
	require.NoError(t, json.Unmarshal([]byte(text), &session))
	certificate := func() (body struct{ Fingerprint, CertificateString string }) {
		_, text := e.get(t, e.URL+certificatesURI+"/1", "operator1", "password-A")
		require.NoError(t, json.Unmarshal([]byte(text), &body))
		return body
	}
	before := certificate()

	allow, result := e.slowReset(t, server)
	writeFile(t, path, strings.Replace(adminConfigYAML(""), "enhanced", "legacy", 1))
	e.resetManager(t)
	allow()
	require.Equal(t, http.StatusNoContent, <-result, "an in-flight request completes")
	restarted := func(times int) func() bool {
		return func() bool { return strings.Count(p.Log.String(), `"msg":"serving"`) == times }
	}
	poll.Until(t, restarted(2), waitTimeout, 10*time.Millisecond)
	e.waitReady(t)
	require.Equal(t, before, certificate())
	_, text = e.get(t, e.URL+"/redfish/v1/Managers", "operator1", "password-A")
	require.Contains(t, text, "/Managers/node-0", "a key that requires a restart takes effect")
	status, text = e.get(t, e.URL+session.ID, "operator1", "password-A")
	require.Equal(t, http.StatusOK, status, text)

	writeFile(t, path, "chassis: [")
	e.resetManager(t)
	poll.Until(t, restarted(3), waitTimeout, 10*time.Millisecond)
	e.waitReady(t)
	require.Contains(t, p.Log.String(), "failed to reload configuration")
	require.Equal(t, http.StatusOK, e.Status(t, "/Systems/cp1.node-1", "operator1", "password-A"))
	require.Equal(t, 0, p.Terminate(t))
}

func (e Endpoint) goroutines(t *testing.T) int {
	t.Helper()
	_, text := e.get(t, e.Metrics+"/metrics", "", "")
	_, rest, found := strings.Cut(text, "\ngo_goroutines ")
	require.True(t, found)
	count, _, _ := strings.Cut(rest, "\n")
	number, err := strconv.Atoi(count)
	require.NoError(t, err)
	return number
}

// The simulated VMs and the admin password are unchanged.
func TestTheSimulationSurvivesAManagerRestart(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "password")
	writeFile(t, file, "password-A\n")
	p, e := Serving(t, nil, "--simulate", "--admin-password-file", file)
	status, text := e.do(t, http.MethodPost, e.URL+"/redfish/v1/Systems/cp1.node-1/Actions/ComputerSystem.Reset", "admin", "password-A", `{"ResetType":"On"}`)
	require.Less(t, status, 300, text)
	e.resetManager(t)
	poll.Until(t, func() bool { return strings.Count(p.Log.String(), `"msg":"serving"`) == 2 }, waitTimeout, 10*time.Millisecond)
	poll.Until(t, func() bool {
		_, text := e.get(t, e.URL+"/redfish/v1/Systems/cp1.node-1", "admin", "password-A")
		return strings.Contains(text, `"PowerState":"On"`)
	}, waitTimeout, 20*time.Millisecond)
	require.Equal(t, 1, strings.Count(p.Out.String(), "Simulated KubeVirt"), "the banner is printed once")
	e.waitReady(t)
	var before int
	poll.Until(t, func() bool {
		previous := before
		before = e.goroutines(t)
		return before == previous
	}, waitTimeout, 500*time.Millisecond)
	for i := range 5 {
		e.resetManager(t)
		poll.Until(t, func() bool { return strings.Count(p.Log.String(), `"msg":"serving"`) == 3+i }, waitTimeout, 10*time.Millisecond)
		e.waitReady(t)
	}
	eventually(t, "no goroutines are leaked", func() bool { return e.goroutines(t) <= before+5 })
	require.Equal(t, 0, p.Terminate(t))
}
