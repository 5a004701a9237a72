package preflight

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/quota"
)

// capacity describes the nodes that can run members.
type capacity struct {
	names []string
	// domains holds their topology values. slots is how many members fit in total.
	domains map[string]bool
	slots   int64
	// headroom describes each usable node, rejections each other node.
	headroom, rejections []string
}

// Hosts returns the nodes that can run a member, and the members' tolerations.
func (f *Facts) Hosts() ([]string, []corev1.Toleration) {
	if f.invalid != nil {
		return nil, nil
	}
	return f.capacity().names, f.member().Tolerations
}

func (f *Facts) checkNodes() Report {
	c, need, placement := f.capacity(), f.launcher().requests, f.plane.Spec.Placement
	have, want := len(c.domains), len(f.members)
	summary := fmt.Sprintf("Including overhead, a member requests %s CPU and %s of memory: %s.",
		need.Format(cpu), need.Format(memory), cmp.Or(joinTruncated(append(c.headroom, c.rejections...)), "no nodes found"))
	const fix = "add a node, free up resources, or change spec.cpu, spec.memory or spec.placement"
	switch {
	case have > want:
		return Report{Passed.Because("%d domains of %s have room for a member. %s", have, placement.TopologyKey, summary)}
	case have == want:
		return Report{Warning.Because("There is no spare node for a member to move to during a drain or an outage. %s", summary).WithFix(fix)}
	case placement.AntiAffinity == v1alpha1.AntiAffinityPreferred && c.slots >= int64(want):
		return Report{Warning.Because("%d members share %d domains of %s, so one failure can take down several. %s", want, have, placement.TopologyKey, summary).WithFix(fix)}
	default:
		return Report{Failed.Because("Only %d of %d members fit in separate domains of %s. %s", have, want, placement.TopologyKey, summary).WithFix(fix)}
	}
}

func (f *Facts) capacity() capacity {
	c := capacity{domains: map[string]bool{}}
	need := f.launcher().requests.Plus(1, quota.Amounts{corev1.ResourcePods: 1})
	maps.DeleteFunc(need, func(_ corev1.ResourceName, n int64) bool { return n <= 0 })
	disks := f.volumes()
	for i := range f.cluster.nodes {
		node := &f.cluster.nodes[i]
		free := f.free(node)
		reason := cmp.Or(f.mismatchReason(node), f.unschedulableReason(node), topologyMismatch(disks, node))
		if short := need.Shortfalls(free); reason == "" && short != nil {
			reason = "lacks " + strings.Join(short, ", ")
		}
		if reason != "" {
			c.rejections = append(c.rejections, node.Name+" "+reason)
			continue
		}
		slots := int64(len(f.members))
		for name, n := range need {
			slots = min(slots, free[name]/n)
		}
		c.slots += slots
		c.domains[node.Labels[f.plane.Spec.Placement.TopologyKey]] = true
		c.names = append(c.names, node.Name)
		c.headroom = append(c.headroom, fmt.Sprintf("%s has %s CPU and %s free", node.Name, free.Format(cpu), free.Format(memory)))
	}
	return c
}

// free returns a node's unrequested resources, counting those of existing members as free.
func (f *Facts) free(node *corev1.Node) quota.Amounts {
	free := quota.Of(node.Status.Allocatable)
	for plane, requested := range f.cluster.requested[node.Name] {
		if plane != client.ObjectKeyFromObject(f.plane) {
			free = free.Plus(-1, requested)
		}
	}
	return free
}

// mismatchReason returns why a node's labels exclude the members, or "".
func (f *Facts) mismatchReason(node *corev1.Node) string {
	m, key := f.member(), f.plane.Spec.Placement.TopologyKey
	devConfig := ptr.Deref(f.cluster.kubeVirt.Spec.Configuration.DeveloperConfiguration, kubevirtv1.DeveloperConfiguration{})
	pod := &corev1.Pod{Spec: corev1.PodSpec{NodeSelector: labels.Merge(m.NodeSelector, devConfig.NodeSelectors), Affinity: m.Affinity}}
	selected, _ := nodeaffinity.GetRequiredNodeAffinity(pod).Match(node) // an invalid term matches nothing

	// The scheduler also passes over a node without the key of a strict constraint.
	for _, spread := range m.TopologySpreadConstraints {
		if spread.WhenUnsatisfiable == corev1.DoNotSchedule && !metav1.HasLabel(node.ObjectMeta, spread.TopologyKey) {
			key = spread.TopologyKey
		}
	}
	switch {
	case node.Labels[kubevirtv1.NodeSchedulable] != "true":
		return "cannot run VMs"
	case node.Labels[corev1.LabelArchStable] != m.Architecture:
		return "is not " + m.Architecture
	case !selected:
		return "is not selected"
	case !metav1.HasLabel(node.ObjectMeta, key):
		return "has no label " + key
	case f.hasDedicatedCPUs() && cmp.Or(node.Labels["kubevirt.io/cpumanager"], node.Labels["cpumanager"]) != "true":
		return "has no CPU manager"
	default:
		return ""
	}
}

func (f *Facts) unschedulableReason(node *corev1.Node) string {
	ready := func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue
	}
	hard := func(t *corev1.Taint) bool { return t.Effect != corev1.TaintEffectPreferNoSchedule }
	taint, tainted := scheduling.FindMatchingUntoleratedTaint(logr.Discard(), node.Spec.Taints, f.member().Tolerations, hard, true)
	switch {
	case !slices.ContainsFunc(node.Status.Conditions, ready):
		return "is not ready"
	case node.Spec.Unschedulable:
		return "is cordoned"
	case tainted:
		return "has the taint " + taint.Key
	default:
		return ""
	}
}
