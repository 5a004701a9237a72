package quorum_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// Each row lists member phases. A ? marks members that were never installed, and a + those that are unschedulable or, if
// stopping, on node a.
func TestOnlyUnexplainedOutagesCountAsFailed(t *testing.T) {
	for row, want := range map[string]struct{ normally, duringDrain int }{
		"Healthy Starting Migrating Leaving": {0, 0}, "Unknown Unknown Unknown": {0, 0},
		"Missing? Off? Pending? Installing? Stopping?": {0, 0},
		"Stalled? Off? Off?":                           {1, 1},
		"Unhealthy Lost Off Missing Pending Stopping":  {6, 6},
		"+Stopping Healthy Healthy":                    {1, 0}, "+Pending Healthy Healthy": {1, 0}, "+Pending": {1, 0},
		"+Pending Unhealthy Healthy": {2, 1}, "+Pending +Pending Healthy": {2, 1}, "+Pending? Unhealthy Healthy": {1, 1},
	} {
		g := groupOf(row)
		for i, word := range strings.Fields(row) {
			if g.Members[i].Unschedulable = strings.HasPrefix(word, "+Pending"); word == "+Stopping" {
				g.Members[i].Node = "a"
			}
		}
		require.Equal(t, want.normally, quorum.Nodes{"a": {}}.Failed(g), row)
		require.Equal(t, want.duringDrain, quorum.Nodes{"a": {Spec: corev1.NodeSpec{Unschedulable: true}}}.Failed(g), row)
	}
}
