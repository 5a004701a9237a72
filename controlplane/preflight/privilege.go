package preflight

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// This file predicts a denial by the admission policy kubevirt-redfish-controller-vms. A dry run cannot, because the
// policy applies only to the controller's service account.

const (
	privilegedMembersLabel = "kubevirt-redfish.io/privileged-members"
	hookSidecarsAnnotation = "hooks.kubevirt.io/hookSidecars"
)

// needsPrivileges reports whether a member is to get privileged fields. The policy lets a VM keep those that it has.
func (f *Facts) needsPrivileges() bool {
	return slices.ContainsFunc(f.starting(), func(vm *kubevirtv1.VirtualMachine) bool {
		isPrivilegedNow := func(existing kubevirtv1.VirtualMachine) bool {
			return existing.Name == vm.Name && existing.Spec.Template != nil && isPrivileged(existing.Spec.Template)
		}
		return isPrivileged(vm.Spec.Template) && !slices.ContainsFunc(slices.Concat(f.vms, f.namesakes), isPrivilegedNow)
	})
}

func (f *Facts) readPrivileges(ctx context.Context, reader client.Reader) error {
	if !f.needsPrivileges() {
		return nil
	}
	var namespace corev1.Namespace
	err := reader.Get(ctx, client.ObjectKey{Name: f.plane.Namespace}, &namespace)
	if apierrors.IsForbidden(err) {
		f.unread[kindNamespace] = getDenied
	} else if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("failed to get namespace %s: %w", f.plane.Namespace, err)
	}
	f.allowsPrivileges = namespace.Labels[privilegedMembersLabel] == "true"
	return nil
}

func (f *Facts) checkPrivileges() Report {
	if !f.needsPrivileges() {
		return nil
	}
	if unread := f.reportUnread(kindVMs); unread != nil {
		return unread
	}
	if f.allowsPrivileges {
		return Report{Passed.Because("The namespace allows privileged members.")}
	}
	return Report{Failed.Because("A member has a service account, a host or container path or a hook sidecar, which the namespace does not allow.").
		WithFix(fmt.Sprintf("remove that from the template, or have an administrator run: kubectl label namespace %s %s=true", f.plane.Namespace, privilegedMembersLabel))}
}

func isPrivileged(template *kubevirtv1.VirtualMachineInstanceTemplateSpec) bool {
	if template.Spec.ServiceAccountName != "" || template.ObjectMeta.Annotations[hookSidecarsAnnotation] != "" {
		return true
	}
	return slices.ContainsFunc(template.Spec.Volumes, func(v kubevirtv1.Volume) bool {
		return v.ServiceAccount != nil || v.HostDisk != nil || v.ContainerPath != nil
	})
}
