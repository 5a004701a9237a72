package hostnode

import (
	"slices"
	"strings"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// Placement is what a pod requires of a node's labels and taints.
type Placement struct {
	affinity    nodeaffinity.RequiredNodeAffinity
	tolerations []corev1.Toleration
}

// PlacementOf returns the placement of a pod.
func PlacementOf(pod *corev1.Pod) Placement {
	return Placement{nodeaffinity.GetRequiredNodeAffinity(pod), pod.Spec.Tolerations}
}

// Selects reports whether the node matches the node selector and the required node affinity.
func (p Placement) Selects(node *corev1.Node) bool {
	isSelected, _ := p.affinity.Match(node) // an invalid term matches nothing
	return isSelected
}

// UntoleratedTaint returns the key of a taint that keeps the pod off the node, or "".
func (p Placement) UntoleratedTaint(node *corev1.Node) string {
	isHard := func(t *corev1.Taint) bool { return t.Effect != corev1.TaintEffectPreferNoSchedule }
	taint, _ := scheduling.FindMatchingUntoleratedTaint(logr.Discard(), node.Spec.Taints, p.tolerations, isHard, true)
	return taint.Key
}

// Accepts reports whether the node's labels and taints let the pod run there. It is false for a nil pod.
func Accepts(node *corev1.Node, pod *corev1.Pod) bool {
	if pod == nil {
		return false
	}
	placement := PlacementOf(pod)
	return placement.Selects(node) && placement.UntoleratedTaint(node) == ""
}

// ReachesVolume reports whether the node can mount a volume with that node affinity. Nil stands for a volume without one.
func ReachesVolume(node *corev1.Node, affinity *corev1.NodeSelector) bool {
	if affinity == nil {
		return true
	}
	matches, _ := scheduling.MatchNodeSelectorTerms(node, affinity) // an invalid term matches nothing
	return matches
}

// BackInService returns a copy of the node without the marks of a drain, an outage and a start.
func BackInService(node *corev1.Node) *corev1.Node {
	node = Reopened(node)
	node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, func(t corev1.Taint) bool {
		isCondition := strings.HasPrefix(t.Key, "node.kubernetes.io/") || strings.HasPrefix(t.Key, "node.cloudprovider.kubernetes.io/")
		awaitsAgent := strings.HasSuffix(t.Key, "/agent-not-ready") // of Cilium and of several CSI drivers
		return isCondition || awaitsAgent
	})
	if node.Labels[kubevirtv1.NodeSchedulable] == "false" { // virt-handler is not running
		node.Labels = labels.Merge(node.Labels, labels.Set{kubevirtv1.NodeSchedulable: "true"})
	}
	return node
}
