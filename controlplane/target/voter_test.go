package target

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// observe returns the control plane with the stored verdicts, once any stabilization period is over.
func (s *testEnv) observe() *quorum.Group {
	s.Helper()
	objects, err := hosting.Read(s.Context(), s.client, prod)
	require.NoError(s, err)
	return quorum.Observe(objects, s.time.Add(time.Hour))
}

// withNode adds a control plane Node, in front of the others.
func (rs responses) withNode(name, status string) responses {
	return rs.with("nodes", strings.Replace(rs["nodes"], "items:", "items:\n- {metadata: {name: "+name+"}, status: {"+status+"}}", 1))
}

// withWorkingNode adds a sound Node to a kubeadm cluster.
func (rs responses) withWorkingNode(name string) responses {
	return rs.withNode(name, ready).
		with("pods", rs["pods"]+"\n- {spec: {nodeName: "+name+"}, status: {"+ready+"}}").
		with("leases", rs["leases"]+"\n- {metadata: {labels: {kubernetes.io/hostname: "+name+"}}, spec: {renewTime: NOW}}")
}

func withoutAgents(members ...int) func(*quorum.Objects) {
	return func(o *quorum.Objects) {
		for _, i := range members {
			o.VMIs[i].Status.Conditions = nil
		}
	}
}

func TestFailingNodeThatIsNoMemberHoldsDrainsBackUnlessItIsShownNotToVote(t *testing.T) {
	const (
		blocked = "EtcdVoterUnavailable"
		free    = "NoMemberBlocked"
		address = "addresses: [{address: 192.0.2.9}]"
	)
	fourVoters := soundOpenShift.with("etcd-endpoints", "data: {a: 192.0.2.1, b: 192.0.2.2, c: 192.0.2.3, d: 192.0.2.9}")
	namesOld := etcdStatus("3 of 4 members are available, old is unhealthy")
	working := kubeadm.withWorkingNode("old")
	cordoned := working.with("nodes", strings.Replace(working["nodes"], "{name: old},", "{name: old}, spec: {unschedulable: true},", 1))
	notVoting := func(reason string) string {
		return "conditions: [{type: EtcdIsVoter, status: 'False', reason: " + reason + "}]"
	}
	for name, c := range map[string]struct {
		target responses
		reason string
	}{
		"kubeadm: two dead Nodes":        {kubeadm.withNode("older", "").withNode("old", ""), blocked},
		"kubeadm: only its etcd is dead": {working.with("pods", kubeadm["pods"]), blocked},
		"kubeadm: its kubelet is silent": {working.with("lease of old", nodeLease("old", 40)), blocked},
		"kubeadm: it works":              {working, free},
		"kubeadm: it is cordoned":        {cordoned, "TargetClusterUpdating"},
		"Talos: two dead Nodes":          {talos.withNode("older", "").withNode("old", ""), blocked},

		// k3s: pkg/etcd/etcd.go, setEtcdStatusCondition.
		"k3s: unhealthy": {k3s.withNode("old", notVoting("Unhealthy")), blocked},
		"k3s: removed":   {k3s.withNode("old", notVoting("NotAMember")), free},

		// cluster-etcd-operator b4786ae33: pkg/operator/etcdendpointscontroller/etcdendpointscontroller.go.
		"OpenShift: a voter":                      {fourVoters.withNode("old", address), blocked},
		"OpenShift: only the operator names it":   {soundOpenShift.with("pods", "{}").withNode("old", ready).with("cluster", namesOld), blocked},
		"OpenShift: a voter has no known owner":   {fourVoters.withNode("old", ""), blocked},
		"OpenShift: removed":                      {soundOpenShift.withNode("old", address), free},
		"OpenShift: a member has its address now": {soundOpenShift.withNode("old", "addresses: [{address: 192.0.2.1}]"), free},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t)
			require.Equal(t, allGood, summarize(s.settle(c.target)))
			g := s.observe()
			require.Equal(t, 3, g.Count((*quorum.Member).Healthy))
			require.Empty(t, g.Unverified)
			reason, blocker := g.CheckNodes()
			message := blocker.String()
			require.Equal(t, c.reason, reason)
			require.Equal(t, reason != free, strings.Contains(message, "Node old "), message)
			require.Equal(t, message, g.CheckRestart(g.Members[1]).String())
			isNonVoter := reason == free && g.OtherNodes.Working == 0
			require.Equal(t, isNonVoter, g.OtherNodes.Warning.Exists())

			s.settle(kubeadm)
			require.True(t, s.observe().DisruptionAllowed(), "its Node is deleted")
		})
	}
}

