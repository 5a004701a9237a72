package kubevirt

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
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
	m, err := s.readLive(ctx)
	if err != nil {
		return "", "", err
	}
	r := &reset{system: s, request: newResetRequest(resetType, accepted), turn: resetTurn{backend: s.backend}}
	if r.initial, err = r.prepare(ctx, m); err != nil {
		return "", "", err
	}
	err = r.perform(ctx)
	r.turn.claim.Release(ctx, err)
	return r.task, r.warning, err
}

// reset holds what outlasts the attempts of one ComputerSystem.Reset.
type reset struct {
	system  *system
	request resetRequest
	// initial is the live machine before the first attempt.
	initial *model.Machine
	turn    resetTurn
	// wasAdmitted is true once an attempt has got as far as its plan. The warning is that attempt's, since a later one may find
	// the member stopping.
	wasAdmitted bool
	warning     string
	task        redfish.TaskID
}

// prepare migrates legacy state, and imports again the images that a start needs. Few VMs need either. A reset that is
// refused does neither, because the first ends a legacy pending start, and the second may load an installer.
func (r *reset) prepare(ctx context.Context, m *model.Machine) (*model.Machine, error) {
	b := r.system.backend
	retriesImports := func(m *model.Machine) bool {
		return len(plan.ImportRetries(m)) > 0 && plan.StartsVM(m, r.request.resetType, b.client.PowerPermissions(m.Namespace))
	}
	if m.LegacySince.IsZero() && !retriesImports(m) {
		return m, nil
	}
	if _, err := r.system.admit(ctx, m, r.request); err != nil {
		return nil, err
	}
	m, err := b.migrateLegacyNow(ctx, m, true)
	if err != nil || !retriesImports(m) {
		return m, err
	}
	return b.media.RetryImports(ctx, m)
}

// maxMemberAttempts lets the resets of a whole control plane take turns. Each may lose the claim to, and then wait for, those
// before it.
const maxMemberAttempts = 2 * apply.MaxAttempts

// perform executes the reset. One that is refused leaves the VMI as it was.
func (r *reset) perform(ctx context.Context) error {
	b := r.system.backend
	attempts := apply.MaxAttempts
	if r.request.dependsOnQuorum(r.initial) {
		attempts = maxMemberAttempts
	}
	taskID := b.NewID()
	attempt := func(m *model.Machine) error { return r.attempt(ctx, m, taskID) }
	err := b.client.RetryUpTo(ctx, attempts, r.initial, attempt)
	refused := errors.Is(err, redfish.ErrConflict) || errors.Is(err, redfish.ErrForbidden) || errors.Is(err, kubeapi.ErrPostponed)
	mayHaveForced := r.wasAdmitted && plan.IsForced(r.request.resetType)
	if !refused || !mayHaveForced || !b.client.RestoreGracePeriod(ctx, r.initial) {
		return err
	}
	// The cluster's refusal has just ended.
	if r.initial = b.store.Get(r.initial.Key); !r.initial.IsVM(r.system.VM.UID) {
		return redfish.ErrNotFound
	}
	return b.client.RetryUpTo(ctx, attempts, r.initial, attempt)
}

// attempt admits, claims, plans and writes the reset of the live machine m. A conflict, or a denial that has a fallback, repeats
// all of that.
func (r *reset) attempt(ctx context.Context, m *model.Machine, taskID string) error {
	b := r.system.backend
	resetType := r.request.resetType
	if m = b.catchUp(ctx, m, resetType); !m.IsVM(r.initial.VM.UID) {
		return redfish.ErrNotFound
	}
	if isRestartType(resetType) && hasRestarted(r.initial, m) {
		return nil
	}
	admitted, err := r.system.admit(ctx, m, r.request)
	if err != nil {
		return err
	}
	if m, err = r.turn.take(ctx, m, admitted); err != nil {
		return err
	}
	if !r.wasAdmitted {
		r.wasAdmitted = true
		r.warning = admitted.warning
		b.logRiskyReset(m, r.request, admitted.peers)
	}
	p, err := b.client.ExecuteReset(ctx, m, resetType, b.resetInput(ctx, m, taskID))
	if err != nil {
		return err
	}
	r.task = b.awaitPlan(ctx, m, p)
	return nil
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
