package vcp

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/disks"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/eviction"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
)

// applyStep performs the step's write, and returns the step as it has turned out. A denied eviction is no error.
func (s machines) applyStep(ctx context.Context, next step) (step, error) {
	if next.verb == evict || next.verb == discard {
		if mustWait, err := s.prepareRestart(ctx, next); mustWait || err != nil {
			return next, err
		}
	}
	var err error
	switch next.verb {
	case create:
		// A VM gets the class only if it exists, and is created without it otherwise.
		classErr := ensurePriorityClass(ctx, s.Env)
		return next, errors.Join(classErr, s.reportStep(next, s.createVM(ctx, next.member.Name)))
	case update:
		err = s.updateVM(ctx, next.member)
	case discard:
		err = hosting.Delete(ctx, s.Client, next.member.VMI)
	case evict:
		gate := eviction.Gate{Client: s.Client, Live: s.Live, Namespace: s.ServerNamespace, Now: s.Now}
		if err = gate.Evict(ctx, s.reconciler.options.Core, s.Group, next.member); apierrors.IsTooManyRequests(err) {
			next.message = next.member.Name + " is waiting: its eviction was denied"
			s.RequeueIn(managed.RetryAfter / 5)
			return next, nil
		}
	case remove:
		if err = s.VerifyGeneration(ctx); err == nil {
			err = disks.Retention{Inventory: s.Inventory}.DeleteVM(ctx, next.member)
		}
	default:
		return next, nil
	}
	return next, s.reportStep(next, err)
}

// prepareRestart reports whether a write has to precede the restart. That write triggers the next reconcile.
func (s machines) prepareRestart(ctx context.Context, next step) (mustWait bool, err error) {
	// The status records the restart first. Afterwards protection reports the member's shutdown, and would make that write conflict.
	isRecorded := s.last.State == restarting && (!next.unattended || next.member.IsChosenForRestart())
	if !isRecorded {
		return true, nil
	}
	// The last member has just become healthy. In a moment, this one can be evicted instead of being taken past the PDB.
	if next.verb == evict && s.Group.IsPDBAboutToBeLowered() {
		return true, nil
	}
	return s.applyDefaults(ctx, next.member)
}

// reportStep records an Event for a write that has succeeded, or names the member in its error.
func (s machines) reportStep(done step, err error) error {
	if err != nil {
		return fmt.Errorf("%s: %w", done.member.Name, err)
	}
	s.RecordEvent(corev1.EventTypeNormal, string(done.verb)+"Member", done.message)
	return nil
}
