package store

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
)

func TestExpansionIsNeededWhenItsInputsChange(t *testing.T) {
	s := newStore([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}})
	k := model.Key{Namespace: "cp1", Name: "a"}
	withInstancetype := func(version uint64, generation int64, revisions string) *model.VM {
		vm := modeltest.VM("cp1", "a", version)
		vm.Instancetype, vm.Generation, vm.Revisions = "u1", generation, revisions
		return vm
	}
	plain := modeltest.VM("cp1", "plain", 1)
	s.SetVM(plain.Key, plain)
	require.False(t, s.Get(plain.Key).NeedsExpansion())

	first := withInstancetype(1, 1, "")
	s.SetVM(k, first)
	require.True(t, s.Get(k).NeedsExpansion())
	s.SetExpanded(first, &model.Hardware{Memory: modeltest.GiB})
	require.False(t, s.Get(k).NeedsExpansion())
	s.SetVM(k, withInstancetype(2, 1, ""))
	require.False(t, s.Get(k).NeedsExpansion(), "only the status changed")
	s.SetVM(k, withInstancetype(3, 1, "type-1"))
	require.True(t, s.Get(k).NeedsExpansion(), "new instance type revision")
	s.SetExpanded(first, &model.Hardware{Memory: 2 * modeltest.GiB})
	require.True(t, s.Get(k).NeedsExpansion(), "stale response")
	require.EqualValues(t, modeltest.GiB, s.Get(k).Hardware().Memory)
	s.SetVMI(k, modeltest.VMI(model.PhaseRunning))
	require.False(t, s.Get(k).NeedsExpansion(), "the VMI is already expanded")
}

func TestLastVMIProvidesHardwareUntilExpansion(t *testing.T) {
	s := newStore([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}})
	vm := modeltest.VM("cp1", "a", 1)
	vm.Instancetype = "u1"
	s.SetVM(vm.Key, vm)
	vmi := modeltest.VMI(model.PhaseRunning)
	vmi.Hardware.Memory = modeltest.GiB
	s.SetVMI(vm.Key, vmi)
	ended := *vmi
	ended.Phase = model.PhaseSucceeded
	s.SetVMI(vm.Key, &ended)
	require.NotNil(t, s.Get(vm.Key).Hardware(), "the finished VMI still exists")
	require.EqualValues(t, modeltest.GiB, s.Get(vm.Key).Hardware().Memory)
	s.SetVMI(vm.Key, nil)
	require.EqualValues(t, modeltest.GiB, s.Get(vm.Key).Hardware().Memory)
	require.True(t, s.Get(vm.Key).NeedsExpansion())
}

// After a live read, watch events are ignored until the watch catches up. A live read that is older than the cache is
// ignored.
func TestNewerOfLiveReadAndWatchWins(t *testing.T) {
	newVMI := func(uid string, version uint64) *model.VMI {
		return &model.VMI{Meta: model.Meta{Key: modeltest.Node0, UID: uid, ResourceVersion: version}, Phase: model.PhaseRunning}
	}
	old, fresh := newVMI("old", 10), newVMI("fresh", 40)
	k := modeltest.Node0
	for name, tc := range map[string]struct {
		events func(s *Store)
		want   *model.VMI
	}{
		"read no VMI, stale update":       {func(s *Store) { s.SetLive(s.Get(k).VM, nil, 30); s.SetVMI(k, newVMI("old", 20)) }, nil},
		"read no VMI, stale delete":       {func(s *Store) { s.SetLive(s.Get(k).VM, nil, 30); s.DeleteVMI(k, 25) }, nil},
		"read no VMI, new VMI":            {func(s *Store) { s.SetLive(s.Get(k).VM, nil, 30); s.DeleteVMI(k, 25); s.SetVMI(k, fresh) }, fresh},
		"read new VMI, stale delete":      {func(s *Store) { s.SetLive(s.Get(k).VM, fresh, 45); s.DeleteVMI(k, 25) }, fresh},
		"read new VMI, current delete":    {func(s *Store) { s.SetLive(s.Get(k).VM, fresh, 45); s.DeleteVMI(k, 50) }, nil},
		"stale read after a new VMI":      {func(s *Store) { s.DeleteVMI(k, 25); s.SetVMI(k, fresh); s.SetLive(s.Get(k).VM, old, 20) }, fresh},
		"stale read after a delete":       {func(s *Store) { s.DeleteVMI(k, 25); s.SetLive(s.Get(k).VM, old, 20) }, nil},
		"cluster restored after a read":   {func(s *Store) { s.SetLive(s.Get(k).VM, nil, 90); s.ForgetVMIResponses("cp1"); s.SetVMI(k, fresh) }, fresh},
		"version drops after catching up": {func(s *Store) { s.SetLive(s.Get(k).VM, nil, 30); s.SetVMI(k, newVMI("fresh", 50)); s.SetVMI(k, fresh) }, fresh},
	} {
		t.Run(name, func(t *testing.T) {
			s := New(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}))
			s.SetVM(k, &model.VM{Meta: model.Meta{Key: k, UID: "vm-1", ResourceVersion: 5}})
			s.SetVMI(k, old)
			tc.events(s)
			require.Equal(t, tc.want, s.Get(k).VMI)
		})
	}
}

