package quorum_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

const noTargetNode = `"parts":{"cause":"TargetNodeMissing","detail":"no Node"}`

// scaledUpTo adds members that are off and blank, and that the target cluster has no Node for.
func scaledUpTo(replicas int32) edit {
	return func(o *quorum.Objects) {
		installed := len(o.VMs)
		fixture.ScaleUp(o, replicas)
		for i := installed; i < len(o.VMs); i++ {
			o.VMs[i].Annotations[markers.TargetHealth] = `{"v":2,` + noTargetNode + `}`
		}
	}
}

func TestUnfinishedScaleUpHoldsNoDrainThatTheOthersCanAfford(t *testing.T) {
	g := observeEdited(withoutConsent, withVerdict(""), scaledUpTo(5))
	reason, p := g.CheckNodes()
	require.Zero(t, p)
	require.Equal(t, v1alpha1.ReasonNoMemberBlocked, reason)
	require.True(t, g.DisruptionAllowed())
	require.Zero(t, g.CheckRollout(g.Members[0]))

	require.Equal(t, 3, g.Quorum())
	require.Equal(t, 4, g.MinAvailable())
	require.True(t, g.PDBBlocks(g.Members[0]))
}

func TestMembersOfAnUnfinishedScaleUpGoOneAtATime(t *testing.T) {
	g := observeEdited(withVerdict(""), scaledUpTo(5), withLastEvicted)
	require.Equal(t, problem.Stopping, g.CheckNode("host-0").Cause)
	require.NotEqual(t, quorum.Lost, g.State())

	g = observeEdited(withDeadEtcd, scaledUpTo(5))
	require.Zero(t, g.CheckNode("host-0"))
	require.NotZero(t, g.CheckNode("host-1"))
	require.Equal(t, 5, g.MinAvailable())
}

func TestScaleUpHoldsDrainsThatTheOthersCannotAfford(t *testing.T) {
	first := func(n int32) edit {
		return func(o *quorum.Objects) { o.VMs, o.VMIs, o.Launchers = o.VMs[:n], o.VMIs[:n], o.Launchers[:n] }
	}
	for _, c := range []struct{ installed, replicas int32 }{{1, 3}, {1, 5}, {2, 3}, {2, 5}} {
		g := observeEdited(first(c.installed), withVerdict(""), scaledUpTo(c.replicas))
		require.True(t, g.Members[c.installed].Unjoined, c)
		require.Equal(t, problem.PoweredOff, g.CheckNode("host-0").Cause, c)
	}
}

func TestNewMemberThatMayVoteHoldsDrains(t *testing.T) {
	verdict := func(fields string) edit {
		return func(o *quorum.Objects) { o.VMs[4].Annotations[markers.TargetHealth] = `{"v":2,` + fields + `}` }
	}
	replacing := func(record string) edit {
		return func(o *quorum.Objects) { o.Plane.Annotations = map[string]string{markers.Replacing: record} }
	}
	replacement := func(stage member.Stage) edit {
		return replacing(fmt.Sprintf(`{"v":1,"member":"prod-4","stage":%q,"vm":"old"}`, stage))
	}
	for name, change := range map[string]edit{
		"its Node is not ready":     verdict(`"parts":{"cause":"TargetNodeNotReady","detail":"not ready"}`),
		"its Node is ready":         verdict(`"instance":""`),
		"its Node has been deleted": verdict(noTargetNode + `,"bootID":"earlier"`),
		"the query has failed":      verdict(`"parts":{"cause":"TargetQueryFailed","detail":"timeout"},"unknown":true`),
		"not checked yet":           func(o *quorum.Objects) { delete(o.VMs[4].Annotations, markers.TargetHealth) },
		"the check is too old":      func(o *quorum.Objects) { o.VerdictsExpire = fixture.Started.Add(time.Minute) },
		"not connected":             func(o *quorum.Objects) { o.Plane.Spec.Health.Target = nil },
		"it has run unobserved":     func(o *quorum.Objects) { o.VMs[4].Status.ObservedGeneration = 1 },
		"its disk has no record":    func(o *quorum.Objects) { o.Claims["prod-4-root"].Annotations = nil },
		"its disks are unknown":     func(o *quorum.Objects) { o.Claims = nil },
		"it is powered on":          withStrategy(kubevirtv1.RunStrategyAlways, 4),
		"it replaces a member":      replacement(member.StageCreated),
		"it may replace a member":   replacing("{"),
	} {
		g := observeEdited(withVerdict(""), scaledUpTo(5), change)
		require.False(t, g.Members[4].Unjoined, name)
		require.False(t, g.PhasesAllow(g.Members[0]), name)
	}
}

// prod-1 and prod-2 were down at the target cluster's last answer, so they may have no vote. Nor have the two that have left since.
func TestMembersThatHaveLeftEtcdSinceTheLastCheckAreNoEvidenceOfLostQuorum(t *testing.T) {
	g := observeEdited(withVerdict(""), scaledUpTo(5), func(o *quorum.Objects) {
		o.Plane.Spec.Replicas = 3
		o.VMIs, o.Launchers = o.VMIs[:1], o.Launchers[:1]
		for _, i := range []int{1, 2} {
			o.VMs[i].Annotations[markers.TargetHealth] = `{"v":2}`
		}
		for _, i := range []int{3, 4} {
			o.VMs[i].Annotations[markers.TargetHealth] = `{"v":2,"instance":"stopped since"}`
		}
	})
	require.Equal(t, v1alpha1.MemberLeaving, g.Members[4].Phase)
	require.Equal(t, quorum.Unknown, g.State())
}
