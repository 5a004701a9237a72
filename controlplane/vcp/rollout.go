package vcp

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// rollout is the input for deciding a control plane's next step.
type rollout struct {
	group *quorum.Group
	// budget is zero if the PDB is missing or has drifted.
	budget budget
	// members are declared or surplus.
	members []candidate
	paused  bool
	// underWay is true if the last restarted member has yet to be checked.
	underWay bool
	// The holds are zero unless the rollout needs a confirmation.
	diskHold, identityHold, addressHold step
}

// candidate is a member and how it differs from the spec.
type candidate struct {
	*quorum.Member
	absent, deleting, surplus bool
	// oldTemplate and oldVMI are true if the VM or the VMI has an outdated revision.
	oldTemplate, oldVMI bool
	// restart is true if the VMI is listed in [markers.Restart], and hung if health.restartAfter applies to it.
	restart, hung bool
	// lostAddresses is true if it is healthy but has none of its known addresses.
	lostAddresses bool
	// lacksUserData is true if its only hindrance is the Secret that it has had so far.
	lacksUserData bool
	// blocker is why the rollout should not restart it although quorum may allow that, or "".
	blocker string
}

func (c candidate) isOutdated() bool {
	return !c.deleting && (c.oldTemplate || c.oldVMI || c.restart || c.hung)
}

type verb string

const (
	setBudget verb = "SetBudget"
	create    verb = "Create"
	update    verb = "Update"
	// evict restarts a running member, discard a pending one.
	evict   verb = "Evict"
	discard verb = "Discard"
	remove  verb = "Delete"
)

const pausedMessage = "spec.paused is set; "

// step is at most one write, with the reason and message for the Progressing condition. The zero step means done.
type step struct {
	verb            verb
	member          *quorum.Member
	budget          budget
	reason, message string
	// unattended is true for an eviction that nobody has asked for.
	unattended bool
}

// next returns the next step. The PDB comes first: it must count a member from before its creation until it is gone.
func (r *rollout) next() step {
	if want := desiredBudget(r.group); want != r.budget {
		return step{verb: setBudget, budget: want, reason: v1alpha1.ReasonBudgeting, message: "updating the PodDisruptionBudget"}
	}
	next := r.nextChange()
	switch {
	case !r.paused || next == step{}:
		return next
	case next.verb != "":
		next.message = "next step: " + strings.ToLower(string(next.verb)) + " " + next.member.Name
	}
	return step{reason: v1alpha1.ReasonPaused, message: pausedMessage + next.message}
}

func (r *rollout) nextChange() step {
	for _, c := range r.members {
		if c.absent {
			return step{verb: create, member: c.Member, reason: v1alpha1.ReasonCreatingMember, message: c.Name + " is being created"}
		}
	}
	down, upgrade := r.scaleDown(), r.nextUpdate()
	switch {
	case down.verb != "":
		return down
	case upgrade.verb != "":
		return upgrade
	default:
		return cmp.Or(r.diskHold, down, upgrade)
	}
}

// scaleDown deletes members that have left etcd, one at a time, while no installed member is down. One that
// only lacks a node is no reason to wait while the others hold quorum: the member to delete may have taken that node.
func (r *rollout) scaleDown() (waiting step) {
	if i := slices.IndexFunc(r.members, func(c candidate) bool { return c.deleting }); i >= 0 {
		return step{reason: v1alpha1.ReasonDeleting, message: r.members[i].Name + " is being deleted"}
	}
	hasQuorum := r.group.Count((*quorum.Member).Healthy) >= r.group.Quorum()
	down := r.group.First(func(m *quorum.Member) bool {
		awaitsNode := m.Unschedulable && hasQuorum
		return m.Installed && !m.Healthy() && m.Phase != v1alpha1.MemberLeaving && !awaitsNode
	})
	for _, c := range slices.Backward(r.members) {
		switch {
		case !c.surplus:
		case c.Phase != v1alpha1.MemberLeaving:
			waiting = cmp.Or(waiting, step{reason: v1alpha1.ReasonAwaitingEtcdRemoval, message: c.Name + " may still be an etcd member: remove it from etcd and, " +
				"unless health.target detects that, annotate the VM with " + markers.LeftEtcd + "=true"})
		case down != nil:
			waiting = step{reason: v1alpha1.ReasonScalingDown, message: c.Name + " is not deleted while " + r.group.Describe(down, time.Time{})}
		default:
			return step{verb: remove, member: c.Member, reason: v1alpha1.ReasonScalingDown, message: c.Name + " has left etcd and is being deleted"}
		}
	}
	return waiting
}

