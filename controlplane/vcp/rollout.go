package vcp

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/protection"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// rollout is the input for deciding a control plane's next step.
type rollout struct {
	group *quorum.Group
	// budget is zero if the PDB is missing or has drifted.
	budget protection.Budget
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
	isControlled, absent, deleting, surplus bool
	// oldTemplate and oldVMI are true if the VM or the VMI has an outdated revision.
	oldTemplate, oldVMI bool
	// restart is true if the VMI is listed in [markers.Restart], and hung if health.restartAfter applies to it.
	restart, hung bool
	// lostAddresses is true if it is healthy but has none of its known addresses.
	lostAddresses bool
	// blocker is why the rollout should not restart it although quorum may allow that.
	blocker problem.Problem
	// roomHold is zero unless it has been found that its next pod might get no node.
	roomHold step
}

func (c candidate) isOutdated() bool {
	needsRestart := c.oldVMI || c.restart || c.hung
	return !c.deleting && (c.oldTemplate || needsRestart)
}

type verb string

const (
	create verb = "Create"
	update verb = "Update"
	// evict restarts a running member, discard a pending one.
	evict   verb = "Evict"
	discard verb = "Discard"
	remove  verb = "Delete"
)

const pausedMessage = "spec.paused is set; "

// step is at most one write, with its stage and the message for the Progressing condition. The zero step means done.
type step struct {
	stage
	verb    verb
	member  *quorum.Member
	message string
	// unattended is true for an eviction that nobody has asked for.
	unattended bool
}

// next returns the next step. The PDB comes first: it must count a member from before its creation until it is gone.
func (r *rollout) next() step {
	if !r.budget.Protects(r.group) {
		return step{stage: budgeting, message: "updating the PodDisruptionBudget"}
	}
	next := r.nextChange()
	if !r.paused || next == (step{}) {
		return next
	}
	if next.verb != "" {
		next.message = "next step: " + strings.ToLower(string(next.verb)) + " " + next.member.Name
	}
	return step{stage: pausedChange, message: pausedMessage + next.message}
}

func (r *rollout) nextChange() step {
	for _, c := range r.members {
		if c.absent {
			return step{verb: create, member: c.Member, stage: creating, message: c.Name + " is being created"}
		}
	}
	// Neither kind of change waits for the other, because each may be what the other needs.
	down := r.scaleDown()
	if down.verb != "" {
		return down
	}
	upgrade := r.nextUpdate()
	if upgrade.verb != "" {
		return upgrade
	}
	return cmp.Or(r.diskHold, down, upgrade)
}

// scaleDown deletes members that have left etcd, one at a time, while no installed member is down.
func (r *rollout) scaleDown() (waiting step) {
	if i := slices.IndexFunc(r.members, func(c candidate) bool { return c.deleting }); i >= 0 {
		return step{stage: deleting, message: r.members[i].Name + " is being deleted"}
	}
	hasQuorum := r.group.Count((*quorum.Member).Healthy) >= r.group.Quorum()
	down := r.group.First(func(m *quorum.Member) bool {
		isDown := m.Installed && !m.Healthy() && m.Phase != v1alpha1.MemberLeaving
		// The member to delete may have taken the node that this one needs.
		onlyLacksNode := m.Unschedulable && hasQuorum
		return isDown && !onlyLacksNode
	})
	for _, c := range slices.Backward(r.members) {
		if !c.surplus {
			continue
		}
		if c.Phase != v1alpha1.MemberLeaving {
			waiting = cmp.Or(waiting, step{stage: awaitingEtcdRemoval, message: r.describeEtcdRemoval()})
			continue
		}
		if down == nil {
			return step{verb: remove, member: c.Member, stage: scalingDown, message: c.Name + " has left etcd and is being deleted"}
		}
		waiting = step{stage: scalingDown, message: c.Name + " is not deleted while " + r.group.Describe(down, time.Time{})}
	}
	return waiting
}

// describeEtcdRemoval gives the steps for all surplus members at once. They are the same for every distribution: the annotation
// does no harm where the controller sees by itself that a member has left.
func (r *rollout) describeEtcdRemoval() string {
	var names, unannotated []string
	for _, c := range r.members {
		if !c.surplus || c.Phase == v1alpha1.MemberLeaving {
			continue
		}
		names = append(names, c.Name)
		if c.VM == nil || c.VM.Annotations[markers.LeftEtcd] != "true" {
			unannotated = append(unannotated, c.Name)
		}
	}
	const steps = "; remove each from etcd, and delete its Node in the target cluster"
	if len(unannotated) == 0 {
		return strings.Join(names, ", ") + " may still be in etcd despite the annotation " + markers.LeftEtcd +
			", because the target cluster has reported no failure" + steps
	}
	return strings.Join(names, ", ") + " may still be in etcd" + steps + ", and only then run " +
		"`kubectl annotate vm -n " + r.group.Namespace + " " + strings.Join(unannotated, " ") + " --overwrite " + markers.LeftEtcd + "=true`"
}

