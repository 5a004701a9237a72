package bench

import (
	"bufio"
	"bytes"
	"encoding/json"
	"io"
	"math"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// BenchmarkCalls counts API requests by the server's own metric: none for a GET of a running system, at most one
// a second for a stopped one, and for a change two reads and one write, which a change to the current state omits. Each
// write is followed by one POST, for its Event.
func BenchmarkCalls(b *testing.B) {
	const (
		user           = "admin" // the default user of --simulate
		systemPath     = "/redfish/v1/Systems/cp1.node-1"
		readsPerChange = 2
	)
	secret := filepath.Join(b.TempDir(), "password")
	require.NoError(b, os.WriteFile(secret, []byte(password), 0o600))
	p := startProduct(b, "--simulate", "--admin-password-file", secret)
	p.waitReady(b)
	p.waitIdle(b)
	countRequests := func(events int, do func()) int {
		before, posts := p.apiRequests(b), p.apiRequestsWith(b, `method="POST"`)
		do()
		poll.Until(b, func() bool { return p.apiRequestsWith(b, `method="POST"`) >= posts+events }, time.Minute, time.Millisecond)
		return p.apiRequests(b) - before - events
	}
	requireCount(b, "API calls of polling a running system", 0, countRequests(0, func() { p.pollSystem(b, user, "cp1.node-0", "On") }))
	var elapsed time.Duration
	reads := countRequests(0, func() { elapsed = p.pollSystem(b, user, "cp1.node-1", "Off") })
	require.Positive(b, reads, "Off is confirmed")
	checkRatio(b, "API calls of polling a stopped system / seconds begun", float64(reads)/math.Ceil(elapsed.Seconds()), 1)
	for _, reset := range []struct {
		resetType, wantState string
		wantRequests         int
	}{{"ForceOff", "Off", 2}, {"On", "On", 3}, {"On", "On", 2}, {"ForceRestart", "On", 3}, {"GracefulShutdown", "Off", 3}} {
		requireCount(b, "API calls of "+reset.resetType, reset.wantRequests, countRequests(reset.wantRequests-readsPerChange, func() {
			status, body := p.do(b, http.MethodPost, systemPath+"/Actions/ComputerSystem.Reset", user, `{"ResetType":"`+reset.resetType+`"}`)
			require.Equal(b, http.StatusNoContent, status, string(body))
		}))
		poll.Until(b, func() bool {
			var system struct {
				PowerState string
				Status     struct{ Conditions []any }
			}
			_, body := p.do(b, http.MethodGet, systemPath, user, "")
			require.NoError(b, json.Unmarshal(body, &system))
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
			status, body := p.do(b, change.method, systemPath+change.path, user, change.body)
			require.Less(b, status, http.StatusMultipleChoices, string(body))
		}))
	}
	b.ReportMetric(0, "ns/op")
}

// pollSystem has several clients read a system without pause for a few seconds, and returns how long that took.
func (p *product) pollSystem(b *testing.B, user, id, wantState string) time.Duration {
	b.Helper()
	const clients, duration = 8, 3500 * time.Millisecond
	start := time.Now()
	var wg sync.WaitGroup
	for range clients {
		wg.Go(func() {
			for time.Since(start) < duration {
				_, body := p.do(b, http.MethodGet, "/redfish/v1/Systems/"+id, user, "")
				if !bytes.Contains(body, []byte(`"PowerState":"`+wantState+`"`)) {
					b.Errorf("%s is not %s: %s", id, wantState, body)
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
	}, startTimeout, 2*time.Second)
}

// apiRequests returns the number of requests sent to the API server so far.
func (p *product) apiRequests(b *testing.B) int {
	b.Helper()
	return p.apiRequestsWith(b, "")
}

// apiRequestsWith counts only the requests whose metric has the label.
func (p *product) apiRequestsWith(b *testing.B, label string) int {
	b.Helper()
	response, err := p.client.Get("http://" + p.metrics + "/metrics")
	require.NoError(b, err)
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	require.NoError(b, err)
	var sum int
	for lines := bufio.NewScanner(bytes.NewReader(text)); lines.Scan(); {
		if strings.HasPrefix(lines.Text(), "kubevirt_redfish_api_requests_total{") && strings.Contains(lines.Text(), label) {
			fields := strings.Fields(lines.Text())
			n, err := strconv.Atoi(fields[len(fields)-1])
			require.NoError(b, err)
			sum += n
		}
	}
	return sum
}
