package capacity

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
)

// smallCase is a cluster in which every placement can be tried. It shares no code with the searches.
type smallCase struct {
	nodes []smallNode
	pods  []smallPod
}

type smallNode struct {
	name         string
	cpus, memory int
}

type smallPod struct {
	plane, key, onlyZone string
	cpus, memory         int
}

func randomCase(random *rand.Rand) (c smallCase) {
	for i := range 2 + random.IntN(3) {
		c.nodes = append(c.nodes, smallNode{fmt.Sprint(string(rune('a'+random.IntN(3))), i), 4 + random.IntN(12), 4 + random.IntN(16)})
	}
	for plane := range 1 + random.IntN(3) {
		pod := smallPod{plane: fmt.Sprint("cp", plane), cpus: 1 + random.IntN(5), memory: 1 + random.IntN(8)}
		pod.key = []string{"", corev1.LabelHostname, corev1.LabelHostname, zone}[random.IntN(4)]
		for range min(1+random.IntN(3), 6-len(c.pods)) {
			pod.onlyZone = []string{"", "", "", "", "", "a"}[random.IntN(6)]
			c.pods = append(c.pods, pod)
		}
	}
	return c
}

// isValid takes the node of each pod, or notPlaced.
func (c smallCase) isValid(placement []int) bool {
	free := slices.Clone(c.nodes)
	taken := map[string]bool{}
	for i, n := range placement {
		if n == notPlaced {
			continue
		}
		pod, node := c.pods[i], &free[n]
		node.cpus -= pod.cpus
		node.memory -= pod.memory
		domain := pod.plane + map[string]string{"": fmt.Sprint(i), corev1.LabelHostname: node.name, zone: node.name[:1]}[pod.key]
		isElsewhere := pod.onlyZone != "" && pod.onlyZone != node.name[:1]
		if node.cpus < 0 || node.memory < 0 || taken[domain] || isElsewhere {
			return false
		}
		taken[domain] = true
	}
	return true
}

// tryAll returns which pods some placement of the others leaves out, and whether one placement has all pods.
func (c smallCase) tryAll() (isLeftOut []bool, allFit bool) {
	isLeftOut = make([]bool, len(c.pods))
	var extend func(placement []int)
	extend = func(placement []int) {
		if !c.isValid(placement) {
			return
		}
		if len(placement) < len(c.pods) {
			for n := notPlaced; n < len(c.nodes); n++ {
				extend(append(slices.Clone(placement), n))
			}
			return
		}
		allFit = allFit || !slices.Contains(placement, notPlaced)
		for i := range placement {
			isLeftOut[i] = isLeftOut[i] || placement[i] == notPlaced && !c.hasNodeFor(i, placement)
		}
	}
	extend(nil)
	return isLeftOut, allFit
}

func (c smallCase) hasNodeFor(i int, placement []int) bool {
	for n := range c.nodes {
		if c.isValid(slices.Replace(slices.Clone(placement), i, i+1, n)) {
			return true
		}
	}
	return false
}

func TestVerdictsEqualThoseOfTryingEveryPlacement(t *testing.T) {
	seen := map[string]int{}
	for seed := range uint64(1500) {
		c := randomCase(rand.New(rand.NewPCG(seed, 1)))
		cluster := NewCluster()
		for _, n := range c.nodes {
			cluster.AddNode(testNode(n.name, n.cpus, n.memory))
		}
		var pods []*Pod
		for i, p := range c.pods {
			pod := memberPod(memberOf(p.plane, i), "", p.key, p.cpus, p.memory)
			if p.onlyZone != "" {
				pod.Spec.NodeSelector = map[string]string{zone: p.onlyZone}
			}
			pods = append(pods, newPod(pod))
		}
		batch := cluster.Start(pods...)
		isLeftOut, allFit := c.tryAll()
		require.Equal(t, !allFit, batch.IsImpossible(), "%+v", c)
		for i, p := range pods {
			require.Equal(t, isLeftOut[i], batch.Shortage(p).Exists(), "pod %d of %+v", i, c)
		}
		seen[fmt.Sprint(allFit, slices.Contains(isLeftOut, true))]++
	}
	for _, kind := range []string{"true false", "true true", "false true"} {
		require.Greater(t, seen[kind], 100, "cases that fit in any order, in some, and in none: %v", seen)
	}
}

func TestLargeFleetsGetAVerdictToo(t *testing.T) {
	var thirty []string
	for i := range 30 {
		thirty = append(thirty, fmt.Sprint("n", i))
	}
	for name, c := range map[string]struct {
		cluster               *Cluster
		pods                  []*Pod
		isCertain, isHopeless bool
	}{
		"each node has room for a member of each":  {cluster: clusterOf(320, "a", "b", "c"), pods: planes(20, 16), isCertain: true},
		"one member too many for each node":        {cluster: clusterOf(319, "a", "b", "c"), pods: planes(20, 16), isHopeless: true},
		"two sizes on many nodes":                  {cluster: clusterOf(256, thirty...), pods: append(planes(60, 16), planes(20, 32)...), isCertain: true},
		"the last nodes may be the only free ones": {cluster: clusterOf(160, thirty...), pods: planes(100, 16)},
		"too few places, although the sum fits":    {cluster: clusterOf(127, thirty...), pods: append(planes(31, 32), planes(5, 4)...), isHopeless: true},
	} {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, c.isHopeless, c.cluster.Start(c.pods...).IsImpossible())
			require.Equal(t, c.isCertain, !c.cluster.Admit(c.pods, nil).Exists())
		})
	}
}

func TestNewcomerMayNotTakeTheOnlyRoomOfAnotherMember(t *testing.T) {
	c := clusterOf(32, "a", "b")
	newcomer, pinned := newPod(memberPod(memberOf("new", 0), "", "", 1, 20)), newPod(memberPod(memberOf("old", 0), "", "", 1, 20))
	require.Zero(t, c.Admit([]*Pod{newcomer}, []*Pod{pinned}))

	c.AddVolume(localVolume("old-0", "a"))
	require.Equal(t, Shortage{Displaces, []corev1.ResourceName{memory}}, c.Admit([]*Pod{newcomer}, []*Pod{pinned}))

	c.AddPod(ownedPod("ReplicaSet", "web", "a", 1, 20))
	require.Zero(t, c.Admit([]*Pod{newcomer}, []*Pod{pinned}), "the other member has no room anyway")
}

func TestMemberGetsTheRoomOfItsOwnPod(t *testing.T) {
	c, m := clusterOf(32, "a"), memberOf("cp", 0)
	c.AddPod(memberPod(m, "a", corev1.LabelHostname, 1, 20))
	c.AddPod(ownedPod("ReplicaSet", "web", "a", 1, 8))
	for gibibytes, want := range map[int]Cause{24: Fits, 25: NoRoom, 33: NoNode} {
		require.Equal(t, want, c.Admit([]*Pod{newPod(memberPod(m, "", corev1.LabelHostname, 1, gibibytes))}, nil).Cause)
	}
}
