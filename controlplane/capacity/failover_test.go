package capacity

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func claimsOfPod(Member) []string { return nil }

func TestFailoverOfAMemberWithOneSpareNode(t *testing.T) {
	member := memberOf("cp", 0)
	add := func(kind, node string, gibibytes int) func(*Cluster) {
		return func(c *Cluster) { c.AddPod(ownedPod(kind, "other", node, 1, gibibytes)) }
	}
	for name, c := range map[string]struct {
		change func(*Cluster)
		claims []string
		want   Cause
	}{
		"empty":                        {change: func(*Cluster) {}, want: Fits},
		"just enough room":             {change: add("ReplicaSet", "d", 16), want: Fits},
		"used up":                      {change: add("ReplicaSet", "d", 17), want: NoRoom},
		"a pod from the node competes": {change: add("ReplicaSet", "a", 17), want: Contested},
		"a DaemonSet's pod does not":   {change: add("DaemonSet", "a", 17), want: Fits},
		"nor does a static pod":        {change: add("Node", "a", 17), want: Fits},
		"nor does a pod with a local volume": {want: Fits, change: func(c *Cluster) {
			pod := memberPod(memberOf("local", 0), "a", "", 1, 17)
			pod.Labels = nil
			c.AddPod(pod)
			c.AddVolume(localVolume("local-0", "a"))
		}},
		"cordoned":          {change: func(c *Cluster) { c.byName["d"].Spec.Unschedulable = true }, want: NoNode},
		"too small":         {change: func(c *Cluster) { c.byName["d"].allocatable[memory], c.byName["d"].free[memory] = 1, 1 }, want: NoNode},
		"local disk":        {change: func(c *Cluster) { c.AddVolume(localVolume("cp-0", "a")) }, want: LocalDisks},
		"ejected local ISO": {change: func(c *Cluster) { c.AddVolume(localVolume("cp-0", "a")) }, claims: []string{"root"}, want: Fits},
		"released volume of a former disk": {want: Fits, change: func(c *Cluster) {
			volume := localVolume("cp-0", "a")
			volume.Status.Phase = corev1.VolumeReleased
			c.AddVolume(volume)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := clusterOf(32, "a", "b", "c", "d")
			for i, node := range []string{"a", "b", "c"} {
				cluster.AddPod(memberPod(memberOf("cp", i), node, corev1.LabelHostname, 1, 16))
			}
			c.change(cluster)
			shortages := cluster.Failover([]string{"a"}, func(Member) []string { return c.claims })
			require.Len(t, shortages, 1)
			require.Equal(t, c.want, shortages[member].Cause)
		})
	}
}

func TestStrictSpreadKeepsAMemberInItsZone(t *testing.T) {
	c := clusterOf(32, "a1", "b1", "c1", "c2")
	for i, node := range []string{"a1", "b1", "c1"} {
		pod := memberPod(memberOf("cp", i), node, corev1.LabelHostname, 1, 16)
		pod.Spec.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{{
			TopologyKey: zone, MaxSkew: 1, WhenUnsatisfiable: corev1.DoNotSchedule, LabelSelector: &metav1.LabelSelector{MatchLabels: pod.Labels},
		}}
		c.AddPod(pod)
	}
	require.Equal(t, NoNode, c.Failover([]string{"a1"}, claimsOfPod)[memberOf("cp", 0)].Cause)
	require.Equal(t, map[Member]Shortage{memberOf("cp", 2): {}}, c.Failover([]string{"c1"}, claimsOfPod))
}

func TestNodesThatAreDrainedTogetherAreNoRoomForEachOther(t *testing.T) {
	c, member := clusterOf(32, "a", "b"), memberOf("cp", 0)
	c.AddPod(memberPod(member, "a", "", 1, 16))
	require.Equal(t, map[Member]Shortage{member: {}}, c.Failover([]string{"a"}, claimsOfPod))
	require.Equal(t, NoNode, c.Failover([]string{"a", "b"}, claimsOfPod)[member].Cause)
}

func TestPreemptingMemberCountsOnTheRoomOfLowerPodsButNotOfMembers(t *testing.T) {
	for name, c := range map[string]struct {
		inTheWay *corev1.Pod
		priority int32
		want     Cause
	}{
		"lower pod":             {ownedPod("ReplicaSet", "web", "b", 1, 20), 9, Fits},
		"lower pod that moves":  {ownedPod("ReplicaSet", "web", "a", 1, 20), 9, Fits},
		"pod of equal priority": {ownedPod("ReplicaSet", "web", "b", 1, 20), 10, NoRoom},
		"lower member":          {memberPod(memberOf("other", 0), "b", "", 1, 20), 9, NoRoom},
	} {
		cluster, member := clusterOf(32, "a", "b"), memberPod(memberOf("cp", 0), "a", "", 1, 16)
		member.Spec.Priority, member.Spec.PreemptionPolicy = new(int32(10)), new(corev1.PreemptLowerPriority)
		c.inTheWay.Spec.Priority = &c.priority
		cluster.AddPod(member)
		cluster.AddPod(c.inTheWay)
		require.Equal(t, c.want, cluster.Failover([]string{"a"}, claimsOfPod)[memberOf("cp", 0)].Cause, name)
	}
}
