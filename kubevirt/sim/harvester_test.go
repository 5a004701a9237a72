package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

func TestHarvesterReplacesTheRunStrategyOfAVMThatLeavesHalted(t *testing.T) {
	p := &vmFixture{cluster: startCluster(t, sim.Options{Delays: noDelays(), Harvester: true}), name: "m"}
	createNamespace(t, p.cluster, "cp1")
	createVM(t, p.cluster, newVM("m", "Halted"))
	patch := func(strategy string, dryRun ...string) kubevirtv1.VirtualMachineRunStrategy {
		vm, err := p.virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "m", types.MergePatchType,
			[]byte(`{"spec":{"runStrategy":"`+strategy+`"}}`), metav1.PatchOptions{DryRun: dryRun})
		require.NoError(t, err)
		return *vm.Spec.RunStrategy
	}
	require.Equal(t, kubevirtv1.RunStrategyRerunOnFailure, patch("Always", metav1.DryRunAll))
	require.Equal(t, kubevirtv1.RunStrategyHalted, *p.currentVM(t).Spec.RunStrategy)

	p.callSubresource(t, "start")
	p.waitRunning(t)
	require.Equal(t, kubevirtv1.RunStrategyRerunOnFailure, *p.currentVM(t).Spec.RunStrategy)

	require.Equal(t, kubevirtv1.RunStrategyManual, patch("Manual"), "the VM was not Halted")
	require.Equal(t, kubevirtv1.RunStrategyHalted, patch("Halted"))
	require.Equal(t, kubevirtv1.RunStrategyManual, patch("Always"), "the last strategy comes back")
}
