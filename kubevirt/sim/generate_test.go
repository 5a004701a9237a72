package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

func TestGenerateSpreadsRunningAndStoppedVMs(t *testing.T) {
	c := startCluster(t, sim.Options{Fleet: sim.Generate(40)})
	vms, err := c.virt.KubevirtV1().VirtualMachines("").List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	count, macs := map[string]int{}, map[string]bool{}
	for _, vm := range vms.Items {
		count[string(vm.Status.PrintableStatus)]++
		count[vm.Namespace]++
		macs[vm.Spec.Template.Spec.Domain.Devices.Interfaces[0].MacAddress] = true
	}
	require.Equal(t, map[string]int{"Running": 20, "Stopped": 20, "fleet-0": 10, "fleet-1": 10, "fleet-2": 10, "fleet-3": 10}, count)
	require.Len(t, macs, 40)
}
