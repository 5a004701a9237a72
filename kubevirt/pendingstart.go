package kubevirt

import (
	"context"
	"fmt"
	"math"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
)

// reconcilePendingStart takes the next step of a pending start. Each step tests the annotation, so a concurrent reset
// cancels it and only one replica succeeds.
func (b *Backend) reconcilePendingStart(ctx context.Context, m *model.Machine) error {
	if !m.PendingStart.IsWaiting() || m.PendingStart.Version > model.PendingStartVersion || !m.VM.Deleted.IsZero() {
		return nil
	}
	call, ok := plan.NextStartCall(m, b.Now())
	if !ok {
		return b.expirePendingStart(ctx, m)
	}
	if m.IsActive() { // this VMI would count as the start, but the watch may not have delivered its end yet
		live, err := b.client.ReadLive(ctx, m)
		if err != nil || !live.HasVersionsOf(m) {
			return err // the store queues a changed machine again
		}
	}
	if call.StartsVMI() && m.HasBootOrMedia() {
		call = call.WithTemplatePatch(m, b.templatePatch(ctx, m))
	}
	return b.sendStartCall(ctx, m, call)
}

// sendStartCall fails the pending start if the cluster refuses the call for good.
func (b *Backend) sendStartCall(ctx context.Context, m *model.Machine, call plan.Call) error {
	write := apply.Write{Key: m.Key, Kind: string(call.Verb), Input: m.VM.Annotations.PowerOn + string(call.RunStrategy)}
	if b.reconciler.isBackingOff(write) {
		return nil
	}
	err := b.client.Do(ctx, m, call)
	switch {
	case err == nil:
		b.client.Backoff.Record(write)
		b.Logger.Info("reconciled pending start", "system", m.EnhancedID(), "namespace", m.Namespace, "step", string(call.Verb), "strategy", string(call.RunStrategy))
		return nil
	case apierrors.IsNotFound(err):
		return nil
	case kubeapi.IsConflict(err), b.client.CorrectCapabilities(err):
		return err
	case kubeapi.IsPermanent(err):
		return b.failPendingStart(ctx, m, kubeapi.StatusMessage(err))
	default:
		return err
	}
}

// expirePendingStart fails a pending start whose previous VMI does not go away. Imports and snapshots have
// timeouts of their own.
func (b *Backend) expirePendingStart(ctx context.Context, m *model.Machine) error {
	if m.IsImporting() || m.StorageOperation() != "" {
		return nil
	}
	timeout := shutdownTimeout
	if m.VMI != nil {
		timeout += time.Duration(min(max(m.VMI.Hardware.GracePeriod, 0), math.MaxInt32)) * time.Second
	}
	if remaining := m.PendingStart.Since.Add(timeout).Sub(b.Now()); remaining > 0 {
		b.reconciler.queue.AddAfter(m.Key, remaining)
		return nil
	}
	return b.failPendingStart(ctx, m, "The previous VMI did not end within "+timeout.String()+". Check its node, then power on again.")
}

// shutdownTimeout is how long a pending start waits beyond the grace period of the previous VMI.
const shutdownTimeout = 30 * time.Minute

func (b *Backend) failPendingStart(ctx context.Context, m *model.Machine, reason string) error {
	if err := b.client.Do(ctx, m, plan.Call{Verb: plan.Annotate, PendingStart: m.PendingStart.WithOutcome(model.StartFailed, reason, b.Now())}); err != nil {
		return err
	}
	b.client.LogStartFailure(m, reason)
	return nil
}

// abortStuckStart stops a VMI that is stuck on a volume. It reads the VMI live first, because an eject must never stop
// a running guest.
func (b *Backend) abortStuckStart(ctx context.Context, m *model.Machine) error {
	// A VM that has requests or still reads as Halted does not reflect its start yet.
	settled := len(m.VM.Requests) == 0 && m.VM.RunStrategy != model.Halted && !m.PendingStart.IsWaiting() && m.VM.Deleted.IsZero()
	if !settled || m.StorageOperation() != "" || !m.IsStuckOnVolume() || !b.store.VolumesSynced(m.Namespace) {
		return nil
	}
	live, err := b.client.ReadLive(ctx, m)
	if err != nil || live.VMI == nil || live.VMI.ResourceVersion != m.VMI.ResourceVersion {
		return err // the store queues a changed VMI again
	}
	c := plan.AbortStart(m, b.NewID(), b.Now())
	if err := b.client.Do(ctx, m, c); err != nil {
		return fmt.Errorf("failed to abort a start that waits for a missing medium: %w", err)
	}
	b.Logger.Warn("aborted a start that waited for a missing medium", "system", m.EnhancedID(), "namespace", m.Namespace, "again", c.PendingStart.IsWaiting())
	return nil
}

// dropStaleStrategy removes a saved run strategy that would be wrong after the next stop.
func (b *Backend) dropStaleStrategy(ctx context.Context, m *model.Machine) error {
	write := apply.Write{Key: m.Key, Kind: string(plan.DropSavedStrategy), Input: string(m.VM.Annotations.StoppedRunStrategy)}
	if !m.HasStaleStrategy() || !m.VM.Deleted.IsZero() || b.reconciler.isBackingOff(write) {
		return nil
	}
	err := b.client.Do(ctx, m, plan.Call{Verb: plan.DropSavedStrategy})
	switch {
	case err == nil:
		b.client.Backoff.Record(write)
		return nil
	case apierrors.IsNotFound(err):
		return nil
	case kubeapi.IsPermanent(err):
		return nil // retried when the VM changes
	default:
		return err
	}
}
