package model

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Installation says how far the installation from the virtual CD is, and what the active VMI has to do with an installer.
// It includes what has happened since the VM's annotations were written. It is computed on demand, because a copy in each
// cached machine would take too much memory.
type Installation struct {
	// Phase is that of CD. It is [record.ImageUntracked] if the drive is empty, or if a client has enabled it.
	Phase record.InstallationPhase
	// CD is the medium of the virtual CD as it should be stored. It is the stored one, possibly nil, if that is up to date.
	CD *Medium
	// Record is [Machine.InstallerBoot].
	Record record.Installation
	// Target is what the active VMI was started to boot. Unless that is NoInstaller, Record is about this VMI.
	Target InstallerTarget
	// IsImageBehindDisk is true if the active VMI falls through to an image that must not run again after its
	// installation. A VMI keeps its boot order for life, so this can outlast the installation.
	IsImageBehindDisk bool
	// FindableImages are the devices whose images the UEFI of the active VMI would start unasked, if nothing else boots.
	FindableImages []redfish.MediaID
	// HasEnded is true if no VMI starts the image any more, unless a client selects it.
	HasEnded bool
	// SurvivesReboot is true if a reboot that the log shows does not end the installation.
	SurvivesReboot bool
}

// InstallerTarget is what a VMI was started to boot, with a one-time boot or to continue an installation.
type InstallerTarget uint8

const (
	// NoInstaller is an ordinary VMI, or none.
	NoInstaller InstallerTarget = iota
	// InstallerImage is the image in the virtual CD, if that is the first CD that the firmware tries. The log does not say
	// which drive is which.
	InstallerImage
	// InstallerOther is the network, another drive, or an image that has been ejected since.
	InstallerOther
)

// RetryWindow is how long a guest that the firmware has booted instead of an image counts as part of that attempt.
const RetryWindow = time.Hour

// Installation returns the zero value if the VM does not exist. m may be nil.
func (m *Machine) Installation() Installation {
	if !m.HasVM() {
		return Installation{}
	}
	cd := m.currentCD()
	i := Installation{Phase: cd.orderPhase(), CD: cd, SurvivesReboot: cd != nil && m.survivesReboot(cd.BootPermit)}
	i.Record = m.installerBoot(cd)
	i.Target = m.installerTarget(i.Record)
	if i.Phase.IsRestricted() && m.IsActive() && !m.Override().SelectsVirtualCD() {
		i.IsImageBehindDisk = m.VMI.Hardware.fallsThroughTo(cdDrive(cd), m.canDetach(cd))
	}
	i.FindableImages = m.findableImages(cd)
	hasLostLastVMI := i.Phase == record.InstallationUnwatched && (!m.HasRunningGuest() || !m.canVMIBoot(cd))
	i.HasEnded = i.Phase == record.InstallationFinished || hasLostLastVMI
	return i
}

// Image returns what the firmware of the active VMI has done with the image, which may have been ejected since.
func (i Installation) Image() record.ImageBoot {
	if i.Target == NoInstaller {
		return ""
	}
	return i.Record.Image
}

// MayRunInstaller reports whether the active VMI may still be running its installer.
func (i Installation) MayRunInstaller(now time.Time) bool {
	return i.Target != NoInstaller && i.Record.MayRunInstaller(i.Record.VMI, now)
}

// MustNotBootImage reports whether the active VMI can reach an image that nobody has asked for. The service
// follows the log of such a VMI, and replaces it if the firmware starts the image.
func (i Installation) MustNotBootImage() bool {
	return i.Phase.IsLeftOut() && i.IsImageBehindDisk || len(i.FindableImages) > 0
}

func (m *Machine) installerTarget(r record.Installation) InstallerTarget {
	if !m.IsActive() || !r.Describes(m.VMI.UID) {
		return NoInstaller
	}
	h := &m.VMI.Hardware
	hasImage := h.Drive(redfish.MediaCd).volume() != "" || m.IsImageDetached()
	if hasImage && h.firmwareSequence().OneTimeTarget().Name == VirtualCD.ID {
		return InstallerImage
	}
	return InstallerOther
}

// SelectsVirtualCD reports whether a client has asked for whatever the virtual CD holds, with the override or by moving the
// drive in the persistent order.
func (b *BootState) SelectsVirtualCD() bool { return b.BootsVirtualCD() || b.CDPosition != nil }

// fallsThroughTo requires the drive to be the first CD, because the log does not say which drive is which. A VMI that KubeVirt has
// created just before the image was detached may have booted it, although its drive is empty by now.
func (h *Hardware) fallsThroughTo(drive string, isDetached bool) bool {
	sequence := h.firmwareSequence()
	i := slices.IndexFunc(sequence, func(d bootorder.Device) bool {
		return d.Kind == bootorder.CD && (d.CanBoot() || isDetached && d.Name == drive)
	})
	return i > 0 && sequence[i].Name == drive
}
