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

// administered is a configuration with an administrator of the service beside the user of two chassis.
func administered(extra string) string {
	return document("password-A") + "    - {username: admin, password: password-A, chassis: ['*']}\n" + extra
}

func (e Endpoint) resetManager(t *testing.T) {
	t.Helper()
	status, text := e.do(t, http.MethodPost, e.URL+"/redfish/v1/Managers/cp1.node-0/Actions/Manager.Reset", "admin", "password-A", `{"ResetType":"GracefulRestart"}`)
	require.Equal(t, http.StatusNoContent, status, text)
}

// A restart of the manager ends neither requests, nor sessions, nor the certificate of anybody; the configuration is read
// anew, unless it cannot be used.
func TestAManagerRestartEndsNothingOfOthers(t *testing.T) {
	t.Parallel()
	server, kubeconfig := cluster(t)
	path := filepath.Join(t.TempDir(), "config.yaml")
	write(t, path, administered(""))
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

	allow, answered := e.slowReset(t, server)
	write(t, path, strings.Replace(administered(""), "enhanced", "legacy", 1))
	e.resetManager(t)
	allow()
	require.Equal(t, http.StatusNoContent, <-answered, "a running request is finished")
	restarted := func(times int) func() bool {
		return func() bool { return strings.Count(p.Log.String(), `"msg":"serving"`) == times }
	}
	poll.Until(t, restarted(2), patience, 10*time.Millisecond)
	e.waitReady(t)
	require.Equal(t, before, certificate())
	_, text = e.get(t, e.URL+"/redfish/v1/Managers", "operator1", "password-A")
	require.Contains(t, text, "/Managers/node-0", "a key that takes a restart is used")
	status, text = e.get(t, e.URL+session.ID, "operator1", "password-A")
	require.Equal(t, http.StatusOK, status, text)

	write(t, path, "chassis: [")
	e.resetManager(t)
	poll.Until(t, restarted(3), patience, 10*time.Millisecond)
	e.waitReady(t)
	require.Contains(t, p.Log.String(), "the configuration stays as it was")
	require.Equal(t, http.StatusOK, e.Status(t, "/Systems/cp1.node-1", "operator1", "password-A"))
	require.Equal(t, 0, p.Terminate(t))
}

// goroutines is how many the program has.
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

// A restart leaves the simulated machines as they are, and asks nobody to log in anew.
func TestTheSimulationSurvivesAManagerRestart(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "password")
	write(t, file, "password-A\n")
	p, e := Serving(t, nil, "--simulate", "--admin-password-file", file)
	status, text := e.do(t, http.MethodPost, e.URL+"/redfish/v1/Systems/cp1.node-1/Actions/ComputerSystem.Reset", "admin", "password-A", `{"ResetType":"On"}`)
	require.Less(t, status, 300, text)
	e.resetManager(t)
	poll.Until(t, func() bool { return strings.Count(p.Log.String(), `"msg":"serving"`) == 2 }, patience, 10*time.Millisecond)
	poll.Until(t, func() bool {
		_, text := e.get(t, e.URL+"/redfish/v1/Systems/cp1.node-1", "admin", "password-A")
		return strings.Contains(text, `"PowerState":"On"`)
	}, patience, 20*time.Millisecond)
	require.Equal(t, 1, strings.Count(p.Out.String(), "Simulated KubeVirt"), "it greets once")
	settled := func() int {
		var count int
		poll.Until(t, func() bool { before := count; count = e.goroutines(t); return before == count }, patience, 500*time.Millisecond)
		return count
	}
	before := settled()
	for i := range 5 {
		e.resetManager(t)
		poll.Until(t, func() bool { return strings.Count(p.Log.String(), `"msg":"serving"`) == 3+i }, patience, 10*time.Millisecond)
		e.waitReady(t)
	}
	require.LessOrEqual(t, settled(), before+5, "what was started before has ended")
	require.Equal(t, 0, p.Terminate(t))
}
