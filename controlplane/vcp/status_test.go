package vcp

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

func TestRunningCloneIsNotCountedAsAHealthyMember(t *testing.T) {
	s := newVMCluster(t, func(o *quorum.Objects) {
		const name = "copy" // it keeps the label of the control plane
		o.VMs[2].Name, o.VMIs[2].Name, o.Plane.Status.Members[2].Name = name, name, name
		o.Launchers[2].OwnerReferences[0].Name = name
	}).scope()
	require.True(t, s.group.Member("copy").Healthy())
	require.Equal(t, "2 of 3 members are healthy", s.available().Message)
	require.EqualValues(t, 2, s.buildStatus().HealthyMembers)
}
