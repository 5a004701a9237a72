package vcp

import (
	"context"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func (s *scope) newRollout() *rollout {
	r := &rollout{group: s.group, budget: s.currentBudget(), paused: s.Plane.Spec.Paused, underWay: s.isUnderWay(), addressHold: s.addressHold()}
	r.diskHold = s.diskHold()
	for _, m := range s.group.Members {
		c := candidate{Member: m, surplus: s.Surplus(m), deleting: m.VM != nil && m.VM.DeletionTimestamp != nil}
		switch want := s.desired[m.Name]; {
		case want == nil && !c.surplus && !s.isOrphan(m.VM): // an orphan is reclaimed, or no scale-down would remove it
			continue
		case c.surplus, c.deleting:
		case !s.Controls(m):
			c.absent = !isHeld(m)
		default:
			revision := vmpolicy.Revision(want)
			c.oldTemplate = vmpolicy.Revision(m.VM) != revision
			c.oldVMI = m.Instance != "" && m.VMI.Annotations[markers.Revision] != revision
			c.restart, c.lostAddresses = vmpolicy.RestartRequested(s.Plane, m.Instance), s.hasLostAddresses(m)
			c.hung = s.isDueForRestart(m)
			problem := m.Evidence.Previous.UserDataProblem
			c.lacksUserData = problem != "" && strings.HasPrefix(m.Hindrance, problem)
			c.blocker = s.restartBlocker(m)
		}
		r.members = append(r.members, c)
	}
	r.identityHold = s.identityHold(r.members)
	return r
}

// restartBlocker leaves the turn to drains: the restart of a healthy member could make two of them wait for each other.
func (s *scope) restartBlocker(m *quorum.Member) string {
	switch drained := s.group.First(func(other *quorum.Member) bool { return s.Hosts.Cordoned(other.Host) }); {
	case s.Hosts.Cordoned(m.Host):
		return "its node is cordoned"
	case drained != nil && m.Healthy():
		return "the node of " + drained.Name + " is cordoned"
	case m.Pod == nil:
		return "its launcher pod was not found"
	default:
		return s.userDataBlocker(m)
	}
}

// prepareRestart reports whether a write has to precede the restart. That write triggers the next reconcile.
func (s *scope) prepareRestart(ctx context.Context, next *step) (mustWait bool, err error) {
	if next.unattended && !isChosenForRestart(next.member) {
		return true, nil // the status records the choice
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
	case setBudget:
		return s.applyPDB(ctx, next.budget)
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
