package quorum_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestEtcdIsVerifiedOnlyIfTheLastCheckSawIt(t *testing.T) {
	for name, c := range map[string]struct {
		verdict, unverified string
		mayDisrupt          bool
	}{
		"etcd was seen":   {`"v": 1`, "^$", true},
		"only nodes":      {`"v": 1, "nodesOnly": true`, "only its API server and nodes are checked", true},
		"old permissions": {`"v": 1, "limited": true`, "connect it again", true},
		"no answer":       {`"v": 1, "unknown": true, "problem": "unreachable"`, "has not answered", false},
		"no verdict yet":  {`"v": 0`, "has not answered", false},
		"not connected":   {`"v": 1, "notConnected": true`, "kubevirt-redfish connect", true},
	} {
		t.Run(name, func(t *testing.T) {
			g := observeWithVerdicts(c.verdict, fixture.Started.Add(time.Hour))
			require.Regexp(t, c.unverified, g.Unverified)
			require.Equal(t, c.mayDisrupt, g.DisruptionAllowed())
		})
	}
}

func TestQuorumIsLostOnlyIfAMajorityIsKnownToBeDown(t *testing.T) {
	now := fixture.Started.Add(time.Hour)
	for name, c := range map[string]struct {
		verdict string
		state   quorum.State
	}{
		"just connected":         {`"v": 0`, quorum.Unknown},
		"inconclusive":           {`"v": 1, "inconclusive": true, "problem": "silent"`, quorum.Unknown},
		"passing since just now": {`"v": 1, "since": "` + now.Format(time.RFC3339) + `"`, quorum.Held},
	} {
		t.Run(name, func(t *testing.T) {
			g := observeWithVerdicts(c.verdict, now)
			require.Equal(t, c.state, g.State())
			require.False(t, g.DisruptionAllowed())
		})
	}
}

func TestMigratingMemberWithAnInconclusiveVerdictIsNeitherUpNorDown(t *testing.T) {
	g := observeWithVerdicts(`"v": 1, "inconclusive": true, "problem": "silent"`, fixture.Started.Add(time.Hour), func(o *quorum.Objects) {
		for i := range o.VMIs {
			o.VMIs[i].Status.MigrationState = &kubevirtv1.VirtualMachineInstanceMigrationState{}
		}
	})
	require.Equal(t, quorum.Unknown, g.State())
}

func TestBootingMemberIsNotSaidToHaveStopped(t *testing.T) {
	const silent = `"v": 2, "parts": {"cause": "APIServerSilent", "detail": "it has stopped"}`
	for name, c := range map[string]struct {
		uptime      time.Duration
		last, phase v1alpha1.MemberPhase
	}{
		"booting":            {time.Minute, v1alpha1.MemberStarting, v1alpha1.MemberStarting},
		"it was healthy":     {5 * time.Minute, v1alpha1.MemberHealthy, v1alpha1.MemberUnhealthy},
		"past start timeout": {time.Hour, v1alpha1.MemberStarting, v1alpha1.MemberUnhealthy},
	} {
		g := observeWithVerdicts(silent, fixture.Started.Add(c.uptime), func(o *quorum.Objects) {
			o.Plane.Status.Members[0].Instance, o.Plane.Status.Members[0].Phase = o.VMIs[0].UID, c.last
		})
		m := g.Members[0]
		require.Equal(t, c.phase, m.Phase, name)
		require.EqualValues(t, "APIServerSilent", m.Cause(), name)
		require.Equal(t, c.phase == v1alpha1.MemberUnhealthy, m.HealthProblem.Detail == "it has stopped", name)
		require.False(t, g.DisruptionAllowed(), name)
	}
}

// observeWithVerdicts gives each member a verdict with these JSON fields.
func observeWithVerdicts(fields string, now time.Time, edits ...edit) *quorum.Group {
	o := fixture.ControlPlane("cp1")
	for _, edit := range edits {
		edit(o)
	}
	o.Plane.Spec.Health.Target = &v1alpha1.Target{SecretName: "reader"}
	for i := range o.VMs {
		o.VMs[i].Annotations[markers.TargetHealth] = fmt.Sprintf(`{"instance": %q, %s}`, o.VMIs[i].UID, fields)
	}
	return quorum.Observe(o, now)
}
