package quorum

import (
	"maps"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// Admissions maps the VMIs whose eviction was allowed recently to the time of that decision. All guard replicas share
// one value, and write it with a precondition, so of two concurrent evictions one sees the other.
type Admissions map[types.UID]time.Time

// AdmissionTTL is how long an allowed eviction may take to show. It is below the 5 s retry interval of drains, so that
// an eviction which is always rejected elsewhere cannot starve the others.
const AdmissionTTL = 3 * time.Second

// Current returns a copy without the expired admissions. One from the future, written with a wrong clock, also expires.
func (a Admissions) Current(now time.Time) Admissions {
	current := Admissions{}
	maps.Copy(current, a)
	maps.DeleteFunc(current, func(_ types.UID, at time.Time) bool { return now.Sub(at).Abs() >= AdmissionTTL })
	return current
}

// Mark sets Evicting on the admitted members that still run.
func (a Admissions) Mark(groups []*Group) {
	for _, g := range groups {
		for _, m := range g.Members {
			_, admitted := a[m.VMIUID]
			m.Evicting = admitted && m.MayVote()
		}
	}
}
