package target

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// withoutNodes says which clusters cannot be checked.
const withoutNodes = "each member needs a node with the role control-plane, which the controllers of k0s lack by default"

// voterCondition is on the nodes of k3s and RKE2 that run etcd.
const voterCondition = "EtcdIsVoter"

// signals returns all that the target cluster says about a member. A signal that the distribution does not have passes.
func (s *snapshot) signals(m machine) []signal {
	if len(s.nodes.Items) == 0 {
		return []signal{{finding: finding{inconclusive, "the target cluster has no control plane nodes; " + withoutNodes}}}
	}
	node := s.findNode(m)
	if node == nil {
		return []signal{{finding: finding{fault, "not a control plane node of the target cluster"}}}
	}
	voter := node.condition(voterCondition).Status
	return []signal{
		{writer: s.apiServer(m, node)},
		// Others write these two, also when the member cannot: the controller manager, and the leader of etcd.
		{finding: faultIf(!node.isReady(), "its node in the target cluster is not ready")},
		{finding: faultIf(voter != "" && voter != "True", "target cluster reports its etcd member as unhealthy or not voting")},
		{faultIf(s.lacksReadyPod(node), "its etcd pod in the target cluster is not ready"), s.kubelet(m, node)},
		{s.operatorFinding(node), s.operator()},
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
	tellsServersApart := len(byNode) >= max(1, len(s.nodes.Items)-1)
	return slices.ContainsFunc(s.pods.Items, hasProbe) || tellsServersApart && slices.ContainsFunc(s.nodes.Items, usesOwnEtcd)
}

func (s *snapshot) lacksReadyPod(node *item) bool {
	isReadyOnNode := func(pod item) bool { return pod.Spec.NodeName == node.Metadata.Name && pod.isReady() }
	return len(s.pods.Items) > 0 && !slices.ContainsFunc(s.pods.Items, isReadyOnNode)
}

// kubelet returns nil without the permission. Silence is no fault of the member: behind a load balancer, a kubelet may be
// waiting for the API server of another.
func (s *snapshot) kubelet(m machine, node *item) *heartbeat {
	if s.nodeLeases == nil {
		return nil
	}
	return heartbeatOf("kubelet of "+m.name, s.nodeLeases[node.Metadata.Name],
		finding{inconclusive, "its kubelet has stopped reporting to the target cluster; check the kubelet, and the API server and etcd that it uses"})
}

// apiServer returns nil unless the cluster's API servers have Leases that name their nodes. With kubeadm, k3s, RKE2 and Talos,
// an API server uses only the etcd on its node, so each renewal is a write through that etcd.
func (s *snapshot) apiServer(m machine, node *item) *heartbeat {
	byNode, others := s.apiServerRenewals()
	if len(byNode) == 0 {
		return nil
	}
	return &heartbeat{
		writer: "API server of " + m.name, renewal: cmp.Or(byNode[node.Metadata.Name], others), period: defaultPeriod,
		silence: finding{fault, "its API server has stopped renewing its Lease in etcd"},
	}
}

// apiServerRenewals joins the renewals of each node's Leases, of which there are two for an hour after a change of its domain.
// others are those of hosts that are named unlike any node. They stand for the nodes that are left.
func (s *snapshot) apiServerRenewals() (byNode map[string]string, others string) {
	byNode = map[string]string{}
	for i := range s.apiServerLeases.Items {
		lease := &s.apiServerLeases.Items[i]
		var name string
		if n := slices.IndexFunc(s.nodes.Items, func(node item) bool { return isSameHost(lease.Metadata.Labels.Hostname, node.Metadata.Name) }); n >= 0 {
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
