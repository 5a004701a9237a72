package e2e

import "testing"

// Uses the legacy role, like an installation that only replaces the image.
func TestLabLegacyStateIsAdopted(t *testing.T) {
	t.Parallel()
	for name, run := range adoptionFlows {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := NewSpace(t, LegacyRole)
			b := s.serveTestVM(t, "node", uefiVM())
			run(t, newFlowClient(t, b, s.hasRebootPolicy(t, "node")))
		})
	}
}
