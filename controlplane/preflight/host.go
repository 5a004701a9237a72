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
)

// survey is which hosts can take members.
type survey struct {
	names []string
	// domains are their values of the topology key; slots is how many members they hold together.
	domains map[string]bool
	slots   int64
	// room tells what each has free, refusals what is wrong with the others.
	room, refusals []string
}

// Hosts are the nodes that can take a member, and the tolerations that members come with.
func (f *Facts) Hosts() ([]string, []corev1.Toleration) {
	if f.invalid != nil {
		return nil, nil
	}
	return f.survey().names, f.member().Tolerations
}

func (f *Facts) hosts() Report {
	s, need, placement := f.survey(), f.launcher().requests, f.plane.Spec.Placement
	have, want := len(s.domains), len(f.members)
	seen := fmt.Sprintf("With its launcher a member requests %s CPU and %s of memory: %s.",
		need.text(cpu), need.text(memory), cmp.Or(few(append(s.room, s.refusals...)), "there is no node"))
	const fix = "add a host or make room on one, or change spec.cpu, spec.memory or spec.placement"
	switch {
	case have > want:
		return Report{Passed.Because("%d domains of %s have room for a member. %s", have, placement.TopologyKey, seen)}
	case have == want:
		return Report{Warning.Because("There is no spare host: while one is drained or lost, its member has none of its own. %s", seen).WithFix(fix)}
	case placement.AntiAffinity == v1alpha1.AntiAffinityPreferred && s.slots >= int64(want):
		return Report{Warning.Because("%d members share %d domains of %s, and are lost together. %s", want, have, placement.TopologyKey, seen).WithFix(fix)}
	default:
		return Report{Failed.Because("%d of %d members find a domain of %s. %s", have, want, placement.TopologyKey, seen).WithFix(fix)}
	}
}

func (f *Facts) survey() survey {
	s := survey{domains: map[string]bool{}}
	need := f.launcher().requests.plus(1, amounts{corev1.ResourcePods: 1})
	maps.DeleteFunc(need, func(_ corev1.ResourceName, n int64) bool { return n <= 0 })
	disks := f.disks()
	for i := range f.cluster.nodes {
		node := &f.cluster.nodes[i]
		free := f.free(node)
		why := cmp.Or(f.unsuited(node), f.closed(node), outOfReach(disks, node))
		if short := need.beyond(free); why == "" && short != nil {
			why = "lacks " + strings.Join(short, ", ")
		}
		if why != "" {
			s.refusals = append(s.refusals, node.Name+" "+why)
			continue
		}
		slots := int64(len(f.members))
		for name, n := range need {
			slots = min(slots, free[name]/n)
		}
		s.slots += slots
		s.domains[node.Labels[f.plane.Spec.Placement.TopologyKey]] = true
		s.names = append(s.names, node.Name)
		s.room = append(s.room, fmt.Sprintf("%s has %s CPU and %s free", node.Name, free.text(cpu), free.text(memory)))
	}
	return s
}

// free is what a node has left for the members, with what they have of it already.
func (f *Facts) free(node *corev1.Node) amounts {
	free := amountsOf(node.Status.Allocatable)
	for plane, requested := range f.cluster.requested[node.Name] {
		if plane != client.ObjectKeyFromObject(f.plane) {
			free = free.plus(-1, requested)
		}
	}
	return free
}

// unsuited says why a node is none for these members; empty when it is one.
func (f *Facts) unsuited(node *corev1.Node) string {
	m, key := f.member(), f.plane.Spec.Placement.TopologyKey
	tuning := ptr.Deref(f.cluster.kubeVirt.Spec.Configuration.DeveloperConfiguration, kubevirtv1.DeveloperConfiguration{})
	pod := &corev1.Pod{Spec: corev1.PodSpec{NodeSelector: labels.Merge(m.NodeSelector, tuning.NodeSelectors), Affinity: m.Affinity}}
	selected, _ := nodeaffinity.GetRequiredNodeAffinity(pod).Match(node) // a term that cannot be read selects none
	switch {
	case node.Labels[kubevirtv1.NodeSchedulable] != "true":
		return "runs no VMs"
	case node.Labels[corev1.LabelArchStable] != m.Architecture:
		return "is no " + m.Architecture
	case !selected:
		return "is not selected"
	case !metav1.HasLabel(node.ObjectMeta, key):
		return "has no label " + key
	case f.dedicated() && cmp.Or(node.Labels["kubevirt.io/cpumanager"], node.Labels["cpumanager"]) != "true":
		return "has no CPU manager"
	default:
		return ""
	}
}

// closed says why a node takes no member now; empty when it does.
func (f *Facts) closed(node *corev1.Node) string {
	ready := func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue
	}
	binding := func(t *corev1.Taint) bool { return t.Effect != corev1.TaintEffectPreferNoSchedule }
	taint, tainted := scheduling.FindMatchingUntoleratedTaint(logr.Discard(), node.Spec.Taints, f.member().Tolerations, binding, true)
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
