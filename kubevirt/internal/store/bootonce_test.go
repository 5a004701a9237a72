package store

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
)

// A live read can return a VMI whose deletion the watch has delivered meanwhile.
func TestLateLiveReadDoesNotUndoAStop(t *testing.T) {
	m := modeltest.Machine(model.RerunOnFailure, "running")
	m.VM.Annotations.Boot = `{"v":1,"enabled":"Disabled","target":"None","restart":"vmi-1"}`
	m.VMI.Deleted = modeltest.Noon
	s := storeOf(nil, m.VM)
	s.SetVMI(m.Key, m.VMI)
	ended := *m.VMI
	ended.Phase, ended.ResourceVersion = model.PhaseSucceeded, m.VMI.ResourceVersion+1
	s.SetVMI(m.Key, &ended)
	s.DeleteVMI(m.Key, ended.ResourceVersion+1)
	s.SetLiveVMI(m.Key, &ended, ended.ResourceVersion)
	require.False(t, s.Get(m.Key).IsRestartDue())
}
