package replace

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// This file predicts a denial by the admission policy kubevirt-redfish-controller-vms. A dry run cannot, because the
// policy applies only to the controller's service account.

const (
	privilegedMembersLabel = "kubevirt-redfish.io/privileged-members"
	hookSidecarsAnnotation = "hooks.kubevirt.io/hookSidecars"
)

// checkPrivileges fails if the VM needs a label that its namespace lacks.
func checkPrivileges(ctx context.Context, c client.Reader, vm *kubevirtv1.VirtualMachine) error {
	if !isPrivileged(vm.Spec.Template) {
		return nil
	}
	var namespace corev1.Namespace
	if err := c.Get(ctx, client.ObjectKey{Name: vm.Namespace}, &namespace); err != nil {
		return fmt.Errorf("failed to get namespace %s, which must allow privileged members: %w", vm.Namespace, err)
	}
	if namespace.Labels[privilegedMembersLabel] != "true" {
		return fmt.Errorf("the new VM has a service account, a host or container path or a hook sidecar, so the controller may create it "+
			"only after: kubectl label namespace %s %s=true", vm.Namespace, privilegedMembersLabel)
	}
	return nil
}

func isPrivileged(template *kubevirtv1.VirtualMachineInstanceTemplateSpec) bool {
	if template.Spec.ServiceAccountName != "" || template.ObjectMeta.Annotations[hookSidecarsAnnotation] != "" {
		return true
	}
	return slices.ContainsFunc(template.Spec.Volumes, func(v kubevirtv1.Volume) bool {
		return v.ServiceAccount != nil || v.HostDisk != nil || v.ContainerPath != nil
	})
}
