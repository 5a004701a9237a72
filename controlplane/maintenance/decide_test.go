package maintenance

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// stateAt returns a maintenance of host-0, an hour into step. From Draining on it holds the Lease and the cordon.
func stateAt(step v1alpha1.HostStep) *state {
	o, now := fixture.ControlPlane("cp1"), fixture.Started.Add(time.Hour)
	g := quorum.Observe(o, now)
	s := &state{HostMaintenance: &v1alpha1.HostMaintenance{}, Cluster: Cluster{Groups: []*quorum.Group{g}, Nodes: o.Nodes}, now: now}
	s.Name, s.Status.Phase, s.Status.Message = "m", v1alpha1.MaintenanceRunning, "as before"
	s.Status.Hosts = []v1alpha1.HostStatus{{Name: "host-0", Step: step, Since: &metav1.MicroTime{Time: fixture.Started}}}
	if step != v1alpha1.HostChecking {
		s.leaseHolder, s.pods, s.Status.Hosts[0].Members = "m", o.Launchers[:1], []v1alpha1.DisplacedMember{newDisplaced(g, g.Members[0])}
		s.Nodes["host-0"].Spec.Unschedulable, s.Nodes["host-0"].Annotations = true, map[string]string{markers.CordonedBy: "m"}
	}
	return s
}

func TestDecideHandlesFailuresAndInterference(t *testing.T) {
	const checking, draining, holding, returning = v1alpha1.HostChecking, v1alpha1.HostDraining, v1alpha1.HostHolding, v1alpha1.HostReturning
	setPeerPhase := func(s *state, phase v1alpha1.MemberPhase) { s.Groups[0].Members[1].Phase = phase }
	drained := func(s *state) {
		s.pods, s.Groups[0].Members[0].Phase, s.Groups[0].Members[0].Node = nil, v1alpha1.MemberPending, ""
	}
	for want, c := range map[string]struct {
		step v1alpha1.HostStep
		edit func(*state)
	}{
		"Running/Queued: paused": {checking, func(s *state) { s.Spec.Paused = true }},
		"EndTurn: ":              {checking, func(s *state) { s.leaseHolder = "m"; setPeerPhase(s, "Off") }},
		"Failed/Failed: host-0 failed: timed out after 1h: host-0 cannot be drained yet: in namespace cp1, member prod-1 of prod is off; power it on": {checking, func(s *state) {
			s.Spec.Timeouts.Check = "1h"
			setPeerPhase(s, "Off")
		}},
		"Running/Failed: host-0 failed: timed out after 1h: host-0 cannot be drained yet: node host-0 not found": {checking, func(s *state) {
			s.Spec.Timeouts.Check, s.Spec.OnFailure, s.Nodes = "1h", v1alpha1.SkipOnFailure, nil
		}},
		"Evict: cp1/prod-0 is evicted": {draining, func(s *state) { s.Spec.Paused = true }},
		": host-0 is being drained: cp1/prod-0 is waiting: member prod-1 of prod is migrating; wait until it is healthy":              {draining, func(s *state) { setPeerPhase(s, "Migrating") }},
		": host-0 is being drained: a member of cp1/prod is still reported on it":                                                     {draining, func(s *state) { s.pods = nil }},
		": host-0 is drained, but cp1/prod has no quorum of healthy members; to see which need repair, run `kubevirt-redfish status`": {draining, func(s *state) { drained(s); setPeerPhase(s, "Unhealthy") }},
		"Running/Returning: host-0 is returning to service: cp1/prod lost quorum and needs the node":                                  {draining, func(s *state) { drained(s); setPeerPhase(s, "Off") }},
		"Running/Returning: host-0 is returning to service: drain timed out after 30m: as before":                                     {draining, func(s *state) { s.Spec.Timeouts.Drain = "30m" }},
		"Running/Queued: waiting for HostMaintenance other; finish or abort that one":                                                 {draining, func(s *state) { s.leaseHolder, s.Nodes["host-0"] = "other", fixture.Node(0) }},
		"Running/Draining: host-0 was uncordoned before its release; draining it again":                                               {holding, func(s *state) { s.Nodes["host-0"].Spec.Unschedulable = false }},
		": host-0 is drained and held until it reboots; cp1/prod lost quorum and needs the node, so release it as soon as you can": {holding, func(s *state) {
			s.Spec.Hold.Until, s.Annotations = v1alpha1.UntilRebooted, map[string]string{markers.Release: "host-9"}
			drained(s)
			setPeerPhase(s, "Off")
		}},
		": host-0 stays cordoned while the machine-config operator is working on it":                     {returning, func(s *state) { s.Nodes["host-0"].Annotations[mco+"state"] = "Working" }},
		": host-0 is still cordoned externally, and member prod-0 of prod is pending; uncordon the node": {returning, func(s *state) { drained(s); s.Nodes["host-0"].Annotations = nil }},
		"Running/Done: host-0 is done": {returning, func(s *state) {
			drained(s)
			s.Nodes["host-0"], s.Status.Hosts[0].Members[0].Sick = fixture.Node(0), true
		}},
		"Running/Queued: starting with host-3": {checking, func(s *state) {
			s.Status.Hosts, s.Spec.HostSelector, s.Spec.Order, s.Nodes["host-3"] = nil, &metav1.LabelSelector{}, v1alpha1.OrderFewestMembers, fixture.Node(3)
		}},
	} {
		s := stateAt(c.step)
		c.edit(s)
		d := s.decide()
		action := string(d.verb)
		if d.verb == record {
			action = fmt.Sprintf("%s/%s", d.status.Phase, d.status.Hosts[0].Step)
		}
		require.Equal(t, want, action+": "+d.reason)
	}
}

