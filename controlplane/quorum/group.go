package quorum

import (
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Group is a control plane: the VMs of a namespace with one value of the label vcp-cluster, declared or made by hand.
type Group struct {
	Namespace, Name string
	// Members are in the order of their names, with those that are declared and missing.
	Members []*Member
	// Guarded is true when the eviction guard protects it from the drains of others.
	Guarded bool
	// Target is how the target cluster is asked; nil when it is not.
	Target *v1alpha1.Target
	// Budgets are the names of the PodDisruptionBudgets over its members.
	Budgets []string
	// Obstacle says why these refuse every eviction; empty when they do not.
	Obstacle string
}

// String is NAMESPACE/NAME.
func (g *Group) String() string { return g.Namespace + "/" + g.Name }

// Member is the one of that name; nil without.
func (g *Group) Member(name string) *Member {
	return g.First(func(m *Member) bool { return m.Name == name })
}

// First is the first member of which it is true; nil without.
func (g *Group) First(is func(*Member) bool) *Member {
	if i := slices.IndexFunc(g.Members, is); i >= 0 {
		return g.Members[i]
	}
	return nil
}

// Count is the number of members of which it is true.
func (g *Group) Count(is func(*Member) bool) (n int) {
	for _, m := range g.Members {
		if is(m) {
			n++
		}
	}
	return n
}

// Size is the number of members that etcd has, or is to have.
func (g *Group) Size() int {
	return g.Count(func(m *Member) bool { return m.Phase != v1alpha1.MemberLeaving })
}

// Quorum is how many of them etcd needs.
func (g *Group) Quorum() int { return g.Size()/2 + 1 }

// Redundant reports whether it has a quorum without one of its members, which one or two members have not.
func (g *Group) Redundant() bool { return g.Size() > g.Quorum() }

// State is how a control plane is, in one word.
type State string

// The states: all members are healthy; a quorum is; less are; less have been installed.
const (
	Healthy      State = "Healthy"
	Held         State = "QuorumHeld"
	Lost         State = "QuorumLost"
	NotInstalled State = "NotInstalled"
)

// State is that of the control plane.
func (g *Group) State() State {
	switch healthy := g.Count((*Member).Healthy); {
	case healthy == g.Size():
		return Healthy
	case healthy >= g.Quorum():
		return Held
	case g.Count(func(m *Member) bool { return m.Installed }) < g.Quorum():
		return NotInstalled
	default:
		return Lost
	}
}

// Until is when time alone changes a member's phase; zero for never.
func (g *Group) Until() (at time.Time) {
	for _, m := range g.Members {
		at = sooner(at, m.Until)
	}
	return at
}

// Refusal is why a member may not be taken down.
type Refusal struct {
	Group *Group
	// Cause is the member that has to get better, or to finish what it does, first; nil when the control plane is not
	// redundant.
	Cause *Member
}

// Refusal says why the member may not be taken down now; nil when it may.
//
// A check that fails does not prove that a member's etcd is down: its guest agent alone may be. So a member that runs, sick
// or not, goes only while all others are healthy, but for the two cases of [Group.tolerates].
func (g *Group) Refusal(m *Member) *Refusal {
	switch {
	case !m.MayVote():
		return nil
	case m.Phase == v1alpha1.MemberInstalling, m.Phase == v1alpha1.MemberMigrating: // the budget counts the latter twice
		return &Refusal{g, m}
	case !g.Redundant() && m.Phase != v1alpha1.MemberStalled:
		return &Refusal{g, nil}
	}
	if cause := g.First(func(other *Member) bool { return other != m && !g.tolerates(m, other) }); cause != nil {
		return &Refusal{g, cause}
	}
	return nil
}

// tolerates reports whether m may go while the other member is as it is. Sick members do not hold each other while the
// healthy ones are a quorum, and installations that never end do not hold their hosts for ever.
func (g *Group) tolerates(m, other *Member) bool {
	switch other.Phase {
	case v1alpha1.MemberHealthy, v1alpha1.MemberLeaving:
		return true
	case v1alpha1.MemberUnhealthy:
		return m.Phase == v1alpha1.MemberUnhealthy && g.Count((*Member).Healthy) >= g.Quorum()
	case v1alpha1.MemberStalled:
		return m.Phase == v1alpha1.MemberStalled
	case v1alpha1.MemberOff, v1alpha1.MemberMissing: // stalled members may be a working cluster without agents, if they are enough
		return m.Phase == v1alpha1.MemberStalled && g.Count((*Member).MayVote) < g.Quorum()
	default:
		return false
	}
}

// DisruptionAllowed reports whether a healthy member may be evicted now.
func (g *Group) DisruptionAllowed() bool {
	m := g.First((*Member).Healthy)
	return m != nil && g.Obstacle == "" && g.Refusal(m) == nil
}

// String is the reason in words that stay the same as time passes.
func (r *Refusal) String() string { return r.At(time.Time{}) }

// At is the reason in words, with how long it has held by then.
func (r *Refusal) At(now time.Time) string {
	if r.Cause == nil {
		return r.Group.Name + " has no member to spare and would be down: that takes a HostMaintenance with allowDowntime"
	}
	return r.Group.Describe(r.Cause, now)
}

// Describe says how a member is, as "member b of prod is starting since 40s: guest agent not connected". Without a time
// it does not say since when.
func (g *Group) Describe(m *Member, now time.Time) string {
	text := "member " + m.Name + " of " + g.Name + " is " + strings.ToLower(string(m.Phase))
	if !m.Since.IsZero() && now.After(m.Since) {
		text += " since " + now.Sub(m.Since).Round(time.Second).String()
	}
	if m.Problem != "" {
		text += ": " + m.Problem
	}
	return text
}
