package quorum

import (
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Group is a control plane: the VMs in a namespace that share a vcp-cluster label. Without a VirtualizedControlPlane it
// is called unmanaged.
type Group struct {
	Namespace, Name string
	// Members are sorted by name and include declared members that have no VM.
	Members []*Member
	// Guarded is true if the eviction guard protects it.
	Guarded bool
	// Target configures target cluster health checks. Nil disables them.
	Target *v1alpha1.Target
	// Unverified is why the members' health says nothing about etcd, or "".
	Unverified string
	// Budgets names the PDBs that select its members.
	Budgets []string
	// Obstacle is why those PDBs block every eviction, or "".
	Obstacle string
}

// String returns NAMESPACE/NAME.
func (g *Group) String() string { return g.Namespace + "/" + g.Name }

// Member returns the named member, or nil.
func (g *Group) Member(name string) *Member {
	return g.First(func(m *Member) bool { return m.Name == name })
}

// First returns the first matching member, or nil.
func (g *Group) First(match func(*Member) bool) *Member {
	if i := slices.IndexFunc(g.Members, match); i >= 0 {
		return g.Members[i]
	}
	return nil
}

// Count returns the number of matching members.
func (g *Group) Count(match func(*Member) bool) (n int) {
	for _, m := range g.Members {
		if match(m) {
			n++
		}
	}
	return n
}

// Size returns the actual or intended etcd cluster size.
func (g *Group) Size() int {
	return g.Count(func(m *Member) bool { return m.Phase != v1alpha1.MemberLeaving })
}

// Quorum returns how many members etcd needs.
func (g *Group) Quorum() int { return g.Size()/2 + 1 }

// Redundant reports whether quorum survives the loss of a member, which takes at least three.
func (g *Group) Redundant() bool { return g.Size() > g.Quorum() }

// State summarizes a control plane's health.
type State string

// States: all members healthy, a quorum healthy, no quorum healthy, no quorum installed, and the target cluster
// cannot be queried.
const (
	Healthy      State = "Healthy"
	Held         State = "QuorumHeld"
	Lost         State = "QuorumLost"
	NotInstalled State = "NotInstalled"
	Unknown      State = "Unknown"
)

// State returns the current state.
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

// Until returns when the next member phase expires, or the zero time.
func (g *Group) Until() (at time.Time) {
	for _, m := range g.Members {
		at = sooner(at, m.Until)
	}
	return at
}

// Refusal is why a member may not be taken down.
type Refusal struct {
	Group *Group
	// Cause is the member to wait for. It is nil if the control plane is not redundant.
	Cause *Member
}

// Refusal returns why the member may not be taken down now, or nil if it may.
//
// A failed check does not prove that etcd is down; it may be just the guest agent. So any running member may go only
// while all others are healthy, with the exceptions in [Group.tolerates].
func (g *Group) Refusal(m *Member) *Refusal {
	switch {
	case !m.MayVote():
		return nil
	case m.Phase == v1alpha1.MemberInstalling, m.Phase == v1alpha1.MemberMigrating: // the PDB counts a migrating member twice
		return &Refusal{g, m}
	case !g.Redundant() && m.Phase != v1alpha1.MemberStalled:
		return &Refusal{g, nil}
	}
	if cause := g.First(func(other *Member) bool { return other != m && !g.tolerates(m, other) }); cause != nil {
		return &Refusal{g, cause}
	}
	return nil
}

// tolerates reports whether other's phase lets m be taken down. Unhealthy members do not block each other while the
// healthy ones have quorum, and stalled installations do not block drains forever.
func (g *Group) tolerates(m, other *Member) bool {
	switch other.Phase {
	case v1alpha1.MemberHealthy, v1alpha1.MemberLeaving:
		return true
	case v1alpha1.MemberUnhealthy:
		return m.Phase == v1alpha1.MemberUnhealthy && g.Count((*Member).Healthy) >= g.Quorum()
	case v1alpha1.MemberStalled:
		return m.Phase == v1alpha1.MemberStalled
	case v1alpha1.MemberOff, v1alpha1.MemberMissing: // a quorum of stalled members may be a working cluster without guest agents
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

// String returns the reason without a duration, so the text is stable.
func (r *Refusal) String() string { return r.At(time.Time{}) }

// At returns the reason with its duration at now.
func (r *Refusal) At(now time.Time) string {
	if r.Cause == nil {
		return r.Group.Name + " has no member to spare and would go down; use a HostMaintenance with allowDowntime"
	}
	return r.Group.Describe(r.Cause, now)
}

// Describe returns text such as "member b of prod is starting (for 40s): guest agent not connected". A zero now omits
// the duration.
func (g *Group) Describe(m *Member, now time.Time) string {
	text := "member " + m.Name + " of " + g.Name + " is " + strings.ToLower(string(m.Phase))
	if !m.Since.IsZero() && now.After(m.Since) {
		text += " (for " + now.Sub(m.Since).Round(time.Second).String() + ")"
	}
	if m.Problem != "" {
		text += ": " + m.Problem
	}
	return text
}
