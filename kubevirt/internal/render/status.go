package render

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Health is [PowerState] with the faults that do not depend on the power state.
func Health(m *model.Machine, now time.Time) (redfish.PowerState, redfish.Status) {
	power, status := PowerState(m, now)
	add := func(severity redfish.Health, message string) {
		status.Health = status.Health.Worst(severity)
		status.Conditions = append(status.Conditions, newCondition(severity, message, time.Time{}))
	}
	if claim := m.DeletedClaim(); claim != "" {
		add(redfish.HealthCritical, diskDeleted(claim).String())
	}
	if fault := m.LostDisk(); fault != "" {
		add(redfish.HealthCritical, "The member has lost a disk: "+fault+". Restore the disk, or replace the member.")
	}
	if i := m.Installation(); i.Target == model.InstallerImage && i.Image() == record.ImagePassedOver { // an eject clears the warning
		add(redfish.HealthWarning, passedOverMessage(m))
	}
	return power, status
}

// statusOf adds conditions about the service and the boot settings to [Health].
func statusOf(m *model.Machine, in Input) (redfish.PowerState, redfish.Status) {
	power, status := Health(m, in.Now)
	add := func(c ...redfish.Condition) { status.Conditions = append(status.Conditions, c...) }
	if !in.UnreachableSince.IsZero() {
		message := "The Kubernetes API server is unreachable; this is the last known state."
		if power == redfish.PowerOff { // a fence agent would trust it
			power, message = redfish.PowerUnknown, "The Kubernetes API server is unreachable; the VM was off, but may have started since."
		}
		status.Health = status.Health.Worst(redfish.HealthWarning)
		add(newCondition(redfish.HealthWarning, message, in.UnreachableSince))
	}
	if reason := graceReason(m, in); reason != "" {
		add(newCondition(redfish.HealthOK, "The guest gets its full grace period: "+reason, time.Time{}))
	}
	if operation := m.StorageOperation(); operation != "" {
		add(newCondition(redfish.HealthOK, operation+" Changes of power and virtual media may have to wait until it has ended.", time.Time{}))
	}
	if c := m.StartError; c != nil && !m.IsActive() && !m.Stopped {
		add(newCondition(redfish.HealthWarning, startErrorMessage(c), c.Since))
	}
	if failed := failedMedium(m); failed != nil && m.IsActive() {
		add(newCondition(redfish.HealthWarning, model.ImportFailed(failed.Failure()).String(), failed.Ended))
	}
	if action := m.BootAction(); action.Is(model.ActionImporting) {
		const pending = "An image is being imported, and the VM will then boot from it. To prevent that, cancel the task or power the VM off."
		add(newCondition(redfish.HealthOK, pending, action.Since))
	}
	add(powerCutConditions(m, in.Now)...)
	add(bootConditions(m, in.Capabilities, in.Now)...)
	for _, device := range model.MediaDevices {
		add(lastingConditions(m, device)...)
	}
	add(secureBootConditions(m)...)
	add(lostStateConditions(m)...)
	add(invalidNameCondition(model.ManufacturerAnnotation, m.VM.OptionalFields().Manufacturer)...)
	add(invalidNameCondition(model.ModelAnnotation, m.VM.OptionalFields().Model)...)
	if in.Unconfirmed {
		power = redfish.PowerUnknown
		status.Health = status.Health.Worst(redfish.HealthWarning)
		add(newCondition(redfish.HealthWarning, "The Kubernetes API server did not confirm that the VM is off; it may have started since.", time.Time{}))
	}
	return power, status
}

func invalidNameCondition(annotation string, name model.ProductName) []redfish.Condition {
	if !name.IsInvalid {
		return nil
	}
	return []redfish.Condition{newCondition(redfish.HealthWarning, "The VM's annotation "+annotation+" is ignored. "+text.InventoryStringHint, time.Time{})}
}

// graceReason returns why a forced reset does not shorten the guest's shutdown, or "".
func graceReason(m *model.Machine, in Input) string {
	switch {
	case !m.IsStopping():
		return ""
	case in.ForceDenied:
		return "the service has no RBAC permission to force a stop."
	case m.ForceRefused && m.HasGracePeriod():
		return "the cluster has refused to shorten it."
	default:
		return ""
	}
}
