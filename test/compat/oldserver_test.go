package compat

import (
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/version"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

func TestCommandsOnlyReadThroughAServerThatReportsNoVersion(t *testing.T) {
	tier.Full(t, "builds a release from the Git history")
	t.Parallel()
	_, old := harness.Release(t, "0.7.0")
	cluster, err := sim.Start(t.Context(), sim.Options{Fleet: sim.DefaultFleet(), Delays: &sim.Delays{}})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	virt, err := kubevirtclient.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	runStrategy := func() virtv1.VirtualMachineRunStrategy {
		vm, err := virt.KubevirtV1().VirtualMachines("cp1").Get(t.Context(), "node-0", metav1.GetOptions{})
		require.NoError(t, err)
		return *vm.Spec.RunStrategy
	}
	const config = `
chassis: [{name: cp1, namespace: cp1}]
authentication: {users: [{username: admin, password: admin-password, chassis: ["*"]}]}`
	server := old.Serve(t, nil, "--config", harness.File(t, config), "--kubeconfig", harness.KubeconfigFile(t, cluster.RESTConfig()))
	run := func(program harness.Program, args ...string) (output string, exitCode int) {
		args = append(args, "-n", "cp1", "--bmc-url", server.URL, "--insecure", "--username", "admin")
		process := program.Start(t, []string{cmdutil.PasswordVariable + "=admin-password"}, args...)
		exitCode = process.Exit(t)
		return process.Text(), exitCode
	}
	powerOff := []string{"power", "off", "vm/node-0"}

	output, exitCode := run(harness.Product(t), powerOff...)
	require.Equal(t, cmdutil.ExitFailure, exitCode, output)
	require.Contains(t, output, "0.7.0 or earlier")
	require.Contains(t, output, "this command ("+version.Number())
	require.Equal(t, virtv1.RunStrategyAlways, runStrategy())

	output, exitCode = run(harness.Product(t), "list")
	require.Zero(t, exitCode, output)
	require.Regexp(t, `node-0 +On`, output)

	output, exitCode = run(old, powerOff...)
	require.Zero(t, exitCode, "the server's own command must be able to do it: %s", output)
	require.Equal(t, virtv1.RunStrategyHalted, runStrategy())
}
