package target

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

const (
	mco        = "machineconfiguration.openshift.io/"
	sameConfig = ", " + mco + "currentConfig: a, " + mco + "desiredConfig: a"
	newConfig  = ", " + mco + "currentConfig: a, " + mco + "desiredConfig: b"
)

// machine-config-operator 9027c94cd (release-4.22): pkg/daemon/writer.go sets the states. pkg/daemon/update.go keeps
// Degraded and Unreconcilable while it tries again.
func TestVerdictTellsAnUpdateInProgressFromOneThatHasFailed(t *testing.T) {
	const cordon = "unschedulable: true"
	for name, c := range map[string]struct {
		annotations, spec string
		state             quorum.MachineConfigState
		updating          string
	}{
		"working":                {"Working" + newConfig, cordon, quorum.MachineConfigWorking, "is updating"},
		"next in turn":           {"Done" + newConfig, "", "", "is updating"},
		"degraded":               {"Degraded" + newConfig, cordon, quorum.MachineConfigDegraded, "Degraded"},
		"degraded, uncordoned":   {"Degraded" + newConfig, "", quorum.MachineConfigDegraded, "Degraded"},
		"unreconcilable":         {"Unreconcilable" + newConfig, "", quorum.MachineConfigDegraded, "Degraded"},
		"only its files drifted": {"Degraded" + sameConfig, "", "", ""},
		"merely cordoned":        {"Done" + sameConfig, cordon, "", "is cordoned"},
	} {
		t.Run(name, func(t *testing.T) {
			verdicts := newTestEnv(t).settle(withFirstNode(mco+"state: "+c.annotations, c.spec, "first"))
			require.Equal(t, allGood, summarize(verdicts))
			require.Equal(t, c.state, verdicts[0].MachineConfig)
			require.Contains(t, verdicts[0].Updating, c.updating)
			require.Equal(t, c.updating == "", verdicts[0].Updating == "")
			require.Empty(t, verdicts[1].MachineConfig)
		})
	}
}

// machine-config-operator 9027c94cd (release-4.22): manifests/arbiter.machineconfigpool.yaml gives arbiters their own pool.
func TestDegradedVoterThatIsNoMemberIsNamedWithItsPool(t *testing.T) {
	arbiter := withArbiter(mco+"state: Degraded"+newConfig, "unschedulable: true")
	for pool, target := range map[string]responses{
		"arbiter": arbiter,
		"master":  arbiter.with("nodes", strings.ReplaceAll(arbiter["nodes"], "arbiter:", "control-plane:")),
	} {
		s := newTestEnv(t)
		s.settle(target)
		reason, blocker := s.observe().CheckNodes()
		require.Equal(t, problem.TargetNodeDegraded, blocker.Cause)
		require.Contains(t, blocker.Detail, "Degraded")
		require.Contains(t, blocker.Remedy, "MachineConfigPool "+pool)
		require.Equal(t, v1alpha1.ReasonTargetClusterUpdating, reason)
	}
}
