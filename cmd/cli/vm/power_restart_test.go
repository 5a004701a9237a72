package vm

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

func (s *testEnv) resetAsScript(t *testing.T, resetType redfish.ResetType) {
	t.Helper()
	s.sendAsScript(t, http.MethodPost, "/Actions/ComputerSystem.Reset", fmt.Sprintf(`{"ResetType":%q}`, resetType))
}

// currentSystem returns prod-0 as the server shows it now.
func (s *testEnv) currentSystem(t *testing.T) (current computerSystem) {
	t.Helper()
	s.awaitSystem(t, "prod-0", func(system computerSystem) bool {
		current = system
		return true
	})
	return current
}

func (s *testEnv) requireNewGuest(t *testing.T, old oem.NullableString) {
	t.Helper()
	after := s.currentSystem(t)
	require.Equal(t, redfish.PowerOn, after.PowerState)
	require.NotEqual(t, old, after.Oem.KubeVirt.InstanceUID)
	require.False(t, after.Oem.KubeVirt.Has(risk.ShuttingDown))
}

func TestRestartOfAPausedVMEndsOnlyWithANewGuest(t *testing.T) {
	for name, command := range map[string]func(*testEnv, *testing.T) string{
		"graceful": func(s *testEnv, t *testing.T) string { return s.run(t, "power restart vm/prod-0") },
		"forced":   func(s *testEnv, t *testing.T) string { return s.run(t, "power restart vm/prod-0 --force") },
		"boot":     func(s *testEnv, t *testing.T) string { return s.boot(t, "vm/prod-0 --accept-risk GuestRunning") },
	} {
		t.Run(name, func(t *testing.T) {
			s := startWithGracePeriod(t, 2)
			s.resetAsScript(t, redfish.ResetPause)
			s.awaitSystem(t, "prod-0", func(r computerSystem) bool { return r.PowerState == redfish.PowerPaused })
			old := s.currentSystem(t).Oem.KubeVirt.InstanceUID
			require.NotContains(t, command(s, t), "error")
			s.requireNewGuest(t, old)
		})
	}
}

func TestRestartWaitsForTheGuestThatStartedWhileTheUserThought(t *testing.T) {
	s := startWithGracePeriod(t, 2)
	s.markUsed(t, 0)
	s.armInstaller(t, "Pxe")
	s.sendAsScript(t, http.MethodPatch, "", `{"Boot":{"BootSourceOverrideEnabled":"Continuous"}}`)
	first := s.currentSystem(t).Oem.KubeVirt.InstanceUID
	var second oem.NullableString
	s.answerWith(func() string {
		s.resetAsScript(t, redfish.ResetForceRestart)
		s.awaitSystem(t, "prod-0", func(r computerSystem) bool {
			second = r.Oem.KubeVirt.InstanceUID
			return second != first && r.PowerState == redfish.PowerOn
		})
		return "y"
	})
	require.NotContains(t, s.run(t, "power restart vm/prod-0"), "error")
	require.NotEmpty(t, second)
	s.requireNewGuest(t, second)
}

func TestOnlyANewGuestThatStaysEndsTheWaitForARestart(t *testing.T) {
	state := func(power redfish.PowerState, vmi oem.NullableString, activities ...risk.Activity) (s computerSystem) {
		s.PowerState = power
		s.Oem.KubeVirt.InstanceUID = vmi
		s.Oem.KubeVirt.Activities = activities
		return s
	}
	for name, c := range map[string]struct {
		before, now computerSystem
		isDone      bool
	}{
		"running, not yet shutting down": {state(redfish.PowerOn, "old"), state(redfish.PowerOn, "old"), false},
		"paused, and resumed":            {state(redfish.PowerPaused, "old"), state(redfish.PowerOn, "old"), false},
		"unknown, and the same guest":    {state(redfish.PowerUnknown, "old"), state(redfish.PowerOn, "old"), false},
		"starting, and being stopped":    {state(redfish.PowerPoweringOn, "old"), state(redfish.PowerOn, "old", risk.ShuttingDown), false},
		"off, and started by another":    {state(redfish.PowerOff, ""), state(redfish.PowerOn, "other", risk.ShuttingDown), false},
		"a start that was pending":       {state(redfish.PowerPoweringOn, "new"), state(redfish.PowerOn, "new"), true},
		"paused, and replaced":           {state(redfish.PowerPaused, "old"), state(redfish.PowerOn, "new"), true},
	} {
		t.Run(name, func(t *testing.T) {
			restart := resetOperation{tracker: &tracker{before: c.before}, resetType: redfish.ResetGracefulRestart}
			require.Equal(t, c.isDone, restart.hasTakenEffect(c.now))
		})
	}
}
