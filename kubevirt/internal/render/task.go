package render

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// taskRetention is how long a finished task remains readable.
const taskRetention = time.Hour

// Tasks returns the tasks for a machine's pending start and virtual media.
func Tasks(m *model.Machine, now time.Time) []redfish.Task {
	var list []redfish.Task
	if t := startTask(m, now); t != nil {
		list = append(list, *t)
	}
	if t := bootActionTask(m, now); t != nil && !m.BootAction().Applied.IsZero() {
		list = append(list, *t)
	}
	return append(list, ImportTasks(m, now)...)
}

// ImportTasks returns the tasks for a machine's virtual media. At most one per device is running or has failed. A boot
// action counts as an import until it is applied.
func ImportTasks(m *model.Machine, now time.Time) (list []redfish.Task) {
	if t := bootActionTask(m, now); t != nil && m.BootAction().Applied.IsZero() {
		list = append(list, *t)
	}
	for _, device := range model.MediaDevices {
		for _, t := range []*redfish.Task{mediaTask(m, device, now), deferredTask(m, device, now)} {
			if t != nil {
				list = append(list, *t)
			}
		}
	}
	return list
}

// startTask returns the task of the pending start, or nil if there is none or it has expired.
func startTask(m *model.Machine, now time.Time) *redfish.Task {
	p := m.PendingStart
	if p == nil || m.VM == nil || !p.IsWaiting() && now.Sub(p.Ended) > taskRetention {
		return nil
	}
	t := &redfish.Task{ID: m.TaskID(m.PendingStart.ID), Name: "Reset " + p.Reset, Started: p.Since, Ended: p.Ended, Message: p.Message, Remedy: p.Remedy}
	t.Work.Action = startAction(redfish.ResetType(p.Reset))
	switch p.State {
	case record.StartWaiting:
		t.State = redfish.TaskRunning
		t.Message, t.Hindered = waitReason(m, now)
	case record.StartDone:
		t.State = redfish.TaskCompleted
	case record.StartCancelled:
		t.State = redfish.TaskCancelled
	default:
		t.State, t.Failed = redfish.TaskException, true
	}
	return t
}

// waitReason returns what a pending start waits for, and whether that has stalled.
func waitReason(m *model.Machine, now time.Time) (text string, stalled bool) {
	if operation := m.StorageOperation(); operation != "" && !m.IsActive() {
		return operation + " The power-on waits until it has ended.", false
	}
	if m.IsStartStalled(now) {
		return stallMessage(m), true
	}
	if !m.IsImporting() || m.IsActive() {
		return "The power-on waits until the VM has shut down.", false
	}
	text = "The power-on waits until the virtual media image has been imported."
	if reason := importProblem(m, now); reason != "" {
		return text + " " + reason, true
	}
	return text, false
}

// mediaTask returns the task of the last insertion into a device, or nil if there is none or it has expired.
func mediaTask(m *model.Machine, device redfish.MediaID, now time.Time) *redfish.Task {
	medium := m.Medium(device)
	if medium == nil || m.VM == nil {
		return nil
	}
	t := &redfish.Task{ID: m.TaskID(medium.ID), Name: "Insert " + string(device), Started: medium.Since, Ended: medium.Ended, Message: medium.Message}
	t.Work = risk.Work{Action: risk.Insert, Drive: string(device)}
	switch {
	case medium.Is(model.MediaImporting):
		return runningImport(m, t, device, now)
	case !medium.Deferred.IsZero():
		t.State, t.Ended, t.Message = redfish.TaskCompleted, medium.Deferred, "The medium is attached. Its image is imported when the VM first uses it."
	case medium.Is(model.MediaEmpty) && medium.Cancelled:
		t.State, t.Message = redfish.TaskCancelled, "The medium was ejected before its import finished."
	case importFailed(medium):
		t.State, t.Failed = redfish.TaskException, true
		t.Remedy = medium.Remedy
	default:
		t.State = redfish.TaskCompleted
	}
	return unlessExpired(t, now)
}

// deferredTask returns the task of an import that waited for its first consumer, or nil. The task of the insertion has
// completed by then, because clients wait for that before they power on.
func deferredTask(m *model.Machine, device redfish.MediaID, now time.Time) *redfish.Task {
	medium := m.Medium(device)
	if medium == nil || m.VM == nil || medium.Deferred.IsZero() {
		return nil
	}
	t := &redfish.Task{ID: m.TaskID(medium.ID) + "import", Name: "Import " + string(device), Started: medium.Deferred}
	t.Work = risk.Work{Action: risk.Insert, Drive: string(device)}
	switch v := m.Volume(device); {
	case importFailed(medium):
		t.State, t.Failed, t.Ended, t.Message = redfish.TaskException, true, medium.Ended, medium.Message
		t.Remedy = medium.Remedy
	case v == nil, !medium.Is(model.MediaReady):
		return nil
	case v.Phase == model.VolumeSucceeded:
		t.State, t.Ended = redfish.TaskCompleted, model.Latest(medium.Deferred, v.Running.LastTransition())
	case m.ImportStart(device, v).IsZero():
		return nil
	default:
		return runningImport(m, t, device, now)
	}
	return unlessExpired(t, now)
}

// importFailed reports whether the last import failed, even if the medium has been ejected since.
func importFailed(medium *model.Medium) bool {
	return medium.Is(model.MediaFailed) || medium.Is(model.MediaEmpty) && medium.Message != ""
}

func unlessExpired(t *redfish.Task, now time.Time) *redfish.Task {
	if now.Sub(t.Ended) > taskRetention {
		return nil
	}
	return t
}

// runningImport fills in the progress of the device's import.
func runningImport(m *model.Machine, t *redfish.Task, device redfish.MediaID, now time.Time) *redfish.Task {
	v := m.Volume(device)
	t.State, t.Percent = redfish.TaskRunning, v.Percent()
	if v != nil && v.Deleted.IsZero() && v.Phase != model.VolumeSucceeded && m.Medium(device).IsUpload() {
		t.UploadVolume = v.Name
	}
	switch reason, _ := m.DeviceProblem(device, now); {
	case reason != "":
		t.Message, t.Hindered = reason, true
	case t.UploadVolume != "":
		t.Message = "The volume waits for the image to be uploaded."
	case v == nil:
		t.Message = "The import of the image is about to begin."
	default:
		t.Message = "The image is being imported."
	}
	return t
}

// startAction returns what a pending start was requested as.
func startAction(resetType redfish.ResetType) risk.Action {
	switch resetType {
	case redfish.ResetGracefulRestart, redfish.ResetForceRestart, redfish.ResetPowerCycle:
		return risk.Restart
	default:
		return risk.Start
	}
}
