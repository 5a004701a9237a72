package capacity

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	"k8s.io/utils/ptr"
)

// SetPriorityClass is for a pod that does not exist yet. Without it, the pod preempts nothing.
func (p *Pod) SetPriorityClass(class *schedulingv1.PriorityClass) {
	p.priority = class.Value
	p.preempts = ptr.Deref(class.PreemptionPolicy, corev1.PreemptLowerPriority) == corev1.PreemptLowerPriority
}

// yieldsTo reports whether a preempting pod of that priority may count on this one's room. It may never count on a member's.
func (p *Pod) yieldsTo(priority int32) bool { return !p.isMember() && p.priority < priority }

// asSeenBy returns the batch without the pods that p can preempt, whether they run or start. It returns b if p does not preempt.
func (b *Batch) asSeenBy(p *Pod) *Batch {
	if !p.preempts {
		return b
	}
	if seen, isKnown := b.afterPreemption[p.priority]; isKnown {
		return seen
	}
	remaining := b.cluster.without(p.priority)
	var pods []*Pod
	for _, e := range b.entries {
		if !e.yieldsTo(p.priority) {
			pods = append(pods, e.Pod)
		}
	}
	seen := remaining.newBatch(pods, b.lost)
	b.afterPreemption[p.priority] = seen
	return seen
}

// without returns a copy in which the pods that yield to the priority take no room.
func (c *Cluster) without(priority int32) *Cluster {
	remaining := *c
	remaining.nodes = slices.Clone(c.nodes)
	for i, original := range c.nodes {
		n := *original
		n.free = n.freeAfterPreemption(priority)
		remaining.nodes[i] = &n
	}
	return &remaining
}

func (n *node) freeAfterPreemption(priority int32) Amounts {
	free := n.free
	for lower, requests := range n.preemptible {
		if lower < priority {
			free = free.Plus(1, requests)
		}
	}
	return free
}
