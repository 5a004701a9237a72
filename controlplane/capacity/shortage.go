package capacity

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Cause says why a pod is not certain to start.
type Cause int

// Cause values.
const (
	// Fits means that the pod gets a node in any order of starts.
	Fits Cause = iota
	// LocalDisks means that only the nodes that are lost can reach its volumes.
	LocalDisks
	// NoNode means that no node would take it, even without other pods than the members of its own control plane.
	NoNode
	// Contested means that there is room for it, but that other pods of the batch may take that first.
	Contested
	// NoRoom means that the pods that stay have taken the room on every node that would take it.
	NoRoom
	// Displaces means that it gets a node, but may take the room of a member that would otherwise be certain to start.
	Displaces
	// NoInjector means that a network needs a device, which nothing would add to the pod.
	NoInjector
)

// Shortage is what keeps a pod from being certain to start. It is zero if the pod is.
type Shortage struct {
	Cause Cause
	// Resources are those that nodes which would otherwise take the pod have too little of.
	Resources []corev1.ResourceName
}

// Exists reports whether anything is short.
func (s Shortage) Exists() bool { return s.Cause != Fits }

// String returns a clause about the pod. It has no amounts, because those change all the time, and it names no other pod.
func (s Shortage) String() string {
	switch s.Cause {
	case LocalDisks:
		return "its disks are on its node"
	case NoNode:
		if len(s.Resources) > 0 {
			return "no node on which it may run has that much " + s.Lacking()
		}
		return "there is no node on which it may run"
	case Contested:
		return "other pods may take the " + s.Lacking() + " that it needs"
	case NoRoom:
		return "no node on which it may run has enough free " + s.Lacking()
	case Displaces:
		return "it may take the " + s.Lacking() + " that another member needs"
	case NoInjector:
		return "a network needs a device of the node, but no " + InjectorName + " runs to request it"
	default:
		return ""
	}
}

// Lacking names the resources.
func (s Shortage) Lacking() string {
	var names []string
	for _, name := range s.Resources {
		names = append(names, cmp.Or(map[corev1.ResourceName]string{cpu: "CPU", corev1.ResourcePods: "pod slots"}[name], string(name)))
	}
	return cmp.Or(strings.Join(names, " or "), "room")
}

// Shortage judges one member of the batch.
func (b *Batch) Shortage(p *Pod) Shortage { return b.asSeenBy(p).shortage(p) }

func (b *Batch) shortage(p *Pod) Shortage {
	e := b.byPod[p]
	var eligible, largeEnough []int
	for i, n := range b.cluster.nodes {
		if !e.isEligible(i) {
			continue
		}
		eligible = append(eligible, i)
		if b.fits(e, i) || e.need.fitsIn(b.vectorOf(n.allocatable)) {
			largeEnough = append(largeEnough, i)
		}
	}
	switch {
	case b.isTiedToLostNodes(p):
		return Shortage{Cause: LocalDisks}
	case len(largeEnough) == 0:
		return Shortage{NoNode, b.shortOn(eligible, e)}
	case b.firstFit(e, 0) == notPlaced:
		return Shortage{NoRoom, b.shortOn(largeEnough, e)}
	case b.canBeCrowdedOut(e):
		return Shortage{Contested, b.shortOn(largeEnough, e)}
	default:
		return Shortage{}
	}
}

func (b *Batch) isTiedToLostNodes(p *Pod) bool {
	isWayOut := func(n *node) bool { return !slices.Contains(b.lost, n.Name) && b.cluster.reachesVolumes(p, n) }
	hasLocalVolume := slices.ContainsFunc(b.cluster.nodes, func(n *node) bool { return !b.cluster.reachesVolumes(p, n) })
	return len(b.lost) > 0 && hasLocalVolume && !slices.ContainsFunc(b.cluster.nodes, isWayOut)
}

// shortOn returns the resources that one of the nodes lacks for the pod, or, if the pod fits there, for all that could come.
func (b *Batch) shortOn(nodes []int, e *entry) (short []corev1.ResourceName) {
	for r, name := range b.resources {
		isShort := func(node int) bool {
			if b.fits(e, node) {
				return b.demand[node][r] > b.free[node][r]
			}
			return e.need[r] > b.free[node][r]
		}
		if e.need[r] > 0 && slices.ContainsFunc(nodes, isShort) {
			short = append(short, name)
		}
	}
	return short
}

// Admit returns the first shortage if newcomers start beside pods that are to start anyway. The newcomers must be certain to
// start, and so must those of the others that would be without them.
func (c *Cluster) Admit(newcomers, others []*Pod) Shortage {
	together := c.Start(slices.Concat(newcomers, others)...)
	for _, p := range newcomers {
		if s := together.Shortage(p); s.Exists() {
			return s
		}
	}
	alone := c.Start(others...)
	for _, p := range others {
		if s := together.Shortage(p); s.Exists() && !alone.Shortage(p).Exists() {
			return Shortage{Displaces, s.Resources}
		}
	}
	return Shortage{}
}
