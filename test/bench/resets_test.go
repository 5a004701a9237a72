package bench

import (
	"bufio"
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// BenchmarkCalls counts API requests by the server's own metric: none for a read, one for a reset, and none for a reset
// to the current state.
func BenchmarkCalls(b *testing.B) {
	const (
		user       = "admin" // the default user of --simulate
		systemPath = "/redfish/v1/Systems/cp1.node-1"
	)
	secret := filepath.Join(b.TempDir(), "password")
	require.NoError(b, os.WriteFile(secret, []byte(password), 0o600))
	p := startProduct(b, "--simulate", "--admin-password-file", secret)
	p.waitReady(b)
	settled := p.apiRequests(b)
	poll.Until(b, func() bool { // wait for the initial lists, watches and capability detection
		before := settled
		settled = p.apiRequests(b)
		return settled == before
	}, startTimeout, 2*time.Second)
	countRequests := func(do func()) int {
		before := p.apiRequests(b)
		do()
		return p.apiRequests(b) - before
	}
	requireCount(b, "API calls of 100 reads", 0, countRequests(func() {
		for range 100 {
			status, _ := p.do(b, http.MethodGet, systemPath, user, "")
			require.Equal(b, http.StatusOK, status)
		}
	}))
	for _, reset := range []struct {
		resetType, wantState string
		wantRequests         int
	}{{"ForceOff", "Off", 0}, {"On", "On", 1}, {"On", "On", 0}, {"ForceRestart", "On", 1}, {"GracefulShutdown", "Off", 1}} {
		requireCount(b, "API calls of "+reset.resetType, reset.wantRequests, countRequests(func() {
			status, body := p.do(b, http.MethodPost, systemPath+"/Actions/ComputerSystem.Reset", user, `{"ResetType":"`+reset.resetType+`"}`)
			require.Equal(b, http.StatusNoContent, status, string(body))
		}))
		poll.Until(b, func() bool {
			var system struct{ PowerState string }
			_, body := p.do(b, http.MethodGet, systemPath, user, "")
			require.NoError(b, json.Unmarshal(body, &system))
			return system.PowerState == reset.wantState
		}, time.Minute, pollInterval)
	}
	b.ReportMetric(0, "ns/op")
}

// apiRequests returns the number of requests sent to the API server so far.
func (p *product) apiRequests(b *testing.B) int {
	b.Helper()
	response, err := p.client.Get("http://" + p.metrics + "/metrics")
	require.NoError(b, err)
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	require.NoError(b, err)
	var sum int
	for lines := bufio.NewScanner(bytes.NewReader(text)); lines.Scan(); {
		if strings.HasPrefix(lines.Text(), "kubevirt_redfish_api_requests_total{") {
			fields := strings.Fields(lines.Text())
			n, err := strconv.Atoi(fields[len(fields)-1])
			require.NoError(b, err)
			sum += n
		}
	}
	return sum
}
