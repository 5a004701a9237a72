package protection

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/disks"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func observe(o *quorum.Objects, now time.Time) scope {
	return scope{&disks.Inventory{Scope: &managed.Scope{Objects: o, Group: quorum.Observe(o, now), At: now}}}
}

// firstReport returns the report of prod-0 as the server reads it.
func firstReport(o *quorum.Objects, now time.Time) *record.MemberReport {
	s := observe(o, now)
	return record.ParseMemberReport(s.memberReport(s.Group.Members[0]).String())
}

func TestReportCallsDisksUnusedOnlyUntilTheInstallationEnds(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Plane.Status.Members = nil
	o.Plane.Annotations = map[string]string{member.UsedAnnotation: ""}
	o.Claims["prod-0-root"].Annotations = map[string]string{member.RecordAnnotation: member.BlankRecord(o.Plane.UID)}
	o.VMIs[0].CreationTimestamp.Time = fixture.Started
	claims := map[string]string{"prod-0-root": "cp1-prod-0-root"}
	deadline := fixture.Started.Add(o.Plane.Spec.Health.InstallTimeout.Value()).UTC()
	require.Nil(t, firstReport(o, deadline.Add(-time.Second)).Unused, "it has become healthy")

	o.VMIs[0].Status.Conditions = nil
	require.Equal(t, &record.UnusedDisks{Claims: claims, Since: fixture.Started.UTC(), Until: deadline}, firstReport(o, deadline.Add(-time.Second)).Unused)
	require.Nil(t, firstReport(o, deadline).Unused)

	o.VMIs = nil
	o.VMs[0].Status = kubevirtv1.VirtualMachineStatus{}
	require.Equal(t, &record.UnusedDisks{Claims: claims}, firstReport(o, deadline).Unused)

	o.Claims = nil
	require.Nil(t, firstReport(o, deadline).Unused, "the claims are unknown")
}

func TestReportDescribesMaintenance(t *testing.T) {
	host := fixture.Node(0).Name
	for want, change := range map[string]func(*quorum.Objects){
		"":                                    func(o *quorum.Objects) { o.Nodes[fixture.Node(1).Name].Spec.Unschedulable = true },
		"Node " + host + " is being drained.": func(o *quorum.Objects) { o.Nodes[host].Spec.Unschedulable = true },
		"Node " + host + " is under maintenance (HostMaintenance kernel).": func(o *quorum.Objects) {
			o.Nodes[host].Spec.Unschedulable = true
			o.Nodes[host].Annotations = map[string]string{markers.CordonedBy: "kernel"}
		},
		"A restart of the member has been requested.": func(o *quorum.Objects) {
			o.Plane.Annotations = map[string]string{markers.Restart: "cp1-prod-0-instance"}
		},
		"The member is being replaced.": func(o *quorum.Objects) {
			o.Plane.Annotations = map[string]string{markers.Replacing: `{"v":1,"member":"prod-0","vm":"old"}`}
		},
	} {
		o := fixture.ControlPlane("cp1")
		change(o)
		require.Equal(t, want, firstReport(o, fixture.Started.Add(time.Hour)).Maintenance)
	}
}

func TestServerKnowsEveryPhase(t *testing.T) {
	for _, phase := range []v1alpha1.MemberPhase{
		v1alpha1.MemberMissing, v1alpha1.MemberOff, v1alpha1.MemberPending, v1alpha1.MemberInstalling, v1alpha1.MemberStalled,
		v1alpha1.MemberStarting, v1alpha1.MemberHealthy, v1alpha1.MemberUnhealthy, v1alpha1.MemberUnknown, v1alpha1.MemberMigrating,
		v1alpha1.MemberStopping, v1alpha1.MemberLost, v1alpha1.MemberLeaving,
	} {
		require.EqualValues(t, phase, record.ParseMemberReport(record.MemberReport{Phase: record.MemberPhase(phase)}.String()).Phase)
	}
}

