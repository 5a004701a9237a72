package e2e

import (
	"net/http"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func TestReloadNeverWidensAccessOrTakesAnOversizedFile(t *testing.T) {
	t.Parallel()
	const vm, user = "/Systems/cp1.node-0", "authentication: {users: [{username: a, password: password-A, chassis: [cp1]}]}\n"
	selecting := func(names string) string {
		return "chassis: [{name: cp1, namespace: cp1, vm_selector: {names: [" + names + "]}}]\n" + user
	}
	_, kubeconfig := startOddCluster(t)
	path := filepath.Join(t.TempDir(), "config.yaml")
	writeFile(t, path, selecting("node-0")+"datavolume: {sources: {}}\n")
	p, e := Serving(t, nil, "--config", path, "--kubeconfig", kubeconfig)
	waitForOutput(t, p.Log, "datavolume.sources (line 3): is empty")

	for limit, content := range map[string]string{
		"limit of 4 MiB": selecting("") + strings.Repeat("#", 4<<20),
		"limit of 200000 YAML nodes": user + "chassis:\n- &c {name: cp1, namespace: a, vm_selector: {names: [" +
			strings.Repeat("a,", 3000) + "]}}\n" + strings.Repeat("- *c\n", 3000),
	} {
		writeFile(t, path, content)
		waitForOutput(t, p.Log, limit)
		require.Equal(t, http.StatusOK, e.Status(t, vm, "a", "password-A"))
	}

	writeFile(t, path, selecting(""))
	waitForOutput(t, p.Log, "is empty, so the chassis has no VMs")
	poll.Until(t, func() bool { return e.Status(t, vm, "a", "password-A") == http.StatusNotFound }, waitTimeout, 50*time.Millisecond)
	require.Equal(t, 0, p.Terminate(t))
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
			cluster, kubeconfig := startOddCluster(t)
			path := filepath.Join(t.TempDir(), "config.yaml")
			writeFile(t, path, configYAML("password-A")+key)
			_, e := Serving(t, nil, "--config", path, "--kubeconfig", kubeconfig)
			require.NoError(t, cluster.Faults().Inject(test.fault+" latency=6s"))
			status, body := e.Do(t, url.UserPassword("operator1", "password-A"), test.request, test.body)
			require.Equal(t, http.StatusServiceUnavailable, status, body)
		})
	}
}
