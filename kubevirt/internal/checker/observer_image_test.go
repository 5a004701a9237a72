package checker

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// imageObserver knows whether an image is still wanted.
type imageObserver struct {
	// observedImage is the sequence number of the last image whose installation has begun, or 0.
	observedImage int
	// isFromBootImage is false if that image came from InsertMedia.
	isFromBootImage bool
	installation    installationState
	// hasJustBegun is true from the begin of an installation until the server is idle.
	hasJustBegun bool
	// isBeginUnseen is true while only a VMI shows that the installation has begun on a blank or an exchanged disk.
	isBeginUnseen bool
	// followsInstallation is true if the last VMI was created after the installation, and without an override for the CD.
	followsInstallation bool
	// ejectedImage is the sequence number of the last image whose BootImage was pending at an eject, or 0.
	ejectedImage int
	// keepsGuest is true from such an eject until the next action.
	keepsGuest bool
	// awaitsOff is true while a client that has selected the disk waits for its installer to power off.
	awaitsOff bool
}

// installationState is how far the installer of observedImage has come.
type installationState uint8

const (
	// installationInDoubt may have ended where the server could not see that.
	installationInDoubt installationState = iota
	installationOpen
	// installationEnding has ended, and the server has yet to react. KubeVirt may create a VMI meanwhile.
	installationEnding
	installationOver
)

func (p *platform) hasLog() bool { return p.caps.ConsoleLog && p.caps.ReadLogs }

// observeImageBoot is called for the first boot of a VMI.
func (w *world) observeImageBoot() {
	m := w.vm.machine()
	cd := m.Medium(redfish.MediaCd)
	isSelected := w.useOf(cd) == imageBooted && (!w.vmi.hasFallenThrough() || m.Boot.BootsVirtualCD() && m.Boot.AfterDisk)
	canBootImage := w.useOf(cd) != imageUnused && triesImage(w.vmi.template)
	isOnBlankDisk := canBootImage && !w.holdsData(w.vmi.template)
	w.isDiskNew = w.isDiskNew && diskOf(w.vmi.template) != firstDisk
	switch {
	case isSelected && (w.hasActionBooted || m.Boot.BootsVirtualCD()):
		w.beginInstallation(cd)
		w.isBeginUnseen = w.installationDisk == otherDisk
	case isOnBlankDisk:
		w.beginInstallation(cd)
		w.isBeginUnseen = true
	case w.vmi.hasFallenThrough() && w.installation != installationOpen:
		w.allowReplacement() // KubeVirt may have created the VMI before the image left the boot order
	case w.vmi.booted == redfish.BootHdd:
		w.endInstallation(w.setup.hasLog() && !w.vmi.deleted && !w.mustDeleteVMI() && w.request == nil)
	}
	// Nothing will show the end of this VMI's installer, so no later VMI gets the image.
	isUnwatched := !w.setup.hasLog() && w.vmi.template.hardware.RebootPolicy != model.RebootPolicyTerminate
	if w.installation == installationOpen && canBootImage && isUnwatched {
		w.installation = installationEnding
	}
}

func (w *world) beginInstallation(cd *model.Medium) {
	isSameImage := int(cd.Insertion) == w.observedImage
	w.isFromBootImage = w.hasActionBooted || isSameImage && w.isFromBootImage
	w.observedImage = int(cd.Insertion)
	w.installationDisk = diskOf(w.vmi.template)
	w.installation = installationOpen
	isRepeat := isSameImage && w.hasJustBegun // the server may still act on the end of the previous VMI
	if isRepeat || w.installationDisk != diskOf(w.vm.spec) {
		w.installation = installationInDoubt
	}
	w.hasJustBegun = true
}

// observeFallThrough is called when the server has left a guest running that has booted the image behind its disk.
func (w *world) observeFallThrough() {
	m := w.vm.machine()
	cd := m.Medium(redfish.MediaCd)
	hasEnded := w.installation == installationEnding || w.installation == installationOver
	isSpent := hasEnded && cd.IsInserted() && int(cd.Insertion) == w.observedImage
	if !w.setup.hasLog() || m.Boot.BootsVirtualCD() {
		return
	}
	if isSpent {
		w.broken = imageLeaves
	}
	if cd.IsInserted() && !w.mayFallThrough(w.vmi.template) {
		w.broken = imageIsWanted
	}
}

// observeGuestExit is called when the guest reboots or powers off by itself. A worker in a discovery ISO does that too, so
// where the log will show a boot from disk, it does not end the installation from an inserted image.
func (w *world) observeGuestExit(isVisible bool) {
	hasLoggedImage := w.setup.hasLog() && !w.isInstallerNew && w.vmi.booted == redfish.BootCd
	if w.isFromBootImage || !hasLoggedImage {
		w.endInstallation(isVisible)
	}
}

func (w *world) endInstallation(isVisible bool) {
	if w.installation != installationOpen {
		return
	}
	w.installation = installationInDoubt
	if isVisible && !w.isInstallerNew {
		w.installation = installationEnding
	}
}

// loseEvidence is called for anything that can take away the VMI, its log or the server's memory of them.
func (o *imageObserver) loseEvidence() {
	if o.installation == installationEnding || o.isBeginUnseen {
		o.installation = installationInDoubt
	}
}

// observeInterference is called before each action.
func (o *imageObserver) observeInterference(a *action) {
	o.loseEvidence()
	o.keepsGuest = false
	o.awaitsOff = o.awaitsOff && a.endsDeployment
}

// observeImageResponse is called when a request has succeeded.
func (w *world) observeImageResponse(j *job) {
	m := j.planned.Machine
	mayBeRestarted := j.isOverlapped || w.isInstallerNew || m.PendingStart.IsWaiting() || m.BootAction().IsApplied()
	hasSteadyGuest := j.wasRunning && !mayBeRestarted
	if j.action.ejects && m.BootAction().IsRunning() {
		w.ejectedImage = int(m.BootAction().Medium.Insertion)
		w.keepsGuest = hasSteadyGuest
	}
	runsInstaller := hasSteadyGuest && w.vmi.booted != redfish.BootHdd
	if j.action.selectsDisk && runsInstaller {
		w.awaitsOff = m.VM.RunStrategy == model.Always && !m.BootAction().IsRunning()
	}
}

// checkImages is called after any change of the cluster, and when the server is idle.
func (w *world) checkImages() {
	if w.keepsGuest && w.mustDeleteVMI() {
		w.broken = ejectCancels
	}
	if w.isBeginUnseen && !w.vmi.isActive() {
		w.installation = installationInDoubt
	}
	media := w.vm.records.Media
	if media == nil || !media.CD.Is(model.MediaReady) {
		return
	}
	if int(media.CD.Insertion) == w.ejectedImage {
		w.broken = ejectCancels
	}
	if int(media.CD.Insertion) != w.observedImage {
		return
	}
	isTried := triesImage(w.vm.spec)
	if w.installation == installationOpen && !isTried {
		w.broken = imageStays
	}
	if w.installation == installationOver && isTried && !w.vm.records.Boot.BootsVirtualCD() {
		w.broken = imageLeaves
	}
}
