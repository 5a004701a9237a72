package checker

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// dataObserver knows which disks hold data, and for which of them an image is wanted.
type dataObserver struct {
	// isDiskNew is true until a guest has run on the VM's first disk.
	isDiskNew bool
	// installationDisk is the PVC on which the installation from the observed image has begun.
	installationDisk string
	// requestDisk is the PVC that the VM had when the BootImage that is running was requested.
	requestDisk string
}

// diskOf returns the PVC of the VM's one disk.
func diskOf(s *spec) string { return s.hardware.Disk("root").PVC }

func (w *world) holdsData(s *spec) bool { return diskOf(s) != firstDisk || !w.isDiskNew }

func triesImage(s *spec) bool { return slices.Contains(s.hardware.BootSequence(), model.VirtualCD) }

// mayFallThrough reports whether the image in the CD may start behind the disk of that spec, without an override.
func (w *world) mayFallThrough(s *spec) bool {
	cd := w.vm.machine().Medium(redfish.MediaCd)
	isWanted := cd.IsInserted() && int(cd.Insertion) == w.observedImage && diskOf(s) == w.installationDisk
	return isWanted || !w.holdsData(s)
}

// checkNextBoot is called when the server is idle. Nothing would stop a VMI that KubeVirt creates now.
func (w *world) checkNextBoot() {
	m := w.vm.machine()
	canStart := m.Medium(redfish.MediaCd).Is(model.MediaReady) && triesImage(w.vm.spec)
	if canStart && !m.Boot.BootsVirtualCD() && !w.mayFallThrough(w.vm.spec) {
		w.broken = imageIsWanted
	}
}

// observeBootActionDisk is called when the record of a BootImage has changed.
func (w *world) observeBootActionDisk(old, action *model.BootAction) {
	isNew := action.Is(model.ActionImporting) && (old == nil || old.ID != action.ID)
	if isNew {
		w.requestDisk = diskOf(w.vm.spec)
	}
	hasChangedVM := action.IsApplied() && old.Is(model.ActionImporting)
	if hasChangedVM && diskOf(w.vm.spec) != w.requestDisk {
		w.broken = imageIsWanted
	}
	if hasChangedVM && w.bootImageExceeds(action.Accepted) {
		w.broken = listHolds
	}
	if !action.IsRunning() {
		w.requestDisk = ""
	}
}

// hasLostRequestDisk reports whether a BootImage is bound to fail, and with it any start that joins it.
func (w *world) hasLostRequestDisk() bool {
	return w.requestDisk != "" && w.requestDisk != diskOf(w.vm.spec)
}
