package reboot

import (
	"context"
	"fmt"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/bootlog"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
)

// searchSettleTime lets OVMF announce its next entry, or that it has found nothing. It is well within maxRestartDelay.
const searchSettleTime = 3 * time.Second

// handleSearch replaces a VMI whose firmware has gone on to an image that must not start, and ejects that image.
func (f *follower) handleSearch(ctx context.Context, m *model.Machine, boot bootlog.Boot) error {
	if plan.EjectFoundImages(m, boot.Failed, f.Now()).IsEmpty() {
		return nil
	}
	return f.Retry(ctx, m, func(m *model.Machine) (err error) {
		if m, err = f.ReadLive(ctx, m); err != nil || !f.isWanted(m) {
			return err
		}
		return apply.RetryableIfConflict(f.ejectAndRestart(ctx, m, boot))
	})
}

func (f *follower) ejectAndRestart(ctx context.Context, m *model.Machine, boot bootlog.Boot) error {
	patch := plan.EjectFoundImages(m, boot.Failed, f.Now())
	if patch.IsEmpty() {
		return nil
	}
	if isRecent, err := f.hasJustStarted(ctx, m, boot); !isRecent {
		return err
	}
	calls := plan.RestartInstaller(m, patch, f.ResetInput(ctx, m))
	if len(calls) == 0 { // as during a snapshot; the next VMI searches again, until the image can be ejected
		return f.restart(ctx, boot)
	}
	if _, err := f.Execute(ctx, m, calls); err != nil {
		return err
	}
	devices := fmt.Sprint(m.Installation().FindableImages)
	f.Logger.Warn("ejected the images that the firmware may have started unasked", "system", m.EnhancedID(), "namespace", m.Namespace, "devices", devices)
	f.Recorder.Record(apply.Event{
		Namespace: m.Namespace, Name: m.Name, UID: m.VM.UID, At: f.Now(), Reason: "RedfishImageEjected", IsWarning: true,
		Message: "Ejected the virtual media " + devices + " and restarted the VM, because no boot device worked, and UEFI then starts any image that it finds. " +
			"To boot an ISO, insert it into the virtual CD and set a boot override for the CD.",
	})
	return nil
}
