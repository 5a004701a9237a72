package kubevirt

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Configure implements [redfish.Machine].
func (s *system) Configure(ctx context.Context, change redfish.Change) error {
	m, err := s.beginChange(ctx)
	if err != nil {
		return err
	}
	b := s.backend
	return b.client.Retry(ctx, m, func(m *model.Machine) (bool, error) {
		if m.VMLagsVMI() { // a VMI that is already starting must not consume the override
			if m = b.client.AwaitChange(ctx, m); !m.IsVM(s.VM.UID) {
				return false, redfish.ErrNotFound
			}
		}
		resolved, err := change.Resolve(render.Settings(m))
		if err != nil {
			return false, err
		}
		patch, err := b.planChange(ctx, b.store.WithDiskHistory(m), resolved)
		if err != nil {
			return false, err
		}
		return b.client.ClassifyError(m, plan.Call{Verb: plan.PatchTemplate}, b.client.PatchVM(ctx, m, patch))
	})
}

// planChange detects KubeVirt's capabilities only if the change depends on them.
func (b *Backend) planChange(ctx context.Context, m *model.Machine, change redfish.Change) (plan.Patch, error) {
	cd, err := b.media.MediumFor(ctx, m, change)
	if err != nil {
		return plan.Patch{}, err
	}
	var caps model.Capabilities
	if plan.AffectsBoot(change) {
		if caps, err = b.client.Capabilities(ctx, m); err != nil {
			_, rejection := b.client.ClassifyError(m, plan.Call{Verb: plan.PatchTemplate}, err)
			return plan.Patch{}, rejection
		}
	}
	patch, err := plan.ConfigureWithCD(m, change, cd, caps)
	if err != nil {
		return plan.Patch{}, err
	}
	return plan.WithHold(m, change, patch, b.Now()), nil
}

// templatePatch reapplies what another writer, such as a GitOps tool, has reverted. It is applied only before a start,
// to avoid fighting that writer.
func (b *Backend) templatePatch(ctx context.Context, m *model.Machine) plan.Patch {
	if !m.HasBootOrMedia() {
		return plan.Patch{}
	}
	caps, err := b.client.Capabilities(ctx, m)
	if err != nil {
		b.Logger.Warn("KubeVirt capabilities are unknown; updating only the boot order before the start",
			"namespace", m.Namespace, "system", m.EnhancedID(), "err", err)
		caps = m.CapabilitiesInUse()
	}
	if b.losesAlways(ctx, m, caps) {
		caps.RebootPolicy = false
	}
	if m.IsHTTPBootImageUnused(m.Override()) {
		return plan.EjectHTTPBootImage(m, caps, b.Now())
	}
	return plan.TemplateForBoot(m, nil, caps)
}

// reconcileOverride restores the template after a consumed override or in a restored spec, and updates an override that
// no longer suits the VM.
func (b *Backend) reconcileOverride(ctx context.Context, m *model.Machine) error {
	if canEjectHTTPBootImage(m) {
		return b.ejectHTTPBootImage(ctx, m) // its patch restores the template too
	}
	if !m.VM.Deleted.IsZero() || m.IsRestoring() {
		return nil
	}
	if !isTemplateOutdated(m) && !m.OwnsTerminate() || b.reconciler.isBackingOff(restoreWrite(m)) {
		return nil
	}
	return b.restoreTemplate(ctx, m)
}

// isTemplateOutdated reports whether the template must change now, whatever KubeVirt's capabilities are.
func isTemplateOutdated(m *model.Machine) bool {
	return m.IsOverrideConsumed() || m.DiskFirstChanged() || m.IsBootRecordOutdated()
}

// canEjectHTTPBootImage leaves a VM that is about to start to templatePatch, which cannot take the image from a new guest.
func canEjectHTTPBootImage(m *model.Machine) bool {
	if !m.HasVM() || !m.VM.Deleted.IsZero() || !m.IsHTTPBootImageUnused(m.Override()) {
		return false
	}
	return !m.Medium(redfish.MediaCd).Is(model.MediaReady) || !m.WillStart()
}

