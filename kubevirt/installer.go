package kubevirt

import (
	"context"
	"fmt"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// reconcileInstallerEnd takes the next step after the VMI that has consumed a one-time override. It decides on a live
// read, because the VMI watch may not yet have delivered the VMI that another replica named.
func (b *Backend) reconcileInstallerEnd(ctx context.Context, m *model.Machine) error {
	a := &m.VM.Annotations
	write := apply.Write{Key: m.Key, Kind: "restart", Input: a.Boot + a.Hold + a.InstallerBoot}
	if b.planInstallerEnd(m).IsEmpty() || b.reconciler.isBackingOff(write) {
		return nil
	}
	b.client.Backoff.Record(write) // also on failure, since the live read may queue the VM again
	m, err := b.client.ReadLive(ctx, m)
	if err != nil {
		return err
	}
	if err := b.client.PatchVM(ctx, m, b.planInstallerEnd(m)); err != nil {
		return fmt.Errorf("failed to update the VM after a one-time boot: %w", err)
	}
	return nil
}

// planInstallerEnd replaces a due restart with a pending start, removes an obsolete one, or advances a hold. It also
// queues the VM for the hold's next deadline.
func (b *Backend) planInstallerEnd(m *model.Machine) plan.Patch {
	patch, due := plan.NextHoldStep(m, b.Now())
	if !due.IsZero() {
		b.reconciler.queue.AddAfter(m.Key, due.Sub(b.Now()))
	}
	if m.IsRestartDecided() {
		patch = plan.RemoveRestart(m)
		if m.IsRestartDue() {
			patch.SetAnnotation(m, markers.PowerOn, model.NewPendingStart(m, b.NewID(), redfish.ResetOn, b.Now()).String())
		}
	}
	if m.IsInstallerBootOver() {
		patch.SetAnnotation(m, record.InstallationAnnotation, "")
	}
	return patch
}
