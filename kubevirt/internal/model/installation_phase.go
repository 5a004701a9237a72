package model

import "github.com/kubevirt-redfish/kubevirt-redfish/internal/record"

// The firmware falls through a disk that fails to boot, and an unattended installer then overwrites it. So unless a client
// selects the virtual CD, it is in the boot order only while no disk may hold data, or while the installation from its image
// is unfinished. docs/design/installer-reboot.md explains it.

// observation is something that has happened to an installation.
type observation uint8

const (
	nothingObserved observation = iota
	// selectedBoot is the start of a guest with an override that selects the virtual CD.
	selectedBoot
	// imageReachable is a VMI that has the image in its boot order.
	imageReachable
	// disksChanged means that the VM has a disk that the installation may not overwrite: a further one, or one that is no
	// longer blank.
	disksChanged
	// leftBootOrder means that somebody else has taken an untracked image out of the boot order.
	leftBootOrder
	// diskBooted is a boot from disk in the serial console log, or a member that has become healthy.
	diskBooted
	// guestExited is the installer's own reboot or power-off, unless that may be a worker's in a discovery ISO.
	guestExited
	// logRuledOut is a VMI that has run with the image and without rebootPolicy Terminate, while a setting or a missing
	// permission keeps the service from reading its boots. Its guest may install, reboot and run for weeks unseen.
	logRuledOut
	// installerLogged is a boot of the image in the log of the active VMI, as after the permission was granted.
	installerLogged
)

// transitions has the phase that follows each observation. What it does not list changes nothing.
var transitions = map[record.InstallationPhase]map[observation]record.InstallationPhase{
	record.ImageUnselected: {
		selectedBoot: record.InstallationRunning,
	},
	record.InstallationAwaited: {
		selectedBoot:   record.InstallationRunning,
		imageReachable: record.InstallationRunning,
		disksChanged:   record.ImageUnselected,
		diskBooted:     record.ImageUnselected,
		guestExited:    record.ImageUnselected,
	},
	record.InstallationRunning: {
		disksChanged: record.InstallationFinished,
		diskBooted:   record.InstallationFinished,
		guestExited:  record.InstallationFinished,
		logRuledOut:  record.InstallationUnwatched,
	},
	record.InstallationUnwatched: {
		selectedBoot:    record.InstallationRunning,
		installerLogged: record.InstallationRunning,
		disksChanged:    record.InstallationFinished,
		diskBooted:      record.InstallationFinished,
		guestExited:     record.InstallationFinished,
	},
	record.InstallationFinished: {
		selectedBoot: record.InstallationRunning,
	},
	record.ImageHarmless: {
		selectedBoot:  record.ImageUntrackedRunning,
		disksChanged:  record.ImageUnselected,
		leftBootOrder: record.ImageUnselected,
		diskBooted:    record.ImageUnselected,
	},
	record.ImageUntracked: {
		selectedBoot:  record.ImageUntrackedRunning,
		disksChanged:  record.InstallationFinished,
		leftBootOrder: record.InstallationFinished,
		diskBooted:    record.InstallationFinished,
	},
	record.ImageUntrackedRunning: {
		disksChanged:  record.InstallationFinished,
		leftBootOrder: record.InstallationFinished,
		diskBooted:    record.InstallationFinished,
		guestExited:   record.ImageUntracked,
	},
}

func nextPhase(phase record.InstallationPhase, o observation) record.InstallationPhase {
	if next, found := transitions[phase][o]; found {
		return next
	}
	return phase
}
