package kubevirt

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// Reset implements [redfish.Machine].
func (s *system) Reset(ctx context.Context, resetType redfish.ResetType, accepted risk.Accepted) (task redfish.TaskID, warning string, err error) {
	if err := s.authorize(ctx, resetAccess[resetType]...); err != nil {
		return "", "", err
	}
	request := newResetRequest(resetType, accepted)
	reset, err := s.beginReset(ctx, request)
	if err != nil {
		return "", "", err
	}
	warning = s.backend.resetWarning(ctx, reset, resetType)
	m := reset.machine
	if !m.IsVM(s.VM.UID) {
		err = redfish.ErrNotFound
	} else if m, err = s.backend.migrateLegacyNow(ctx, m, true); err == nil {
		task, err = s.performReset(ctx, m, request)
	}
	reset.claim.Release(ctx, err)
	return task, warning, err
}

// performReset executes a reset. One that is refused leaves the VMI as it was.
func (s *system) performReset(ctx context.Context, initial *model.Machine, request resetRequest) (task redfish.TaskID, err error) {
	b := s.backend
	resetType := request.resetType
	if plan.StartsVM(initial, resetType, b.client.PowerPermissions(initial.Namespace)) && len(plan.ImportRetries(initial)) > 0 {
		if err := s.checkConsent(ctx, initial, request); err != nil { // the new import may load an installer
			return "", err
		}
		if initial, err = b.media.RetryImports(ctx, initial); err != nil {
			return "", err
		}
	}
	task, err = s.retryReset(ctx, initial, request)
	refused := errors.Is(err, redfish.ErrConflict) || errors.Is(err, redfish.ErrForbidden) || errors.Is(err, kubeapi.ErrPostponed)
	if refused && plan.IsForced(resetType) && b.client.RestoreGracePeriod(ctx, initial) {
		return s.retryReset(ctx, b.store.Get(initial.Key), request) // the refusal has just ended
	}
	return task, err
}

// retryReset plans again after a conflict or a denial that has a fallback.
func (s *system) retryReset(ctx context.Context, initial *model.Machine, request resetRequest) (task redfish.TaskID, err error) {
	b := s.backend
	resetType := request.resetType
	if !initial.HasVM() {
		return "", redfish.ErrNotFound
	}
	id := b.NewID()
	err = b.client.Retry(ctx, initial, func(m *model.Machine) error {
		if m = b.catchUp(ctx, m, resetType); !m.IsVM(initial.VM.UID) {
			return redfish.ErrNotFound
		}
		if isRestartType(resetType) && hasRestarted(initial, m) {
			return nil
		}
		if err := s.checkConsent(ctx, m, request); err != nil {
			return err
		}
		p, err := b.client.ExecuteReset(ctx, m, resetType, b.resetInput(ctx, m, id))
		if err != nil {
			return err
		}
		task = b.awaitPlan(ctx, m, p)
		return nil
	})
	return task, err
}

func (b *Backend) resetInput(ctx context.Context, m *model.Machine, taskID string) plan.ResetInput {
	return plan.ResetInput{Allowed: b.client.PowerPermissions(m.Namespace), Now: b.Now(), TaskID: taskID, TemplatePatch: b.templatePatch(ctx, m)}
}

// catchUp returns the machine after the imminent changes that the reset depends on.
func (b *Backend) catchUp(ctx context.Context, m *model.Machine, resetType redfish.ResetType) *model.Machine {
	if m.HasVM() && m.VMLagsVMI() {
		m = b.client.AwaitChange(ctx, m)
	}
	if m.HasVM() && m.IsOverrideConsumed() {
		m = b.consumeOverride(ctx, m)
	}
	if m.HasVM() && isRestartType(resetType) && awaitsOverride(m) {
		m = b.awaitNextVMI(ctx, m)
	}
	return m
}

func isRestartType(resetType redfish.ResetType) bool {
	return resetType == redfish.ResetGracefulRestart || resetType == redfish.ResetForceRestart || resetType == redfish.ResetPowerCycle
}

// hasRestarted reports whether a new VMI with the current boot order has appeared since the request began, from a
// pending start or from KubeVirt.
func hasRestarted(before, current *model.Machine) bool {
	switch {
	case !current.IsActive() || current.IsStopping():
		return false
	case before.IsActive():
		return current.VMI.UID != before.VMI.UID
	default:
		return awaitsOverride(before) && slices.Equal(current.VMI.Hardware.BootSequence(), current.VM.Template.BootSequence())
	}
}

// awaitsOverride reports whether the VM is between two VMIs. The next may have been created before the override was
// written and not be cached yet.
func awaitsOverride(m *model.Machine) bool {
	return !m.IsActive() && m.WillStart() && m.Override().IsArmed()
}

// awaitNextVMI waits briefly for the next VMI. One that has not appeared by then will use the current template.
func (b *Backend) awaitNextVMI(ctx context.Context, m *model.Machine) *model.Machine {
	b.awaitEffect(ctx, m, func(current *model.Machine) bool {
		return !current.HasVM() || current.IsActive() || !current.WillStart()
	})
	return b.store.Get(m.Key)
}

// awaitPlan waits for a limited time until the cache reflects the plan, and returns the task of a pending start.
func (b *Backend) awaitPlan(ctx context.Context, m *model.Machine, p plan.Plan) redfish.TaskID {
	if len(p.Calls) > 0 && p.IsVisible != nil {
		started := b.Now()
		b.awaitEffect(ctx, m, func(m *model.Machine) bool { return !m.HasVM() || p.IsVisible(m) })
		b.metrics.watchLag.Observe(b.Now().Sub(started).Seconds())
	}
	if p.Task == "" {
		return ""
	}
	return m.TaskID(p.Task)
}

// awaitEffect waits until the machine meets the condition. If the watches are slow, it reads the VM live.
func (b *Backend) awaitEffect(ctx context.Context, m *model.Machine, condition func(*model.Machine) bool) {
	ctx, cancel := context.WithTimeout(ctx, b.ShowTimeout)
	defer cancel()
	watchCtx, cancel := context.WithTimeout(ctx, liveReadAfter)
	defer cancel()
	if b.store.Await(watchCtx, m.Key, condition) {
		return
	}
	if _, err := b.client.ReadLive(ctx, m); err == nil {
		b.store.Await(ctx, m.Key, condition)
	}
}

// liveReadAfter is how long a request waits for the watches before it reads the VM live.
const liveReadAfter = time.Second
