package kubevirt

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// recordEFIStore stores the Secure Boot state of a new EFI variable store on the VM.
func (b *Backend) recordEFIStore(ctx context.Context, m *model.Machine) error {
	stored := m.CurrentEFIStore()
	if stored == nil || m.RecordedEFIStore().Version > model.EFIStoreVersion {
		return nil
	}
	return b.recordObservation(ctx, m, markers.EFIStore, stored.String())
}

// recordObservation writes an annotation that no request asked for. VMs that are not exposed are left alone.
func (b *Backend) recordObservation(ctx context.Context, m *model.Machine, name, value string) error {
	var patch plan.Patch
	patch.SetAnnotation(m, name, value)
	write := apply.Write{Key: m.Key, Kind: name, Input: value}
	if patch.IsEmpty() || len(m.Chassis) == 0 || !m.VM.Deleted.IsZero() || b.reconciler.isBackingOff(write) {
		return nil
	}
	if err := b.client.PatchVM(ctx, m, patch); err != nil {
		return fmt.Errorf("failed to write annotation %s: %w", name, err)
	}
	b.client.Backoff.Record(write)
	return nil
}

// expandSpec caches the hardware that results from the VM's instance type and preference.
func (b *Backend) expandSpec(ctx context.Context, m *model.Machine) error {
	if !m.NeedsExpansion() {
		return nil
	}
	if !b.permissions.ShouldTry(kubeapi.ExpandSpec, m.Namespace) {
		b.reconciler.queue.AddAfter(m.Key, kubeapi.DenialRetry)
		return nil
	}
	path := "/apis/subresources.kubevirt.io/v1/namespaces/" + m.Namespace + "/virtualmachines/" + m.Name + "/expand-spec"
	var expanded model.WireVM
	err := kubeapi.Send(ctx, b.client.Raw.Get().AbsPath(path), nil, &expanded)
	switch {
	case b.permissions.Observe(kubeapi.ExpandSpec, m.Namespace, err):
		b.reconciler.queue.AddAfter(m.Key, kubeapi.DenialRetry)
		return nil
	case apierrors.IsNotFound(err):
		return nil
	case err != nil:
		return fmt.Errorf("failed to expand the VM's spec: %w", err)
	}
	b.store.SetExpanded(m.VM, expanded.Hardware())
	return nil
}
