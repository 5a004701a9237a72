package e2e

import "testing"

// Runs the flows against real admission and controllers, under both ClusterRoles.
func TestLabFlows(t *testing.T) {
	t.Parallel()
	for name, f := range flows {
		t.Run(name, func(t *testing.T) {
			forBothRoles(t, func(t *testing.T, s *Space) {
				b := s.serveTestVM(t, "node", f.vm)
				f.run(t, newFlowClient(t, b, s.hasRebootPolicy(t, "node")))
			})
		})
	}
}