func TestDrainEvictsMembersFirstAndControllerLast(t *testing.T) {
	s := stateAt(v1alpha1.HostDraining)
	s.Spec.DeleteBarePods = true
	var others []corev1.Pod
	require.NoError(t, yaml.UnmarshalStrict([]byte(`
- metadata: {name: ours, labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}}
- metadata: {name: daemon, ownerReferences: [{kind: DaemonSet, controller: true}]}
- metadata: {name: mirror, annotations: {kubernetes.io/config.mirror: a}}
- {metadata: {name: finished}, status: {phase: Failed}}
- metadata: {name: guarded, uid: guarded}
- {metadata: {name: scratch}, spec: {volumes: [{name: a, emptyDir: {}}]}}`), &others))
	s.pods, s.blocked = append(others, s.pods...), map[types.UID]string{"guarded": "its budget"}
	evicted := func() (names []string) {
		for d := s.decide(); d.verb == evict; d = s.decide() {
			names = append(names, d.pod.Name)
			s.pods = slices.DeleteFunc(s.pods, func(p corev1.Pod) bool { return slices.Contains(names, p.Name) })
		}
		return names
	}
	require.Equal(t, []string{"launcher-prod-0", "scratch"}, evicted())
	require.Contains(t, s.decide().reason, "guarded is waiting: its budget")
	s.blocked = nil
	require.Equal(t, []string{"guarded", "ours"}, evicted())
}

func TestWarningsReportEachRisk(t *testing.T) {
	s := stateAt(v1alpha1.HostChecking)
	g := s.Groups[0]
	require.Empty(t, s.Warnings([]string{"host-0"}))

	s.Nodes["host-1"].Spec.Taints = []corev1.Taint{{Key: corev1.TaintNodeOutOfService}}
	s.Nodes["host-2"].Status.Conditions, g.Members[2].Node, g.Guarded, g.PDBs = nil, "host-1", false, nil
	warnings := s.Warnings([]string{"host-0"})
	for i, want := range []string{"still has the taint", "kubectl taint node host-2 node.kubernetes.io/out-of-service", "no PodDisruptionBudget", "guard=true", "more than one member is on host-1"} {
		require.Contains(t, warnings[i], want)
	}
}

