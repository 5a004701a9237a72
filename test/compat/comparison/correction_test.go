package comparison

import (
	"testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

// correction is a deliberate difference from the baseline. It clears the part of a state that may differ.
type correction func(setup, *state)

// Each of the corrections has its reason here, and a step in docs/reference/release-notes.md.
var corrections = []correction{ignoreFallbackToCD}

// ignoreFallbackToCD leaves out the virtual CD behind the disks. The baseline always has it there, where its ISO overwrites
// a disk that fails to boot. A CD that a client has selected or moved must still be in the same place.
func ignoreFallbackToCD(_ setup, s *state) {
	if hasFallbackToCD(s.NextBoot, s.Boot) {
		s.NextBoot = s.NextBoot[:len(s.NextBoot)-1]
	}
	if s.fallsBackToCD && s.BootedFrom == markers.CdDisk {
		s.BootedFrom = guest.NothingBooted
	}
	s.fallsBackToCD = false
}

func hasFallbackToCD(order []string, override bootSettings) bool {
	last := len(order) - 1
	return last > 0 && order[last] == markers.CdDisk && !override.selectsCD()
}

// comparableState waits until the VM is at rest, and leaves out what may differ.
func comparableState(t *testing.T, s *side) state {
	t.Helper()
	current := s.stateAtRest(t)
	for _, ignore := range corrections {
		ignore(s.setup, &current)
	}
	return current
}
