package plan

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/bootlog"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// BootHistory returns the history with which a replica starts to read the log of the installer's VMI. After a live
// migration or a log rotation, only the record has the earlier boots.
func BootHistory(m *model.Machine) bootlog.History {
	installation := m.Installation()
	last := installation.Record.LastBoot()
	if installation.Target == model.NoInstaller || last.IsZero() {
		return bootlog.History{}
	}
	return bootlog.Resume(last, !installation.Record.Repeated.IsZero())
}

// RecordBoot returns the patch that stores what a boot in the log of the installer's VMI shows. It is empty if that is
// nothing new.
//
// restart is true if the boot repeats an installer that must run only once. The caller restarts the VM only together with
// its patch or after it, so that one replica does, and only if the boot has just begun.
func RecordBoot(m *model.Machine, boot bootlog.Boot) (patch Patch, restart bool) {
	installation := m.Installation()
	known := installation.Record
	if !m.ShouldFollowLog() || boot.Source == "" || known.Version > record.InstallationVersion {
		return Patch{}, false
	}
	bootsOneTimeImage := boot.Source == redfish.BootCd && installation.IsImageBehindDisk
	if installation.Target == model.NoInstaller {
		// That is all that matters about any other VMI. KubeVirt may have created it before the image was detached.
		releasesImage := boot.Source == redfish.BootHdd && m.AwaitsDetachment()
		if !bootsOneTimeImage && !releasesImage {
			return Patch{}, false
		}
		known = m.ContinuedInstallation()
	}
	next := withBoot(known, boot)
	if next == known {
		return Patch{}, false
	}
	patch.SetAnnotation(m, record.InstallationAnnotation, next.String())
	if bootsOneTimeImage || installation.Target == model.NoInstaller {
		patch.storeCD(m, installation.CD) // the replaced record may have been the evidence that the image is spent
	}
	if bootsOneTimeImage {
		return patch, isSpentImageBoot(installation, known, boot)
	}
	return patch, followsInstaller(boot) && m.MustRestartAtReboot()
}

// isSpentImageBoot reports whether the firmware has fallen through to an image whose installation has ended, or ends with this
// boot. known is the VMI's record before the boot.
func isSpentImageBoot(installation model.Installation, known record.Installation, boot bootlog.Boot) bool {
	endsInstallation := followsInstaller(boot) && !installation.SurvivesReboot
	// A one-time boot can have a blank disk first. It runs on its VMI's disks, even if the VM has others by now.
	isSelectedBoot := installation.Target == model.InstallerImage && !known.Continued && !known.HasShownBoot()
	return endsInstallation || installation.Phase.IsLeftOut() && !isSelectedBoot
}

// EjectFoundImages returns the patch for a VMI whose firmware has been silent since a boot entry failed. It is empty unless the
// firmware must be searching all drives, and that would start an image that must not. No boot order keeps the next VMI from doing
// the same, so the image must go. The caller sends the patch only together with a restart, and only if the search has just begun.
func EjectFoundImages(m *model.Machine, failure bootlog.Failure, now time.Time) Patch {
	devices := m.Installation().FindableImages
	if len(devices) == 0 || !m.ShouldFollowLog() || m.VMI.Hardware.MayTryNetworkAfter(failure.Source, failure.IsLastProtocol) {
		return Patch{}
	}
	after, caps := m, m.CapabilitiesInUse()
	for _, device := range devices {
		after = after.WithMedium(device, m.EjectedMedium(device, now))
	}
	patch := Template(m, nil, after.DesiredDrives(caps), caps)
	for _, device := range devices {
		patch.SetAnnotation(m, model.MediaAnnotations[device], after.Medium(device).String())
	}
	return patch
}

// withBoot returns the record with what the boot adds to it.
func withBoot(known record.Installation, boot bootlog.Boot) record.Installation {
	if !boot.At.After(known.LastBoot()) {
		return known
	}
	next := known
	next.Disk = boot.Source == redfish.BootHdd
	next.Rebooted = known.Rebooted || followsInstaller(boot)
	hasTriedInstaller := boot.IsInstaller() || boot.AfterAttempt
	switch {
	case boot.IsInstaller() && boot.AfterAttempt:
		next.Repeated = boot.At
	case hasTriedInstaller && known.LastBoot().IsZero():
		next.Booted = boot.At
	}
	return next
}

// followsInstaller reports whether an installer that has run is being started again. A second boot may follow a boot loader's
// reset. A third is a loop, however short the others were.
func followsInstaller(boot bootlog.Boot) bool {
	hasRunInstaller := boot.AfterInstaller || boot.AfterRepeat
	return boot.IsInstaller() && boot.AfterAttempt && hasRunInstaller
}

// RecordImage returns the patch that stores what the firmware has done with the image in the virtual CD. It is empty if that
// is nothing new.
func RecordImage(m *model.Machine, image bootlog.Image) (patch Patch) {
	installation := m.Installation()
	if !m.ShouldFollowLog() || installation.Target == model.NoInstaller {
		return Patch{}
	}
	known := installation.Record
	next := known
	switch {
	case installation.Target != model.InstallerImage, known.Image == record.ImageStarted:
	case image.IsStarted():
		next.Image, next.Reason = record.ImageStarted, ""
	case image.Failure != "":
		next.Image, next.Reason = record.ImagePassedOver, image.Failure
		if m.BootedBlankDisks() {
			next.BlankAt = m.VM.ObservedGeneration
		}
	}
	if image.IsStarted() || image.HasBootedOther() {
		next.BlankAt = 0
	}
	if next != known {
		patch.SetAnnotation(m, record.InstallationAnnotation, next.String())
	}
	return patch
}