func TestUnrestartableMemberBlocksDrain(t *testing.T) {
	for want, edit := range map[string]func(*quorum.Objects){
		"it would stay off": func(o *quorum.Objects) { *o.VMs[0].Spec.RunStrategy = "RerunOnFailure" },
		"would boot from CD or network": func(o *quorum.Objects) {
			devices := &o.VMs[0].Spec.Template.Spec.Domain.Devices
			devices.Disks[0].BootOrder, devices.Interfaces[0].BootOrder = new(uint(3)), new(uint(1))
		},
		"tolerates a cordon": func(o *quorum.Objects) { o.Launchers[0].Spec.Tolerations = []corev1.Toleration{{Operator: "Exists"}} },
	} {
		o := fixture.ControlPlane("cp1")
		edit(o)
		c := Cluster{Groups: []*quorum.Group{quorum.Observe(o, fixture.Started.Add(time.Hour))}, Nodes: o.Nodes}
		require.Contains(t, fmt.Sprint(c.Check([]string{"host-0"}, true)), want)
	}
}

// Manual only stands in for Always, which the server gives back.
func TestHeldMemberDoesNotCountAsUnrestartable(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	*o.VMs[0].Spec.RunStrategy = "Manual"
	o.VMs[0].Annotations["kubevirt-redfish.io/hold-off"] = `{"v":1,"vmi":"installer"}`
	require.Zero(t, quorum.Observe(o, fixture.Started.Add(time.Hour)).Members[0].RestartProblem)
}

func TestTenantsCannotStallMaintenance(t *testing.T) {
	s := stateAt(v1alpha1.HostReturning)
	s.Nodes["host-0"], s.Groups[0].Members[0].Phase = fixture.Node(0), v1alpha1.MemberOff
	require.Equal(t, "host-0 is done", s.decide().reason, "its member was powered off meanwhile")

	s = stateAt(v1alpha1.HostDraining)
	s.Groups = nil
	require.Equal(t, evict, s.decide().verb, "a launcher whose VMI has lost its label")

	s.pods = []corev1.Pod{{Spec: corev1.PodSpec{Tolerations: []corev1.Toleration{{Operator: "Exists"}}}}}
	s.Spec.DeleteBarePods = true
	require.Equal(t, evict, s.decide().verb)
	s.Spec.DeleteBarePods, s.pods[0].CreationTimestamp.Time = false, s.now
	require.Contains(t, s.decide().reason, "drained and held", "a pod rescheduled despite the cordon is skipped")
}

func TestHeldNodeIsDrainedAgainIfMemberArrives(t *testing.T) {
	require.Equal(t, "a member of cp1/prod started on host-0; draining it again", stateAt(v1alpha1.HostHolding).decide().reason)
}

func TestDrainIsNotCancelledForAQuorumThatWasGivenUp(t *testing.T) {
	for name, giveUp := range map[string]func(*state, *quorum.Group){
		"override":      func(_ *state, g *quorum.Group) { g.Members[0].Override = &quorum.Override{} },
		"allowDowntime": func(s *state, g *quorum.Group) { s.Spec.AllowDowntime, g.Members[2].Phase = true, v1alpha1.MemberOff },
	} {
		s := stateAt(v1alpha1.HostDraining)
		g := s.Groups[0]
		g.Members[1].Phase = v1alpha1.MemberOff
		giveUp(s, g)
		require.Empty(t, s.Check([]string{"host-0"}, s.Spec.AllowDowntime), name)
		s.Status.Hosts[0].Members[0] = newDisplaced(g, g.Members[0])
		require.Contains(t, []verb{evict, shutDown}, s.decide().verb, name)
		s.pods, g.Members[0].Phase, g.Members[0].Node = nil, v1alpha1.MemberPending, ""
		require.Contains(t, s.decide().reason, "drained and held", name)
	}
}

func TestOverriddenMemberThatToleratesACordonIsRefusedBeforeTheCordon(t *testing.T) {
	s := stateAt(v1alpha1.HostChecking)
	m := s.Groups[0].Members[0]
	m.Override, m.Pod.Spec.Tolerations = &quorum.Override{}, []corev1.Toleration{{Operator: "Exists"}}
	require.Regexp(t, "cannot be drained yet: .* tolerates a cordon .* remove that toleration", s.decide().reason)
}
