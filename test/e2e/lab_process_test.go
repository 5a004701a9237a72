package e2e

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// A pending start that was accepted just before a crash completes after the restart.
func TestLabKilledProcessLosesNothing(t *testing.T) {
	forBothRoles(t, func(t *testing.T, s *Space) {
		config := harness.File(t, `
system_id_convention: enhanced
chassis: [{name: cp1, namespace: `+s.Name+`}, {name: cp2, namespace: cp2}]
authentication: {users: [{username: operator1, password: password-A, chassis: [cp1, cp2]}]}`)
		args := []string{"--config", config, "--kubeconfig", harness.KubeconfigFile(t, s.Account)}
		id := s.createVM(t, "node-0", acpiIgnoringVM(runAlways))
		before := s.waitRunning(t, "node-0").UID
		program := harness.Product(t).Serve(t, nil, args...)
		client := func() harness.Client { return program.As("operator1", "password-A").At("/redfish/v1/Systems/" + id) }
		system := func() string { return client().Get(t, "").Text }
		reset := func(resetType string) int {
			return client().Must(t, "POST /Actions/ComputerSystem.Reset", map[string]string{"ResetType": resetType}).Status
		}
		require.Equal(t, http.StatusUnauthorized, program.As("admin", "password").Do(t, "GET /redfish/v1/Systems", nil).Status)
		require.Contains(t, system(), `"PowerState":"On"`)
		require.Equal(t, http.StatusNoContent, reset("GracefulShutdown"))
		require.Equal(t, http.StatusAccepted, reset("On"))
		program.Kill()

		s.waitStopped(t, "node-0") // stays off while the server is down
		program = harness.Product(t).Serve(t, nil, args...)
		after := s.waitRunning(t, "node-0").UID
		require.NotEqual(t, before, after)
		harness.Eventually(t, func() bool { return strings.Contains(system(), `"PowerState":"On"`) }, id+" is shown as on")
		require.Equal(t, 0, program.Terminate(t))
	})
}
