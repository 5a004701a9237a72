package quorum_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func withStrategy(strategy kubevirtv1.VirtualMachineRunStrategy, members ...int) edit {
	return func(o *quorum.Objects) {
		for _, i := range members {
			o.VMs[i].Spec.RunStrategy = &strategy
		}
	}
}

// withVerdict connects a target cluster, which reports these fields for the first member.
func withVerdict(fields string) edit {
	return func(o *quorum.Objects) {
		o.Plane.Spec.Health.Target = &v1alpha1.Target{}
		own := fields
		for i := range o.VMs {
			o.VMs[i].Annotations[markers.TargetHealth] = fmt.Sprintf(`{"v":1,"instance":%q%s}`, o.VMIs[i].UID, own)
			own = ""
		}
	}
}

func TestEveryViewShowsTheSameDrainDecisionWithARemedy(t *testing.T) {
	noAgent := func(o *quorum.Objects) { o.VMIs[0].Status.Conditions = nil }
	for name, c := range map[string]struct {
		edits          []edit
		reason, remedy string
	}{
		"sound":                {nil, "NoMemberBlocked", ""},
		"all shutting down":    {[]edit{withStrategy(kubevirtv1.RunStrategyHalted, 0, 1, 2)}, "NoMemberBlocked", ""},
		"two on one node":      {[]edit{func(o *quorum.Objects) { o.VMIs[1].Status.NodeName = "host-0" }}, "NoMemberBlocked", ""},
		"one shutting down":    {[]edit{withStrategy(kubevirtv1.RunStrategyHalted, 0)}, "MemberRestarting", "wait until it is healthy"},
		"one off":              {[]edit{withStrategy(kubevirtv1.RunStrategyHalted, 0), func(o *quorum.Objects) { o.VMIs = o.VMIs[1:] }}, "MemberUnavailable", "power it on"},
		"no agent":             {[]edit{noAgent}, "MemberUnavailable", "qemu-guest-agent"},
		"installing":           {[]edit{noAgent, func(o *quorum.Objects) { o.Plane.Status.Members[0].Installed = false }}, "MemberInstalling", "installation has finished"},
		"etcd is down":         {[]edit{withVerdict(`,"problem":"etcd is down"`)}, "MemberUnavailable", "check its etcd, API server and kubelet"},
		"target unreachable":   {[]edit{withVerdict(`,"problem":"unreachable","unknown":true`)}, "MemberUnavailable", "restore the controller's access"},
		"cordon in the target": {[]edit{withVerdict(`,"updating":"its node is cordoned"`)}, "TargetClusterUpdating", "uncordon the node there"},
		"run strategy":         {[]edit{withStrategy(kubevirtv1.RunStrategyRerunOnFailure, 0)}, "MemberCannotRestart", "runStrategy to Always"},
		"PDB":                  {[]edit{withStrictPDB, outOfScope}, "DisruptionBudget", "set minAvailable"},
		"not connected":        {[]edit{withoutConsent}, "TargetClusterNotConnected", "kubevirt-redfish connect"},
		"degraded Node":        {[]edit{withVerdict(`,"updating":"degraded","machineConfig":"Degraded"`)}, "TargetClusterUpdating", "MachineConfigPool master"},
		"clone": {[]edit{noAgent, func(o *quorum.Objects) {
			clone := o.VMIs[0].DeepCopy()
			clone.Name, clone.Status.NodeName = "copy", "host-1"
			o.VMIs = append(o.VMIs, *clone)
		}}, "MemberInstalling", "remove the label vcp-cluster"},
		"single member": {[]edit{func(o *quorum.Objects) {
			o.Plane.Spec.Replicas, o.VMs, o.VMIs = 1, o.VMs[:1], o.VMIs[:1]
		}}, "DowntimeNotAllowed", "set allowDowntime"},
		"pending storage migration": {[]edit{func(o *quorum.Objects) {
			o.VMIs[0].Status.MigratedVolumes = []kubevirtv1.StorageMigratedVolumeInfo{{
				VolumeName: "root", SourcePVCInfo: &kubevirtv1.PersistentVolumeClaimInfo{ClaimName: "prod-0-root"},
				DestinationPVCInfo: &kubevirtv1.PersistentVolumeClaimInfo{ClaimName: "fast"},
			}}
		}}, "MemberCannotRestart", "putting prod-0-root back into the VM"},
	} {
		o := fixture.ControlPlane("cp1")
		for _, change := range c.edits {
			change(o)
		}
		g := quorum.Observe(o, fixture.Started.Add(30*time.Minute))
		reason, blocker := g.CheckNodes()
		message := blocker.String()
		require.Equal(t, c.reason, reason, name)
		_, remedy, _ := strings.Cut(strings.Replace(message, "met: ", "; ", 1), "; ")
		require.Contains(t, remedy, c.remedy, name)

		var refusals []string
		for _, m := range g.Members {
			drains := quorum.Drains{Groups: []*quorum.Group{g}, Nodes: quorum.Nodes{m.Node: {Spec: corev1.NodeSpec{Unschedulable: true}}}}
			if refusal := drains.Check(g, m).String(); m.MayVote() {
				require.Equal(t, g.CheckNode(m.Node).String(), refusal, name)
				refusals = append(refusals, refusal)
			}
		}
		require.Contains(t, strings.Join(refusals, "\n"), message, name)
		require.Equal(t, message == "", strings.Join(refusals, "") == "", name)
	}
}

