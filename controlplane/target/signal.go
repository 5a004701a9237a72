package target

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
)

// withoutNodes says which clusters cannot be checked.
const withoutNodes = "each member needs a node with the role control-plane, which the controllers of k0s lack by default"

// withoutEtcd completes a sentence about a member. The quorum rule counts each member as a vote.
const withoutEtcd = "runs no etcd, because its node in the target cluster lacks the role etcd that other nodes have"

// voterCondition is on the nodes of k3s and RKE2 that run etcd.
const voterCondition = "EtcdIsVoter"

// signals returns all that the target cluster says about a node, which is nil for a member without one. name identifies its
// heartbeats from one poll to the next. A signal that the distribution does not have passes.
func (s *snapshot) signals(name string, node *item) []signal {
	if len(s.nodes.Items) == 0 {
		p := problem.New(problem.TargetHasNoNodes, "the target cluster has no control plane nodes", withoutNodes)
		return []signal{{result: result{inconclusive, p}}}
	}
	if node == nil {
		p := problem.New(problem.TargetNodeMissing, "not a control plane node of the target cluster", "")
		return []signal{{result: result{fault, p}}}
	}
	if !s.runsEtcd(node) {
		p := problem.New(problem.NoEtcdRole, "it "+withoutEtcd,
			"unless it is still joining, enable etcd on it, or disconnect the control plane and accept the rule etcd-health")
		return []signal{{result: result{inconclusive, p}}}
	}
	voter := node.condition(voterCondition).Status
	notVoting := faultIf(voter != "" && voter != "True",
		problem.New(problem.EtcdVoterConditionFalse, "target cluster reports its etcd member as unhealthy or not voting", ""))
	nodeNotReady := faultIf(!node.isReady(), problem.New(problem.TargetNodeNotReady, "its node in the target cluster is not ready", ""))
	podNotReady := faultIf(s.lacksReadyPod(node), problem.New(problem.EtcdPodNotReady, "its etcd pod in the target cluster is not ready", ""))
	return []signal{
		{writer: s.apiServer(name, node)},
		// Others write these two, also when the member cannot: the controller manager, and the leader of etcd.
		{result: nodeNotReady},
		{result: notVoting},
		{cmp.Or(podNotReady, s.checkGuardPod(node)), s.kubelet(name, node)},
		{s.checkOperator(node), s.operator()},
	}
}

// showsEtcd reports whether a member's failed etcd would show in its signals, given the permissions to read them.
func (s *snapshot) showsEtcd() bool {
	if s.isOpenShift() {
		return s.operator() != nil || s.limited
	}
	hasProbe := func(pod item) bool { // unlike kubeadm's, RKE2's pods are ready whenever they run
		return slices.ContainsFunc(pod.Spec.Containers, func(c container) bool { return c.ReadinessProbe != nil })
	}
	usesOwnEtcd := func(node item) bool {
		return node.condition(voterCondition).Status != "" || strings.HasPrefix(node.Status.NodeInfo.OSImage, "Talos ")
	}
	byNode, _ := s.apiServerRenewals()
	withoutLease, withoutSignal := 0, 0
	for i := range s.nodes.Items {
		node := &s.nodes.Items[i]
		_, hasLease := byNode[node.Metadata.Name]
		switch {
		case !node.isReady(): // it fails anyway, and its Lease expires after an hour
		case !node.runsOnlyEtcd() && !hasLease:
			withoutLease++
		case node.runsOnlyEtcd() && node.condition(voterCondition).Status == "":
			withoutSignal++
		}
	}
	tellsServersApart := len(byNode) > 0 && withoutLease <= 1 && withoutSignal == 0
	return slices.ContainsFunc(s.pods.Items, hasProbe) || tellsServersApart && slices.ContainsFunc(s.nodes.Items, usesOwnEtcd)
}

func (s *snapshot) lacksReadyPod(node *item) bool {
	isReadyOnNode := func(pod item) bool { return pod.Spec.NodeName == node.Metadata.Name && pod.isReady() }
	return len(s.pods.Items) > 0 && !slices.ContainsFunc(s.pods.Items, isReadyOnNode)
}

// kubelet returns nil without the permission. Silence is no fault of the member: behind a load balancer, a kubelet may be
// waiting for the API server of another.
func (s *snapshot) kubelet(name string, node *item) *heartbeat {
	if s.nodeLeases == nil {
		return nil
	}
	silence := problem.New(problem.KubeletSilent, "its kubelet has stopped reporting to the target cluster",
		"check the kubelet, and the API server and etcd that it uses")
	return heartbeatOf("kubelet of "+name, s.nodeLeases[node.Metadata.Name], result{inconclusive, silence})
}

// apiServer returns nil unless the node runs an API server, and the cluster's have Leases that name their nodes. With kubeadm,
// k3s, RKE2 and Talos, an API server uses only the etcd on its node, so each renewal is a write through that etcd.
func (s *snapshot) apiServer(name string, node *item) *heartbeat {
	byNode, others := s.apiServerRenewals()
	if len(byNode) == 0 || node.runsOnlyEtcd() {
		return nil
	}
	return &heartbeat{
		writer: "API server of " + name, renewal: cmp.Or(byNode[node.Metadata.Name], others), period: defaultPeriod,
		silence: result{fault, problem.New(problem.APIServerSilent, "its API server has stopped renewing its Lease in etcd", "")},
	}
}

// apiServerRenewals joins the renewals of each node's Leases, of which there are two for an hour after a change of its domain.
// others are those of hosts that are named unlike any node. They stand for the nodes that are left.
func (s *snapshot) apiServerRenewals() (byNode map[string]string, others string) {
	byNode = map[string]string{}
	for i := range s.apiServerLeases.Items {
		lease := &s.apiServerLeases.Items[i]
		hostname := lease.Metadata.Labels[corev1.LabelHostname]
		var name string
		if n := slices.IndexFunc(s.nodes.Items, func(node item) bool { return isSameHost(hostname, node.Metadata.Name) }); n >= 0 {
			name = s.nodes.Items[n].Metadata.Name
		}
		byNode[name] += fmt.Sprintf("%.64s", lease.Spec.RenewTime)
	}
	others = byNode[""]
	delete(byNode, "")
	return byNode, others
}

// isSameHost lets one of the names lack its domain.
func isSameHost(hostname, node string) bool {
	return strings.EqualFold(hostname, node) || strings.EqualFold(shortName(hostname), node) || strings.EqualFold(hostname, shortName(node))
}
