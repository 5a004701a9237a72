package checker

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// imageUse is what a guest does with an image. Each value includes the previous one.
type imageUse uint8

const (
	imageUnused imageUse = iota
	imageAttached
	imageBooted
)

// useOf returns what the running guest does with the medium, which may be nil.
func (w *world) useOf(medium *model.Medium) imageUse {
	switch {
	case !medium.IsInserted(), !w.vmi.template.hardware.UsesVolume(volumeName(w.vm.vm, medium)):
		return imageUnused
	case w.vmi.booted == redfish.BootCd:
		return imageBooted
	default:
		return imageAttached
	}
}

// expectImage is called when a start or a restart has been accepted. Its guest gets the image that is inserted by then,
// even if that is still being imported.
func (w *world) expectImage(j *job) {
	m := w.replicas[1].Machine
	replacesGuest := j.action.power == wishRestart && len(j.plan.Calls) > 0
	startsGuest := replacesGuest || j.planned.WillBeOff()
	keepsCD := m.Medium(redfish.MediaCd).IsInserted() && !m.BootAction().IsRunning()
	mayBeDetached := m.VM.Template.EFI && w.installation != installationOpen && !m.Override().BootsVirtualCD()
	if !startsGuest || !keepsCD || mayBeDetached {
		return
	}
	w.image = imageAttached
	if m.Override().BootsVirtualCD() {
		w.image = imageBooted
	}
	if precedesResponse := w.vmi.isRunning() && w.vmi.uid() != j.firstVMI; precedesResponse {
		w.observeImage()
	}
}

// observeBootAction checks that a BootImage succeeds only with a boot of its image, whatever has happened meanwhile.
func (w *world) observeBootAction(before *cluster) {
	if w.vm.annotations.BootAction == before.vm.annotations.BootAction {
		return
	}
	action := w.vm.machine().BootAction()
	w.observeBootActionDisk(before.vm.machine().BootAction(), action)
	if action.Is(model.ActionDone) && !w.hasActionBooted {
		w.broken = imageBoots
	}
	if !action.IsApplied() {
		w.hasActionBooted = false
	}
}

// observeReboot is called when a guest has rebooted within its VMI.
func (w *world) observeReboot() {
	w.observeBoot()
	w.allowReplacement()
}

// allowReplacement lets the server replace a VMI that has just booted an installer.
func (w *world) allowReplacement() {
	if w.isInstallerNew && !w.mustBeOff {
		w.allowAnotherStart()
		w.mayFail = true
		w.restoresGuest = false // that start has a task of its own, which an import can fail
	}
}

func (w *world) observeBoot() {
	if w.followsInstallation && w.vmi.booted == redfish.BootCd {
		w.broken = imageIsGone
	}
	w.isInstallerNew = w.vmi.booted != redfish.BootHdd
	w.wasExcused = w.isInstallerNew && w.isRepeatExcused()
	w.observeImage()
}

// observeImage is called for a guest that has booted.
func (w *world) observeImage() {
	m := w.vm.machine()
	if w.useOf(m.Medium(redfish.MediaCd)) >= w.image {
		w.image = imageUnused
	}
	if action := m.BootAction(); action.IsRunning() && w.useOf(action.Medium) == imageBooted {
		w.hasActionBooted = true
	}
}

// observeInstallation is called when the server has left a new installer running.
func (w *world) observeInstallation() {
	if w.vmi.hasFallenThrough() { // that is no one-time boot
		w.observeFallThrough()
		return
	}
	if w.installs == 0 && !w.wasExcused && !w.isRepeatExcused() {
		w.broken = installerRunsOnce
		w.tell("the installer overwrites the disk")
	}
	w.installs = max(w.installs-1, 0)
}

// isRepeatExcused reports whether the server can do no more than warn of a repeated installer, and does. It asks what the
// platform offers, not what the server has made use of.
func (w *world) isRepeatExcused() bool {
	return !w.setup.caps.RebootPolicy && !w.setup.hasLog() && w.warns()
}

// warns reports whether the System has a warning on every replica.
func (w *world) warns() bool {
	return !slices.ContainsFunc(w.replicas[:], func(r replica) bool {
		system := render.System(r.Machine, render.Input{Now: w.now, Capabilities: &w.setup.caps, PVCSize: func(model.Key) int64 { return 0 }})
		return !slices.ContainsFunc(system.Status.Conditions, func(c redfish.Condition) bool { return c.Severity == redfish.HealthWarning })
	})
}
