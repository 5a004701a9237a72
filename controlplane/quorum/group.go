package quorum

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// Group is a control plane: the VMs in a namespace that share a vcp-cluster label. Without a VirtualizedControlPlane it
// is called unmanaged.
type Group struct {
	Namespace, Name string
	// Members are sorted by name and include declared members that have no VM.
	Members []*Member
	// Managed is true if it has a VirtualizedControlPlane, and Guarded if the eviction guard protects it.
	Managed, Guarded bool
	// OutOfScope is true if the controller is limited to other namespaces, so that it can evict members but not change them.
	OutOfScope bool
	// AllowDowntime lets a member go if the control plane is not redundant, or so many are off that it has no quorum.
	AllowDowntime bool
	// Target configures target cluster health checks. Nil disables them.
	Target *v1alpha1.Target
	// Unverified is why the members' health says nothing about etcd, or "".
	Unverified string
	// ConnectionProblem holds drains and rollouts back until the target cluster shows whether etcd can spare a member.
	ConnectionProblem problem.Problem
	// OtherNodes is zero unless a target cluster is connected, and its last check is current.
	OtherNodes OtherNodes
	// PDBs names the PDBs that select its members.
	PDBs []string
	// HasProtectingPDB is true if one of them lets only one member go at a time, which it does without the guard.
	HasProtectingPDB bool
	// PDBProblem is why those PDBs block every eviction.
	PDBProblem problem.Problem

	// replacement holds drains and rollouts back while a command changes etcd's members.
	replacement problem.Problem
	// enforcedMinAvailable is how many ready pods the controller's PDB requires at the moment.
	enforcedMinAvailable int
	// hasImage is true if new members need no installer.
	hasImage bool
	// isRolloutBusy is true while the controller reports that it is paused, or has a change to make or to be confirmed.
	isRolloutBusy bool
	// startingSince is when a stopped control plane was powered on. It is zero once its time to start has passed.
	startingSince time.Time
	// until is when something other than a member's phase expires, or the zero time.
	until time.Time
	// observedAt is the time that was passed to [Observe].
	observedAt time.Time
	// nodes holds the nodes that were passed to [Observe].
	nodes Nodes
}

// String returns NAMESPACE/NAME.
func (g *Group) String() string { return g.Namespace + "/" + g.Name }

// Key identifies the control plane.
func (g *Group) Key() types.NamespacedName {
	return types.NamespacedName{Namespace: g.Namespace, Name: g.Name}
}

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

// Count returns the number of matching members. It leaves out VMs that only have the label of a managed control plane,
// such as clones: they are not known to be etcd members, so they must not make up a quorum.
func (g *Group) Count(match func(*Member) bool) int {
	return g.countLabeled(func(m *Member) bool { return !m.isStranger && match(m) })
}

// countLabeled is like Count, but includes every VM with the label, as a PDB does.
func (g *Group) countLabeled(match func(*Member) bool) (n int) {
	for _, m := range g.Members {
		if match(m) {
			n++
		}
	}
	return n
}

// Size returns the actual or intended etcd cluster size.
func (g *Group) Size() int { return g.Count((*Member).IsCounted) }

// Quorum returns how many members etcd needs.
func (g *Group) Quorum() int { return record.Majority(g.Size()) }

// Redundant reports whether quorum survives the loss of a member, which takes at least three.
func (g *Group) Redundant() bool { return g.Size() > g.Quorum() }

// State summarizes a control plane's health. It is the reason of the Available condition.
type State string

// States: all members healthy, a quorum known to work, a majority known to be down, no quorum installed, all members powered
// off, no quorum yet after they were powered on again, and too little evidence for any of these.
const (
	Healthy      State = v1alpha1.ReasonHealthy
	Held         State = v1alpha1.ReasonQuorumHeld
	Lost         State = v1alpha1.ReasonQuorumLost
	NotInstalled State = v1alpha1.ReasonNotInstalled
	Stopped      State = v1alpha1.ReasonStopped
	Starting     State = v1alpha1.ReasonStarting
	Unknown      State = v1alpha1.ReasonUnknown
)

// State returns what is known about etcd's quorum. It is for reports, and no blocker depends on it.
func (g *Group) State() State {
	if g.Count((*Member).Healthy) == g.Size() && !g.HasFailingVoter() {
		return Healthy
	}
	state := g.tally().State()
	switch {
	case state == record.QuorumNotEstablished:
		return NotInstalled
	case g.isStopped():
		return Stopped
	case state == record.QuorumHeld:
		return Held
	case !g.startingSince.IsZero():
		return Starting
	case state == record.QuorumUnknown, g.mayHaveKeptQuorum():
		return Unknown
	default:
		return Lost
	}
}

// tally leaves out the other Nodes that fail. They may have left etcd, and if they cost it its quorum, the target cluster
// stops answering.
func (g *Group) tally() record.Tally {
	installed := g.Count(func(m *Member) bool { return m.Installed })
	t := record.Tally{Members: g.Size() + g.OtherNodes.Working, Working: g.OtherNodes.Working, Established: installed >= g.Quorum()}
	for _, m := range g.Members {
		if !m.IsCounted() {
			continue
		}
		phase := m.CountedPhase()
		switch {
		case phase.Votes():
			t.Voting++
		case m.Stabilizing(), m.EtcdWorks():
			t.Working++
		case phase == record.MemberUnknown:
			t.Unknown++
		case phase == record.MemberStarting:
			t.Starting++
		}
	}
	return t
}

// IsInstalled reports whether there should be a target cluster by now. A stalled member counts, unless it has not
// booted its disk.
func (g *Group) IsInstalled() bool {
	return g.Count(func(m *Member) bool { return m.Installed || m.mayRunUnverifiedEtcd() }) >= g.Quorum()
}

// CountedPhase returns the phase by which the member counts towards quorum.
func (m *Member) CountedPhase() record.MemberPhase {
	return record.MemberPhase(m.Phase).Counted(record.Guest{Installed: m.Installed, Failing: m.Failing, Unknown: m.Unknown})
}

// isStopped reports whether a quorum of members has been powered off, and no other is meant to run.
func (g *Group) isStopped() bool {
	off := g.Count(func(m *Member) bool { return m.Phase == v1alpha1.MemberOff || m.isPoweringOff() })
	return off >= g.Quorum() && off+g.Count(func(m *Member) bool { return m.Phase == v1alpha1.MemberMissing }) == g.Size()
}

// Until returns when the next member phase expires, or the zero time.
func (g *Group) Until() time.Time {
	at := g.until
	for _, m := range g.Members {
		at = sooner(at, m.Until)
	}
	return at
}
