package store

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
)

func TestExpansionIsAskedForWhenItsCauseChanges(t *testing.T) {
	s := storeOf([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}})
	k := model.Key{Namespace: "cp1", Name: "a"}
	typed := func(version uint64, generation int64, revisions string) *model.VM {
		vm := modeltest.VM("cp1", "a", version)
		vm.Instancetype, vm.Generation, vm.Revisions = "u1", generation, revisions
		return vm
	}
	plain := modeltest.VM("cp1", "plain", 1)
	s.SetVM(plain.Key, plain)
	require.False(t, s.Get(plain.Key).NeedsExpansion())

	first := typed(1, 1, "")
	s.SetVM(k, first)
	require.True(t, s.Get(k).NeedsExpansion())
	s.SetExpanded(first, &model.Hardware{Memory: modeltest.GiB})
	require.False(t, s.Get(k).NeedsExpansion())
	s.SetVM(k, typed(2, 1, ""))
	require.False(t, s.Get(k).NeedsExpansion(), "a change of the status")
	s.SetVM(k, typed(3, 1, "type-1"))
	require.True(t, s.Get(k).NeedsExpansion(), "another revision of the type")
	s.SetExpanded(first, &model.Hardware{Memory: 2 * modeltest.GiB})
	require.True(t, s.Get(k).NeedsExpansion(), "an answer that is out of date")
	require.EqualValues(t, modeltest.GiB, s.Get(k).Hardware().Memory)
	s.SetVMI(k, modeltest.VMI(model.PhaseRunning))
	require.False(t, s.Get(k).NeedsExpansion(), "the instance knows it")
}

func TestLastInstanceTellsUntilTheTypeIsKnown(t *testing.T) {
	s := storeOf([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}})
	vm := modeltest.VM("cp1", "a", 1)
	vm.Instancetype = "u1"
	s.SetVM(vm.Key, vm)
	vmi := modeltest.VMI(model.PhaseRunning)
	vmi.Hardware.Memory = modeltest.GiB
	s.SetVMI(vm.Key, vmi)
	ended := *vmi
	ended.Phase = model.PhaseSucceeded
	s.SetVMI(vm.Key, &ended)
	require.NotNil(t, s.Get(vm.Key).Hardware(), "the ended instance is still there")
	require.EqualValues(t, modeltest.GiB, s.Get(vm.Key).Hardware().Memory)
	s.SetVMI(vm.Key, nil)
	require.EqualValues(t, modeltest.GiB, s.Get(vm.Key).Hardware().Memory)
	require.True(t, s.Get(vm.Key).NeedsExpansion())
}
