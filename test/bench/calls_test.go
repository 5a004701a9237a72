package bench

import (
	"encoding/json"
	"math"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// TestAPICallsOfReads counts API requests by the server's own metric: none for a GET of a running system, and at most one
// a second for a stopped one.
func TestAPICallsOfReads(t *testing.T) {
	p, admin := startSimulated(t)
	checkCounts(t, func() []count {
		calls := p.countCalls(t, 0, func() { pollSystem(t, admin, runningSystem, "On") })
		return []count{{"API calls of polling a running system", 0, calls}}
	})
	checkCounts(t, func() []count {
		var elapsed time.Duration
		calls := p.countCalls(t, 0, func() { elapsed = pollSystem(t, admin, stoppedSystem, "Off") })
		require.Positive(t, calls, "Off is confirmed")
		secondsBegun := int(math.Ceil(elapsed.Seconds()))
		return []count{{"API calls of polling a stopped system, beyond one a second", 0, max(calls-secondsBegun, 0)}}
	})
}

// Two systems of --simulate.
const (
	runningSystem = "/redfish/v1/Systems/cp1.node-0"
	stoppedSystem = "/redfish/v1/Systems/cp1.node-1"
)

// change is a request for stoppedSystem, and the number of writes that it needs.
type change struct {
	label, request, body string
	writes               int
	power                string // afterwards
}

func reset(label, resetType string, writes int, power string) change {
	return change{label, "POST " + stoppedSystem + "/Actions/ComputerSystem.Reset", `{"ResetType":"` + resetType + `"}`, writes, power}
}

// changes leave the system as they found it, so that they can be repeated.
var changes = []change{
	reset("ForceOff of a stopped system", "ForceOff", 0, "Off"),
	reset("On", "On", 1, "On"),
	reset("On of a running system", "On", 0, "On"),
	reset("ForceRestart", "ForceRestart", 1, "On"),
	reset("GracefulShutdown", "GracefulShutdown", 1, "Off"),
	{"a boot override", "PATCH " + stoppedSystem, `{"Boot":{"BootSourceOverrideEnabled":"Continuous","BootSourceOverrideTarget":"Hdd"}}`, 1, "Off"},
	{"ending the override", "PATCH " + stoppedSystem, `{"Boot":{"BootSourceOverrideEnabled":"Disabled"}}`, 1, "Off"},
	{"ejecting from an empty drive", "POST " + stoppedSystem + "/VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia", `{}`, 0, "Off"},
}

// TestAPICallsOfChanges expects two reads and one write for a change, and no write for a change to the current state.
func TestAPICallsOfChanges(t *testing.T) {
	const readsPerChange = 2
	p, admin := startSimulated(t)
	checkCounts(t, func() (counts []count) {
		for _, c := range changes {
			before := readPower(t, admin)
			calls := p.countCalls(t, c.writes, func() { admin.Must(t, c.request, harness.Raw(c.body)) })
			counts = append(counts, count{"API calls of " + c.label, readsPerChange + c.writes, calls})
			startsGuest := c.writes > 0 && c.power == "On"
			harness.Eventually(t, func() bool {
				now := readPower(t, admin)
				isOldGuest := now.Oem.KubeVirt.InstanceUID == before.Oem.KubeVirt.InstanceUID
				isSettled := now.PowerState == c.power && len(now.Status.Conditions) == 0 // no longer shutting down
				return isSettled && (!startsGuest || !isOldGuest)
			})
		}
		return counts
	})
}

// power is what tells that a reset of a system has ended.
type power struct {
	PowerState string
	Status     struct{ Conditions []any }
	Oem        struct{ KubeVirt struct{ InstanceUID string } }
}

func readPower(t *testing.T, client harness.Client) (p power) {
	t.Helper()
	require.NoError(t, json.Unmarshal([]byte(client.Get(t, stoppedSystem).Text), &p))
	return p
}

// startSimulated starts the server with its own simulator, and returns a client for the default user.
func startSimulated(t *testing.T) (*product, harness.Client) {
	t.Helper()
	skipIfShort(t)
	p := startProduct(t, "--simulate", "--admin-password-file", harness.File(t, password))
	return p, p.client.As("admin", password)
}

// countCalls returns the number of API requests that do causes. Each write is followed by a POST for its Event, which is
// awaited but not counted.
func (p *product) countCalls(t *testing.T, writes int, do func()) int {
	t.Helper()
	p.waitIdle(t, 250*time.Millisecond) // checkCounts copes with background work that comes later
	before, posts := p.apiRequests(t), p.apiRequestsWith(t, `method="POST"`)
	do()
	poll.Until(t, func() bool { return p.apiRequestsWith(t, `method="POST"`) >= posts+writes }, harness.Timeout, pollInterval)
	return p.apiRequests(t) - before - writes
}

// pollSystem has several clients read a system without pause for a few seconds, and returns how long that took.
func pollSystem(t *testing.T, client harness.Client, path, wantState string) time.Duration {
	t.Helper()
	const clients, duration = 8, 2500 * time.Millisecond
	start := time.Now()
	var wg sync.WaitGroup
	for range clients {
		wg.Go(func() {
			for time.Since(start) < duration {
				system, err := client.Send(t.Context(), "GET "+path, nil)
				if err != nil || system.Body["PowerState"] != wantState {
					t.Errorf("%s is not %s: %v: %s", path, wantState, err, system.Text)
					return
				}
			}
		})
	}
	wg.Wait()
	return time.Since(start)
}

// waitIdle waits until background work, such as the initial lists and capability detection, has made no request
// for the time quiet.
func (p *product) waitIdle(t testing.TB, quiet time.Duration) {
	t.Helper()
	settled := -1
	poll.Until(t, func() bool {
		before := settled
		settled = p.apiRequests(t)
		return settled == before
	}, harness.Timeout, quiet)
}

// apiRequests returns the number of requests sent to the API server so far.
func (p *product) apiRequests(t testing.TB) int {
	t.Helper()
	return p.apiRequestsWith(t, "")
}

// apiRequestsWith counts only the requests whose metric has the label.
func (p *product) apiRequestsWith(t testing.TB, label string) int {
	t.Helper()
	var sum int
	for line := range strings.Lines(p.metrics.Get(t, "/metrics").Text) {
		if strings.HasPrefix(line, "kubevirt_redfish_api_requests_total{") && strings.Contains(line, label) {
			fields := strings.Fields(line)
			n, err := strconv.Atoi(fields[len(fields)-1])
			require.NoError(t, err)
			sum += n
		}
	}
	return sum
}
