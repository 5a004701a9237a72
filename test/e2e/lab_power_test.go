package e2e

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// Repeating the power-on must not lose it.
func TestLabPowerOnDuringShutdownCompletes(t *testing.T) {
	forBothRoles(t, func(t *testing.T, s *Space) {
		p := s.Serve(t)
		for _, resetType := range []string{"ForceOff", "GracefulShutdown"} {
			name := map[string]string{"ForceOff": "forced", "GracefulShutdown": "graceful"}[resetType]
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				id := s.createVM(t, name, acpiIgnoringVM(runAlways))
				s.waitRunning(t, name)
				s.waitStatus(t, p, id, "On Enabled OK")
				before := s.vmiUID(name)
				s.mustReset(t, p, id, resetType)
				for range 4 {
					s.mustReset(t, p, id, "On")
					require.Contains(t, []string{ShuttingDown, "PoweringOn", "On"}, p.Power(t, Admin, id))
					time.Sleep(2 * time.Second)
				}
				harness.Eventually(t, func() bool { return s.vmiUID(name) != "" && s.vmiUID(name) != before }, "a new VMI runs")
				s.waitRunning(t, name)
				s.waitStatus(t, p, id, "On Enabled OK")
			})
		}
	})
}
