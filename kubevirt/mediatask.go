package kubevirt

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func mediaTaskID(m *machine, i *medium) redfish.TaskID {
	return redfish.TaskID(m.enhanced() + "." + i.ID)
}

// mediaTask returns the task of the last insertion into a device, or nil if there is none or it has expired.
func mediaTask(m *machine, device redfish.MediaID, now time.Time) *redfish.Task {
	i := m.medium(device)
	if i == nil || m.vm == nil {
		return nil
	}
	t := &redfish.Task{ID: mediaTaskID(m, i), Name: "Insert " + string(device), Started: i.Since, Ended: i.Ended, Message: i.Message}
	switch {
	case i.is(mediaImporting):
		return m.runningImport(t, device, now)
	case !i.Deferred.IsZero():
		t.State, t.Ended, t.Message = redfish.TaskCompleted, i.Deferred, "The medium is attached. Its image is imported when the VM first uses it."
	case i.is(mediaEmpty) && i.Cancelled:
		t.State, t.Message = redfish.TaskCancelled, "The medium was ejected before its import had ended."
	case i.importFailed():
		t.State, t.Failed = redfish.TaskException, true
	default:
		t.State = redfish.TaskCompleted
	}
	return unlessExpired(t, now)
}

// deferredTask returns the task of an import that waited for its first consumer, or nil. The task of the insertion has
// completed by then, because clients wait for that before they power on.
func deferredTask(m *machine, device redfish.MediaID, now time.Time) *redfish.Task {
	i := m.medium(device)
	if i == nil || m.vm == nil || i.Deferred.IsZero() {
		return nil
	}
	t := &redfish.Task{ID: mediaTaskID(m, i) + "import", Name: "Import " + string(device), Started: i.Deferred}
	switch v := m.volume(device); {
	case i.importFailed():
		t.State, t.Failed, t.Ended, t.Message = redfish.TaskException, true, i.Ended, i.Message
	case v == nil, !i.is(mediaReady):
		return nil
	case v.phase == volumeSucceeded:
		t.State, t.Ended = redfish.TaskCompleted, latest(i.Deferred, v.running.changed())
	case m.importStart(device, v).IsZero():
		return nil
	default:
		return m.runningImport(t, device, now)
	}
	return unlessExpired(t, now)
}

// importFailed reports whether the last import failed, even if the medium has been ejected since.
func (i *medium) importFailed() bool { return i.is(mediaFailed) || i.is(mediaEmpty) && i.Message != "" }

func unlessExpired(t *redfish.Task, now time.Time) *redfish.Task {
	if now.Sub(t.Ended) > taskLife {
		return nil
	}
	return t
}

// runningImport fills in the progress of the device's import.
func (m *machine) runningImport(t *redfish.Task, device redfish.MediaID, now time.Time) *redfish.Task {
	v := m.volume(device)
	t.State, t.Percent = redfish.TaskRunning, v.percent()
	switch why, _ := m.hindered(device, now); {
	case why != "":
		t.Message, t.Hindered = why, true
	case v == nil:
		t.Message = "The import of the image is about to begin."
	default:
		t.Message = "The image is being imported."
	}
	return t
}
