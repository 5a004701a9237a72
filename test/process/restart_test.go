package process

import (
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// adminConfigYAML adds a service administrator to configYAML.
func adminConfigYAML(extra string) string {
	return configYAML("password-A") + "    - {username: admin, password: password-A, role: Administrator, chassis: ['*']}\n" + extra
}

func resetManager(t *testing.T, s harness.Server) {
	t.Helper()
	response := login(s, "admin", "password-A").Do(t, "POST /Managers/cp1.node-0/Actions/Manager.Reset", harness.Raw(`{"ResetType":"GracefulRestart"}`))
	require.Equal(t, http.StatusNoContent, response.Status, response.Text)
}

// waitForStart waits until the server is ready for the nth time.
func waitForStart(t *testing.T, s harness.Server, n int) {
	t.Helper()
	harness.Eventually(t, func() bool { return len(s.Log.Records("serving")) == n })
	s.WaitReady(t)
}

// The restart also reloads the configuration, unless it is invalid.
func TestManagerRestartKeepsRequestsSessionsAndCertificate(t *testing.T) {
	t.Parallel()
	c := startCluster(t, adminConfigYAML(""))
	s := c.serve(t)
	session := s.Do(t, "POST /redfish/v1/SessionService/Sessions", harness.Raw(`{"UserName":"operator1","Password":"password-A"}`))
	require.Equal(t, http.StatusCreated, session.Status, session.Text)
	certificate := func() []any {
		body := operator(s).Get(t, "/Managers/cp1.node-0/NetworkProtocol/HTTPS/Certificates/1").Body
		return []any{body["Fingerprint"], body["CertificateString"]}
	}
	before := certificate()

	allow, result := c.slowReset(t, s)
	writeFile(t, c.config, strings.Replace(adminConfigYAML(""), "enhanced", "legacy", 1))
	resetManager(t, s)
	allow()
	require.Equal(t, http.StatusNoContent, <-result, "an in-flight request completes")
	waitForStart(t, s, 2)
	require.Equal(t, before, certificate())
	require.Contains(t, operator(s).Get(t, "/Managers").Text, "/Managers/node-0", "a key that requires a restart takes effect")
	s.As("operator1", "password-A").Get(t, session.Body["@odata.id"].(string))

	writeFile(t, c.config, "chassis: [")
	resetManager(t, s)
	waitForStart(t, s, 3)
	require.Contains(t, s.Log.String(), "failed to reload configuration")
	operator(s).Get(t, "/Systems/cp1.node-1")
	require.Equal(t, 0, s.Terminate(t))
}

func goroutines(t *testing.T, s harness.Server) int {
	t.Helper()
	text := s.Metrics.Get(t, "/metrics").Text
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
	file := harness.File(t, "password-A\n")
	s := harness.Product(t).Serve(t, nil, "--simulate", "--admin-password-file", file)
	login(s, "admin", "password-A").Must(t, "POST /Systems/cp1.node-1/Actions/ComputerSystem.Reset", harness.Raw(`{"ResetType":"On"}`))
	resetManager(t, s)
	waitForStart(t, s, 2)
	harness.Eventually(t, func() bool {
		text := login(s, "admin", "password-A").Try(t, "GET /Systems/cp1.node-1", nil).Text
		return strings.Contains(text, `"PowerState":"On"`)
	})
	require.Equal(t, 1, strings.Count(s.Out.String(), "Simulated KubeVirt"), "the banner is printed once")
	var before int
	poll.Until(t, func() bool {
		previous := before
		before = goroutines(t, s)
		return before == previous
	}, harness.Timeout, 500*time.Millisecond)
	for i := range 5 {
		resetManager(t, s)
		waitForStart(t, s, 3+i)
	}
	harness.Eventually(t, func() bool { return goroutines(t, s) <= before+5 }, "no goroutines are leaked")
	require.Equal(t, 0, s.Terminate(t))
}
