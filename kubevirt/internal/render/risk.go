package render

import (
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// riskReport is the one home of the rules by which the commands and the web UI warn and ask for consent.
func riskReport(m *model.Machine, power redfish.PowerState, in Input) risk.Report {
	next := m.NextBoot().Devices
	risks := slices.Concat(dataRisks(m, in), memberRisks(m, in), guestRisks(m, power, in), imageRisks(m, in), cancelledBootAction(m))
	return risk.Report{
		Risks:             append([]risk.Risk{}, risks...),
		Activities:        activities(m, power, in.Now),
		NextFirmware:      m.NextFirmware(),
		NextBoot:          describeDevices(next),
		NextBootDisk:      leadingDisk(next),
		BootsAfterImage:   describeDevice(m.NextBootWithImage(m.Override().WithoutOverride()).Devices[0]),
		ImageBoot:         imageBoot(m, in.Capabilities),
		InstallationEnded: hasInstallationEnded(m),
	}
}

// Risks returns those that [System] publishes.
func Risks(m *model.Machine, in Input) []risk.Risk {
	power, _ := PowerState(m, in.Now)
	return riskReport(m, power, in).Risks
}

func activities(m *model.Machine, power redfish.PowerState, now time.Time) []risk.Activity {
	list := []risk.Activity{}
	if isShuttingDown(m, power, now) {
		list = append(list, risk.ShuttingDown)
	}
	if m.BootAction().Is(model.ActionImporting) {
		list = append(list, risk.BootPending)
	}
	return list
}

// leadingDisk returns the name of the first device, or "" unless that is a disk.
func leadingDisk(devices model.BootDevices) string {
	if len(devices) == 0 || devices[0].Kind != redfish.BootHdd {
		return ""
	}
	return devices[0].Name
}

func dataRisks(m *model.Machine, in Input) (list []risk.Risk) {
	if claim := m.DeletedClaim(); claim != "" {
		list = append(list, diskDeleted(claim))
	}
	reason := m.DataReason(in.Claims, in.Now)
	if !reason.MayHoldData() && in.isOutOfDate() {
		reason.Cause = record.DataOutOfDate
	}
	if reason.MayHoldData() {
		list = append(list, overwrittenByImage(m, reason))
		list = append(list, overwrittenAtStart(m, reason)...)
	}
	if m.WillHaveHostDevices() {
		list = append(list, overwrittenHostDevice())
	}
	if disks := ephemeralGuestDisks(m); disks != "" {
		list = append(list, risk.New(risk.WritesDiscarded, "What the guest has written to "+disks+" is lost when the VM stops or restarts.", ""))
	}
	return list
}

// overwrittenByImage is the risk of BootImage, and of the requests that set up such a boot by hand.
func overwrittenByImage(m *model.Machine, reason record.DataReason) risk.Risk {
	r := risk.New(risk.DataOverwritten, "The disks may contain data, which the ISO may overwrite: "+reason.String()+".", "")
	if m.CanReachInsertedImage() {
		r.Actions = []risk.Action{risk.BootImage, risk.Insert}
	}
	if m.FirmwareSource().EFI { // it starts an installer on the USB stick if nothing else boots
		r.Actions = slices.Concat(r.Actions, []risk.Action{risk.InsertUSB})
	}
	for _, target := range m.InstallerTargets() {
		r.OverrideTargets = append(r.OverrideTargets, string(target))
	}
	return r
}

// overwrittenAtStart is the same risk once such a boot has been set up, perhaps long ago and by somebody else.
func overwrittenAtStart(m *model.Machine, reason record.DataReason) []risk.Risk {
	armed := m.NextBoot().ArmedInstaller
	if armed == nil {
		return nil
	}
	message := "The next start is set to boot from " + describeDevice(armed) + ", and an installer there may overwrite data on the disks." +
		" They are not known to be blank: " + reason.String() + "."
	r := risk.New(risk.DataOverwritten, message, "To boot the disk, clear the boot override and eject any ISO.")
	r.Actions = []risk.Action{risk.Start, risk.Restart}
	if m.HasRunningGuest() {
		r.Actions = []risk.Action{risk.Restart} // a power-on changes nothing
	}
	return []risk.Risk{r}
}

// overwrittenHostDevice needs no consent, because the device may as well be a GPU.
func overwrittenHostDevice() risk.Risk {
	r := risk.New(risk.DataOverwritten, "If one of the VM's hostDevices is a drive, the ISO may overwrite it.",
		"To protect such a drive, remove it from the VM before the installation.")
	r.Consent = ""
	return r
}

func diskDeleted(claim string) risk.Risk {
	return risk.New(risk.DiskDeleted, "PersistentVolumeClaim "+claim+" is being deleted, so its data is lost when the VM stops or restarts.",
		"To keep the data, first set the reclaim policy of its PersistentVolume to Retain.")
}

// ephemeralGuestDisks names the disks of the running guest that a new VMI does not keep, or returns "".
func ephemeralGuestDisks(m *model.Machine) string {
	if !m.HasRunningGuest() {
		return ""
	}
	var names []string
	for i := range m.VMI.Hardware.Disks {
		if d := &m.VMI.Hardware.Disks[i]; d.IsEphemeral() {
			names = append(names, describeDisk(d))
		}
	}
	return strings.Join(names, " and ")
}

func describeDisk(d *model.Disk) string { return "disk " + d.Name + " (" + d.VolumeKind + ")" }

func memberRisks(m *model.Machine, in Input) []risk.Risk {
	if m.ControlPlane() != "" && in.isOutOfDate() {
		return []risk.Risk{quorumLoss(unknownQuorumWarning)}
	}
	return append(quorumRisks(m, m.Quorum), protectionRisks(m, m.Quorum)...)
}

// imageRisks are about an installation that would begin now.
func imageRisks(m *model.Machine, in Input) []risk.Risk {
	m = m.WithDiskHistory(in.Claims) // as the boot itself is planned
	list := slices.Concat(discardedInstallation(m), otherBootDevice(m, m.Override().WithoutOverride()), probedInstaller(m),
		changingMACAddresses(m), blockedMigration(m, in.ImageAccess))
	if m.FirmwareSource().LosesBootEntries() {
		list = append(list, bootEntriesLost)
	}
	if m.WillHaveVolatileTPM() {
		list = append(list, tpmStateLost)
	}
	switch caps := in.Capabilities; {
	case caps == nil:
	case m.RebootRepeatsInstaller(*caps):
		list = append(list, installerRepeats(m, caps))
	case !m.RebootReplacesInstaller(*caps): // the disk goes first
		list = append(list, skippedInstaller(m)...)
	}
	return list
}
