package quorum

import (
	"cmp"
	"maps"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// Removal is the way in which a member's pod goes.
type Removal int

const (
	// Eviction is checked against the PDB at the last moment, after all webhooks have answered.
	Eviction Removal = iota
	// Deletion is checked against nothing after the guard has answered.
	Deletion
)

const (
	// RequestTime is the API server's default --request-timeout, by which an allowed request has been stored or has failed. It
	// acts only when all webhooks have answered, and each of them may take 30 s.
	RequestTime = time.Minute
	// EvictionTime is how long an allowed eviction holds back other evictions. It is below the 5 s after which drains try
	// again, so that an eviction which is always rejected elsewhere cannot starve the others.
	EvictionTime = 3 * time.Second
)

// Admission is the allowed removal of a member, which its objects may not show yet.
type Admission struct {
	// Since is when the first of a series of tries was allowed.
	Since time.Time `json:"since"`
	// Until is when it stops holding back the evictions that a PDB checks.
	Until time.Time `json:"until"`
}

// End returns when it stops holding back deletions and resets too.
//
// A PDB separates two evictions, but not an eviction from a deletion. If a slow webhook delays both, the PDB lets the eviction
// pass while the other pod has yet to be deleted. So an eviction counts here for as long as its request can take. That time
// runs from its first try, again so that it starves nobody.
func (a Admission) End() time.Time { return later(a.Until, a.Since.Add(RequestTime)) }

// Admissions holds the admission of each VMI. All guard replicas share one value, and write it with a precondition, so of
// two concurrent removals one sees the other.
type Admissions map[types.UID]Admission

// Current returns a copy without the admissions whose tries have stopped. One from the future, written with a wrong clock,
// is left out too.
func (a Admissions) Current(now time.Time) Admissions {
	current := Admissions{}
	maps.Copy(current, a)
	maps.DeleteFunc(current, func(_ types.UID, admission Admission) bool {
		return now.Sub(admission.Until) >= RequestTime || admission.End().Sub(now) >= 2*RequestTime
	})
	return current
}

// Add records an allowed removal. It never shortens an earlier admission of that VMI.
func (a Admissions) Add(vmi types.UID, removal Removal, now time.Time) {
	duration := EvictionTime
	if removal == Deletion {
		duration = RequestTime
	}
	a[vmi] = Admission{Since: cmp.Or(a[vmi].Since, now), Until: later(a[vmi].Until, now.Add(duration))}
}

// Mark sets Evicting on the admitted members that still run, as far as they hold back the next removal from their control plane.
func (a Admissions) Mark(g *Group, next Removal, now time.Time) {
	isCheckedByPDB := next == Eviction && g.HasProtectingPDB
	for _, m := range g.Members {
		end := a[m.VMIUID].End()
		if isCheckedByPDB {
			end = a[m.VMIUID].Until
		}
		m.Evicting = m.MayVote() && now.Before(end)
	}
}
