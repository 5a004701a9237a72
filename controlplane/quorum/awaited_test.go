package quorum_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

var observedAt = fixture.Started.Add(5 * time.Hour)

// withPendingMember leaves prod-0 unschedulable, and host-0 and host-3 without a member. host-3 does not suit it.
func withPendingMember() *quorum.Objects {
	o := fixture.ControlPlane("cp1")
	o.VMIs[0].Status = kubevirtv1.VirtualMachineInstanceStatus{
		Conditions: []kubevirtv1.VirtualMachineInstanceCondition{{Type: "PodScheduled", Reason: corev1.PodReasonUnschedulable}},
	}
	o.Launchers[0].Spec = corev1.PodSpec{NodeSelector: map[string]string{kubevirtv1.NodeSchedulable: "true"}}
	o.Nodes["host-3"] = fixture.Node(3)
	taint("host-3", "other-team")(o)
	return o
}

func cordon(host string) edit {
	return func(o *quorum.Objects) { o.Nodes[host].Spec.Unschedulable = true }
}

func taint(host, key string) edit {
	return func(o *quorum.Objects) {
		o.Nodes[host].Spec.Taints = append(o.Nodes[host].Spec.Taints, corev1.Taint{Key: key, Effect: corev1.TaintEffectNoSchedule})
	}
}

// notReadyFor marks host-0 as Kubernetes and KubeVirt do.
func notReadyFor(d time.Duration) edit {
	return func(o *quorum.Objects) {
		node := o.Nodes["host-0"]
		node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionUnknown, LastTransitionTime: metav1.NewTime(observedAt.Add(-d))}}
		node.Labels[kubevirtv1.NodeSchedulable] = "false"
		taint("host-0", corev1.TaintNodeUnreachable)(o)
	}
}

func suitableSpare(o *quorum.Objects) { o.Nodes["host-3"].Spec.Taints = nil }

func localDisk(o *quorum.Objects) {
	onHost := corev1.NodeSelectorRequirement{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{"host-0"}}
	o.VolumeAffinity = map[string]*corev1.NodeSelector{
		"prod-0-root": {NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{onHost}}}},
	}
}

func TestMemberWaitsOnlyForANodeWhereItCouldRun(t *testing.T) {
	own, spare, fenced := cordon("host-0"), cordon("host-3"), taint("host-0", corev1.TaintNodeOutOfService)
	for name, c := range map[string]struct {
		edits   []edit
		awaited []string
		failed  int
	}{
		"a drain":                            {[]edit{own}, []string{"host-0"}, 0},
		"a reboot":                           {[]edit{own, notReadyFor(29 * time.Minute)}, []string{"host-0"}, 0},
		"a node that is starting its agents": {[]edit{own, taint("host-0", "node.cilium.io/agent-not-ready")}, []string{"host-0"}, 0},
		"a reboot that does not end":         {[]edit{own, notReadyFor(30 * time.Minute)}, nil, 1},
		"a fenced node that is cordoned":     {[]edit{own, notReadyFor(time.Minute), fenced}, nil, 1},
		"a cordoned node that does not suit": {[]edit{spare, notReadyFor(time.Minute)}, nil, 1},
		"a dead node and a cordoned spare":   {[]edit{spare, suitableSpare, notReadyFor(time.Minute)}, []string{"host-3"}, 1},
		"a drain with local disks":           {[]edit{own, spare, suitableSpare, localDisk}, []string{"host-0"}, 0},
		"a spare that lacks its disks":       {[]edit{spare, suitableSpare, localDisk}, nil, 1},
	} {
		o := withPendingMember()
		for _, change := range c.edits {
			change(o)
		}
		g := quorum.Observe(o, observedAt)
		require.Equal(t, c.awaited, o.Nodes.AwaitedNodes(g, g.Members[0]), name)
		require.Equal(t, c.failed, o.Nodes.Failed(g), name)
	}
}

func TestStatusIsDueAgainWhenARebootHasTakenTooLong(t *testing.T) {
	o := withPendingMember()
	cordon("host-0")(o)
	notReadyFor(20 * time.Minute)(o)
	require.Equal(t, observedAt.Add(10*time.Minute), quorum.Observe(o, observedAt).Until())
}

func TestRemedyForAnIOErrorIsToRepairTheStorage(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	paused := kubevirtv1.VirtualMachineInstanceCondition{Type: kubevirtv1.VirtualMachineInstancePaused, Status: corev1.ConditionTrue, Reason: "PausedIOError"}
	o.VMIs[0].Status.Conditions = append(o.VMIs[0].Status.Conditions, paused)
	g := quorum.Observe(o, observedAt)
	require.Contains(t, g.CheckRestart(g.Members[1]).String(), "paused after an I/O error; repair its storage")
	require.False(t, g.Members[0].Hangs())
}

