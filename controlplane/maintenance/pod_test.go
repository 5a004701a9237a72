package maintenance

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

func TestMemberWhosePodLacksTheLabelStillWaitsForQuorum(t *testing.T) {
	s := stateAt(v1alpha1.HostDraining)
	delete(s.pods[0].Labels, markers.Cluster)
	s.Groups[0].Members[1].Phase = v1alpha1.MemberOff
	d := s.removePod(&s.pods[0])
	require.Empty(t, d.verb)
	require.Equal(t, "cp1/prod-0 is waiting: member prod-1 of prod is off; power it on", d.reason)
}
