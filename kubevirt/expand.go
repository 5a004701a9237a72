package kubevirt

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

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
