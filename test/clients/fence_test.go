package clients

import (
	"net"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// shortPowerTimeout is for actions that must time out.
const shortPowerTimeout = "power_timeout=5"

// fence starts fence_redfish as Pacemaker does, with its options on standard input.
func (r replica) fence(t testing.TB, action string, options ...string) *harness.Process {
	t.Helper()
	host, port, err := net.SplitHostPort(r.address())
	require.NoError(t, err)
	command := python(t, installed(t, "usr/sbin/fence_redfish"))
	command.Stdin = strings.NewReader(strings.Join(append([]string{
		"action=" + action, "ip=" + host, "ipport=" + port, "username=" + username, "password=" + password,
		"systems_uri=" + systemURI, "ssl_insecure=1", "power_timeout=120",
	}, options...), "\n"))
	return harness.Start(t, command)
}

func requireFailure(t *testing.T, agent *harness.Process, message string) {
	t.Helper()
	agent.Finish(t, 1)
	require.Contains(t, agent.Log.String(), message)
}

func TestFenceSwitchesPower(t *testing.T) {
	m := newMachine(t)
	status := m.fence(t, "status")
	require.Equal(t, "Status: OFF\n", status.Finish(t, 2))
	require.Empty(t, status.Log.String())
	m.fence(t, "monitor").Finish(t, 0)

	m.fence(t, "on").Finish(t, 0)
	m.waitBoots(t, "root")
	require.Equal(t, "Status: ON\n", stdout(t, m.fence(t, "status")))

	first := m.vmi(t).UID
	m.fence(t, "reboot").Finish(t, 0)
	require.Contains(t, m.guestLog(t), "vmi="+string(first)+" end=")
	m.waitBoots(t, "root", "root")

	m.fence(t, "off").Finish(t, 0)
	m.requireOff(t)
	require.Contains(t, stdout(t, m.fence(t, "off")), "Already OFF")
}

func TestFenceStopsAGuestThatIgnoresACPI(t *testing.T) {
	for name, before := range map[string]string{"running": "On", "paused": "Pause", "shutting down": "GracefulShutdown"} {
		t.Run(name, func(t *testing.T) {
			m := newMachine(t, running, ignoringACPI)
			m.reset(t, before)
			require.Equal(t, "Status: ON\n", stdout(t, m.fence(t, "status")))
			m.requireRunning(t)
			m.fence(t, "off").Finish(t, 0)
			m.requireOff(t)
		})
	}
}

func TestFenceFailsOnALostNode(t *testing.T) {
	m := newMachine(t, running)
	restore := m.loseNode(t)
	for _, action := range []string{"off", "reboot"} {
		requireFailure(t, m.fence(t, action, shortPowerTimeout), "Timed out waiting to power OFF")
		m.requireRunning(t)
	}
	restore()
	m.fence(t, "off").Finish(t, 0)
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
			isolated.fence(t, "status").Finish(t, 2)

			relay.set(outage)
			start := time.Now()
			m.reset(t, "On")
			harness.EventuallyWithin(t, noticeTimeout, func() bool { return isolated.reportsOutage(t) }, "the replica does not notice the outage")
			t.Logf("the replica noticed after %.1f s", time.Since(start).Seconds())
			m.requireRunning(t)
			for _, action := range []string{"off", "reboot", "status"} {
				requireFailure(t, isolated.fence(t, action, shortPowerTimeout), "Unable to get PowerState")
			}
			m.requireRunning(t)

			relay.set(relayOpen)
			poll.Until(t, func() bool { return isolated.fence(t, "off").Exit(t) == 0 }, harness.Timeout, time.Second, "the replica does not recover")
			m.requireOff(t)
		})
	}
}

func (r replica) reportsOutage(t *testing.T) bool {
	t.Helper()
	return strings.Contains(r.Metrics.Get(t, "/metrics").Text, "\nkubevirt_redfish_api_up 0\n")
}