// nextUpdate moves one member to the spec's revision. A running member's template is written only when it may restart,
// because KubeVirt applies some changes immediately by live migration.
func (r *rollout) nextUpdate() (waiting step) {
	if r.identityHold != (step{}) {
		return r.identityHold
	}
	outdated := r.outdated()
	if !r.underWay && len(outdated) == 0 {
		return step{}
	}
	for _, c := range outdated {
		// The member that has lost its addresses is not held, because a new template may bring them back.
		if r.addressHold != (step{}) && !c.lostAddresses {
			continue
		}
		s := r.updateStep(c)
		if s.verb != "" {
			return s
		}
		waiting = cmp.Or(waiting, s)
	}
	return cmp.Or(waiting, r.addressHold)
}

// outdated puts the members first that only need their restart, so that one update ends before the next begins.
func (r *rollout) outdated() []candidate {
	var begun, rest []candidate
	for _, c := range r.members {
		if !c.isOutdated() {
			continue
		}
		if c.oldTemplate {
			rest = append(rest, c)
		} else {
			begun = append(begun, c)
		}
	}
	return append(begun, rest...)
}

func (r *rollout) updateStep(c candidate) step {
	s := step{member: c.Member, stage: rollingOut}
	if blocker := r.checkUpdate(c); blocker.Exists() {
		// No member can become healthy first if all of them need the change.
		mayNeedChange := c.oldTemplate && c.Installed && r.group.Count((*quorum.Member).Healthy) == 0
		if mayNeedChange {
			blocker.Detail += "; if the target cluster is down and needs this change, stop all members, which applies it, and start them again"
		}
		if mayNeedChange && blocker.Remedy != "" {
			blocker.Remedy = "otherwise " + blocker.Remedy
		}
		s.message = c.Name + " is waiting: " + blocker.String()
		return s
	}
	if c.roomHold != (step{}) {
		return c.roomHold
	}
	if c.oldTemplate {
		s.verb = update
		s.message = c.Name + " is being updated"
		return s
	}
	s.message = c.describeRestart()
	if c.Phase == v1alpha1.MemberPending {
		s.verb = discard
		return s
	}
	if r.needsDowntime() {
		s.stage = restartRequired
		if c.Phase == v1alpha1.MemberStopping {
			s.stage = restartBegun
		}
		s.message = c.Name + " cannot be spared: restart it when downtime is acceptable, or set spec.allowDowntime"
		return s
	}
	// Any other member is stopping already.
	if c.MayVote() {
		s.verb = evict
		s.unattended = c.onlyHangs()
	}
	return s
}

// needsRoomCheck returns the member if the step brings it closer to a start with a new template, or else nil. A member that is
// down gets that template at its next start, so it counts too, unless it has never worked.
func (r *rollout) needsRoomCheck(s step) *candidate {
	i := slices.IndexFunc(r.members, func(c candidate) bool { return c.Member == s.member })
	if i < 0 || !s.member.MayVote() && !s.member.Installed {
		return nil
	}
	if c := &r.members[i]; s.verb == update || s.verb == evict && c.oldVMI {
		return c
	}
	return nil
}

// onlyHangs reports whether nobody has asked for the member's restart.
func (c candidate) onlyHangs() bool { return c.hung && !c.oldVMI && !c.restart }

func (c candidate) describeRestart() string {
	switch {
	case c.oldVMI:
		return c.Name + " is restarting with the new template"
	case c.onlyHangs():
		return c.Name + " hangs and is restarting"
	default:
		return c.Name + " is restarting on request"
	}
}

// checkUpdate returns why the member cannot be updated now.
func (r *rollout) checkUpdate(c candidate) problem.Problem {
	if !c.MayVote() {
		hasNothingToLose := !c.Installed || c.HealthProblem.Exists()
		if hasNothingToLose {
			return problem.None
		}
		return r.checkCanary(c)
	}
	blocker := r.group.CheckRollout(c.Member)
	// It gets the template, and the user restarts it.
	if r.needsDowntime() {
		blocker = c.RestartProblem
	}
	// The restart brings the spec's Secret, which c.blocker covers, so the loss of the old one does not matter.
	if blocker.Exists() && blocker.Cause != problem.UserDataUnusable {
		return blocker
	}
	switch c.Phase {
	case v1alpha1.MemberHealthy, v1alpha1.MemberUnhealthy, v1alpha1.MemberUnknown, v1alpha1.MemberStalled:
		// A member that has failed need not recover first, because the change may be the fix.
		return cmp.Or(c.blocker, r.checkCanary(c))
	default:
		return r.group.Explain(c.Member, time.Time{})
	}
}

// needsDowntime reports whether a restart would take the control plane down without permission.
func (r *rollout) needsDowntime() bool { return !r.group.Redundant() && !r.group.AllowDowntime }

// checkCanary withholds a template, even from a stopped member, while an updated member is not healthy.
func (r *rollout) checkCanary(c candidate) problem.Problem {
	if !c.oldTemplate {
		return problem.None
	}
	for _, other := range r.members {
		isUpdated := !other.oldTemplate && !other.surplus
		shouldWork := (other.Installed || other.Phase == v1alpha1.MemberStalled) && other.Phase != v1alpha1.MemberOff
		if isUpdated && shouldWork && !other.Healthy() {
			return problem.New(problem.CanaryNotHealthy, other.Name+" is not yet healthy with the new template", "if it does not recover, revert the change")
		}
	}
	return problem.None
}
