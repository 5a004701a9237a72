package process

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestReloadNeverWidensAccessOrTakesAnOversizedFile(t *testing.T) {
	t.Parallel()
	const vm, user = "/Systems/cp1.node-0", "authentication: {users: [{username: a, password: password-A, chassis: [cp1]}]}\n"
	selecting := func(names string) string {
		return "chassis: [{name: cp1, namespace: cp1, vm_selector: {names: [" + names + "]}}]\n" + user
	}
	c := startCluster(t, selecting("node-0")+"datavolume: {sources: {}}\n")
	s := c.serve(t)
	waitForOutput(t, s.Log, "datavolume.sources (line 3): is empty")

	for limit, content := range map[string]string{
		"limit of 4 MiB": selecting("") + strings.Repeat("#", 4<<20),
		"limit of 200000 YAML nodes": user + "chassis:\n- &c {name: cp1, namespace: a, vm_selector: {names: [" +
			strings.Repeat("a,", 3000) + "]}}\n" + strings.Repeat("- *c\n", 3000),
	} {
		writeFile(t, c.config, content)
		waitForOutput(t, s.Log, limit)
		login(s, "a", "password-A").Get(t, vm)
	}

	writeFile(t, c.config, selecting(""))
	waitForOutput(t, s.Log, "is empty, so the chassis has no VMs")
	harness.Eventually(t, func() bool { return login(s, "a", "password-A").Do(t, "GET "+vm, nil).Status == http.StatusNotFound })
	require.Equal(t, 0, s.Terminate(t))
}

// The API server answers in the end, so the requests would succeed without the configured limits.
func TestConfiguredTimeoutsLimitAPIRequests(t *testing.T) {
	t.Parallel()
	const system = "/Systems/cp1.node-1"
	for key, test := range map[string]struct{ fault, request, body string }{
		"kubevirt: {timeout: 1}": {"resource=virtualmachines/start", "POST " + system + "/Actions/ComputerSystem.Reset", `{"ResetType": "On"}`},
		"datavolume: {vm_update_timeout: 100ms}": {
			"verb=patch resource=virtualmachines", "PATCH " + system, `{"Boot": {"BootSourceOverrideTarget": "Pxe", "BootSourceOverrideEnabled": "Continuous"}}`,
		},
	} {
		t.Run(key, func(t *testing.T) {
			c := startCluster(t, configYAML("password-A")+key)
			s := c.serve(t)
			require.NoError(t, c.Faults().Inject(test.fault+" latency=6s"))
			response := operator(s).Do(t, test.request, harness.Raw(test.body))
			require.Equal(t, http.StatusServiceUnavailable, response.Status, response.Text)
		})
	}
}
