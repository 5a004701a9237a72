package render

import (
	"cmp"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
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

// cancelledBootAction lists the actions that end a pending KubeVirt.BootImage. The rules are in package plan.
func cancelledBootAction(m *model.Machine) []risk.Risk {
	r := risk.New(risk.BootImageCancelled, "A boot from an ISO is pending, and this cancels it.", "To keep it, wait until the VM has started.")
	switch a := m.BootAction(); {
	case a.Is(model.ActionImporting):
		r.Actions = slices.Concat(r.Actions, resetsThatEndTheImport(m))
		if efi, _ := m.Firmware(); efi { // that target inserts an image
			r.OverrideTargets = []string{string(redfish.BootHTTP)}
		}
		replaced := risk.New(risk.BootImageCancelled, "A boot from an ISO is pending. A boot from another ISO, or with other options, replaces it.", "")
		replaced.Actions = []risk.Action{risk.BootImage}
		return []risk.Risk{r, replaced}
	case !a.IsApplied(), a.Is(model.ActionCancelling), m.IsCDOverrideConsumed():
		return nil
	default:
		// Cd is among the targets, because the action needs it with Once. UefiHttp is refused while the CD has the image.
		targets := slices.DeleteFunc(m.BootTargets(), func(target redfish.BootSource) bool { return target == redfish.BootHTTP })
		r.OverrideTargets = text.Strings(targets)
		return []risk.Risk{r}
	}
}

// resetsThatEndTheImport leaves out a power-off, which ends the action in every state.
func resetsThatEndTheImport(m *model.Machine) []risk.Action {
	switch {
	case m.Intent().Power == record.Off:
		return []risk.Action{risk.Start, risk.Restart}
	case m.BootAction().Reset == redfish.ResetGracefulRestart: // a paused guest cannot shut down
		return []risk.Action{risk.Pause}
	default:
		return nil
	}
}
