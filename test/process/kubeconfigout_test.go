package process

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestKubeconfigOutReplacesOnlyTheFileOfASimulatorAndOnlyAfterAStart(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "kubeconfig")
	read := func() string {
		content, err := os.ReadFile(path)
		require.NoError(t, err)
		return string(content)
	}
	serve := func(address string) *harness.Process {
		return harness.Product(t).Start(t, nil, "serve", "--simulate", "--listen", address, "--metrics-listen", "127.0.0.1:0", "--kubeconfig-out", path)
	}
	simulate := func() *harness.Process {
		return harness.Product(t).Start(t, nil, "simulate", "--listen", "127.0.0.1:0", "--kubeconfig-out", path)
	}
	waitStarted := func(p *harness.Process) {
		waitForOutput(t, p.Out, "kubectl --kubeconfig")
	}

	writeFile(t, path, "") // as mktemp leaves it
	address := harness.FreeAddress(t)
	waitStarted(serve(address))
	first := read()
	require.Contains(t, first, "server: https://127.0.0.1:")

	second := serve(address)
	require.Equal(t, 1, second.Exit(t))
	require.Contains(t, second.Log.String(), "address already in use")
	require.Equal(t, first, read(), "the first server still needs its kubeconfig")

	waitStarted(simulate())
	require.NotEqual(t, first, read())

	merged := strings.Replace(first, "clusters:\n", "clusters:\n- {name: production, cluster: {server: 'https://127.0.0.1:1'}}\n", 1)
	for _, content := range []string{"my notes\n", "# my notes\n", strings.ReplaceAll(first, "simulator", "production"), merged} {
		writeFile(t, path, content)
		for _, p := range []*harness.Process{simulate(), serve("127.0.0.1:0")} {
			require.Equal(t, 2, p.Exit(t))
			require.Contains(t, p.Log.String(), "--kubeconfig-out: "+path+" exists and is not a kubeconfig of the simulator")
			require.Equal(t, content, read())
		}
	}
}
