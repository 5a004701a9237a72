package capacity

import (
	"math"
	"slices"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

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

	namespace       string
	nodeSelector    map[string]string
	affinity        nodeaffinity.RequiredNodeAffinity
	tolerations     []corev1.Toleration
	separations     []separation
	needsCPUManager bool
	priority        int32
	preempts        bool
}

func newPod(p *corev1.Pod) *Pod {
	pod := &Pod{
		Node: p.Spec.NodeName, Requests: ResourcesOf(p).Requests,
		namespace: p.Namespace, nodeSelector: p.Spec.NodeSelector, affinity: nodeaffinity.GetRequiredNodeAffinity(p), tolerations: p.Spec.Tolerations,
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

// Copies returns how many such pods the resources are enough for.
func (p *Pod) Copies(free Amounts) int64 {
	copies := int64(math.MaxInt64)
	for name, need := range p.Requests {
		if need > 0 {
			copies = min(copies, max(free[name], 0)/need)
		}
	}
	return copies
}

// AsksMoreThan reports whether p might not fit on one of the nodes where old, its predecessor, does.
func (p *Pod) AsksMoreThan(old *Pod, nodes []*corev1.Node) bool {
	isLost := func(node *corev1.Node) bool {
		failsLabels := p.labelMismatch(node) != "" && old.labelMismatch(node) == ""
		return failsLabels || p.untoleratedTaint(node) != "" && old.untoleratedTaint(node) == ""
	}
	return p.Requests.Shortfalls(old.Requests) != nil || !slices.Equal(p.separations, old.separations) || slices.ContainsFunc(nodes, isLost)
}

// Rejection returns why a node does not take the pod, however much room it has, or "". The text follows the node's name.
func (p *Pod) Rejection(node *corev1.Node) string {
	if reason := p.labelMismatch(node); reason != "" {
		return reason
	}
	if !isReady(node) {
		return "is not ready"
	}
	if node.Spec.Unschedulable {
		return "is cordoned"
	}
	if taint := p.untoleratedTaint(node); taint != "" {
		return "has the taint " + taint
	}
	if p.Excludes != nil {
		return p.Excludes(node)
	}
	return ""
}

// hasCPUManager also reads the label without a prefix, which older versions of KubeVirt set.
func hasCPUManager(node *corev1.Node) bool {
	return node.Labels[kubevirtv1.CPUManager] == "true" || node.Labels["cpumanager"] == "true"
}

func (p *Pod) labelMismatch(node *corev1.Node) string {
	for _, s := range p.separations {
		if s.isSpread() && !metav1.HasLabel(node.ObjectMeta, s.key) {
			return "has no label " + s.key
		}
	}
	if p.needsCPUManager && !hasCPUManager(node) {
		return "has no CPU manager"
	}
	if p.selects(node) {
		return ""
	}
	differs := func(key string) bool { return p.nodeSelector[key] != "" && p.nodeSelector[key] != node.Labels[key] }
	switch {
	case differs(kubevirtv1.NodeSchedulable):
		return "cannot run VMs"
	case differs(corev1.LabelArchStable):
		return "is not " + p.nodeSelector[corev1.LabelArchStable]
	default:
		return "is not selected"
	}
}

func (p *Pod) selects(node *corev1.Node) bool {
	selected, _ := p.affinity.Match(node) // an invalid term matches nothing
	return selected
}

// untoleratedTaint returns the key of a taint that keeps the pod off the node, or "".
func (p *Pod) untoleratedTaint(node *corev1.Node) string {
	isHard := func(t *corev1.Taint) bool { return t.Effect != corev1.TaintEffectPreferNoSchedule }
	taint, _ := scheduling.FindMatchingUntoleratedTaint(logr.Discard(), node.Spec.Taints, p.tolerations, isHard, true)
	return taint.Key
}

func isReady(node *corev1.Node) bool {
	return slices.ContainsFunc(node.Status.Conditions, func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue
	})
}

// reachesVolumes reports whether the node can mount all bound claims of the pod.
func (c *Cluster) reachesVolumes(p *Pod, n *node) bool {
	for _, claim := range p.Claims {
		if affinity := c.volumes[types.NamespacedName{Namespace: p.namespace, Name: claim}]; affinity != nil {
			if matches, _ := scheduling.MatchNodeSelectorTerms(n.Node, affinity); !matches { // an invalid term matches nothing
				return false
			}
		}
	}
	return true
}
