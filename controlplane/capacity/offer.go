package capacity

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// Offer is what one node has for a pod that starts before the others of its batch.
type Offer struct {
	Node *corev1.Node
	// Rejection says why the node does not take the pod however much room it has, or is "". It follows the node's name.
	Rejection string
	// Free includes the room of the pods that the batch replaces or that the pod preempts.
	Free Amounts
	// Shortage is what the node has too little of.
	Shortage Shortage
}

// IsUsable reports whether the node would take the pod.
func (o Offer) IsUsable() bool { return o.Rejection == "" && !o.Shortage.Exists() }

// Offers returns the offer of each node for a pod of the batch.
func (b *Batch) Offers(p *Pod) []Offer {
	seen := b.asSeenBy(p)
	e := seen.byPod[p]
	offers := make([]Offer, len(seen.cluster.nodes))
	for i, n := range seen.cluster.nodes {
		o := Offer{Node: n.Node, Rejection: p.Rejection(n.Node), Free: Amounts{}}
		for r, name := range seen.resources {
			o.Free[name] = seen.free[i][r]
		}
		switch {
		case o.Rejection != "":
		case !e.allowed[i]:
			o.Rejection = "cannot reach its volumes"
		case !e.isEligible(i):
			o.Rejection = "is ruled out by the placement of another member"
		case !seen.fits(e, i):
			o.Shortage = Shortage{NoRoom, seen.shortOn([]int{i}, e)}
		}
		offers[i] = o
	}
	return offers
}

// Rejections says, for each node that does not take a pod of the batch even if it starts first, why not. Nodes that lack
// only room come first, because there the remedy is easiest. It names no other pod.
func (b *Batch) Rejections(p *Pod) []string {
	var full, others []string
	for _, o := range b.Offers(p) {
		if o.Rejection != "" {
			others = append(others, o.Node.Name+" "+o.Rejection)
		} else if o.Shortage.Exists() {
			full = append(full, o.Node.Name+" lacks "+o.Shortage.Lacking())
		}
	}
	return slices.Concat(full, others)
}
