package kubevirt

import (
	"context"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/media"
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
	var image media.BootCheck
	return b.client.Retry(ctx, m, func(m *model.Machine) error {
		if m.VMLagsVMI() { // a VMI that is already starting must not consume the override
			if m = b.client.AwaitChange(ctx, m); !m.IsVM(s.VM.UID) {
				return redfish.ErrNotFound
			}
		}
		resolved, err := change.Resolve(render.Settings(m))
		if err != nil {
			return err
		}
		patch, err := b.planChange(ctx, b.store.WithDiskHistory(m), resolved, &image)
		if err != nil {
			return err
		}
		if err := b.checkChange(ctx, m, resolved, patch); err != nil {
			return err
		}
		return b.client.ClassifyError(plan.Call{Verb: plan.PatchTemplate}, b.client.PatchVM(ctx, m, patch))
	})
}

// planChange detects KubeVirt's capabilities only if the change depends on them.
func (b *Backend) planChange(ctx context.Context, m *model.Machine, change redfish.Change, image *media.BootCheck) (plan.Patch, error) {
	cd, err := b.media.MediumFor(ctx, m, change, image)
	if err != nil {
		return plan.Patch{}, err
	}
	if err := plan.CheckSwitchToBIOS(m, change, b.claims(m.Namespace), b.Now()); err != nil {
		return plan.Patch{}, err
	}
	var caps model.Capabilities
	if plan.AffectsBoot(change) {
		if caps, err = b.client.Capabilities(ctx, m); err != nil {
			return plan.Patch{}, b.client.ClassifyError(plan.Call{Verb: plan.PatchTemplate}, err)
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
	return plan.TemplateForStart(b.store.WithDiskHistory(m), caps)
}

// consumeOverride stores that the override is consumed, before a reset deletes the VMI that proves it. A failure does
// not block the reset, since the reconciler retries.
func (b *Backend) consumeOverride(ctx context.Context, m *model.Machine) *model.Machine {
	ctx, cancel := context.WithTimeout(ctx, b.ShowTimeout)
	defer cancel()
	in := b.lifeCycleInput(ctx, m)
	if err := b.attemptStep(ctx, m, plan.Again(plan.OverrideRule, m, in), in); err != nil && kubeapi.IsConflict(err) {
		return b.client.AwaitChange(ctx, m)
	}
	return b.store.Get(m.Key)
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
