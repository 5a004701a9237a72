package model

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// The service follows the serial console log of every one-time boot, and records what the firmware starts. Without
// rebootPolicy, a VMI keeps its boot order across the guest's reboots, so the service also replaces the VMI when the
// firmware starts the installer again.

// consoleLog is what a spec says about the log of its serial console.
type consoleLog uint8

const (
	consoleLogDefault consoleLog = iota // the KubeVirt object decides
	consoleLogOn
	consoleLogOff
)

// isConsoleReadable reports whether the service can read what a guest with this spec writes to its serial console.
func (h *Hardware) isConsoleReadable(caps Capabilities) bool {
	isLogged := h.consoleLog == consoleLogOn || h.consoleLog == consoleLogDefault && caps.ConsoleLog
	return isLogged && caps.ReadLogs
}

// LogObstacles returns a sentence for each setting that keeps the service from reading the boots of a guest with this
// spec. The service changes none of them, because the log may hold secrets.
func (h *Hardware) LogObstacles(caps Capabilities) (sentences []string) {
	if h.Architecture == architectureS390X { // no setting would help
		return nil
	}
	if h.consoleLog == consoleLogOff {
		sentences = append(sentences, "The VM turns the serial console log off with logSerialConsole or autoattachSerialConsole.")
	}
	if h.consoleLog == consoleLogDefault && !caps.ConsoleLog {
		sentences = append(sentences, "The cluster turns the serial console log off with disableSerialConsoleLog (in the KubeVirt object, or HyperConverged on OpenShift); "+
			"to turn it on for this VM, set spec.template.spec.domain.devices.logSerialConsole to true.")
	}
	if !h.AnnouncesBoots() && h.Present.UseSerial {
		sentences = append(sentences, "The VM sets bios.useSerial to false.")
	}
	if !caps.ReadLogs {
		sentences = append(sentences, "The service has no RBAC permission to list pods and get pods/log.")
	}
	return sentences
}

// AnnouncesBoots reports whether the firmware writes to the serial console.
func (h *Hardware) AnnouncesBoots() bool { return h.EFI || h.BIOSSerial }

// CanLogBoots reports whether the log would show the boots of the next VMI, if need be with bios.useSerial.
func (m *Machine) CanLogBoots(caps Capabilities) bool {
	template, firmware := &m.VM.Template, m.FirmwareSource()
	switch {
	case !template.isConsoleReadable(caps), template.Architecture == architectureS390X:
		return false
	case firmware.AnnouncesBoots():
		return true
	case firmware.Present.UseSerial: // the user has turned it off
		return false
	default: // an unknown preference may select UEFI, which a bootloader in the template would override
		return template.Present.bootloader || m.VM.Preference == "" || firmware != template
	}
}

// NeedsBootLog reports whether the service would follow the log of a VMI that consumes the override.
func (b *BootState) NeedsBootLog() bool { return b.IsArmed() && b.BootsInstallerOnce() }

// ShouldFollowLog reports whether the active VMI has a log that can still tell anything of use. Another replica's record
// can arrive before the watch shows that the VMI runs.
func (m *Machine) ShouldFollowLog() bool {
	if !m.hasBootLog() {
		return false
	}
	isEnding := m.IsStopping() || !m.VM.Deleted.IsZero()
	return m.VMI.HasRun() && !isEnding
}

func (m *Machine) hasBootLog() bool {
	i := m.Installation()
	mayBootInstaller := i.Target != NoInstaller || i.MustNotBootImage()
	if !mayBootInstaller || !m.LegacySince.IsZero() { // the legacy implementation may still manage the VM
		return false
	}
	if h := &m.VMI.Hardware; h.consoleLog == consoleLogOff || !h.AnnouncesBoots() {
		return false
	}
	if i.MustNotBootImage() || !i.Record.Disk || m.watchesReboots() {
		return true
	}
	// The disk's boot can be recorded just before what it means for the image.
	awaitsImage := i.Record.Image == "" && i.Target == InstallerImage && m.VMI.Hardware.TriesInstallerFirst()
	return awaitsImage || i.Record.BlankAt > 0
}

// watchesReboots reports whether only the log can tell of the installer's reboot.
func (m *Machine) watchesReboots() bool {
	h := &m.VMI.Hardware
	// Once a disk that comes first has booted, every reboot does the same.
	return h.RebootPolicy != RebootPolicyTerminate && (h.TriesInstallerFirst() || !m.InstallerBoot().Disk)
}

// CanReadLog reports whether the service reads the log of the installer's VMI.
func (m *Machine) CanReadLog(caps Capabilities) bool {
	return m.hasBootLog() && m.VMI.Hardware.isConsoleReadable(caps) && m.UnreadableLog != m.VMI.UID
}

// IsLogFollowed reports whether the service reads that log for the installer's reboot.
func (m *Machine) IsLogFollowed(caps Capabilities) bool {
	return m.CanReadLog(caps) && m.watchesReboots()
}

// TriesInstallerFirst reports whether the firmware tries a CD or the network before any disk. An empty drive counts,
// because it can get a disc before the guest reboots.
func (h *Hardware) TriesInstallerFirst() bool {
	order := h.BootSequence()
	return len(order) > 0 && order[0].Source != redfish.BootHdd
}

// MustRestartAtReboot reports whether the active VMI would boot its installer again although a physical server would
// not. A new one-time override needs a new VMI too, since only that consumes it.
func (m *Machine) MustRestartAtReboot() bool {
	if !m.watchesReboots() || !m.VMI.Hardware.TriesInstallerFirst() {
		return false
	}
	next := m.BootDevices().sequence(m.Override())
	return len(next) == 0 || next[0].option() != m.VMI.Hardware.BootSequence()[0] || m.Override().Enabled == redfish.BootOnce
}

// RebootRepeatsInstaller reports whether a one-time boot from the CD, if set now, would outlast the guest's reboot.
func (m *Machine) RebootRepeatsInstaller(caps Capabilities) bool {
	efi, _ := m.Firmware()
	return !m.WantsTerminate(OnceFromCD, caps) && !m.CanLogBoots(caps) && !m.ShouldBootAfterDisk(OnceFromCD, caps, efi)
}

// RebootReplacesInstaller reports whether the guest's reboot would replace the VMI of such a boot.
func (m *Machine) RebootReplacesInstaller(caps Capabilities) bool {
	efi, _ := m.Firmware()
	return !m.RebootRepeatsInstaller(caps) && !m.ShouldBootAfterDisk(OnceFromCD, caps, efi)
}

// LosesBootEntries reports whether the boot entries that a guest creates end with its VMI.
func (h *Hardware) LosesBootEntries() bool { return h.EFI && !h.Present.Persistent }

// HasBootloader reports whether the spec selects BIOS or UEFI itself.
func (h *Hardware) HasBootloader() bool { return h.Present.bootloader }

// MayTryNetworkAfter reports whether OVMF may go on to a network boot when an entry of that source has failed. It tries
// several entries for an interface, one for each protocol.
func (h *Hardware) MayTryNetworkAfter(failed redfish.BootSource, wasLastProtocol bool) bool {
	remaining := h.firmwareSequence()
	// The log does not say which device of that kind has failed, so it may have been the first.
	if i := slices.IndexFunc(remaining, func(d bootorder.Device) bool { return d.Kind == bootorder.Kind(failed) }); i >= 0 {
		remaining = remaining[i:]
		if wasLastProtocol {
			remaining = remaining[1:]
		}
	}
	return slices.ContainsFunc(remaining, func(d bootorder.Device) bool { return d.Kind == bootorder.Network })
}
