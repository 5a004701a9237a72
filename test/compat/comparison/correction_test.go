package comparison

import "testing"

// correction is a deliberate difference from the baseline. It clears the part of a state that may differ.
type correction func(setup, *state)

// Each of the corrections has its reason here, and a step in docs/reference/upgrade-notes.md.
var corrections = []correction{}

// comparableState waits until the VM is at rest, and leaves out what may differ.
func comparableState(t *testing.T, s *side) state {
	t.Helper()
	current := s.stateAtRest(t)
	for _, ignore := range corrections {
		ignore(s.setup, &current)
	}
	return current
}
