package replace

import (
	"context"

	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

func isHalted(vm *kubevirtv1.VirtualMachine) bool {
	strategy, _ := vm.RunStrategy()
	return strategy == kubevirtv1.RunStrategyHalted
}

// isStopped reports whether the member has no VMI, and neither KubeVirt nor the BMC server is about to start one.
func isStopped(m *quorum.Member) bool {
	return m.VMI == nil && (m.VM == nil || isHalted(m.VM) && m.VM.Annotations[markers.PowerOn] == "")
}

// halt shuts the guest down and cancels a power-on that waits for an image.
func (r *replacement) halt(ctx context.Context, vm *kubevirtv1.VirtualMachine) error {
	if vm == nil || isHalted(vm) && vm.Annotations[markers.PowerOn] == "" {
		return nil
	}
	return client.IgnoreNotFound(hosting.Change(ctx, r.client, vm, func(vm *kubevirtv1.VirtualMachine) {
		vm.Spec.Running, vm.Spec.RunStrategy = nil, new(kubevirtv1.RunStrategyHalted) // an adopted VM may use spec.running
		delete(vm.Annotations, markers.PowerOn)
	}))
}
