package capacity

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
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

// Free returns the room on a node for a member's pod. That includes the room of its control plane's present pods.
func (c *Cluster) Free(node string, p *Pod) Amounts {
	free := c.byName[node].free
	if p.preempts {
		free = c.byName[node].freeAfterPreemption(p.priority)
	}
	for _, existing := range c.members[p.Plane] {
		if existing.Node == node {
			free = free.Plus(1, existing.Requests)
		}
	}
	return free
}

// HasCordonedNode also counts the taints with which drains mark a node.
func (c *Cluster) HasCordonedNode() bool {
	return slices.ContainsFunc(c.nodes, func(n *node) bool { return quorum.IsDraining(n.Node) })
}
