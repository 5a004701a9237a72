package comparison

import (
	"testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// correction is a deliberate difference from the baseline. It clears the part of a state that may differ.
type correction func(setup, *state)

// Each of the corrections has its reason here, and a step in docs/reference/upgrade-notes.md.
var corrections = []correction{ignoreFallbackToCD}

// ignoreFallbackToCD leaves out the virtual CD behind the disks. The baseline always has it there, where its ISO overwrites
// a disk that fails to boot. A CD that a client has selected or moved must still be in the same place.
func ignoreFallbackToCD(_ setup, s *state) {
	last := len(s.NextBoot) - 1
	if last > 0 && s.NextBoot[last] == markers.CdDisk && !s.Boot.selectsCD() {
		s.NextBoot = s.NextBoot[:last]
	}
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
