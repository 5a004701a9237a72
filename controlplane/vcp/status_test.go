package vcp

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

func TestRunningCloneIsNotCountedAsAHealthyMember(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) {
		const name = "copy" // it keeps the label of the control plane
		o.VMs[2].Name, o.VMIs[2].Name, o.Plane.Status.Members[2].Name = name, name, name
		o.Launchers[2].OwnerReferences[0].Name = name
	})
	require.Equal(t, "copy", s.plane().Status.Members[0].Name)
	require.Equal(t, v1alpha1.MemberHealthy, s.plane().Status.Members[0].Phase)
	require.Equal(t, "2 of 3 members are healthy", s.requireCondition(v1alpha1.Available, "True", "QuorumHeld"))
	require.EqualValues(t, 2, s.plane().Status.HealthyMembers)
}
