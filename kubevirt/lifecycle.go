package kubevirt

import (
	"context"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/consent"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/media"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// advance takes the steps of [plan.Next] until one has changed the VM, which queues it again. A step that fails or is
// backing off starves no other.
func (b *Backend) advance(ctx context.Context, m *model.Machine) error {
	in := b.lifeCycleInput(ctx, m)
	var errs []error
	for step := range plan.Next(m, in) {
		b.requeueAt(m, step)
		if step.IsEmpty() || b.reconciler.isBackingOff(writeOf(m, step)) {
			continue
		}
		if err := b.attemptStep(ctx, m, step, in); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", step.Rule, err))
		}
		if current := b.store.Get(m.Key); !current.HasVM() || !current.HasVersionsOf(m) {
			break
		}
	}
	if in.CapsErr != nil && m.BootAction().IsRunning() { // it waits for them
		errs = append(errs, in.CapsErr)
	}
	return errors.Join(errs...)
}

// lifeCycleInput detects KubeVirt's capabilities only for a VM whose template may change.
func (b *Backend) lifeCycleInput(ctx context.Context, m *model.Machine) plan.Input {
	var err error
	caps := m.CapabilitiesInUse()
	if m.HasBootOrMedia() {
		var detected model.Capabilities
		if detected, err = b.client.Capabilities(ctx, m); err == nil {
			caps = detected
		}
	}
	in := plan.Input{
		MediaInput: b.media.Input(m, caps), CapsErr: err, VolumesSynced: b.store.VolumesSynced(m.Namespace),
		IsBound:       func(pvc string) bool { return b.store.IsPVCBound(m.Sibling(pvc)) },
		Allowed:       b.client.PowerPermissions(m.Namespace),
		TaskID:        b.NewID(),
		TemplatePatch: func() plan.Patch { return b.templatePatch(ctx, m) },
		Legacy:        plan.LegacyInput{TakeOverAfter: b.TakeOverAfter, SkipsVerification: b.media.Settings().SkipsVerification},
	}
	if blocker := b.media.CheckCanImport(m.Namespace); blocker != nil {
		in.Legacy.ImportBlocker = blocker.Error()
	}
	return in
}

func (b *Backend) requeueAt(m *model.Machine, step plan.Step) {
	if !step.Due.IsZero() {
		b.reconciler.queue.AddAfter(m.Key, step.Due.Sub(b.Now()))
	}
}

// writeOf identifies a step for the backoff. One that follows from other records is another write.
func writeOf(m *model.Machine, step plan.Step) apply.Write {
	if step.Media != nil {
		return media.WriteOf(*step.Media, m)
	}
	var first plan.Call
	if len(step.Calls) > 0 {
		first = step.Calls[0]
	}
	input := fmt.Sprint(m.VM.Annotations, m.VM.OptionalFields().BootRecord, first.Verb, first.RunStrategy, step.Log.Message)
	return apply.Write{Key: m.Key, Kind: string(step.Rule), Input: input}
}

// attemptStep takes a step that was planned on the cache.
func (b *Backend) attemptStep(ctx context.Context, m *model.Machine, step plan.Step, in plan.Input) error {
	switch {
	case step.Cleanup:
		b.reconciler.cleanupQueue.Add(m.Key)
		return nil
	case step.CheckVolumes:
		return b.media.CheckAttachedVolumes(ctx, m)
	case step.Media == nil:
		return b.attemptWrite(ctx, m, step, in)
	case step.Media.NeedsCapabilities() && in.CapsErr != nil:
		return b.media.RecordResult(m, in.CapsErr)
	case step.Media.Verb == plan.MediaProbe:
		b.reconciler.probeQueue.Add(m.Key)
	}
	return b.media.Execute(ctx, m, *step.Media)
}

// attemptWrite makes the calls of a step, and delays their repetition.
func (b *Backend) attemptWrite(ctx context.Context, m *model.Machine, step plan.Step, in plan.Input) (err error) {
	write := writeOf(m, step)
	if step.ReadsLive {
		var isCurrent bool
		if isCurrent, err = b.isCurrent(ctx, m); err == nil && !isCurrent {
			return nil // the store has queued the changed machine
		}
	}
	if err == nil {
		err = b.takeStepOrGiveUp(ctx, m, step, in)
	}
	switch {
	case err == nil:
		b.client.Backoff.Record(write)
	case apierrors.IsNotFound(err), errors.Is(err, redfish.ErrNotFound):
		return nil
	case !kubeapi.IsConflict(err):
		b.client.Backoff.RecordFailure(write) // a live read or a reset claim may queue the VM again at once
	}
	return err
}

