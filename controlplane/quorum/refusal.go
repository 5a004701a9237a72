package quorum

import (
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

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
// healthy ones have quorum, and stalled installations do not block drains forever. An update in the target cluster does not
// protect a member that is certainly down, because it may be waiting for just that one.
func (g *Group) tolerates(m, other *Member) bool {
	mayBeUpdated := other.Updating != "" && !m.isCertainlyDown()
	if other.Evicting || mayBeUpdated {
		return other.Phase == v1alpha1.MemberLeaving
	}
	switch other.Phase {
	case v1alpha1.MemberHealthy, v1alpha1.MemberLeaving:
		return true
	case v1alpha1.MemberUnhealthy:
		return m.Phase == v1alpha1.MemberUnhealthy && g.Count((*Member).Healthy) >= g.Quorum()
	case v1alpha1.MemberStalled:
		return m.Phase == v1alpha1.MemberStalled && !other.Failing
	case v1alpha1.MemberOff, v1alpha1.MemberMissing: // a quorum of stalled members may be a working cluster without guest agents
		return m.Phase == v1alpha1.MemberStalled && g.Count((*Member).MayVote) < g.Quorum()
	default:
		return false
	}
}

// isWaived reports whether AllowDowntime covers the refusal.
func (r *Refusal) isWaived() bool {
	g := r.Group
	isOn := func(m *Member) bool { return m.Phase != v1alpha1.MemberOff && m.Phase != v1alpha1.MemberMissing }
	return g.AllowDowntime && (r.Cause == nil || !isOn(r.Cause) && g.Count(isOn) < g.Quorum())
}

// BudgetBlocks reports whether the PDB of a managed control plane would deny the member's eviction. The PDB counts only
// ready pods, so it never lets guests without an agent go. It is not relaxed for them, because it must hold while the
// controller is down. Instead the pod is deleted when [Group.Blocker] allows it.
func (g *Group) BudgetBlocks(m *Member) bool {
	ready := g.countLabeled(func(other *Member) bool { // the PDB does not see a pod that has lost its label
		return other != m && readiness(other.Pod).Status == corev1.ConditionTrue && other.Pod.Labels[markers.Cluster] == g.Name
	})
	return g.Managed && ready < vmpolicy.MinAvailable(len(g.Members))
}

// String returns the reason without a duration, so the text is stable.
func (r *Refusal) String() string { return r.At(time.Time{}) }

// At returns the reason with its duration at now, and a remedy.
func (r *Refusal) At(now time.Time) string {
	if r.Cause == nil {
		return r.Group.Name + " has no member to spare and would go down; set allowDowntime in its spec or in a HostMaintenance"
	}
	return strings.TrimSuffix(r.Group.Describe(r.Cause, now)+"; "+r.Group.remedy(r.Cause), "; ")
}
