package render

import (
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// What can keep an installation from ending on its disk. Each is a risk before the boot of an image, and a condition with
// the same text from then on.

var bootEntriesLost = risk.New(risk.BootEntriesLost,
	"The EFI boot entries that an installer creates are lost with the VMI, so the disk boots only if it has the fallback loader in EFI/BOOT.",
	"Set efi.persistent in the VirtualMachine.")

var tpmStateLost = risk.New(risk.BootEntriesLost,
	"The TPM's state is lost with the VMI, so a system that seals its disk key there cannot unlock the disk later.",
	"Set tpm.persistent in the VirtualMachine.")

func probedInstaller(m *model.Machine) []risk.Risk {
	if !m.VM.OptionalFields().ProbesLiveness {
		return nil
	}
	r := risk.New(risk.InstallerInterrupted, "The VM's livenessProbe ends an installer that does not answer it, which may leave the disk half written.",
		"Remove the probe from the VirtualMachine before the installation.")
	r.Actions = []risk.Action{risk.BootImage}
	return []risk.Risk{r}
}

// installerRepeats has the causes in its message, because clients replace the resolution with their own.
func installerRepeats(m *model.Machine, known *model.Capabilities) risk.Risk {
	const message = "The installer runs again at every reboot from inside the guest, until the VM is restarted from outside, because neither rebootPolicy nor the serial console log can be used."
	r := risk.New(risk.InstallerRepeats, withLogObstacles(message, &m.VM.Template, known),
		"If the disk is not bootable, annotate the VM with "+markers.BootDiskFirst+"=true.")
	if m.InstallationDisk() == nil { // there is nothing to overwrite
		r.Consent = ""
	}
	return r
}

// withLogObstacles blames no setting before the capabilities have been detected.
func withLogObstacles(message string, h *model.Hardware, known *model.Capabilities) string {
	if known == nil {
		return message
	}
	return strings.Join(append([]string{message}, h.LogObstacles(*known)...), " ")
}

func discardedInstallation(m *model.Machine) []risk.Risk {
	if d := m.InstallationDisk(); d != nil && d.IsEphemeral() {
		return []risk.Risk{risk.New(risk.InstallationDiscarded, "An installation on "+describeDisk(d)+" is lost when the VM stops.", "Give the VM a PVC to install to.")}
	}
	return nil
}

func changingMACAddresses(m *model.Machine) (list []risk.Risk) {
	for _, name := range m.InterfacesWithoutMAC() {
		message := "Every new VMI may change the MAC address of interface " + name + ", so an installed system may lose its network."
		list = append(list, risk.New(risk.MACAddressChanges, message, "Give the interface a macAddress in the VirtualMachine."))
	}
	return list
}

// otherBootDevice warns unless the VM boots the disk of the installation under the boot state that follows the installer.
func otherBootDevice(m *model.Machine, after *model.BootState) []risk.Risk {
	next := m.NextBootWithImage(after).Devices[0]
	disk := m.InstallationDisk()
	message := "After the installer, the VM boots from " + describeDevice(next)
	var resolution string
	switch {
	case disk == nil:
		message += ", because it has no disk."
		resolution = "To install a system, add a disk to the VirtualMachine."
	case next.Name == disk.Name && next.Kind == redfish.BootHdd:
		return nil
	case next.VirtualCD && after.CDPosition != nil:
		message += " and not from disk " + disk.Name + "."
		resolution = "Put that disk first in Boot.BootOrder, or eject the image when the installer has finished."
	default:
		message += " and not from disk " + disk.Name + "."
		resolution = "Give that disk the lowest bootOrder in the VirtualMachine."
	}
	return []risk.Risk{risk.New(risk.BootsOtherDevice, message, resolution)}
}

// skippedInstaller is for a one-time boot whose target goes behind the disk.
func skippedInstaller(m *model.Machine) []risk.Risk {
	disk := m.MaybeBootableDisk()
	if disk == "" {
		return nil
	}
	message := "Disk " + disk + " comes first in this boot, and is not known to be blank. If it has a system, that starts instead of the installer."
	resolution := "If that happens, repeat the boot: a VM that has been started before tries the installer first."
	if m.VM.DiskFirst {
		resolution = "To install over that system, remove the VM's annotation " + markers.BootDiskFirst + "."
	}
	return []risk.Risk{risk.New(risk.BootsOtherDevice, message, resolution)}
}

func describeDevices(devices model.BootDevices) (list []string) {
	for _, d := range devices {
		list = append(list, describeDevice(d))
	}
	return list
}

func describeDevice(d *model.BootDevice) string {
	switch {
	case d.VirtualCD:
		return "the virtual CD"
	case d.Kind == redfish.BootCd:
		return "CD-ROM " + d.Name
	case d.Kind == redfish.BootPxe:
		return "interface " + d.Name + " (PXE)"
	default:
		return "disk " + d.Name
	}
}

// imageBoot is zero where nothing will tell what the firmware does.
func imageBoot(m *model.Machine, caps *model.Capabilities) risk.ImageBoot {
	installation := m.Installation()
	if installation.Target != model.InstallerImage {
		return risk.ImageBoot{}
	}
	hasBootedDiskInstead := installation.IsImageBehindDisk && installation.Phase.IsLeftOut()
	switch {
	case installation.Image() == record.ImagePassedOver:
		return risk.ImageBoot{State: risk.ImagePassedOver, Message: passedOverMessage(m)}
	case installation.Image() == record.ImageStarted:
		return risk.ImageBoot{State: risk.ImageStarted}
	case caps != nil && m.CanReadLog(*caps) && !hasBootedDiskInstead:
		return risk.ImageBoot{State: risk.ImagePending}
	default:
		return risk.ImageBoot{}
	}
}

// hasInstallationEnded is false during a KubeVirt.BootImage, so that a client does not take the end of the previous
// installation for that of the one it has asked for.
func hasInstallationEnded(m *model.Machine) bool {
	installation := m.Installation()
	hasRun := installation.Image() != record.ImagePassedOver
	return installation.HasEnded && hasRun && !m.BootAction().IsRunning()
}

func passedOverMessage(m *model.Machine) string {
	reason := m.InstallerBoot().Reason
	return `The firmware did not boot the image, and reported "` + reason + `". ` + passedOverRemedy(m, reason)
}

func passedOverRemedy(m *model.Machine, reason string) string {
	isUnsigned := strings.Contains(reason, "Access Denied") || strings.Contains(reason, "Security Violation")
	switch {
	case isUnsigned && m.FixedSecureBoot() != nil:
		return "Use an image that is signed for Secure Boot. " + m.SecureBootRemedy()
	case isUnsigned:
		return "Use an image that is signed for Secure Boot, or set efi.secureBoot to false in the VirtualMachine."
	case strings.Contains(reason, "Time out"):
		return "If the image waits for a key, as Windows does, open the screen before you boot it again, and press one."
	case m.VMI.Hardware.EFI:
		return "Use an image that boots with UEFI on the VM's architecture."
	default:
		return "Use an image that boots with BIOS."
	}
}
