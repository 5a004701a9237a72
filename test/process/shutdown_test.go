package process

import (
	"crypto/tls"
	"fmt"
	"net/http"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// slowReset starts a power-on that blocks until allow is called. result receives its status.
func (c cluster) slowReset(t *testing.T, s harness.Server) (allow func(), result <-chan int) {
	t.Helper()
	allow = c.Faults().Add(sim.Rule{Resource: "virtualmachines/start", Latency: time.Hour})
	const powerOn = "POST /Systems/cp1.node-1/Actions/ComputerSystem.Reset"
	status := make(chan int, 1)
	go func() {
		response, _ := operator(s).Send(t.Context(), powerOn, harness.Raw(`{"ResetType":"On"}`)) // without a response, the status is 0
		status <- response.Status
	}()
	waitForMetric(t, s, "kubevirt_redfish_http_requests_running 1")
	return allow, status
}

func TestSIGTERMDrainsRequests(t *testing.T) {
	t.Parallel()
	c := startCluster(t, configYAML("password-A"))
	s := c.serve(t)
	operator(s).Get(t, "/Systems")
	allow, result := c.slowReset(t, s)
	require.NoError(t, s.Signal(syscall.SIGTERM))
	waitForOutput(t, s.Log, "draining requests")
	allow()
	require.Equal(t, 0, s.Exit(t))
	require.Equal(t, http.StatusNoContent, <-result)
}

// Shutdown takes bounded time and still exits with 0.
func TestSIGTERMDisconnectsAStuckClient(t *testing.T) {
	tier.Full(t, "waits for the shutdown timeout")
	t.Parallel()
	c := startCluster(t, configYAML("password-A"))
	s := c.serve(t)
	connection, err := (&tls.Dialer{Config: &tls.Config{InsecureSkipVerify: true}}).DialContext(t.Context(), "tcp", strings.TrimPrefix(s.URL, "https://"))
	require.NoError(t, err)
	defer func() { _ = connection.Close() }()
	const path = redfishRoot + "/Systems/cp1.node-1/Actions/ComputerSystem.Reset"
	_, err = fmt.Fprintf(connection, "POST %s HTTP/1.1\r\nHost: bmc\r\nAuthorization: %s\r\nContent-Length: 50\r\n\r\n{", path, operator(s).Header.Get("Authorization"))
	require.NoError(t, err)
	waitForMetric(t, s, "kubevirt_redfish_http_requests_running 1")
	require.Equal(t, 0, s.Terminate(t))
	require.Contains(t, s.Log.String(), "drain timed out")
}

func TestOnlySIGTERMInAPodDelaysTheShutdown(t *testing.T) {
	t.Parallel()
	c := startCluster(t, configYAML("password-A"))
	const delaying = "terminating; serving until clients have moved to other replicas"
	s := c.serve(t)
	require.Zero(t, s.Terminate(t))
	require.Empty(t, s.Log.Records(delaying))

	s = c.serve(t, "KUBERNETES_SERVICE_HOST=127.0.0.1") // as in a pod
	require.NoError(t, s.Signal(syscall.SIGTERM))
	harness.Eventually(t, func() bool {
		return s.Metrics.Try(t, "GET /readyz", nil).Status == http.StatusServiceUnavailable
	}, "the pod is not ready")
	operator(s).Get(t, "/Systems")
	require.NoError(t, s.Signal(os.Interrupt))
	require.Zero(t, s.Exit(t))
	// A delay that runs out takes at least its full length. The log leaves out how long the exit takes.
	delay := loggedAt(t, s.Log, "shutting down; draining requests").Sub(loggedAt(t, s.Log, delaying))
	require.Less(t, delay, 10*time.Second, "the interrupt did not end the delay")
}

// loggedAt returns the time of the only log entry with the message.
func loggedAt(t *testing.T, log *harness.Log, message string) time.Time {
	t.Helper()
	records := log.Records(message)
	require.Len(t, records, 1, message)
	at, err := time.Parse(time.RFC3339Nano, records[0]["time"].(string))
	require.NoError(t, err)
	return at
}
