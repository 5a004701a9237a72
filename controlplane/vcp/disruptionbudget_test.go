package vcp

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestOverrideKeepsThePDBOfTheOtherMembers(t *testing.T) {
	g := quorum.Observe(fixture.ControlPlane("cp1"), fixture.Started.Add(time.Hour))
	g.Members[2].Phase = v1alpha1.MemberUnhealthy
	g.Members[0].Override = &quorum.Override{}
	require.Equal(t, budget{minAvailable: 2}, desiredBudget(g))
}