func TestMemberThatIsCertainlyDownCanBeRestartedBesideDeadVoters(t *testing.T) {
	twoDead := kubeadm.withNode("older", "").withNode("old", "")
	s := newTestEnv(t, withoutAgents(0))
	s.settle(twoDead)
	g := s.observe()
	require.Contains(t, g.CheckRestart(g.Members[0]).String(), "remove it from etcd and delete its Node", "its etcd still works")

	s.settle(twoDead.with("leases", apiServerLeases("old", "NOW")))
	g = s.observe()
	require.True(t, g.Members[0].Hangs())
	require.Zero(t, g.CheckRestart(g.Members[0]))
}

// withSurplusMember adds prod-3, which is off.
func withSurplusMember(o *quorum.Objects) {
	vm := o.VMs[2].DeepCopy()
	vm.Name = "prod-3"
	vm.Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted)
	o.VMs = append(o.VMs, *vm)
	o.Plane.Status.Members = append(o.Plane.Status.Members, v1alpha1.MemberStatus{Name: vm.Name, Installed: true})
}

func TestDrainsWaitFromTheMomentThatAMemberLeavesUntilItsNodeIsDeleted(t *testing.T) {
	s := newTestEnv(t, withSurplusMember)
	s.settle(kubeadm.withNode("prod-3", ""))
	var vm kubevirtv1.VirtualMachine
	require.NoError(t, s.client.Get(t.Context(), client.ObjectKey{Namespace: prod.Namespace, Name: "prod-3"}, &vm))
	require.NoError(t, hosting.Annotate(t.Context(), s.client, &vm, map[string]string{markers.LeftEtcd: "true"}))
	require.Equal(t, 3, s.observe().Size())
	require.False(t, s.observe().DisruptionAllowed(), "before the next check")

	s.verdicts()
	require.Contains(t, s.observe().CheckNode("host-0").String(), "Node prod-3 ")
	require.Equal(t, quorum.Held, s.observe().State())

	s.settle(kubeadm)
	require.True(t, s.observe().DisruptionAllowed())
	require.Equal(t, quorum.Healthy, s.observe().State())
}

func TestMemberThatWorksHasNotLeftEtcdWhateverItsAnnotationSays(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) {
		o.Plane.Spec.Replicas = 1
		o.VMs[2].Annotations[markers.LeftEtcd] = "true"
	})
	s.settle(kubeadm)
	require.Equal(t, v1alpha1.MemberHealthy, s.observe().Members[2].Phase)
	s.settle(kubeadm.with("pods", strings.Replace(kubeadm["pods"], "prod-2", "gone", 1)))
	require.Equal(t, v1alpha1.MemberLeaving, s.observe().Members[2].Phase)
}

func TestOldNodeOfAReplacedMemberNeverHidesItsNewOne(t *testing.T) {
	node := func(name, year, status string) string {
		return "\n- {metadata: {name: " + name + ", creationTimestamp: '" + year + "-01-01T00:00:00Z'}, status: {" + status + "}}"
	}
	const uuid = "nodeInfo: {systemUUID: abc}"
	for name, c := range map[string]struct{ old, current string }{
		"the new one is ready":       {node("a.old", "2025", uuid), node("a.new", "2026", uuid+", "+ready)},
		"neither is ready":           {node("a.old", "2025", uuid), node("a.new", "2026", uuid)},
		"the old one is still ready": {node("a.old", "2025", uuid+", "+ready), node("a.new", "2026", uuid+", "+ready)},
		"a clock was wrong":          {node("a.old", "2030", uuid), node("a.new", "2026", uuid+", "+ready)},
		"only the names match":       {node("a.old", "2025", ""), node("a.new", "2026", ready)},
	} {
		for _, nodes := range []string{c.old + c.current, c.current + c.old} {
			state, err := readState(t, plain.with("nodes", "items:"+nodes))
			require.NoError(t, err)
			require.Equal(t, "a.new", state.findNode(machine{"a", "abc"}).Metadata.Name, name)
		}
	}
}

