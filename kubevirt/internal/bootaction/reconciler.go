package bootaction

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/media"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Runner begins, continues and cancels actions. All its fields are required.
type Runner struct {
	*apply.Client
	Media *media.Reconciler
	// NewID returns the random part of a task ID.
	NewID func() string
	// IsBackingOff reports whether a write must wait, and if so queues its VM for later.
	IsBackingOff func(apply.Write) bool
	// MayHoldData reports whether a live machine is a control-plane member whose disks may hold data.
	MayHoldData func(context.Context, *model.Machine) (bool, error)
	// ClaimReset applies reset protection to a live machine. It returns the machine with the version that a patch must
	// test, and a function that takes the patch's result. A refusal wraps redfish.ErrConflict.
	ClaimReset func(context.Context, *model.Machine, redfish.ResetType) (*model.Machine, func(context.Context, error), error)
}

// Reconcile takes the next step of a KubeVirt.BootImage. The cache only tells when to look: a step stops or
// starts a guest, so it is decided on a live read.
func (r *Runner) Reconcile(ctx context.Context, m *model.Machine) error {
	if !m.BootAction().IsRunning() {
		return nil
	}
	in, capsErr := r.Media.Input(ctx, m)
	step := r.nextStep(m, in)
	write := apply.Write{Key: m.Key, Kind: "boot action: " + string(step.Verb), Input: m.VM.Annotations.BootAction}
	if step.Verb == plan.ActionWait || r.IsBackingOff(write) {
		return nil
	}
	m, err := r.ReadLive(ctx, m)
	if err != nil {
		return err
	}
	step = r.nextStep(m, in)
	if step.Verb == plan.ActionApply && capsErr != nil { // undoing works without them
		err = capsErr
	} else {
		err = r.execute(ctx, m, step, r.actionInput(in.Caps))
	}
	if err == nil || kubeapi.IsConflict(err) {
		return err
	}
	r.Backoff.Record(write) // the live read and a reset claim queue the VM again
	return fmt.Errorf("failed to boot an image (%s): %w", step.Verb, err)
}

// nextStep also queues the VM for the action's next deadline.
func (r *Runner) nextStep(m *model.Machine, in plan.MediaInput) plan.ActionStep {
	step := plan.NextBootActionStep(m, in)
	if !step.RequeueAt.IsZero() {
		r.Media.RequeueAfter(m.Key, step.RequeueAt.Sub(r.Now()))
	}
	return step
}

func (r *Runner) actionInput(caps model.Capabilities) plan.ActionInput {
	return plan.ActionInput{Caps: caps, Now: r.Now(), StartID: r.NewID()}
}

func (r *Runner) execute(ctx context.Context, m *model.Machine, step plan.ActionStep, in plan.ActionInput) error {
	switch step.Verb {
	case plan.ActionApply:
		return r.applyOrFail(ctx, m, step.Medium, in)
	case plan.ActionForce:
		return r.forceAndStart(ctx, m, in)
	case plan.ActionUndo:
		return r.undo(ctx, m, step, in)
	case plan.ActionEnd:
		return r.EndBootAction(ctx, m, step.Outcome, step.Reason)
	default:
		return nil
	}
}

// applyOrFail fails the action if it is refused, which leaves the VM as it was.
func (r *Runner) applyOrFail(ctx context.Context, m *model.Machine, medium *model.Medium, in plan.ActionInput) error {
	err := r.apply(ctx, m, medium, in)
	refusal, isRefusal := errors.AsType[*redfish.Refusal](err)
	switch {
	case err == nil:
		r.Logger.Info("booting an image", "system", m.EnhancedID(), "namespace", m.Namespace, "reset", string(m.BootAction().Reset))
		return r.forceAndStart(ctx, r.Store.Get(m.Key), in)
	case kubeapi.IsConflict(err), r.CorrectCapabilities(err):
		return err
	case isRefusal && errors.Is(err, redfish.ErrConflict):
		return r.EndBootAction(ctx, m, model.ActionFailed, refusal.Reason)
	case kubeapi.IsPermanent(err):
		return r.EndBootAction(ctx, m, model.ActionFailed, "The cluster rejected the change of the VM: "+kubeapi.StatusMessage(err))
	default:
		return err
	}
}

// apply repeats the checks whose results can have changed during the import.
func (r *Runner) apply(ctx context.Context, m *model.Machine, medium *model.Medium, in plan.ActionInput) error {
	action := m.BootAction()
	if err := r.checkData(ctx, m, action.OverwriteData); err != nil {
		return err
	}
	m, release, err := r.ClaimReset(ctx, m, action.Reset)
	if err != nil {
		return err
	}
	in.Now = r.Now()
	err = r.patchUnchangedVM(ctx, m, plan.ApplyBootAction(r.Store.WithDiskHistory(m), *action, *medium, in))
	if err == nil || kubeapi.IsConflict(err) || kubeapi.IsPermanent(err) || kubeapi.IsTemporary(err) { // otherwise the outcome is unknown
		release(ctx, err)
	}
	return err
}

// patchUnchangedVM tests the resourceVersion, because a start or stop request changes only the status.
func (r *Runner) patchUnchangedVM(ctx context.Context, m *model.Machine, patch plan.Patch) error {
	patch.Spec = append(plan.TestResourceVersion(m), patch.Spec...)
	return r.PatchVM(ctx, m, patch)
}

// forceAndStart ends the state ActionStopping. If the power cannot be cut, or the attempts keep failing, the guest
// stops within its grace period.
func (r *Runner) forceAndStart(ctx context.Context, m *model.Machine, in plan.ActionInput) error {
	if !m.HasVM() || !m.BootAction().Is(model.ActionStopping) {
		return nil
	}
	forceCtx, cancel := context.WithTimeout(ctx, plan.ForceTimeout)
	defer cancel()
	err := r.Retry(forceCtx, m, func(m *model.Machine) (retry bool, err error) {
		return r.ExecuteCalls(forceCtx, m, plan.ForceCalls(m, r.PowerPermissions(m.Namespace)))
	})
	if errors.Is(err, redfish.ErrUnavailable) && !model.IsStalled(m.BootAction().Applied, r.Now()) {
		return err
	}
	if err != nil {
		r.Logger.Warn("failed to skip the grace period of the previous guest", "system", m.EnhancedID(), "namespace", m.Namespace, "err", err)
	}
	return r.PatchVM(ctx, m, plan.StartBootAction(m, in))
}

func (r *Runner) undo(ctx context.Context, m *model.Machine, step plan.ActionStep, in plan.ActionInput) error {
	if m.HasRequest(model.ActionStart) {
		// virt-controller would turn Halted into Always. This change queues the VM again.
		return r.Do(ctx, m, plan.Call{Verb: plan.ClearRequests})
	}
	if err := r.patchUnchangedVM(ctx, m, plan.UndoBootAction(m, step, in)); err != nil {
		return err
	}
	r.LogUnbootedImage(m, step.Reason)
	return nil
}
