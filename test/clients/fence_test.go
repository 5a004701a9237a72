package clients

import (
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// shortPowerTimeout is for actions that must time out.
const shortPowerTimeout = "power_timeout=5"

// fence runs fence_redfish as Pacemaker does, with its options on standard input.
func (r replica) fence(t testing.TB, action string, options ...string) result {
	t.Helper()
	host, port, err := net.SplitHostPort(r.address())
	require.NoError(t, err)
	command := python(t, installed(t, "usr/sbin/fence_redfish"))
	command.Stdin = strings.NewReader(strings.Join(append([]string{
		"action=" + action, "ip=" + host, "ipport=" + port, "username=" + username, "password=" + password,
		"systems_uri=" + systemURI, "ssl_insecure=1", "power_timeout=120",
	}, options...), "\n"))
	return run(t, command)
}

func (r result) requireFailure(t *testing.T, message string) {
	t.Helper()
	require.Equal(t, 1, r.code, r.String())
	require.Contains(t, r.stderr, message)
}

func TestFenceSwitchesPower(t *testing.T) {
	m := newMachine(t)
	require.Equal(t, result{code: 2, stdout: "Status: OFF\n"}, m.fence(t, "status"))
	m.fence(t, "monitor").succeed(t)

	m.fence(t, "on").succeed(t)
	m.waitBoots(t, "root")
	require.Equal(t, "Status: ON\n", m.fence(t, "status").succeed(t))

	first := m.vmi(t).UID
	m.fence(t, "reboot").succeed(t)
	require.Contains(t, m.guestLog(t), "vmi="+string(first)+" end=")
	m.waitBoots(t, "root", "root")

	m.fence(t, "off").succeed(t)
	m.requireOff(t)
	require.Contains(t, m.fence(t, "off").succeed(t), "Already OFF")
}

func TestFenceStopsAGuestThatIgnoresACPI(t *testing.T) {
	for name, before := range map[string]string{"running": "On", "paused": "Pause", "shutting down": "GracefulShutdown"} {
		t.Run(name, func(t *testing.T) {
			m := newMachine(t, running, ignoringACPI)
			m.reset(t, before)
			require.Equal(t, "Status: ON\n", m.fence(t, "status").succeed(t))
			m.requireRunning(t)
			m.fence(t, "off").succeed(t)
			m.requireOff(t)
		})
	}
}

func TestFenceFailsOnALostNode(t *testing.T) {
	m := newMachine(t, running)
	restore := m.loseNode(t)
	for _, action := range []string{"off", "reboot"} {
		m.fence(t, action, shortPowerTimeout).requireFailure(t, "Timed out waiting to power OFF")
		m.requireRunning(t)
	}
	restore()
	m.fence(t, "off").succeed(t)
	m.requireOff(t)
}

func TestFenceFailsThroughAReplicaWithoutTheAPIServer(t *testing.T) {
	// A replica has 15 s to notice. The rest allows for a loaded host.
	const noticeTimeout = 30 * time.Second
	for name, outage := range map[string]relayState{"closed": relayClosed, "frozen": relayFrozen} {
		t.Run(name, func(t *testing.T) {
			m := newMachine(t)
			relay := startRelay(t, m.cluster.URL())
			isolated := m.serve(t, relay.url)
			require.Equal(t, 2, isolated.fence(t, "status").code)

			relay.set(outage)
			start := time.Now()
			m.reset(t, "On")
			poll.Until(t, func() bool { return isolated.reportsOutage(t) }, noticeTimeout, pollInterval, "the replica does not notice the outage")
			t.Logf("the replica noticed after %.1f s", time.Since(start).Seconds())
			m.requireRunning(t)
			for _, action := range []string{"off", "reboot", "status"} {
				isolated.fence(t, action, shortPowerTimeout).requireFailure(t, "Unable to get PowerState")
			}
			m.requireRunning(t)

			relay.set(relayOpen)
			poll.Until(t, func() bool { return isolated.fence(t, "off").code == 0 }, waitTimeout, time.Second, "the replica does not recover")
			m.requireOff(t)
		})
	}
}

func (r replica) reportsOutage(t *testing.T) bool {
	t.Helper()
	response, err := http.Get(r.Metrics + "/metrics")
	require.NoError(t, err)
	defer func() { _ = response.Body.Close() }()
	metrics, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	return strings.Contains(string(metrics), "\nkubevirt_redfish_api_up 0\n")
}
