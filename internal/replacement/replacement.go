// Package replacement ends a [member.Replacement]. Both the command replace and the controller do that, because either
// may be absent when the new member becomes healthy. It is apart from package member, which makes no API calls.
package replacement

import (
	"context"
	"time"

	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// Finish marks the new VM before it removes the record, so that one of the two always protects the new disks. It fails
// with a conflict if plane has changed.
func Finish(ctx context.Context, c client.Client, plane *v1alpha1.VirtualizedControlPlane, vm *kubevirtv1.VirtualMachine) error {
	record, err := member.ReplacementOf(plane)
	if record == nil {
		return err
	}
	if err := Mark(ctx, c, vm, record); err != nil {
		return err
	}
	return End(ctx, c, plane)
}

// Mark notes on the new VM that it is a replacement.
func Mark(ctx context.Context, c client.Client, vm *kubevirtv1.VirtualMachine, record *member.Replacement) error {
	return hosting.Annotate(ctx, c, vm, map[string]string{markers.Replaced: record.Since.Format(time.RFC3339)})
}

// End removes the record. It fails with a conflict if plane has changed.
func End(ctx context.Context, c client.Client, plane *v1alpha1.VirtualizedControlPlane) error {
	return hosting.Change(ctx, c, plane, func(plane *v1alpha1.VirtualizedControlPlane) { delete(plane.Annotations, markers.Replacing) })
}
