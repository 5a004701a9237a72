package target

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// Three of five fail their checks, but that is no failed majority: two of them have no vote.
func TestFailureBesideAnUnfinishedScaleUpIsConclusive(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) { fixture.ScaleUp(o, 5) })
	s.settle(kubeadm)
	require.True(t, s.observe().DisruptionAllowed())

	s.settle(kubeadm.with("leases", apiServerLeases("old", "NOW")))
	g := s.observe()
	require.Equal(t, v1alpha1.MemberUnhealthy, g.Members[0].Phase)
	require.NotEqual(t, quorum.Lost, g.State())
	require.Zero(t, g.CheckRestart(g.Members[0]))
	require.NotZero(t, g.CheckRestart(g.Members[1]))
}
