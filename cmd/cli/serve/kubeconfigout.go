package serve

import (
	"fmt"
	"maps"
	"os"
	"slices"

	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// writeKubeconfig implements --kubeconfig-out. Call it once the start can no longer fail, because the file may belong
// to a simulator that still runs.
func (o simulatorOptions) writeKubeconfig(cluster *sim.Server) error {
	if o.KubeconfigOut == "" {
		return nil
	}
	kubeconfig, err := cluster.Kubeconfig()
	if err != nil {
		return fmt.Errorf("simulator: %w", err)
	}
	if !isReplaceable(o.KubeconfigOut, kubeconfig) {
		return flagProblem("--kubeconfig-out", fmt.Errorf("%s exists and is not a kubeconfig of the simulator; remove it or choose another file", o.KubeconfigOut))
	}
	if err := os.WriteFile(o.KubeconfigOut, kubeconfig, 0o600); err != nil {
		return fmt.Errorf("failed to write kubeconfig: %w", err)
	}
	return nil
}

// isReplaceable reports whether path is absent or empty, or names the same clusters as kubeconfig.
func isReplaceable(path string, kubeconfig []byte) bool {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() || info.Size() == 0 {
		return true // nothing can be lost, and the write reports any problem with the path
	}
	existing, err := clientcmd.LoadFromFile(path)
	if err != nil {
		return false
	}
	replacement, err := clientcmd.Load(kubeconfig)
	return err == nil && slices.Equal(slices.Sorted(maps.Keys(existing.Clusters)), slices.Sorted(maps.Keys(replacement.Clusters)))
}