// A live read can return a VMI whose deletion the watch has delivered meanwhile.
func TestLateLiveReadDoesNotUndoAStop(t *testing.T) {
	m := modeltest.Machine(model.RerunOnFailure, "running")
	m.VM.Annotations.Boot = `{"v":1,"enabled":"Disabled","target":"None","restart":"vmi-1"}`
	m.VMI.Deleted = modeltest.Noon
	s := newStore(nil, m.VM)
	s.SetVMI(m.Key, m.VMI)
	ended := *m.VMI
	ended.Phase, ended.ResourceVersion = model.PhaseSucceeded, m.VMI.ResourceVersion+1
	s.SetVMI(m.Key, &ended)
	s.DeleteVMI(m.Key, ended.ResourceVersion+1)
	s.SetLive(m.VM, &ended, ended.ResourceVersion)
	require.False(t, s.Get(m.Key).IsRestartDue())
}

func TestWriteResponsesAreCachedButNeverResurrectAVM(t *testing.T) {
	k := model.Key{Namespace: "cp1", Name: "a"}
	chassis := []auth.Chassis{{Name: "cp1", Namespace: "cp1"}}
	withUID := func(vm *model.VM, uid string) *model.VM { vm.UID = uid; return vm }
	tests := map[string]struct {
		events func(s *Store)
		want   uint64 // version of the VM afterwards; 0 for none
	}{
		"newer response": {func(s *Store) { s.SetVMFromResponse(modeltest.VM("cp1", "a", 12)) }, 12},
		"older response": {func(s *Store) { s.SetVMFromResponse(modeltest.VM("cp1", "a", 8)) }, 10},
		"same version":   {func(s *Store) { s.SetVMFromResponse(modeltest.VM("cp1", "a", 10)) }, 10},
		"older watch event follows": {func(s *Store) {
			s.SetVMFromResponse(modeltest.VM("cp1", "a", 12))
			s.SetVM(k, modeltest.VM("cp1", "a", 11))
		}, 12},
		"newer watch event follows": {func(s *Store) {
			s.SetVMFromResponse(modeltest.VM("cp1", "a", 12))
			s.SetVM(k, modeltest.VM("cp1", "a", 13))
		}, 13},
		"deleted before the response": {func(s *Store) { s.SetVM(k, nil); s.SetVMFromResponse(modeltest.VM("cp1", "a", 12)) }, 0},
		"deleted, VMI remains": {func(s *Store) {
			s.SetVMI(k, modeltest.VMI("Running"))
			s.SetVM(k, nil)
			s.SetVMFromResponse(modeltest.VM("cp1", "a", 12))
		}, 0},
		"recreated": {func(s *Store) {
			s.SetVM(k, nil)
			s.SetVM(k, withUID(modeltest.VM("cp1", "a", 11), "new"))
			s.SetVMFromResponse(modeltest.VM("cp1", "a", 12))
		}, 11},
		"deleted after the response": {func(s *Store) { s.SetVMFromResponse(modeltest.VM("cp1", "a", 12)); s.SetVM(k, nil) }, 0},
		"restored with a new UID":    {func(s *Store) { s.SetVM(k, withUID(modeltest.VM("cp1", "a", 3), "restored")) }, 3},
		"etcd restored":              {func(s *Store) { s.SetVM(k, modeltest.VM("cp1", "a", 3)) }, 3},
		"etcd restored after a write": {func(s *Store) {
			s.SetVMFromResponse(modeltest.VM("cp1", "a", 12))
			s.SetVM(k, modeltest.VM("cp1", "a", 12))
			s.SetVM(k, modeltest.VM("cp1", "a", 3))
		}, 3},
		"response for an unknown VM": {func(s *Store) { s.SetVMFromResponse(modeltest.VM("cp1", "b", 99)) }, 10},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s := newStore(chassis, modeltest.VM("cp1", "a", 10))
			tc.events(s)
			var version uint64
			if m := s.Get(k); m != nil && m.VM != nil {
				version = m.VM.ResourceVersion
			}
			require.Equal(t, tc.want, version)
			require.Nil(t, s.Get(model.Key{Namespace: "cp1", Name: "b"}))
		})
	}
}
