package vcp

import (
	"cmp"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// rollout is all that the next step of a control plane is decided on.
type rollout struct {
	group *quorum.Group
	// budget is the one that is there; zero without, or when it is not as we write it.
	budget budget
	// members are those that are declared or surplus.
	members []candidate
}

// budget is what varies in the PodDisruptionBudget.
type budget struct {
	minAvailable int
	// unreadyGo lets pods that are not ready be evicted however many are.
	unreadyGo bool
}

// candidate is a member with how it differs from the spec.
type candidate struct {
	*quorum.Member
	absent, deleting, surplus bool
	// oldTemplate is true when its VM, oldInstance when its instance is of another revision than the spec.
	oldTemplate, oldInstance bool
	// hindrance is why a restart would not bring it back as it is; empty when it would.
	hindrance string
}

type verb string

const (
	setBudget verb = "SetBudget"
	create    verb = "Create"
	update    verb = "Update"
	// evict restarts a member that runs, discard one that does not yet.
	evict   verb = "Evict"
	discard verb = "Discard"
	remove  verb = "Delete"
)

// step is at most one write. Reason and message are those of the condition Progressing; empty when all is done.
type step struct {
	verb            verb
	member          *quorum.Member
	budget          budget
	reason, message string
}

// next is the next step. The budget comes first: it counts a member before that is made, and until it is gone.
func (r *rollout) next() step {
	if want := budgetOf(r.group); want != r.budget {
		return step{verb: setBudget, budget: want, reason: "Budgeting", message: "the PodDisruptionBudget is being written"}
	}
	for _, c := range r.members {
		if c.absent {
			return step{verb: create, member: c.Member, reason: "Creating", message: c.Name + " is being made"}
		}
	}
	down, renewal := r.scaleDown(), r.renew()
	if down.verb == "" && renewal.verb != "" {
		return renewal
	}
	return cmp.Or(down, renewal)
}

// budgetOf opens the budget for pods that are not ready while stalled members would else hold their hosts for ever.
func budgetOf(g *quorum.Group) budget {
	least := vmpolicy.MinAvailable(len(g.Members))
	stalled := g.First(func(m *quorum.Member) bool { return m.Phase == v1alpha1.MemberStalled && g.Refusal(m) == nil })
	return budget{least, stalled != nil && g.Count((*quorum.Member).Healthy) < least}
}

// scaleDown deletes members that have left etcd, one at a time, while no member that was installed is down.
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
			waiting = cmp.Or(waiting, step{reason: "AwaitingEtcdRemoval", message: c.Name + " may still be a member of etcd: remove it there, and " +
				"unless the target tells so annotate the VM " + markers.LeftEtcd + "=true"})
		case down != nil:
			waiting = step{reason: reason, message: c.Name + " stays while " + r.group.Describe(down, time.Time{})}
		default:
			return step{verb: remove, member: c.Member, reason: reason, message: c.Name + " has left etcd and is deleted"}
		}
	}
	return waiting
}

// renew brings one member to the spec's revision. The template of a member that runs is written no sooner than it may be
// restarted: KubeVirt carries some changes out at once, by migrating the guest.
func (r *rollout) renew() (waiting step) {
	for _, begun := range []bool{true, false} {
		for _, c := range r.members {
			if c.deleting || !c.oldTemplate && !c.oldInstance || c.oldTemplate == begun {
				continue
			}
			s := r.renewal(c)
			if s.verb != "" {
				return s
			}
			waiting = cmp.Or(waiting, s)
		}
	}
	return waiting
}

func (r *rollout) renewal(c candidate) step {
	s := step{member: c.Member, reason: "RollingOut", message: c.Name + " is restarted for its new template"}
	switch why := r.objection(c); {
	case why != "":
		s.message = c.Name + " waits: " + why
	case c.oldTemplate:
		s.verb, s.message = update, c.Name+" gets its new template"
	case c.Phase == v1alpha1.MemberPending:
		s.verb = discard
	case !r.group.Redundant():
		s.reason, s.message = "RestartRequired", c.Name+" cannot be spared: restart it when the target may be down"
	case c.MayVote():
		s.verb = evict
	}
	return s
}

// objection is why the member is left as it is for now; empty when nothing speaks against its renewal.
func (r *rollout) objection(c candidate) string {
	if !c.MayVote() {
		if !c.Installed || c.Problem != "" { // it has nothing to lose
			return ""
		}
		return r.unproven(c)
	}
	if refusal := r.group.Refusal(c.Member); refusal != nil && refusal.Cause != nil {
		return refusal.String()
	}
	switch c.Phase {
	case v1alpha1.MemberHealthy, v1alpha1.MemberUnhealthy, v1alpha1.MemberStalled: // the change may be the cure
		return cmp.Or(c.hindrance, r.group.Obstacle, r.unproven(c))
	default:
		return r.group.Describe(c.Member, time.Time{})
	}
}

// unproven keeps a member, also one that happens to be down, from a template with which another one has not come up.
func (r *rollout) unproven(c candidate) string {
	for _, other := range r.members {
		renewed := !other.oldTemplate && !other.surplus && (other.Installed || other.Phase == v1alpha1.MemberStalled)
		if c.oldTemplate && renewed && other.Phase != v1alpha1.MemberOff && !other.Healthy() {
			return other.Name + " has not come up with the new template yet"
		}
	}
	return ""
}
