package bench

import (
	"encoding/json"
	"math"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// BenchmarkCalls counts API requests by the server's own metric: none for a GET of a running system, at most one
// a second for a stopped one, and for a change two reads and one write, which a change to the current state omits. Each
// write is followed by one POST, for its Event.
func BenchmarkCalls(b *testing.B) {
	const (
		systemPath     = "/redfish/v1/Systems/cp1.node-1"
		readsPerChange = 2
	)
	p := startProduct(b, "--simulate", "--admin-password-file", harness.File(b, password))
	admin := p.client.As("admin", password) // the default user of --simulate
	p.waitIdle(b)
	countRequests := func(events int, do func()) int {
		before, posts := p.apiRequests(b), p.apiRequestsWith(b, `method="POST"`)
		do()
		poll.Until(b, func() bool { return p.apiRequestsWith(b, `method="POST"`) >= posts+events }, time.Minute, time.Millisecond)
		return p.apiRequests(b) - before - events
	}
	requireCount(b, "API calls of polling a running system", 0, countRequests(0, func() { pollSystem(b, admin, "cp1.node-0", "On") }))
	var elapsed time.Duration
	reads := countRequests(0, func() { elapsed = pollSystem(b, admin, "cp1.node-1", "Off") })
	require.Positive(b, reads, "Off is confirmed")
	checkRatio(b, "API calls of polling a stopped system / seconds begun", float64(reads)/math.Ceil(elapsed.Seconds()), 1)
	for _, reset := range []struct {
		resetType, wantState string
		wantRequests         int
	}{{"ForceOff", "Off", 2}, {"On", "On", 3}, {"On", "On", 2}, {"ForceRestart", "On", 3}, {"GracefulShutdown", "Off", 3}} {
		p.waitIdle(b) // a background patch follows the first start
		requireCount(b, "API calls of "+reset.resetType, reset.wantRequests, countRequests(reset.wantRequests-readsPerChange, func() {
			response := admin.Do(b, "POST "+systemPath+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": reset.resetType})
			require.Equal(b, http.StatusNoContent, response.Status, response.Text)
		}))
		poll.Until(b, func() bool {
			var system struct {
				PowerState string
				Status     struct{ Conditions []any }
			}
			require.NoError(b, json.Unmarshal([]byte(admin.Get(b, systemPath).Text), &system))
			return system.PowerState == reset.wantState && len(system.Status.Conditions) == 0 // no longer shutting down
		}, time.Minute, pollInterval)
	}
	for _, change := range []struct {
		label, method, path, body string
		wantRequests              int
	}{
		{"a boot override", http.MethodPatch, "", `{"Boot":{"BootSourceOverrideEnabled":"Continuous","BootSourceOverrideTarget":"Hdd"}}`, 3},
		{"ejecting from an empty drive", http.MethodPost, "/VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia", `{}`, 2},
	} {
		p.waitIdle(b)
		requireCount(b, "API calls of "+change.label, change.wantRequests, countRequests(change.wantRequests-readsPerChange, func() {
			admin.Must(b, change.method+" "+systemPath+change.path, harness.Raw(change.body))
		}))
	}
	b.ReportMetric(0, "ns/op")
}

// pollSystem has several clients read a system without pause for a few seconds, and returns how long that took.
func pollSystem(b *testing.B, client harness.Client, id, wantState string) time.Duration {
	b.Helper()
	const clients, duration = 8, 3500 * time.Millisecond
	start := time.Now()
	var wg sync.WaitGroup
	for range clients {
		wg.Go(func() {
			for time.Since(start) < duration {
				system, err := client.Send(b.Context(), "GET /redfish/v1/Systems/"+id, nil)
				if err != nil || system.Body["PowerState"] != wantState {
					b.Errorf("%s is not %s: %v: %s", id, wantState, err, system.Text)
					return
				}
			}
		})
	}
	wg.Wait()
	return time.Since(start)
}

// waitIdle waits until background work, such as the initial lists and capability detection, makes no more requests.
func (p *product) waitIdle(b *testing.B) {
	b.Helper()
	settled := -1
	poll.Until(b, func() bool {
		before := settled
		settled = p.apiRequests(b)
		return settled == before
	}, harness.Timeout, 2*time.Second)
}

// apiRequests returns the number of requests sent to the API server so far.
func (p *product) apiRequests(b *testing.B) int {
	b.Helper()
	return p.apiRequestsWith(b, "")
}

// apiRequestsWith counts only the requests whose metric has the label.
func (p *product) apiRequestsWith(b *testing.B, label string) int {
	b.Helper()
	var sum int
	for line := range strings.Lines(p.metrics.Get(b, "/metrics").Text) {
		if strings.HasPrefix(line, "kubevirt_redfish_api_requests_total{") && strings.Contains(line, label) {
			fields := strings.Fields(line)
			n, err := strconv.Atoi(fields[len(fields)-1])
			require.NoError(b, err)
			sum += n
		}
	}
	return sum
}