func TestQuorumIsNotLostWhileTheTargetClusterShowsThatItWorks(t *testing.T) {
	lostNodes := func(o *quorum.Objects) {
		o.VMIs[0].Status.NodeName = "gone-0"
		o.VMIs[1].Status.NodeName = "gone-1"
	}
	failingProbes := func(o *quorum.Objects) {
		o.Launchers[0].Status = corev1.PodStatus{}
		o.Launchers[1].Status = corev1.PodStatus{}
	}
	twoDown := func(o *quorum.Objects) { o.VMIs = o.VMIs[2:] }
	notJoined := func(o *quorum.Objects) {
		o.Plane.Spec.Replicas = 5
		o.VMIs = o.VMIs[1:]
	}
	for name, c := range map[string]struct {
		edit   func(*quorum.Objects)
		target responses
		state  quorum.State
	}{
		"two agents have stopped":            {withoutAgents(0, 1), kubeadm, quorum.Held},
		"all agents have stopped":            {withoutAgents(0, 1, 2), soundOpenShift, quorum.Held},
		"two probes fail":                    {failingProbes, kubeadm, quorum.Held},
		"two nodes are not ready":            {lostNodes, kubeadm, quorum.Held},
		"no agents, and no conclusion":       {withoutAgents(0, 1), kubeadm.with("node leases", nodeLease("old", 40)), quorum.Unknown},
		"no agents, and etcd does not show":  {withoutAgents(0, 1), kubeadm.with("pods", "{}"), quorum.Unknown},
		"no agents, and no answer":           {withoutAgents(0, 1), kubeadm.with("readyz", "!500"), quorum.Lost},
		"two are down, but two others vote":  {twoDown, kubeadm.withWorkingNode("metal-0").withWorkingNode("metal-1"), quorum.Held},
		"one is down, and two never started": {notJoined, kubeadm, quorum.Unknown},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t, c.edit)
			s.settle(c.target)
			g := s.observe()
			require.Equal(t, c.state, g.State())
			for _, m := range g.Members {
				require.Equal(t, m.MayVote(), g.CheckRestart(m).Exists(), "no drain is permitted")
			}
		})
	}
}

func TestLossOfQuorumShowsBeforeTheNextCheck(t *testing.T) {
	s := newTestEnv(t)
	s.settle(kubeadm)
	s.stopFirstMember()
	require.NoError(t, s.client.Delete(t.Context(), &s.objects.VMIs[1]))
	require.Equal(t, quorum.Lost, s.observe().State())
}

func TestMemberThatHasStartedSinceTheLastCheckMayHoldQuorumDuringAScaleUp(t *testing.T) {
	for name, wasDown := range map[string]bool{"it was up at that check": false, "it was down": true} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t, func(o *quorum.Objects) { o.Plane.Spec.Replicas = 5 })
			s.settle(kubeadm)
			s.stopFirstMember()
			if wasDown {
				s.verdicts()
			}
			s.startFirstMember("next")
			require.NoError(t, s.client.Delete(t.Context(), &s.objects.VMIs[1]))
			require.Equal(t, quorum.Unknown, s.observe().State())
		})
	}
}

func TestRemedyForAStoppedAgentBesideAWorkingEtcdIsToStartIt(t *testing.T) {
	s := newTestEnv(t, withoutAgents(0, 1))
	s.settle(kubeadm)
	require.Equal(t, "member prod-0 of prod is unhealthy: guest agent not connected; its etcd works, so start qemu-guest-agent in the guest",
		s.observe().CheckNode("host-2").String())
}
