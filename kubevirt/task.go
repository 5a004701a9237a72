package kubevirt

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// taskLife is how long an ended task can still be read.
const taskLife = time.Hour

// taskID names the task of the machine's held power-on. It holds whatever the id convention is.
func taskID(m *machine) redfish.TaskID { return redfish.TaskID(m.enhanced() + "." + m.hold.ID) }

// tasksOf are the machine's tasks: of its held power-on and of its virtual media.
func tasksOf(m *machine, now time.Time) []redfish.Task {
	var list []redfish.Task
	if t := taskOf(m, now); t != nil {
		list = append(list, *t)
	}
	for _, device := range mediaDevices {
		for _, t := range []*redfish.Task{mediaTask(m, device, now), deferredTask(m, device, now)} {
			if t != nil {
				list = append(list, *t)
			}
		}
	}
	return list
}

// taskOf is the task that the machine's held power-on is; nil without one or some time after its end.
func taskOf(m *machine, now time.Time) *redfish.Task {
	p := m.hold
	if p == nil || m.vm == nil || !p.waiting() && now.Sub(p.Ended) > taskLife {
		return nil
	}
	t := &redfish.Task{ID: taskID(m), Name: "Reset " + p.Reset, Started: p.Since, Ended: p.Ended, Message: p.Message}
	switch p.State {
	case holdWaiting:
		t.State = redfish.TaskRunning
		t.Message, t.Hindered = waitReason(m, now)
	case holdDone:
		t.State = redfish.TaskCompleted
	case holdCancelled:
		t.State = redfish.TaskCancelled
	default:
		t.State, t.Failed = redfish.TaskException, true
	}
	return t
}

// waitReason is what a held power-on waits for, and whether that does not get on.
func waitReason(m *machine, now time.Time) (text string, hindered bool) {
	if !m.importing() || m.live() {
		return "The power-on waits until the machine has shut down.", false
	}
	text = "The power-on waits until the image of the virtual media has been imported."
	if why := m.importProblem(now); why != "" {
		return text + " " + why, true
	}
	return text, false
}