func TestMigrationNeitherGivesNorTakesAVote(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	now := fixture.Started.Add(time.Hour)
	o.VMIs[0].Status.MigrationState = &kubevirtv1.VirtualMachineInstanceMigrationState{}
	o.Plane.Status.Members[0].Agentless = true
	require.Equal(t, record.MemberMigrating, firstReport(o, now).Phase)
	s := observe(o, now)
	require.Equal(t, "cp1-prod-0-instance", s.bmcAnnotations(s.Group.Members[0])[markers.HealthyVMI], "its VMI is never ready")

	o.Plane.Spec.Health.Target = &v1alpha1.Target{}
	o.VMs[0].Annotations[markers.TargetHealth] = `{"v":1,"instance":"cp1-prod-0-instance","problem":"etcd is down"}`
	require.Equal(t, record.MemberUnhealthy, firstReport(o, now).Phase)
	o.Plane.Status.Members[0].Installed = false
	require.Equal(t, record.MemberInstalling, firstReport(o, now).Phase)
}

func TestStabilizingMemberWithoutAnAgentIsReadyToTheServer(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	now := fixture.Started.Add(time.Hour)
	o.Plane.Spec.Health.Target = &v1alpha1.Target{}
	o.Plane.Status.Members[0].Agentless = true
	o.VMIs[0].Status.Conditions = nil
	o.VMs[0].Annotations[markers.TargetHealth] = quorum.Verdict{Version: quorum.VerdictVersion, VMIUID: o.VMIs[0].UID, Since: now}.Encode()
	s := observe(o, now)
	require.True(t, firstReport(o, now).Stabilizing)
	require.Equal(t, "cp1-prod-0-instance", s.bmcAnnotations(s.Group.Members[0])[markers.HealthyVMI])
}

func TestReportRemembersADrainOnlyForItsOwnVM(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	now := fixture.Started.Add(time.Hour)
	o.Nodes["host-0"].Spec.Unschedulable = true
	o.VMs[0].Annotations[record.MemberAnnotation] = firstReport(o, now).String()
	o.VMs[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted)
	o.VMIs = o.VMIs[1:]
	require.Equal(t, []string{"host-0"}, firstReport(o, now).DrainedNodes)
	o.VMs[0].UID = "restored"
	require.Empty(t, firstReport(o, now).DrainedNodes)
}

func TestDefaultProtectionIsWarnToAServerThatDoesNotKnowIt(t *testing.T) {
	for field, annotation := range map[string]string{"": "Warn", "Warn": "Warn", "Refuse": "Refuse", "Off": ""} {
		o := fixture.ControlPlane("cp1")
		o.Plane.Spec.BMC.ResetProtection = field
		now := fixture.Started.Add(time.Hour)
		s := observe(o, now)
		require.Equal(t, annotation, s.bmcAnnotations(s.Group.Members[0])[markers.ResetProtection], field)
		require.Equal(t, field == "", firstReport(o, now).DefaultProtection, field)
	}
}

func TestReportHasTheOtherVotersAndTheReplacement(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	now := fixture.Started.Add(time.Hour)
	o.Plane.Spec.Health.Target = &v1alpha1.Target{}
	verdict := quorum.Verdict{Version: quorum.VerdictVersion, OtherNodes: quorum.OtherNodes{Members: 3, Working: 1, Failing: 2, Unknown: 3}}
	o.VMs[1].Annotations[markers.TargetHealth] = verdict.Encode()
	require.Equal(t, record.OtherVoters{Working: 1, Failing: 2, Unknown: 3}, firstReport(o, now).OtherVoters)

	require.False(t, firstReport(o, now).Replacing)
	o.Plane.Annotations = map[string]string{markers.Replacing: `{"v":1,"member":"prod-0","vm":"` + string(o.VMs[0].UID) + `"}`}
	require.True(t, firstReport(o, now).Replacing)
}
