package controlplane

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// leaveScaleUpUnfinished adds two members that stay off and blank.
func (p plane) leaveScaleUpUnfinished() {
	p.Helper()
	p.patchSpec("{replicas: 5, start: false}")
	for _, i := range []int{3, 4} {
		p.eventually("a new member is off and blank", func() bool { return p.waitPhase(i, v1alpha1.MemberOff).Data == v1alpha1.DataBlank })
	}
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
}

func TestUnfinishedScaleUpLetsTheInstalledMembersGoOneAtATime(t *testing.T) {
	e := newEnv(t)
	target := e.startOpenShift()
	p := e.createHealthyPlane("cp", checksOpenShift, "acceptedRules: null")
	disruptions := p.watchDisruptions()
	p.leaveScaleUpUnfinished()
	p.waitCondition(v1alpha1.Drainable, "True", v1alpha1.ReasonNoMemberBlocked)
	p.waitMinAvailable(4)

	target.Report(harness.OpenShiftState{UnhealthyEtcd: "cp-0"})
	e.waitDenied("cp-1", "member cp-0 of cp is unhealthy")
	target.Report(harness.OpenShiftState{})
	p.waitCondition(v1alpha1.Drainable, "True", v1alpha1.ReasonNoMemberBlocked)

	first, second := p.host(0), p.host(1)
	e.run(0, "check-drain", first)
	e.drain(first).succeeds()
	next := e.drain(second)
	e.waitOutput(next, "member cp-0 of cp is")
	p.waitCondition(v1alpha1.Available, "Unknown", v1alpha1.ReasonUnknown)
	e.kubectl("uncordon", first).succeeds()
	next.succeeds()
	e.kubectl("uncordon", second).succeeds()

	p.waitCondition(v1alpha1.Drainable, "True", v1alpha1.ReasonNoMemberBlocked)
	e.maintain("hosts: [%s], hold: {until: Elapsed, duration: 0s}", p.host(2)).waitEnded(v1alpha1.MaintenanceSucceeded)
	require.Equal(t, "cp-0\ncp-1\ncp-2\n", disruptions.String())
}

func TestUnfinishedScaleUpHoldsDrainsWithoutATargetCluster(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	p.leaveScaleUpUnfinished()
	e.waitDenied("cp-0", "member cp-3 of cp is off")
	e.run(3, "check-drain", p.host(0))
}
