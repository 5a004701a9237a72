package compat

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// step is one entry of a scenario. It has one of Request, Object and FinishDownload.
type step struct {
	Request        string // method and path below /redfish/v1
	Object         string // path of a Kubernetes object to read
	FinishDownload bool

	Login, Token string // admin by default
	Body         any

	Status   int
	Contains any // the response may have more members
	Spec     any // must match exactly
}

// One server on the released objects covers routes and metrics too, because both need the state that the scenarios leave.
func TestServerResumesFromReleasedObjects(t *testing.T) {
	t.Parallel()
	c := restoreCluster(t)
	config := filepath.Join(t.TempDir(), "config.yaml")
	require.NoError(t, os.WriteFile(config, []byte(readFixture(t, "server.yaml")), 0o600))
	_, server := e2e.Serving(t, nil, "--config", config, "--kubeconfig", c.kubeconfig, "--namespace", "bmc")

	var scenarios sync.WaitGroup
	for name, steps := range decode[map[string][]step](t, c.readFixture(t, "scenarios.yaml")) {
		scenarios.Go(func() {
			t.Run(name, func(t *testing.T) {
				for _, s := range steps {
					s.run(t, c, server)
				}
			})
		})
	}
	scenarios.Wait()

	t.Run("subscriber receives the pending start", func(t *testing.T) {
		poll.Until(t, func() bool { return len(c.eventHeaders) > 0 }, timeout, pollInterval)
		require.Equal(t, "released", (<-c.eventHeaders).Get("X-Subscriber"))
	})

	// A metric with labels appears on first use: cause a config reload, a denied permission and a rejected reset.
	require.NoError(t, os.WriteFile(config, []byte(readFixture(t, "server.yaml")+"kubevirt: {timeout: 20}\n"), 0o600))
	require.NoError(t, c.faults.Inject("resource=virtualmachines/stop deny"))
	forceOff := map[string]string{"ResetType": "ForceOff"}
	step{Request: "POST /Systems/cp.prod-0/Actions/ComputerSystem.Reset", Body: forceOff, Status: http.StatusNoContent}.run(t, c, server)
	step{Request: "POST /Systems/cp.prod-1/Actions/ComputerSystem.Reset", Body: forceOff, Status: http.StatusConflict}.run(t, c, server)

	t.Run("routes", func(t *testing.T) { requireRoutes(t, server) })
	t.Run("metrics", func(t *testing.T) { requireMetrics(t, server.Metrics, "metrics-server.txt") })
}

// run sends a write once and repeats a read until it matches.
func (s step) run(t *testing.T, c *cluster, server e2e.Endpoint) {
	t.Helper()
	method, path, _ := strings.Cut(s.Request, " ")
	url, header := server.URL+"/redfish/v1"+path, admin
	switch {
	case s.FinishDownload:
		c.finishDownload()
		return
	case s.Object != "":
		method, url = http.MethodGet, c.url+s.Object
	case s.Login != "":
		header = basicAuth(s.Login)
	case s.Token != "":
		header = http.Header{"X-Auth-Token": {s.Token}}
	}
	if method != http.MethodGet {
		response := send(t, method, url, header, s.Body)
		require.Equal(t, s.Status, response.status, "%s: %s", s.Request, response.body)
		return
	}
	requireEventually(t, s, func() any {
		response := send(t, method, url, header, nil)
		require.NotZero(t, response.status, response.body)
		got, body := s, decode[map[string]any](t, response.body)
		got.Status = response.status
		if s.Contains != nil {
			got.Contains = pruneTo(s.Contains, body)
		}
		if s.Spec != nil {
			got.Spec = body["spec"]
		}
		return got
	}, url)
}
