package capacity

import "slices"

// Failover says for each member on the nodes whether it would start on another one if they were drained or lost together.
// All pods that would be created again compete for the room.
//
// claims returns the claims with which a member starts next, or nil if they are not known. They can differ from its pod's,
// which keeps an ISO after its ejection.
func (c *Cluster) Failover(nodes []string, claims func(Member) []string) map[Member]Shortage {
	var moving []*Pod
	members := map[Member]*Pod{}
	for _, n := range c.nodes {
		if !slices.Contains(nodes, n.Name) {
			continue
		}
		for _, p := range n.recreated {
			if !p.isMember() {
				moving = append(moving, p)
			} else if members[p.Member] == nil { // a member that migrates has two pods
				members[p.Member] = p.withClaims(claims(p.Member))
				moving = append(moving, members[p.Member])
			}
		}
	}
	if len(members) == 0 {
		return nil
	}
	batch := c.newBatch(moving, nodes)
	shortages := make(map[Member]Shortage, len(members))
	for m, p := range members {
		shortages[m] = batch.Shortage(p)
	}
	return shortages
}

func (p *Pod) withClaims(claims []string) *Pod {
	if claims == nil {
		return p
	}
	next := *p
	next.Claims = claims
	return &next
}