// isCurrent reports whether a live read finds the VM and the VMI as they are in m.
func (b *Backend) isCurrent(ctx context.Context, m *model.Machine) (bool, error) {
	live, err := b.client.ReadLive(ctx, m)
	return err == nil && live.HasVersionsOf(m), err
}

// takeStepOrGiveUp stores the failure of a step that will not succeed, if its rule has a way to.
func (b *Backend) takeStepOrGiveUp(ctx context.Context, m *model.Machine, step plan.Step, in plan.Input) (err error) {
	if step.BootsImage {
		err = b.bootImage(ctx, m, in)
	} else {
		err = b.takeStep(ctx, m, step)
	}
	if err == nil || kubeapi.IsConflict(err) || b.client.CorrectCapabilities(err) || step.OnRefusal == nil {
		return err
	}
	refusal, isOurs := errors.AsType[*redfish.Refusal](err)
	switch {
	case isOurs && errors.Is(err, redfish.ErrConflict):
		return b.takeStep(ctx, m, step.OnRefusal(refusal.Failure()))
	case kubeapi.IsPermanent(err):
		return b.takeStep(ctx, m, step.OnRefusal(remedy.Without("The cluster rejected the change of the VM: "+kubeapi.StatusMessage(err))))
	default:
		return err
	}
}

// takeStep makes the step's calls.
func (b *Backend) takeStep(ctx context.Context, m *model.Machine, step plan.Step) error {
	if _, err := b.client.Execute(ctx, m, step.Calls); err != nil {
		return err
	}
	b.client.Log(ctx, m, step)
	return nil
}

// bootImage applies a KubeVirt.BootImage. It repeats the checks whose results can have changed during the import.
func (b *Backend) bootImage(ctx context.Context, m *model.Machine, in plan.Input) error {
	action := m.BootAction()
	request := newBootRequest(action.Reset, action.Accepted, consent.Check.PendingBoot)
	// Whoever sees the VM can read a refusal in its task, so that must name no other VM.
	withoutGrants := &system{Snapshot: store.Snapshot{Machine: m}, backend: b}
	admitted, err := withoutGrants.admit(ctx, m, request)
	if err != nil {
		return err
	}
	// 0.7.0 and earlier have accepted a request for a used plain VM without OverwriteData.
	wasAcceptedAsUsed := m.ControlPlane() == "" && !action.Blank
	if err := b.bootActions.CheckData(ctx, m, action.OverwriteData || wasAcceptedAsUsed); err != nil {
		return err
	}
	turn := resetTurn{backend: b}
	if m, err = turn.take(ctx, m, admitted); err != nil {
		return err
	}
	b.logRiskyReset(m, request, admitted.peers)
	in.Now = b.Now() // the checks take time
	m = b.store.WithDiskHistory(m)
	err = b.takeStep(ctx, m, plan.Again(plan.BootActionRule, m, in))
	isOutcomeKnown := err == nil || kubeapi.IsConflict(err) || kubeapi.IsPermanent(err) || kubeapi.IsTemporary(err)
	if isOutcomeKnown {
		turn.claim.Release(ctx, err)
	}
	return err
}

// reportUndoneEdits sees every patch of a VM, so that no rule and no request overwrites another writer's change in silence.
func (b *Backend) reportUndoneEdits(m *model.Machine, patched *model.VM) {
	for _, edit := range m.UndoneEdits(patched) {
		message := render.UndoneEdit(edit)
		b.Logger.Warn("undid an edit of the VM", "system", m.EnhancedID(), "namespace", m.Namespace, "reason", message)
		b.recorder.Record(apply.Event{
			Namespace: m.Namespace, Name: m.Name, UID: m.VM.UID, At: b.Now(), Reason: "RedfishEditUndone", Message: message, IsWarning: true,
		})
	}
}
