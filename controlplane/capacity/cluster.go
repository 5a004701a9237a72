package capacity

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// Cluster is a snapshot of the nodes and of what takes room on them. Add all nodes before the first pod. Once it is complete,
// it is safe for concurrent use.
type Cluster struct {
	nodes  []*node
	byName map[string]*node
	// members holds the members' pods that have a node, by control plane.
	members map[types.NamespacedName][]*Pod
	// volumes holds the node affinity of bound claims. Most have none.
	volumes map[types.NamespacedName]*corev1.NodeSelector
	// hasInjector is true if a pod of [InjectorName] runs.
	hasInjector bool
}

type node struct {
	*corev1.Node
	index             int
	allocatable, free Amounts
	// preemptible sums the requests of the pods that are no members, by priority.
	preemptible map[int32]Amounts
	// recreated holds the pods that a controller creates again if they have to leave.
	recreated []*Pod
}

// NewCluster returns an empty snapshot.
func NewCluster() *Cluster {
	return &Cluster{byName: map[string]*node{}, members: map[types.NamespacedName][]*Pod{}, volumes: map[types.NamespacedName]*corev1.NodeSelector{}}
}

// AddNode keeps only what the scheduler reads.
func (c *Cluster) AddNode(n *corev1.Node) {
	kept := &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: n.Name, Labels: n.Labels}, Spec: n.Spec, Status: corev1.NodeStatus{Conditions: n.Status.Conditions},
	}
	added := &node{
		Node: kept, index: len(c.nodes), preemptible: map[int32]Amounts{},
		allocatable: AmountsOf(n.Status.Allocatable), free: AmountsOf(n.Status.Allocatable),
	}
	c.nodes = append(c.nodes, added)
	c.byName[n.Name] = added
}

// AddPod ignores a pod that takes no room, because it has no node or has finished.
func (c *Cluster) AddPod(p *corev1.Pod) {
	n := c.byName[p.Spec.NodeName]
	if n == nil || IsFinished(p) {
		return
	}
	c.hasInjector = c.hasInjector || isInjector(p)
	pod := newPod(p)
	for name, amount := range pod.Requests {
		n.free[name] -= amount
	}
	if pod.isMember() {
		c.members[pod.Plane] = append(c.members[pod.Plane], pod)
	} else {
		n.preemptible[pod.priority] = n.preemptible[pod.priority].Plus(1, pod.Requests)
	}
	if isRecreated(p) {
		n.recreated = append(n.recreated, pod)
	}
}

// IsFinished reports whether all containers of the pod have ended for good.
func IsFinished(p *corev1.Pod) bool {
	return p.Status.Phase == corev1.PodSucceeded || p.Status.Phase == corev1.PodFailed
}

// isRecreated is false for the pods of a DaemonSet and for static pods, which belong to their node.
func isRecreated(p *corev1.Pod) bool {
	owner := metav1.GetControllerOfNoCopy(p)
	return owner != nil && owner.Kind != "DaemonSet" && owner.Kind != "Node"
}

// AddVolume ignores a volume that is not bound, because a released one still names its former claim.
func (c *Cluster) AddVolume(v *corev1.PersistentVolume) {
	if v.Status.Phase == corev1.VolumeBound && v.Spec.ClaimRef != nil && v.Spec.NodeAffinity != nil && v.Spec.NodeAffinity.Required != nil {
		c.volumes[types.NamespacedName{Namespace: v.Spec.ClaimRef.Namespace, Name: v.Spec.ClaimRef.Name}] = v.Spec.NodeAffinity.Required
	}
}

// PodOf returns a member's pod, or nil if it has none on a node.
func (c *Cluster) PodOf(m Member) *Pod {
	if i := slices.IndexFunc(c.members[m.Plane], func(p *Pod) bool { return p.Member == m }); i >= 0 {
		return c.members[m.Plane][i]
	}
	return nil
}

// Correct returns a member's next pod with all that its real pod requests beyond present, the prediction of that one. So it
// counts the sidecars and devices that webhooks add. Without a real pod, it returns a copy.
func (c *Cluster) Correct(next, present *Pod) *Pod {
	pod, actual := *next, c.PodOf(next.Member)
	if actual == nil {
		return &pod
	}
	beyond := actual.Requests.Plus(-1, present.Requests)
	maps.DeleteFunc(beyond, func(_ corev1.ResourceName, amount int64) bool { return amount <= 0 })
	pod.Requests = pod.Requests.Plus(1, beyond)
	return &pod
}
