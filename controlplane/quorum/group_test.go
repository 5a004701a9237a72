package quorum_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Each row lists member phases. A + marks members that may be evicted, and a ? those that were never installed.
func TestRefusalByMemberPhases(t *testing.T) {
	for _, row := range []string{
		"+Healthy +Healthy +Healthy",
		"+Starting Healthy Healthy", "+Unhealthy Healthy Healthy", "+Lost Healthy Healthy", "+Stalled? Healthy Healthy",
		"+Off Healthy Healthy", "+Pending Healthy Healthy", "+Stopping Healthy Healthy", "+Missing Healthy Healthy",
		"Unknown Unknown Unknown", "Installing? Healthy Healthy", "Migrating Healthy Healthy",
		"+Pending Unhealthy Healthy", "Unhealthy Unhealthy Healthy", "Unhealthy Unhealthy Unhealthy",
		"+Off Healthy Healthy Healthy Healthy", "+Unhealthy +Unhealthy Healthy Healthy Healthy", "+Pending Unhealthy Healthy Healthy Healthy",
		"+Healthy +Healthy +Healthy +Leaving +Leaving",
		"+Stalled? +Stalled? +Stalled?", "+Stalled? +Off? +Off?", "Stalled? Stalled? +Off?", "Stalled? Stalled? +Pending?", "Stalled? Stalled? Installing?", "Stalled? Healthy +Off",
		"Healthy", "Unhealthy", "+Stalled?", "Healthy +Leaving +Leaving", "Healthy Healthy", "Healthy Healthy +Leaving",
	} {
		g, words := groupOf(row), strings.Fields(row)
		for i, m := range g.Members {
			require.Equal(t, words[i][0] == '+', g.PhasesAllow(m), "member %d of %s", i, row)
		}
	}
}

func groupOf(row string) *quorum.Group {
	g := &quorum.Group{}
	for word := range strings.FieldsSeq(row) {
		g.Members = append(g.Members, &quorum.Member{Phase: v1alpha1.MemberPhase(strings.Trim(word, "+?")), Installed: !strings.HasSuffix(word, "?")})
	}
	return g
}

func TestStateByMemberPhases(t *testing.T) {
	for row, want := range map[string]quorum.State{
		"Healthy Healthy Healthy": quorum.Healthy, "Healthy Healthy Off": quorum.Held, "Migrating Migrating Migrating": quorum.Held,
		"Unknown Unknown Unknown": quorum.Unknown, "Unknown Off Off": quorum.Lost, "Installing? Off? Healthy": quorum.NotInstalled,
		"Starting Starting Off": quorum.Unknown, "Starting Unhealthy Off": quorum.Lost,
		"Off Off Off": quorum.Stopped, "Off Off Missing": quorum.Stopped, "Off": quorum.Stopped, "Off? Off? Off?": quorum.NotInstalled,
		"Off Missing Missing": quorum.Lost, "Off Off Healthy": quorum.Lost, "Off Off Pending": quorum.Lost, "Off Off Stopping": quorum.Lost,
	} {
		require.Equal(t, want, groupOf(row).State(), row)
	}
}

func TestAllowDowntimeAppliesOnlyWithoutAQuorumToLose(t *testing.T) {
	for row, allowed := range map[string]bool{
		"Healthy": true, "Healthy Off Off": true, "Healthy Healthy Off": false, "Healthy Off Pending": false, "Healthy Lost Lost": false, "Installing?": false,
	} {
		g := groupOf(row)
		require.NotZero(t, g.CheckRestart(g.Members[0]), row)
		g.AllowDowntime = true
		require.Equal(t, allowed, !g.CheckRestart(g.Members[0]).Exists(), row)
	}
}