// ejectHTTPBootImage ejects the image of a UefiHttp override that has ended, since clients never do. It decides on a live
// read, because the VMI watch may not yet have delivered the guest that runs from the image.
func (b *Backend) ejectHTTPBootImage(ctx context.Context, m *model.Machine) error {
	write := apply.Write{Key: m.Key, Kind: "eject", Input: m.VM.Annotations.MediaCd}
	if b.reconciler.isBackingOff(write) {
		return nil
	}
	b.client.Backoff.Record(write) // also on failure, since the live read may queue the VM again
	m, err := b.client.ReadLive(ctx, m)
	if err != nil {
		return err
	}
	if !canEjectHTTPBootImage(m) {
		return nil
	}
	caps, err := b.client.Capabilities(ctx, m)
	if err != nil {
		caps = m.CapabilitiesInUse()
	}
	patch := plan.EjectHTTPBootImage(m, caps, b.Now())
	patch.Spec = append(plan.TestResourceVersion(m), patch.Spec...) // a start request changes only the status
	if err := b.client.PatchVM(ctx, m, patch); err != nil {
		return fmt.Errorf("failed to eject the image of HttpBootUri: %w", err)
	}
	b.Logger.Info("ejected the image of HttpBootUri", "system", m.EnhancedID(), "namespace", m.Namespace)
	return nil
}

func restoreWrite(m *model.Machine) apply.Write {
	if m.IsOverrideConsumed() { // earlier writes for the same annotation must not delay this one
		return apply.Write{Key: m.Key, Kind: "restore", Input: m.VM.Annotations.Boot}
	}
	return apply.Write{Key: m.Key, Kind: "update template", Input: m.VM.Annotations.Boot + m.VM.OptionalFields().BootRecord}
}

// consumeOverride stores that the override is consumed, before a reset deletes the VMI that proves it. A failure does
// not block the reset, since the reconciler retries.
func (b *Backend) consumeOverride(ctx context.Context, m *model.Machine) *model.Machine {
	ctx, cancel := context.WithTimeout(ctx, b.ShowTimeout)
	defer cancel()
	if err := b.restoreTemplate(ctx, m); err != nil && kubeapi.IsConflict(err) {
		return b.client.AwaitChange(ctx, m)
	}
	return b.store.Get(m.Key)
}

// restoreTemplate is reconcileOverride without backoff.
func (b *Backend) restoreTemplate(ctx context.Context, m *model.Machine) error {
	caps, err := b.client.Capabilities(ctx, m)
	if err != nil {
		caps = m.CapabilitiesInUse()
	}
	if !isTemplateOutdated(m) && !m.MustRemoveTerminate(caps) {
		return nil
	}
	err = b.client.PatchVM(ctx, m, plan.Template(m, nil, m.DesiredDrives(caps), caps))
	switch {
	case err == nil:
		b.client.Backoff.Record(restoreWrite(m))
		if m.IsOverrideConsumed() {
			b.Logger.Info("boot override has ended", "system", m.EnhancedID(), "namespace", m.Namespace)
		}
		return nil
	case apierrors.IsNotFound(err):
		return nil
	default:
		b.client.CorrectCapabilities(err)
		return err
	}
}

// losesAlways reports whether the override relies on run strategy Always while an admission webhook, such as
// Harvester's, gives the VM another one when it starts.
func (b *Backend) losesAlways(ctx context.Context, m *model.Machine, caps model.Capabilities) bool {
	if boot := m.Override(); m.VM.RunStrategy != model.Halted || boot.BootsInstallerOnce() || !m.WantsTerminate(boot, caps) {
		return false
	}
	started, err := b.client.DryRun(ctx, m, plan.StrategyOps(m, model.Always))
	return err == nil && started.Spec.RunStrategy != "" && started.Spec.RunStrategy != model.Always
}
