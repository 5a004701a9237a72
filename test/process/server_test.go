package process

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

func TestMain(m *testing.M) { os.Exit(harness.Main(m.Run)) }

const redfishRoot = "/redfish/v1"

// configYAML returns a configuration for namespaces cp1 and cp2.
func configYAML(password string) string {
	return fmt.Sprintf(`
system_id_convention: enhanced
chassis:
  - {name: cp1, namespace: cp1, service_account: unused}
  - {name: cp2, namespace: cp2, service_account: unused, vm_selector: {labels: {exposed: "yes"}}}
authentication:
  users:
    - {username: operator1, password: %q, chassis: [cp1, cp2]}
`, password)
}

// writeFile replaces the file in one step, so that a running server never reads it empty.
func writeFile(t testing.TB, path, text string) {
	t.Helper()
	require.NoError(t, os.WriteFile(path+".new", []byte(text), 0o600))
	require.NoError(t, os.Rename(path+".new", path))
}

// waitForOutput waits for text, which reaches the test some time after the program has written it.
func waitForOutput(t testing.TB, output *harness.Log, text string) {
	t.Helper()
	harness.Eventually(t, func() bool { return strings.Contains(output.String(), text) }, "no output has %q", text)
}

// cluster is a simulator and a configuration file for it.
type cluster struct {
	*sim.Server
	config, kubeconfig string
}

func startCluster(t *testing.T, config string) cluster {
	t.Helper()
	simulator := simcluster.Start(t, sim.Options{Fleet: simcluster.OddFleet(t)})
	return cluster{Server: simulator, config: harness.File(t, config), kubeconfig: simcluster.Kubeconfig(t, simulator)}
}

// serve starts a server for the cluster and waits until it is ready.
func (c cluster) serve(t *testing.T, env ...string) harness.Server {
	t.Helper()
	return harness.Product(t).Serve(t, env, "--config", c.config, "--kubeconfig", c.kubeconfig)
}

// serveArgs is for a server that must not start.
func (c cluster) serveArgs(t *testing.T) []string {
	t.Helper()
	return []string{"serve", "--config", c.config, "--kubeconfig", c.kubeconfig, "--listen", harness.FreeAddress(t), "--metrics-listen", harness.FreeAddress(t)}
}

// login returns a client for paths under the Redfish root.
func login(s harness.Server, user, password string) harness.Client {
	return s.At(redfishRoot).As(user, password)
}

// operator logs in as the user of configYAML.
func operator(s harness.Server) harness.Client { return login(s, "operator1", "password-A") }

func waitForMetric(t *testing.T, s harness.Server, text string) {
	t.Helper()
	harness.Eventually(t, func() bool { return strings.Contains(s.Metrics.Get(t, "/metrics").Text, text) }, "no metric has %q", text)
}
