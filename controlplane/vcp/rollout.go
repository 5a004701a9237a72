package vcp

import (
	"cmp"
	"slices"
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
}

// candidate is a member and how it differs from the spec.
type candidate struct {
	*quorum.Member
	absent, deleting, surplus bool
	// oldTemplate and oldVMI are true if the VM or the VMI has an outdated revision.
	oldTemplate, oldVMI bool
	// blocker is why a restart would not restore the member, or "".
	blocker string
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

// step is at most one write, with the reason and message for the Progressing condition. The zero step means done.
type step struct {
	verb            verb
	member          *quorum.Member
	budget          budget
	reason, message string
}

// next returns the next step. The PDB comes first: it must count a member from before its creation until it is gone.
func (r *rollout) next() step {
	if want := desiredBudget(r.group); want != r.budget {
		return step{verb: setBudget, budget: want, reason: "Budgeting", message: "updating the PodDisruptionBudget"}
	}
	for _, c := range r.members {
		if c.absent {
			return step{verb: create, member: c.Member, reason: "Creating", message: c.Name + " is being created"}
		}
	}
	down, upgrade := r.scaleDown(), r.nextUpdate()
	if down.verb == "" && upgrade.verb != "" {
		return upgrade
	}
	return cmp.Or(down, upgrade)
}

// scaleDown deletes members that have left etcd, one at a time, while no installed member is down.
func (r *rollout) scaleDown() (waiting step) {
	const reason = "ScalingDown"
	if i := slices.IndexFunc(r.members, func(c candidate) bool { return c.deleting }); i >= 0 {
		return step{reason: "Deleting", message: r.members[i].Name + " is being deleted"}
	}
	down := r.group.First(func(m *quorum.Member) bool { return m.Installed && !m.Healthy() && m.Phase != v1alpha1.MemberLeaving })
	for _, c := range slices.Backward(r.members) {
		switch {
		case !c.surplus:
		case c.Phase != v1alpha1.MemberLeaving:
			waiting = cmp.Or(waiting, step{reason: "AwaitingEtcdRemoval", message: c.Name + " may still be an etcd member: remove it from etcd and, " +
				"unless health.target detects that, annotate the VM with " + markers.LeftEtcd + "=true"})
		case down != nil:
			waiting = step{reason: reason, message: c.Name + " is not deleted while " + r.group.Describe(down, time.Time{})}
		default:
			return step{verb: remove, member: c.Member, reason: reason, message: c.Name + " has left etcd and is being deleted"}
		}
	}
	return waiting
}

// nextUpdate moves one member to the spec's revision. A running member's template is written only when it may restart,
// because KubeVirt applies some changes immediately by live migration.
func (r *rollout) nextUpdate() (waiting step) {
	for _, started := range []bool{true, false} {
		for _, c := range r.members {
			if c.deleting || !c.oldTemplate && !c.oldVMI || c.oldTemplate == started {
				continue
			}
			s := r.updateStep(c)
			if s.verb != "" {
				return s
			}
			waiting = cmp.Or(waiting, s)
		}
	}
	return waiting
}

func (r *rollout) updateStep(c candidate) step {
	s := step{member: c.Member, reason: "RollingOut", message: c.Name + " is restarting with the new template"}
	switch reason := r.updateBlocker(c); {
	case reason != "":
		s.message = c.Name + " is waiting: " + reason
	case c.oldTemplate:
		s.verb, s.message = update, c.Name+" is being updated"
	case c.Phase == v1alpha1.MemberPending:
		s.verb = discard
	case !r.group.Redundant():
		s.reason, s.message = "RestartRequired", c.Name+" cannot be spared: restart it when downtime is acceptable"
	case c.MayVote():
		s.verb = evict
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
	if refusal := r.group.Refusal(c.Member); refusal != nil && refusal.Cause != nil {
		return refusal.String()
	}
	switch c.Phase {
	case v1alpha1.MemberHealthy, v1alpha1.MemberUnhealthy, v1alpha1.MemberStalled: // the change may be the fix
		return cmp.Or(c.blocker, r.group.Obstacle, r.canaryBlocker(c))
	default:
		return r.group.Describe(c.Member, time.Time{})
	}
}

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
