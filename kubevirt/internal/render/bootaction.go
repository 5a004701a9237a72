package render

import (
	"cmp"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// bootActionTask returns the task of the last KubeVirt.BootImage, or nil if there is none or it has expired.
func bootActionTask(m *model.Machine, now time.Time) *redfish.Task {
	a := m.BootAction()
	if a == nil || m.VM == nil || a.IsNewerFormat() {
		return nil
	}
	t := &redfish.Task{ID: m.TaskID(a.ID), Name: "Boot image", State: redfish.TaskRunning, Started: a.Since}
	t.Work.Action = risk.BootImage
	switch a.State {
	case model.ActionImporting:
		return runningImport(m.Staged(), t, redfish.MediaCd, now)
	case model.ActionStopping, model.ActionStarting:
		return appliedAction(m, t, now)
	case model.ActionCancelling:
		t.Message = "The previous medium and boot settings are being restored."
		return t
	case model.ActionDone:
		t.State = redfish.TaskCompleted
		t.Message = "The VM has started. Its console shows whether the image has booted."
	case model.ActionCancelled:
		t.State = redfish.TaskCancelled
	default:
		t.State = redfish.TaskException
		t.Failed = true
	}
	t.Ended = a.Ended
	t.Message = cmp.Or(a.Message, t.Message)
	t.Remedy = a.Remedy
	return unlessExpired(t, now)
}

// appliedAction fills in what the boot of the image waits for.
func appliedAction(m *model.Machine, t *redfish.Task, now time.Time) *redfish.Task {
	t.Message = "The VM is starting."
	if m.IsStopping() {
		t.Message = "The previous guest is shutting down."
	} else if v := m.Volume(redfish.MediaCd); v != nil && v.Phase != model.VolumeSucceeded {
		runningImport(m, t, redfish.MediaCd, now) // the volume has waited for this VMI
	}
	_, status := PowerState(m, now)
	for _, c := range status.Conditions {
		if c.Severity != redfish.HealthOK && !t.Hindered {
			t.Message = c.Message
			t.Hindered = true
		}
	}
	return t
}
