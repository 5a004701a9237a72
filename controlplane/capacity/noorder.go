package capacity

import (
	"math"
	"slices"
)

// noOrderSteps limits the search for a placement of all pods.
const noOrderSteps = 200_000

// IsImpossible reports whether the pods cannot all run, in whatever order they start. It errs towards false.
func (b *Batch) IsImpossible() bool {
	strongest := &Pod{}
	for _, e := range b.entries {
		if e.preempts && e.priority >= strongest.priority {
			strongest = e.Pod
		}
	}
	return b.asSeenBy(strongest).isImpossible()
}

func (b *Batch) isImpossible() bool {
	for i, e := range b.entries {
		isNewSize := i == 0 || !slices.Equal(e.need, b.entries[i-1].need)
		if b.firstFit(e, 0) == notPlaced || isNewSize && b.hasTooFewSlots(e.need) {
			return true
		}
	}
	b.steps = noOrderSteps
	return b.exceedsTotal() || !b.canPlaceFrom(0)
}

// hasTooFewSlots counts the places for the pods that need at least this much.
func (b *Batch) hasTooFewSlots(size vector) bool {
	large := slices.DeleteFunc(slices.Clone(b.entries), func(e *entry) bool { return !size.fitsIn(e.need) })
	var slots int64
	for node, free := range b.free {
		room := int64(math.MaxInt64)
		for r, need := range size {
			if need > 0 {
				room = min(room, max(free[r], 0)/need)
			}
		}
		slots += min(room, b.mostOn(node, large))
	}
	return slots < int64(len(large))
}

// mostOn returns how many of the entries could be on the node at once if it had room for all.
func (b *Batch) mostOn(node int, entries []*entry) (pods int64) {
	isTaken := map[*limit]bool{}
	for _, e := range entries {
		if l := e.exclusiveOn(node); b.fits(e, node) && !isTaken[l] {
			pods++
			isTaken[l] = l != nil
		}
	}
	return pods
}

// exceedsTotal compares the sum of the requests with what the nodes could take of them.
func (b *Batch) exceedsTotal() bool {
	total := b.vectorOf(nil)
	for node := range b.free {
		for r := range total {
			total[r] += min(max(b.free[node][r], 0), b.demand[node][r])
		}
	}
	return !b.unplaced.fitsIn(total)
}

// canPlaceFrom reports whether the entries from i on can be placed. It errs towards true.
func (b *Batch) canPlaceFrom(i int) bool {
	if b.steps--; i == len(b.entries) || b.steps < 0 {
		return true
	}
	e, start := b.entries[i], 0
	if e.isTwin { // the two could swap their nodes
		start = b.entries[i-1].node
	}
	for node := b.firstFit(e, start); node != notPlaced; node = b.firstFit(e, node+1) {
		if b.withPlaced(e, node, func() bool { return b.canPlaceFrom(i + 1) }) {
			return true
		}
	}
	return false
}