func TestUnschedulableMemberHasTheOneRemedyThatApplies(t *testing.T) {
	own := cordon("host-0")
	held := func(o *quorum.Objects) {
		o.Nodes["host-0"].Annotations = map[string]string{markers.CordonedBy: "kernel"}
	}
	full := func(o *quorum.Objects) {
		o.VMIs[0].Status.Conditions[0].Message = "0/4 nodes are available: 1 Insufficient devices.kubevirt.io/kvm, 3 Insufficient memory. preemption: not eligible"
	}
	for want, edits := range map[string][]edit{
		"no node is available with enough devices.kubevirt.io/kvm or memory; move":             {full},
		"its disks are on host-0, which lacks .*memory; move other pods off that node":         {full, localDisk},
		"no node is available; add a node on":                                                  {full, taint("host-0", "other-team")},
		"host-0, which is cordoned; .*`kubectl uncordon host-0`$":                              {own},
		"host-0, which the HostMaintenance \"kernel\" has cordoned; .*release host-0`$":        {own, held},
		"host-0, which is not ready during its maintenance; wait":                              {own, notReadyFor(time.Minute)},
		"host-0, which has the drain taint medik8s.io/drain; .*end that drain or maintenance$": {taint("host-0", "medik8s.io/drain")},
		"host-0, which has failed; repair that node$":                                          {notReadyFor(time.Minute)},
		"its disks are on host-0, which is cordoned; .*uncordon host-0`$":                      {own, localDisk},
		"its disks are on host-0, which has failed; .*replace the member$":                     {notReadyFor(time.Minute), localDisk},
		"its disks are on host-0, which does not take it; see .*Events":                        {localDisk},
		"no node is available; see .*Events":                                                   nil,
		"no node is available; add a node":                                                     {taint("host-0", "other-team")},
	} {
		o := withPendingMember()
		for _, change := range edits {
			change(o)
		}
		require.Regexp(t, want, quorum.Observe(o, observedAt).CheckNode("host-1").String())
	}
}

// drainStory is a control plane whose first member runs on host-0, with all that outlasts a restart of the controller.
type drainStory struct {
	*quorum.Objects
	report record.MemberReport
}

var drainSteps = map[string]func(*drainStory){
	"cordon":   func(s *drainStory) { cordon("host-0")(s.Objects) },
	"taint":    func(s *drainStory) { taint("host-0", "karpenter.sh/disrupted")(s.Objects) },
	"uncordon": func(s *drainStory) { s.Nodes["host-0"].Spec.Unschedulable = false },
	"reboot":   func(s *drainStory) { notReadyFor(time.Minute)(s.Objects) },
	"fail":     func(s *drainStory) { notReadyFor(time.Hour)(s.Objects) },
	"delete":   func(s *drainStory) { delete(s.Nodes, "host-0") },
	"evict": func(s *drainStory) {
		pod := &s.Launchers[0]
		pod.DeletionTimestamp = new(metav1.NewTime(observedAt))
		pod.Status.Conditions = append(pod.Status.Conditions, corev1.PodCondition{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue})
	},
	"deletePod": func(s *drainStory) { s.Launchers[0].DeletionTimestamp = new(metav1.NewTime(observedAt)) },
	"pend": func(s *drainStory) {
		pending := withPendingMember()
		s.VMIs[0].Status = pending.VMIs[0].Status
		s.Launchers[0] = pending.Launchers[0]
	},
	"move": func(s *drainStory) {
		s.Nodes["host-3"] = fixture.Node(3)
		s.VMIs[0].Status = kubevirtv1.VirtualMachineInstanceStatus{Phase: kubevirtv1.Scheduled, NodeName: "host-3"}
	},
	"halt": func(s *drainStory) { s.VMs[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted) },
	"end":  func(s *drainStory) { s.VMIs = s.VMIs[1:] },
	// The controller reconciles.
	"|": func(s *drainStory) {
		g := quorum.Observe(s.Objects, observedAt)
		m := g.Members[0]
		s.report = record.MemberReport{VMI: string(m.VMIUID), Phase: m.CountedPhase(), DrainedNodes: s.Nodes.DrainedNodes(g, m, s.report)}
		s.Plane.Status.Members[0].Host = m.Node
	},
}

func TestDrainedNodeIsRememberedThroughAPowerOff(t *testing.T) {
	const offBehindDrain = "cordon | evict | pend | halt | end | "
	for story, want := range map[string]bool{
		offBehindDrain:                         true,
		"taint | evict | pend | halt | end |":  true,
		"cordon | evict | halt | end |":        true,
		"cordon | deletePod | halt | | end |":  true,
		"cordon | evict halt | | end |":        true,
		"cordon evict halt | end |":            true,
		"cordon | evict pend halt | end |":     true,
		"cordon evict pend halt end | |":       true,
		"cordon |":                             true,
		offBehindDrain + "reboot |":            true,
		offBehindDrain + "reboot | uncordon |": true,
		offBehindDrain + "fail |":              true,
		offBehindDrain + "uncordon |":          false,
		offBehindDrain + "uncordon | cordon |": false,
		offBehindDrain + "delete |":            false,
		"cordon | evict | pend | move |":       false,
		"cordon | evict | uncordon | halt |":   false,
		// It has not waited.
		"cordon | halt | | end | |":       false,
		"halt | cordon | end |":           false,
		"halt end | cordon |":             false,
		"evict | halt | end |":            false,
		"reboot | halt | cordon | end |":  false,
		"fail | cordon pend | halt end |": false,
	} {
		t.Run(story, func(t *testing.T) {
			s := &drainStory{Objects: fixture.ControlPlane("cp1")}
			for step := range strings.FieldsSeq("| " + story) {
				drainSteps[step](s)
			}
			require.Equal(t, want, slices.Equal(s.report.DrainedNodes, []string{"host-0"}), s.report)
		})
	}
}
