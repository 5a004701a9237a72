package capacity

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
)

// Batch is a set of pods that start in an unknown order. A member's pod replaces the one that the member has.
// A Batch is not safe for concurrent use.
type Batch struct {
	cluster *Cluster
	// lost names the nodes that take no pods.
	lost []string
	// starting names the VMs in the batch, by control plane.
	starting map[types.NamespacedName][]string

	// resources says what the elements of a vector are.
	resources []corev1.ResourceName
	// entries has the largest pods first, because the searches end sooner that way.
	entries []*entry
	byPod   map[*Pod]*entry

	// free and demand are indexed by node. demand is the most that the batch could request of a node at once.
	free, demand []vector
	topologies   map[string]*topology
	limits       map[limitKey]*limit

	// afterPreemption caches the results of asSeenBy, by priority.
	afterPreemption map[int32]*Batch

	// largest has the highest request for each resource, and unplaced the sum of those that a search has not placed.
	largest, unplaced vector
	// steps is what is left of a search's allowance.
	steps int
}

// entry is a pod in a batch.
type entry struct {
	*Pod
	need vector
	// allowed is indexed by node. It covers all rules but resources and limits.
	allowed []bool
	limits  []*limit
	// isTwin is true if it differs in nothing from the entry before it, so that a search need not try both.
	isTwin bool
	// node is where a search has placed it, or notPlaced.
	node int
}

const notPlaced = -1

// vector has an amount for each resource of a batch.
type vector []int64

func (v vector) add(times int64, other vector) {
	for r := range v {
		v[r] += times * other[r]
	}
}

// raiseTo keeps the higher amount of each resource.
func (v vector) raiseTo(other vector) {
	for r := range v {
		v[r] = max(v[r], other[r])
	}
}

// fitsIn ignores a resource that is not requested, even if the node is overcommitted.
func (v vector) fitsIn(free vector) bool {
	for r := range v {
		if v[r] > max(free[r], 0) {
			return false
		}
	}
	return true
}

// Start returns the batch of these pods.
func (c *Cluster) Start(pods ...*Pod) *Batch { return c.newBatch(pods, nil) }

func (c *Cluster) newBatch(pods []*Pod, lost []string) *Batch {
	b := &Batch{
		cluster: c, lost: lost, starting: map[types.NamespacedName][]string{},
		byPod: map[*Pod]*entry{}, topologies: map[string]*topology{}, limits: map[limitKey]*limit{}, afterPreemption: map[int32]*Batch{},
	}
	resources := sets.New[corev1.ResourceName]()
	for _, p := range pods {
		for name := range p.Requests {
			resources.Insert(name)
		}
		if p.isMember() {
			b.starting[p.Plane] = append(b.starting[p.Plane], p.VM)
		}
	}
	b.resources = sets.List(resources)
	b.largest, b.unplaced = b.vectorOf(nil), b.vectorOf(nil)
	b.setFree()
	largerFirst := func(p, q *Pod) int { return cmp.Compare(q.Requests[memory], p.Requests[memory]) }
	for _, p := range slices.SortedStableFunc(slices.Values(pods), largerFirst) {
		b.add(p)
	}
	for n := range c.nodes {
		b.demand = append(b.demand, b.demandOn(n))
	}
	return b
}

func (b *Batch) vectorOf(amounts Amounts) vector {
	v := make(vector, len(b.resources))
	for r, name := range b.resources {
		v[r] = amounts[name]
	}
	return v
}

// replaces reports whether a member's existing pod makes way for one in the batch.
func (b *Batch) replaces(existing *Pod) bool {
	return slices.Contains(b.starting[existing.Plane], existing.VM)
}

func (b *Batch) setFree() {
	for _, n := range b.cluster.nodes {
		b.free = append(b.free, b.vectorOf(n.free))
	}
	for plane := range b.starting {
		for _, existing := range b.cluster.members[plane] {
			if b.replaces(existing) {
				b.free[b.cluster.byName[existing.Node].index].add(1, b.vectorOf(existing.Requests))
			}
		}
	}
}

func (b *Batch) add(p *Pod) {
	e := &entry{Pod: p, need: b.vectorOf(p.Requests), allowed: make([]bool, len(b.cluster.nodes)), node: notPlaced}
	for i, n := range b.cluster.nodes {
		e.allowed[i] = !slices.Contains(b.lost, n.Name) && p.Rejection(n.Node) == "" && b.cluster.reachesVolumes(p, n)
	}
	for _, s := range p.separations {
		e.limits = append(e.limits, b.limitOf(p, s))
	}
	if len(b.entries) > 0 {
		last := b.entries[len(b.entries)-1]
		e.isTwin = slices.Equal(e.need, last.need) && slices.Equal(e.allowed, last.allowed) && slices.Equal(e.limits, last.limits)
	}
	b.entries = append(b.entries, e)
	b.byPod[p] = e
	b.largest.raiseTo(e.need)
	b.unplaced.add(1, e.need)
}

// demandOn counts only the largest of the members that cannot share the node.
func (b *Batch) demandOn(node int) vector {
	demand := b.vectorOf(nil)
	exclusive := map[*limit]vector{}
	for _, e := range b.entries {
		if !b.fits(e, node) {
			continue
		}
		l := e.exclusiveOn(node)
		if l == nil {
			demand.add(1, e.need)
			continue
		}
		if exclusive[l] == nil {
			exclusive[l] = b.vectorOf(nil)
		}
		exclusive[l].raiseTo(e.need)
	}
	for _, need := range exclusive {
		demand.add(1, need)
	}
	return demand
}

// exclusiveOn returns a limit that lets the node have only one member of the control plane, or nil.
func (e *entry) exclusiveOn(node int) *limit {
	for _, l := range e.limits {
		if l.perDomain == 1 && l.domainOf[node] != noDomain {
			return l
		}
	}
	return nil
}

// isEligible covers everything but resources.
func (e *entry) isEligible(node int) bool {
	return e.allowed[node] && !slices.ContainsFunc(e.limits, func(l *limit) bool { return !l.admits(node) })
}

func (b *Batch) fits(e *entry, node int) bool {
	return e.isEligible(node) && e.need.fitsIn(b.free[node])
}

// firstFit returns the first node from start on that takes the pod, or notPlaced.
func (b *Batch) firstFit(e *entry, start int) int {
	for node := start; node < len(b.free); node++ {
		if b.fits(e, node) {
			return node
		}
	}
	return notPlaced
}

// withPlaced returns the result of then while the pod is on the node.
func (b *Batch) withPlaced(e *entry, node int, then func() bool) bool {
	move := func(pods int) {
		b.free[node].add(int64(-pods), e.need)
		b.unplaced.add(int64(-pods), e.need)
		for _, l := range e.limits {
			l.add(node, pods)
		}
	}
	move(1)
	e.node = node
	result := then()
	e.node = notPlaced
	move(-1)
	return result
}
