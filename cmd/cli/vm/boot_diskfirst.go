package vm

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// mustAnnotate leaves an annotation of the user's alone.
func (b *bootOperation) mustAnnotate() bool {
	return b.diskFirst && b.VM.Annotations[markers.BootDiskFirst] != "true"
}

// withDiskFirst keeps the annotation only as long as the override, because it would make a later boot skip its image.
func (b *bootOperation) withDiskFirst(ctx context.Context, boot func(context.Context) error) error {
	if err := b.annotateDiskFirst(ctx, `"true"`); err != nil {
		return err
	}
	err := boot(ctx)
	remedy := fmt.Sprintf("run: kubectl annotate vm %s -n %s %s-", b.VM.Name, b.VM.Namespace, markers.BootDiskFirst)
	if b.mayContinue {
		return fmt.Errorf("%w; once it has started, %s", err, remedy)
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupTimeout)
	defer cancel()
	if removal := b.retry(ctx, func(ctx context.Context) error { return b.annotateDiskFirst(ctx, "null") }); removal != nil {
		return errors.Join(err, fmt.Errorf("%w; %s", removal, remedy))
	}
	return err
}

// annotateDiskFirst takes the value as JSON.
func (b *bootOperation) annotateDiskFirst(ctx context.Context, value string, options ...client.PatchOption) error {
	patch := fmt.Appendf(nil, `{"metadata":{"uid":%q,"annotations":{%q:%s}}}`, b.VM.UID, markers.BootDiskFirst, value)
	if err := b.cluster.Patch(ctx, b.VM.DeepCopy(), client.RawPatch(types.MergePatchType, patch), options...); err != nil {
		return fmt.Errorf("failed to change the annotation %s: %w", markers.BootDiskFirst, err)
	}
	return nil
}