func TestEveryPhaseThatBlocksHasARemedy(t *testing.T) {
	for phase := range strings.FieldsSeq("Missing Off Pending Installing Stalled Starting Unhealthy Unknown Migrating Stopping") {
		g := groupOf("Healthy Healthy " + phase)
		require.Regexp(t, `; \w+`, g.CheckRestart(g.Members[0]).String(), phase)
	}
}

func TestMembersThatShutDownTogetherHaveNotFailed(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	withStrategy(kubevirtv1.RunStrategyHalted, 0, 1, 2)(o)
	o.VMIs = o.VMIs[1:]
	g := quorum.Observe(o, fixture.Started.Add(time.Hour))
	require.Equal(t, quorum.Stopped, g.State())
	require.Zero(t, o.Nodes.Failed(g))
}

func TestOldVMOfAReplacedMemberIsDownOnceThatIsRecorded(t *testing.T) {
	justStarted := func(o *quorum.Objects) {
		o.Launchers[0].Status.Conditions[0].LastTransitionTime.Time = fixture.Started.Add(30*time.Minute - time.Second)
	}
	for name, edits := range map[string][]edit{
		"not connected":                nil,
		"the target has yet to notice": {withVerdict("")},
		"stabilizing":                  {justStarted},
	} {
		g := observeEdited(append(edits, withReplacement)...)
		require.Equal(t, v1alpha1.MemberUnhealthy, g.Members[0].Phase, name)
		require.Equal(t, quorum.Held, g.State(), name)
		require.Equal(t, problem.Replacing, g.CheckNode("host-2").Cause, name)
		require.Zero(t, g.CheckNode("host-0"), name)
	}

	migrating := observeEdited(withReplacement, func(o *quorum.Objects) { o.Launchers = append(o.Launchers, o.Launchers[0]) })
	require.False(t, migrating.Members[0].CountedPhase().Votes())

	newVM := observeEdited(withReplacement, func(o *quorum.Objects) { o.VMs[0].UID = "new" })
	require.True(t, newVM.Members[0].Healthy())
}

// The daemon writes the new files, stages the image, and only then records the new configuration. After a shutdown in between,
// it finds an unexpected on-disk state (machine-config-operator, release-4.22, pkg/daemon/update.go and pkg/daemon/daemon.go).
func TestMemberIsNotTakenDownInTheMiddleOfItsMachineConfigUpdate(t *testing.T) {
	working := withVerdict(`,"updating":"it is being updated","machineConfig":"Working"`)
	for name, c := range map[string]struct {
		own, others problem.Cause
		edits       []edit
	}{
		"working":          {problem.TargetUpdating, problem.TargetUpdating, []edit{working}},
		"working and hung": {"", problem.AgentDisconnected, []edit{working, withoutAgent}},
		"degraded":         {"", problem.TargetNodeDegraded, []edit{withVerdict(`,"updating":"it is degraded","machineConfig":"Degraded"`)}},
		"merely cordoned":  {"", problem.TargetUpdating, []edit{withVerdict(`,"updating":"its node is cordoned"`)}},
	} {
		g := observeEdited(c.edits...)
		require.Equal(t, c.own, g.CheckRestart(g.Members[0]).Cause, name)
		require.Equal(t, c.own, g.CheckNode("host-0").Cause, name)
		require.Equal(t, c.others, g.CheckNode("host-1").Cause, name)
	}
	require.Equal(t, problem.TargetUpdating, observeEdited(working, asSingleMember).CheckNode("host-0").Cause)
	require.NotContains(t, observeEdited(working).CheckNode("host-1").Remedy, "uncordon")
}
