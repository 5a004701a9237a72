package render

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// VirtualMedia describes a device. unverified is the configured default for TLS verification.
func VirtualMedia(m *model.Machine, device redfish.MediaID, unverified bool, now time.Time) redfish.VirtualMedia {
	medium := m.Medium(device)
	d := redfish.VirtualMedia{ID: device, Verify: medium.ShouldVerify(!unverified), Status: mediaStatus(m, device, now)}
	if c := cleanupCondition(m, device); c.Message != "" {
		d.Status.Health = d.Status.Health.Worst(c.Severity)
		d.Status.Conditions = append(d.Status.Conditions, c)
	}
	if medium.Is(model.MediaEmpty) {
		return d
	}
	d.Image, d.UserName, d.Inserted = medium.Image, medium.UserName, !medium.Is(model.MediaFailed)
	if d.Inserted || medium.VerifySetting() == nil {
		d.Verify = !medium.Unverified
	}
	return d
}

func mediaStatus(m *model.Machine, device redfish.MediaID, now time.Time) redfish.Status {
	medium, s := m.Medium(device), healthy
	add := func(c redfish.Condition) {
		if c.Message != "" {
			s.Health, s.Conditions = s.Health.Worst(c.Severity), append(s.Conditions, c)
		}
	}
	switch {
	case medium.Is(model.MediaEmpty):
		s.State = redfish.StateDisabled
	case medium.Is(model.MediaFailed):
		s.State, s.Health = redfish.StateDisabled, redfish.HealthCritical
		add(newCondition(redfish.HealthCritical, medium.Failure().String(), medium.Ended))
	case medium.Is(model.MediaImporting):
		s.State = redfish.StateStarting
	case !m.HasVolume(device):
		add(newCondition(redfish.HealthWarning, "The medium's volume was deleted. Insert the image again.", time.Time{}))
		return s
	}
	if s.State != redfish.StateDisabled {
		reason, since := m.DeviceProblem(device, now)
		add(newCondition(redfish.HealthWarning, reason, since))
	}
	if medium.IsCopied() {
		add(newCondition(redfish.HealthOK, "The medium came with the VM's spec, as from a clone or a backup.", time.Time{}))
	}
	for _, c := range lastingConditions(m, device) {
		add(c)
	}
	if device == redfish.MediaCd {
		add(unselectedImageCondition(m))
	}
	isDetached := device == redfish.MediaCd && m.IsImageDetached()
	if !isDetached && !m.IsMissingFromTemplate(device) {
		add(guestCondition(m, device, now))
	}
	return s
}

// cleanupCondition names one volume that could not be cleaned up, since every eject may add another with the same cause.
func cleanupCondition(m *model.Machine, device redfish.MediaID) redfish.Condition {
	var volumes []string
	for name, failure := range m.CleanupFailures {
		if failure.Device == device {
			volumes = append(volumes, name)
		}
	}
	if len(volumes) == 0 || !m.HasMedia() { // without media, no rule clears the failures
		return redfish.Condition{}
	}
	subject := slices.Min(volumes)
	failure := m.CleanupFailures[subject]
	if len(volumes) > 1 {
		subject += fmt.Sprintf(" and %d more", len(volumes)-1)
	}
	return newCondition(redfish.HealthWarning, "The clean-up of volume "+subject+" has failed and is being retried: "+failure.Reason, failure.Since)
}

// failedMedium returns a medium whose import has failed, or nil.
func failedMedium(m *model.Machine) *model.Medium {
	for _, device := range model.MediaDevices {
		if medium := m.Medium(device); medium.Is(model.MediaFailed) {
			return medium
		}
	}
	return nil
}

// guestCondition describes how the guest's drive differs from the device. Its message is empty if they agree.
func guestCondition(m *model.Machine, device redfish.MediaID, now time.Time) redfish.Condition {
	if !m.IsActive() || m.IsStopping() {
		return redfish.Condition{}
	}
	medium := cmp.Or(m.Medium(device), &model.Medium{State: model.MediaEmpty})
	since := model.Latest(medium.Since, medium.Ended, medium.Ejected)
	late := m.VMI.HasRun() && model.IsStalled(model.Latest(since, m.VMI.RunningSince), now)
	switch blocker := m.HotplugBlocker(); {
	case m.IsInGuest(device):
		return redfish.Condition{}
	case blocker != "" && (medium.Is(model.MediaReady) || m.VMI.GuestPVC(device) != ""):
		return newCondition(redfish.HealthWarning, "The VM has "+blocker+", so the medium of a running guest cannot change. Reset the system through Redfish.", since)
	case m.VMI.Hardware.Drive(device).IsFixed(), m.VMI.Hardware.HasLegacyCD(medium):
		return newCondition(redfish.HealthWarning, "The running guest has the ejected medium until its next start.", since)
	case m.VMI.GuestPVC(device) != "":
		return ejectCondition(m, late, since)
	case !medium.Is(model.MediaReady):
		return redfish.Condition{}
	case medium.Hotpluggable && m.HasTray(device) && !late:
		return newCondition(redfish.HealthOK, "The medium is being attached to the guest.", since)
	default:
		return newCondition(redfish.HealthOK, "The running guest gets the medium at its next start.", since)
	}
}

// ejectCondition describes a hotplugged medium that KubeVirt has yet to take from the guest.
func ejectCondition(m *model.Machine, late bool, since time.Time) redfish.Condition {
	const locked = "The guest still has the ejected medium and may have locked the tray. Unmount it in the guest, or restart the VM"
	switch c := m.VMI.SyncError(); {
	case c != nil:
		return newCondition(redfish.HealthWarning, model.WithCause(locked, c.Message), since)
	case late:
		return newCondition(redfish.HealthWarning, locked+".", since)
	default:
		return newCondition(redfish.HealthOK, "The ejected medium is being removed from the guest.", since)
	}
}

func virtualCDOf(m *model.Machine) redfish.VirtualCD {
	medium := m.Medium(redfish.MediaCd)
	switch {
	case medium == nil:
		return redfish.VirtualCD{Drive: markers.CdDisk}
	case m.VM.Template.HasLegacyCD(medium):
		return redfish.VirtualCD{Drive: markers.LegacyDisk, Insertion: medium.ID}
	default:
		return redfish.VirtualCD{Drive: markers.CdDisk, Insertion: medium.ID}
	}
}
