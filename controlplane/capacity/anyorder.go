package capacity

import "slices"

// anyOrderSteps limits the searches for orders of starts that leave a pod out, for all pods of a batch together. It is enough
// for small batches, in which single pods matter. In larger ones, a pod is certain only if [crowding.isPossible] clears it.
const anyOrderSteps = 50_000

// crowding searches for a way in which other pods of the batch, by starting first, leave the victim without a node.
type crowding struct {
	*Batch
	victim *entry
	// isContested is indexed by node. It is false if the node has room for everything that could come.
	isContested []bool
	// others and peers count the pods that are not placed. Peers are those that share a limit with the victim.
	others, peers int
}

// canBeCrowdedOut errs towards true.
func (b *Batch) canBeCrowdedOut(victim *entry) bool {
	c := &crowding{Batch: b, victim: victim, isContested: make([]bool, len(b.free)), others: len(b.entries) - 1}
	for node := range b.free {
		c.isContested[node] = !b.demand[node].fitsIn(b.free[node])
	}
	if len(victim.limits) > 0 {
		c.peers = len(b.starting[victim.Plane]) - 1
	}
	b.steps = anyOrderSteps / len(b.entries)
	return c.closeFrom(0)
}

// closeFrom reports whether every node from start on can be closed to the victim.
func (c *crowding) closeFrom(start int) bool {
	c.steps -= len(c.free) - start // the cost of isPossible
	node := c.firstFit(c.victim, start)
	return node == notPlaced || c.isPossible(node) && c.close(node, 0)
}

// close tries to close a node, and then the remaining ones, with entries from first on.
func (c *crowding) close(node, first int) bool {
	if !c.fits(c.victim, node) {
		return c.closeFrom(node + 1)
	}
	for i := first; i < len(c.entries); i++ {
		if c.steps--; c.steps < 0 {
			return true
		}
		if c.isWorthTrying(i) && c.closeWith(node, i) {
			return true
		}
	}
	return false
}

func (c *crowding) isWorthTrying(i int) bool {
	isAvailable := func(e *entry) bool { return e != c.victim && e.node == notPlaced }
	return isAvailable(c.entries[i]) && (!c.entries[i].isTwin || !isAvailable(c.entries[i-1]))
}

// closeWith tries each place where entry i helps to close the node. For a peer, that is the node's whole domain.
func (c *crowding) closeWith(node, i int) bool {
	e := c.entries[i]
	isPeer := len(c.victim.limits) > 0 && e.Plane == c.victim.Plane
	tryOn := func(target int) bool {
		if !c.fits(e, target) {
			return false
		}
		others, peers := c.others, c.peers
		c.others--
		if isPeer {
			c.peers--
		}
		isClosed := c.withPlaced(e, target, func() bool { return c.close(node, i+1) })
		c.others, c.peers = others, peers
		return isClosed
	}
	if !isPeer {
		return c.isContested[node] && tryOn(node)
	}
	for target := range c.free {
		sharesDomain := func(l *limit) bool { return l.domainOf[target] == l.domainOf[node] }
		if slices.ContainsFunc(c.victim.limits, sharesDomain) && tryOn(target) {
			return true
		}
	}
	return false
}

// isPossible is false if the pods that are not placed are too few or too small to close the nodes from start on.
func (c *crowding) isPossible(start int) bool {
	var contested []int
	open := 0
	for node := c.firstFit(c.victim, start); node != notPlaced; node = c.firstFit(c.victim, node+1) {
		open++
		if c.isContested[node] {
			contested = append(contested, node)
		}
	}
	largestDomain := 1
	for _, l := range c.victim.limits {
		for _, size := range l.sizes {
			largestDomain = max(largestDomain, size)
		}
	}
	toFill := open - c.peers*largestDomain
	return toFill <= 0 || toFill <= c.fillableByCount(contested) && toFill <= c.fillableByAmount(contested)
}

// spare returns how much of a resource others may take on a node that still has room for the victim.
func (c *crowding) spare(node, r int) int64 { return c.free[node][r] - c.victim.need[r] }

// fillableByCount returns how many of the nodes the other pods could fill if each were as large as the largest.
func (c *crowding) fillableByCount(nodes []int) int {
	var costs []int64
	for _, node := range nodes {
		pods := int64(c.others) + 1
		for r, need := range c.victim.need {
			if need > 0 {
				pods = min(pods, c.spare(node, r)/c.largest[r]+1)
			}
		}
		costs = append(costs, pods)
	}
	return affordable(costs, int64(c.others))
}

// fillableByAmount returns how many of the nodes the other pods could fill if their requests could be divided at will.
func (c *crowding) fillableByAmount(nodes []int) (filled int) {
	costs := make([]int64, len(nodes))
	for r, need := range c.victim.need {
		if need == 0 {
			continue
		}
		for i, node := range nodes {
			costs[i] = c.spare(node, r) + 1
		}
		filled += affordable(costs, c.unplaced[r]-need)
	}
	return filled
}

// affordable returns how many of the costs can be paid from the budget. It overwrites costs.
func affordable(costs []int64, budget int64) int {
	costs = slices.DeleteFunc(costs, func(cost int64) bool { return cost > budget })
	slices.Sort(costs)
	for paid, cost := range costs {
		if budget -= cost; budget < 0 {
			return paid
		}
	}
	return len(costs)
}
