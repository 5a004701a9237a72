package render

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// guestRisks are about what runs now.
func guestRisks(m *model.Machine, power redfish.PowerState, in Input) (list []risk.Risk) {
	installation := m.Installation()
	hasPassedOverImage := installation.Image() == record.ImagePassedOver
	isFailedAttempt := hasPassedOverImage && hasNothingToInterrupt(m, in.Now)
	if power != redfish.PowerOff && !isFailedAttempt {
		list = append(list, risk.New(risk.GuestRunning, "The VM is not off, so it must restart to boot the ISO.", ""))
	}
	if mayNeedImage(m, installation, in.Now) {
		list = append(list, neededImage(m))
	}
	if installation.MayRunInstaller(in.Now) && !m.IsStopping() && !hasPassedOverImage {
		list = append(list, risk.New(risk.InstallerInterrupted, "The guest may be running an installer, which this interrupts.", ""))
	}
	return slices.Concat(list, skippedShutdown(m), unselectedImageRisks(m))
}

// hasNothingToInterrupt is for a VMI whose firmware has passed over the image.
func hasNothingToInterrupt(m *model.Machine, now time.Time) bool {
	return m.HasBootedNothing() || now.Sub(m.VMI.RunningSince) < model.RetryWindow
}

// mayNeedImage reports whether the guest may be running, or is about to run, an installer from the virtual CD.
func mayNeedImage(m *model.Machine, installation model.Installation, now time.Time) bool {
	isOn := m.IsActive() || m.Intent().Power != record.Off
	if !isOn || !installation.CD.IsInserted() {
		return false
	}
	armed := m.NextBoot().ArmedInstaller
	isSelected := armed != nil && armed.Kind == redfish.BootCd
	if isSelected && !m.HasRunningGuest() {
		return true
	}
	if !m.IsActive() || installation.Image() == record.ImagePassedOver || m.Guest() == bootorder.GuestOnDisk {
		return false
	}
	phase := m.ReportedPhase()
	if phase == record.MemberHealthy {
		return false
	}
	if phase == record.MemberInstalling || phase == record.MemberStalled {
		return true // for as long as that lasts: if the log shows nothing, the controller takes an eject for the end
	}
	hasBootedSelected := isSelected && m.Guest() == bootorder.GuestInstaller // as under Continuous
	return installation.MayRunInstaller(now) || hasBootedSelected
}

func neededImage(m *model.Machine) risk.Risk {
	resolution := "Wait until the VM has booted from its disk."
	if m.BootAction().IsRunning() { // whoever wants to call it off must not be told to wait
		resolution = "A boot from an ISO is pending, and goes on unless you eject or cancel its task."
	}
	return risk.New(risk.InstallerNeedsImage, "An installer may still need the ISO.", resolution)
}
