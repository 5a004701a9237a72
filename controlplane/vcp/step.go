package vcp

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func (s *scope) newRollout() *rollout {
	r := &rollout{group: s.group, budget: s.currentBudget(), paused: s.Plane.Spec.Paused, underWay: s.isUnderWay(), addressHold: s.addressHold()}
	r.diskHold = s.diskHold()
	for _, m := range s.group.Members {
		// An orphan is reclaimed, or no scale-down would remove it.
		isOurs := s.desired[m.Name] != nil || s.Surplus(m) || s.isOrphan(m.VM)
		if isOurs {
			r.members = append(r.members, s.newCandidate(m))
		}
	}
	r.identityHold = s.identityHold(r.members)
	return r
}

func (s *scope) newCandidate(m *quorum.Member) candidate {
	c := candidate{Member: m, surplus: s.Surplus(m), deleting: m.VM != nil && m.VM.DeletionTimestamp != nil}
	if c.surplus || c.deleting {
		return c
	}
	if !s.Controls(m) {
		c.absent = !isHeld(m)
		return c
	}
	revision := vmpolicy.Revision(s.desired[m.Name])
	c.oldTemplate = vmpolicy.Revision(m.VM) != revision
	c.oldVMI = m.VMIUID != "" && m.VMI.Annotations[markers.Revision] != revision
	c.restart = vmpolicy.RestartRequested(s.Plane, m.VMIUID)
	c.lostAddresses = s.hasLostAddresses(m)
	c.hung = s.isDueForRestart(m)
	c.blocker = s.checkRollout(m)
	return c
}

// checkRollout returns why the rollout should not restart the member, although quorum may allow that.
func (s *scope) checkRollout(m *quorum.Member) problem.Problem {
	if s.Nodes.Draining(m.Node) {
		return problem.New(problem.OwnNodeCordoned, "its node is cordoned or tainted for a drain", "drain "+m.Node+", which restarts the member")
	}
	// Drains go first: the restart of a healthy member could make two of them wait for each other.
	drained := s.group.First(func(other *quorum.Member) bool { return s.Nodes.Draining(other.Node) })
	if drained != nil && m.Healthy() {
		detail := "the node of " + drained.Name + " is cordoned or tainted for a drain"
		return problem.New(problem.PeerNodeCordoned, detail, "finish the maintenance of "+drained.Node)
	}
	if m.Pod == nil {
		return problem.New(problem.PodNotFound, "its launcher pod was not found", "see the Events of its VMI")
	}
	return s.checkSpecUserData(m)
}

// prepareRestart reports whether a write has to precede the restart. That write triggers the next reconcile.
func (s *scope) prepareRestart(ctx context.Context, next *step) (mustWait bool, err error) {
	if next.unattended && !isChosenForRestart(next.member) {
		return true, nil // the status records the choice
	}
	// The last member has just become healthy. In a moment, this one can be evicted instead of being taken past the PDB.
	if next.verb == evict && s.group.IsPDBAboutToBeLowered() {
		return true, nil
	}
	return s.applyDefaults(ctx, next.member)
}

// applyStep performs the step's write. A denied eviction is not an error; it changes the step's message.
func (s *scope) applyStep(ctx context.Context, next *step) (err error) {
	if next.verb == evict || next.verb == discard {
		if mustWait, err := s.prepareRestart(ctx, next); mustWait || err != nil {
			return err
		}
	}
	switch next.verb {
	case create:
		err = s.createVM(ctx, next.member.Name)
	case update:
		err = s.updateVM(ctx, next.member)
	case discard:
		err = hosting.Delete(ctx, s.Client, next.member.VMI)
	case evict:
		if err = s.evictMember(ctx, next.member); apierrors.IsTooManyRequests(err) {
			next.message = next.member.Name + " is waiting: its eviction was denied"
			s.requeueIn(retryAfter / 5)
			return nil
		}
	case remove:
		if err = s.verifyGeneration(ctx); err == nil {
			err = s.deleteVM(ctx, next.member)
		}
	default:
		return nil
	}
	if err != nil {
		return fmt.Errorf("%s: %w", next.member.Name, err)
	}
	s.recordEvent(s.Plane, corev1.EventTypeNormal, string(next.verb)+"Member", next.message)
	return nil
}
