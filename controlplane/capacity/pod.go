package capacity

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Member identifies a VM of a control plane.
type Member struct {
	Plane types.NamespacedName
	VM    string
}

// Pod is what the scheduler considers of a pod, which need not exist yet.
type Pod struct {
	// Member is zero for other pods.
	Member
	// Node is "" unless the pod exists.
	Node string
	// Requests includes the pod itself, as one of the resource pods.
	Requests Amounts
	// Claims names its PersistentVolumeClaims. Those that are bound can tie it to nodes.
	Claims []string
	// Excludes, if set, returns a further reason why the pod cannot run on a node, or "".
	Excludes func(*corev1.Node) string

	namespace    string
	nodeSelector map[string]string
	placement    hostnode.Placement
	separations  []separation
	priority     int32
	preempts     bool
}

func newPod(p *corev1.Pod) *Pod {
	pod := &Pod{
		Node: p.Spec.NodeName, Requests: ResourcesOf(p).Requests,
		namespace: p.Namespace, nodeSelector: p.Spec.NodeSelector, placement: hostnode.PlacementOf(p),
		priority: ptr.Deref(p.Spec.Priority, 0), preempts: ptr.Deref(p.Spec.PreemptionPolicy, "") == corev1.PreemptLowerPriority,
	}
	pod.Requests[corev1.ResourcePods] = 1
	for _, volume := range p.Spec.Volumes {
		if volume.PersistentVolumeClaim != nil {
			pod.Claims = append(pod.Claims, volume.PersistentVolumeClaim.ClaimName)
		}
	}
	if plane := p.Labels[vmpolicy.ClusterLabel]; plane != "" && p.Labels[kubevirtv1.AppLabel] == launcherApp {
		pod.Plane = types.NamespacedName{Namespace: p.Namespace, Name: plane}
		pod.separations = separationsOf(p)
		if vmi := metav1.GetControllerOfNoCopy(p); vmi != nil {
			pod.VM = vmi.Name
		}
	}
	return pod
}

func (p *Pod) isMember() bool { return p.Plane.Name != "" }

// AsksMoreThan reports whether p might not fit on one of the nodes where old, its predecessor, does.
func (p *Pod) AsksMoreThan(old *Pod, nodes []*corev1.Node) bool {
	isLost := func(node *corev1.Node) bool {
		failsLabels := p.labelMismatch(node) != "" && old.labelMismatch(node) == ""
		return failsLabels || p.placement.UntoleratedTaint(node) != "" && old.placement.UntoleratedTaint(node) == ""
	}
	return p.Requests.Shortfalls(old.Requests) != nil || !slices.Equal(p.separations, old.separations) || slices.ContainsFunc(nodes, isLost)
}

// Rejection returns why a node does not take the pod, however much room it has, or "". The text follows the node's name.
func (p *Pod) Rejection(node *corev1.Node) string {
	if reason := p.labelMismatch(node); reason != "" {
		return reason
	}
	if !hostnode.IsReady(node) {
		return "is not ready"
	}
	if node.Spec.Unschedulable {
		return "is cordoned"
	}
	if taint := p.placement.UntoleratedTaint(node); taint != "" {
		return "has the taint " + taint
	}
	if p.Excludes != nil {
		return p.Excludes(node)
	}
	return ""
}

func (p *Pod) labelMismatch(node *corev1.Node) string {
	for _, s := range p.separations {
		if s.isSpread() && !metav1.HasLabel(node.ObjectMeta, s.key) {
			return "has no label " + s.key
		}
	}
	if p.placement.Selects(node) {
		return ""
	}
	for _, rule := range selectorRules {
		for key, value := range p.nodeSelector {
			if name, isMatch := strings.CutPrefix(key, rule.prefix); isMatch && node.Labels[key] != value {
				return rule.describe(name, value)
			}
		}
	}
	return "is not selected"
}

// selectorRules explain the labels that KubeVirt adds to a node selector, the most basic first. describe gets the rest of the
// label's key, and its value.
var selectorRules = []struct {
	prefix   string
	describe func(name, value string) string
}{
	{kubevirtv1.NodeSchedulable, func(_, _ string) string { return "cannot run VMs" }},
	{corev1.LabelArchStable, func(_, architecture string) string { return "is not " + architecture }},
	{kubevirtv1.CPUManager, func(_, _ string) string { return "has no CPU manager" }},
	{olderCPUManagerLabel, func(_, _ string) string { return "has no CPU manager" }},
	{kubevirtv1.CPUModelLabel, func(model, _ string) string { return "lacks the CPU model " + model }},
	{kubevirtv1.SupportedMachineTypeLabel, func(machine, _ string) string { return "lacks the machine type " + machine }},
}

// reachesVolumes reports whether the node can mount all bound claims of the pod.
func (c *Cluster) reachesVolumes(p *Pod, n *node) bool {
	return !slices.ContainsFunc(p.Claims, func(claim string) bool {
		return !hostnode.ReachesVolume(n.Node, c.volumes[types.NamespacedName{Namespace: p.namespace, Name: claim}])
	})
}
