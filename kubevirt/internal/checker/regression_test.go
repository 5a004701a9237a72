package checker

import (
	"testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// These searches are deeper than the others of make test, and have only the actions that one race needs.

func TestInstallerIsRestartedDespiteAFault(t *testing.T) {
	newSearch(t, scope{bound{racing: 1, faults: 1}, "Always VM: running an installer; without reb", "reboots"}, nil).check(t)
}

func TestInstallerIsRestartedDespiteAFailedImport(t *testing.T) {
	newSearch(t, scope{bound{calm: 4}, "Always VM: running an installer; without reb", "Once Cd|Insert|reboots"}, nil).check(t)
}

func TestBootImageFailsIfAnotherOverrideWins(t *testing.T) {
	s := newSearch(t, scope{bound{racing: 2}, "Always VM: off; with reb", "BootImage with On|Hdd"}, nil)
	s.initial[0].actions = append(s.initial[0].actions, oncePxe, override(redfish.BootOnce, redfish.BootHdd))
	s.check(t)
}

func TestImageLeavesAlthoughOneReplicaMissesTheReboot(t *testing.T) {
	newSearch(t, scope{bound{racing: 1, faults: 1}, "Manual VM: booted an image", "reboots"}, nil).check(t)
}

func TestImageIsCutOffWhileKubeVirtRemovesTheStartRequest(t *testing.T) {
	newSearch(t, scope{bound{racing: 2}, "booted an inserted image; with reb", "^ForceRestart|exchanged"}, nil).check(t)
}

func TestImageStaysBehindABlankDiskAlthoughTheVMIWatchLags(t *testing.T) {
	newSearch(t, scope{bound{calm: 1, racing: 1, faults: 1}, "new; with reb", "^(On|Insert)"}, nil).check(t)
}

func TestInstallationWhoseVMIIsGoneDoesNotMoveToAnotherDisk(t *testing.T) {
	newSearch(t, scope{bound{calm: 1, racing: 2}, "Always VM: off; with reb", "^(BootImage with On|ForceOff)|exchanged"}, nil).check(t)
}

func TestSelectedBootGoesOnAlthoughTheVMHasAnotherDiskByNow(t *testing.T) {
	newSearch(t, scope{bound{calm: 1, racing: 1, faults: 1}, "new; without reb", "^BootImage with On|exchanged"}, nil).check(t)
}

func TestVMIOfACancelledBootImageBeginsNoInstallationOfThePreviousImage(t *testing.T) {
	newSearch(t, scope{bound{calm: 1, racing: 2}, "new; with reb", "^(Insert|BootImage with On|ForceOff)"}, nil).check(t)
}

func TestUnwatchedInstallationEndsAlthoughItsVMIIsGoneAtOnce(t *testing.T) {
	newSearch(t, scope{bound{racing: 2}, "new; with neither", "^(BootImage with On|GracefulShutdown)"}, nil).check(t)
}