// nextUpdate moves one member to the spec's revision. A running member's template is written only when it may restart,
// because KubeVirt applies some changes immediately by live migration.
func (r *rollout) nextUpdate() (waiting step) {
	if r.identityHold != (step{}) || !r.underWay && !slices.ContainsFunc(r.members, candidate.isOutdated) {
		return r.identityHold
	}
	for _, started := range []bool{true, false} {
		for _, c := range r.members {
			held := r.addressHold != step{} && !c.lostAddresses // a new template may bring the addresses back
			if held || !c.isOutdated() || c.oldTemplate == started {
				continue
			}
			s := r.updateStep(c)
			if s.verb != "" {
				return s
			}
			waiting = cmp.Or(waiting, s)
		}
	}
	return cmp.Or(waiting, r.addressHold)
}

func (r *rollout) updateStep(c candidate) step {
	s := step{member: c.Member, reason: v1alpha1.ReasonRollingOut, message: c.Name + " is restarting with the new template"}
	if !c.oldVMI {
		s.message = c.Name + " is restarting on request"
	}
	isUnattended := c.hung && !c.oldVMI && !c.restart
	if isUnattended {
		s.message = c.Name + " hangs and is restarting"
	}
	switch reason := r.updateBlocker(c); {
	case reason != "":
		s.message = c.Name + " is waiting: " + reason
		if c.oldTemplate && c.Installed && r.group.Count((*quorum.Member).Healthy) == 0 {
			s.message += "; if the target cluster is down and needs this change, stop all members, which applies it, and start them again"
		}
	case c.oldTemplate:
		s.verb, s.message = update, c.Name+" is being updated"
	case c.Phase == v1alpha1.MemberPending:
		s.verb = discard
	case r.needsDowntime():
		s.reason = v1alpha1.ReasonRestartRequired
		s.message = c.Name + " cannot be spared: restart it when downtime is acceptable, or set spec.allowDowntime"
	case c.MayVote():
		s.verb, s.unattended = evict, isUnattended
	}
	return s
}

// updateBlocker returns why the member cannot be updated now, or "".
func (r *rollout) updateBlocker(c candidate) string {
	if !c.MayVote() {
		if !c.Installed || c.Problem != "" { // nothing to lose
			return ""
		}
		return r.canaryBlocker(c)
	}
	blocker := r.group.Blocker(c.Member)
	if r.needsDowntime() { // it gets the template, and the user restarts it
		blocker = c.Hindrance
	}
	if c.lacksUserData && strings.HasSuffix(blocker, c.Hindrance) { // it restarts with the spec's Secret, which c.blocker covers
		blocker = ""
	}
	switch c.Phase {
	case v1alpha1.MemberHealthy, v1alpha1.MemberUnhealthy, v1alpha1.MemberUnknown, v1alpha1.MemberStalled: // the change may be the fix
		return cmp.Or(blocker, c.blocker, r.canaryBlocker(c))
	default:
		return cmp.Or(blocker, r.group.Describe(c.Member, time.Time{}))
	}
}

// needsDowntime reports whether a restart would take the control plane down without permission.
func (r *rollout) needsDowntime() bool { return !r.group.Redundant() && !r.group.AllowDowntime }

// canaryBlocker withholds a template, even from a stopped member, while an updated member is not healthy.
func (r *rollout) canaryBlocker(c candidate) string {
	for _, other := range r.members {
		updated := !other.oldTemplate && !other.surplus && (other.Installed || other.Phase == v1alpha1.MemberStalled)
		if c.oldTemplate && updated && other.Phase != v1alpha1.MemberOff && !other.Healthy() {
			return other.Name + " is not yet healthy with the new template"
		}
	}
	return ""
}
