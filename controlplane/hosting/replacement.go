package hosting

import (
	"context"
	"time"

	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// FinishReplacement ends a [member.Replacement]. Both the command replace and the controller do that, because either may be
// absent when the new member becomes healthy.
//
// It marks the new VM before it removes the record, so that one of the two always protects the new disks. It fails with a
// conflict if plane has changed.
func FinishReplacement(ctx context.Context, c client.Client, plane *v1alpha1.VirtualizedControlPlane, vm *kubevirtv1.VirtualMachine) error {
	record, err := member.ReplacementOf(plane)
	if record == nil {
		return err
	}
	if err := MarkReplacement(ctx, c, vm, record); err != nil {
		return err
	}
	return EndReplacement(ctx, c, plane)
}

// MarkReplacement notes on the new VM that it is a replacement.
func MarkReplacement(ctx context.Context, c client.Client, vm *kubevirtv1.VirtualMachine, record *member.Replacement) error {
	return Annotate(ctx, c, vm, map[string]string{markers.Replaced: record.Since.Format(time.RFC3339)})
}

// EndReplacement removes the record of a replacement. It fails with a conflict if plane has changed.
func EndReplacement(ctx context.Context, c client.Client, plane *v1alpha1.VirtualizedControlPlane) error {
	return Change(ctx, c, plane, func(plane *v1alpha1.VirtualizedControlPlane) { delete(plane.Annotations, markers.Replacing) })
}
