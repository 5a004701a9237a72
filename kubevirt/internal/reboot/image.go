package reboot

import (
	"context"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/bootlog"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
)

// imageSettleTime outlasts the prompt of a Windows ISO, which gives up unless a key is pressed within about 5 seconds.
const imageSettleTime = 10 * time.Second

// settleTimeOf returns how long a state of the image must last before it is recorded.
func settleTimeOf(image bootlog.Image) time.Duration {
	switch {
	case image.Ran: // just after the boot, so that a client that waits for this no longer sees the warning about a silent log
		return bootSettleTime + bootSettleTime/4
	case image.IsStarted():
		return imageSettleTime
	default:
		return bootSettleTime
	}
}

// handleImage records what the firmware has done with the image. The patch tests the old record, so it needs no live read.
func (f *follower) handleImage(ctx context.Context, image bootlog.Image) error {
	ctx, cancel := context.WithTimeout(ctx, maxRestartDelay)
	defer cancel()
	m := f.Store.Get(f.key)
	if !f.isWanted(m) {
		return nil
	}
	return f.Retry(ctx, m, func(m *model.Machine) error {
		patch := plan.RecordImage(m, image)
		if !f.isWanted(m) || patch.IsEmpty() {
			return nil
		}
		return apply.RetryableIfConflict(f.PatchVM(ctx, m, patch))
	})
}
