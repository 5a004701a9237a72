package kubevirt

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// migrateLegacyNow migrates the VM's legacy state without waiting, since a client is using this service, and returns
// the updated machine. A reset replaces a legacy pending start.
func (b *Backend) migrateLegacyNow(ctx context.Context, m *model.Machine, reset bool) (*model.Machine, error) {
	uid := m.VM.UID
	lastErr := plan.Conflict("The VM's legacy labels and annotations keep changing. Check that the legacy implementation is stopped.")
	for range apply.MaxAttempts {
		switch {
		case !m.IsVM(uid):
			return nil, redfish.ErrNotFound
		case m.LegacySince.IsZero(), !m.VM.Deleted.IsZero():
			return m, nil
		}
		legacy := m.LegacyState()
		if reset {
			legacy.PendingStart = nil
		}
		err := b.migrateLegacyState(ctx, m, legacy)
		if err == nil {
			m = b.store.Get(m.Key)
			continue
		}
		retry, rejection := b.client.ClassifyError(m, plan.Call{Verb: plan.Annotate}, err)
		if !retry {
			return nil, rejection
		}
		lastErr, m = rejection, b.client.AwaitChange(ctx, m)
	}
	return nil, lastErr
}

// migrateLegacyWhenIdle migrates legacy state that has been unchanged for TakeOverAfter.
func (r *reconciler) migrateLegacyWhenIdle(ctx context.Context, m *model.Machine) error {
	b := r.backend
	if remaining := m.LegacySince.Add(b.TakeOverAfter).Sub(b.Now()); remaining > 0 {
		r.queue.AddAfter(m.Key, remaining)
		return nil
	}
	write := apply.Write{Key: m.Key, Kind: "adopt"}
	if !m.VM.Deleted.IsZero() || r.isBackingOff(write) {
		return nil
	}
	err := b.migrateLegacyState(ctx, m, m.LegacyState())
	switch {
	case err == nil:
		b.client.Backoff.Record(write)
		return nil
	case apierrors.IsNotFound(err):
		return nil
	default:
		return fmt.Errorf("failed to adopt legacy state: %w", err)
	}
}

// migrateLegacyState replaces the legacy markers with this service's annotations in one patch. Later reconciles update
// the spec.
func (b *Backend) migrateLegacyState(ctx context.Context, m *model.Machine, legacy model.LegacyState) error {
	var patch plan.Patch
	if legacy.Boot != nil {
		legacy.Boot.AfterDisk = b.legacyBootsAfterDisk(ctx, m, legacy.Boot)
		patch.SetAnnotation(m, markers.Boot, legacy.Boot.String())
	}
	if legacy.CD != nil {
		legacy.CD.Unverified = !legacy.CD.ShouldVerify(!b.media.Settings().Unverified)
		if err := b.media.CheckCanImport(m.Namespace); err != nil && legacy.CD.State == model.MediaImporting {
			legacy.FailImport(err.Error(), b.Now())
		}
		patch.SetAnnotation(m, markers.MediaCd, legacy.CD.String())
	}
	if legacy.PendingStart != nil {
		patch.SetAnnotation(m, markers.PowerOn, legacy.PendingStart.String())
	}
	// A running legacy implementation may have written the same markers again after an earlier migration.
	ops := slices.Concat(plan.TestResourceVersion(m), patch.Operations(m), plan.RemoveMarkersOps(m.VM.LegacyMarkers))
	if err := b.client.SendPatch(ctx, m, "", ops); err != nil {
		return err
	}
	b.Logger.Info("adopted legacy state", "system", m.EnhancedID(), "namespace", m.Namespace,
		"boot", legacy.Boot != nil, "medium", legacy.CD != nil, "power", legacy.PendingStart != nil)
	if len(legacy.Dropped) > 0 {
		b.Logger.Warn("removed invalid or obsolete legacy labels and annotations", "system", m.EnhancedID(), "namespace", m.Namespace, "marks", legacy.Dropped)
	}
	return nil
}

// legacyBootsAfterDisk reports whether a legacy override, which always puts the CD first, must move after the disk so
// that the installer does not boot twice. It returns false if the capabilities are unknown.
func (b *Backend) legacyBootsAfterDisk(ctx context.Context, m *model.Machine, boot *model.BootState) bool {
	efi, _ := m.Firmware()
	if !m.ShouldBootAfterDisk(boot, model.Capabilities{}, efi) {
		return false
	}
	caps, err := b.client.Capabilities(ctx, m)
	return err == nil && m.ShouldBootAfterDisk(boot, caps, efi)
}
