package quorum

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Nodes holds the hosting cluster's nodes by name. They are read-only.
type Nodes map[string]*corev1.Node

// Ready reports whether the node exists and is Ready.
func (nodes Nodes) Ready(name string) bool { return hostnode.IsReady(nodes[name]) }

// OutOfService is [hostnode.IsOutOfService] for the named node.
func (nodes Nodes) OutOfService(name string) bool { return hostnode.IsOutOfService(nodes[name]) }

// FreeMembers says how to let the members of a dead node start elsewhere.
func (nodes Nodes) FreeMembers(host string) string {
	if nodes.OutOfService(host) {
		return "it is marked out of service, so its members start elsewhere if they can"
	}
	return "if it does not recover, power it off and then run `kubectl taint node " + host + " " + corev1.TaintNodeOutOfService + "=nodeshutdown:NoExecute`"
}

// Draining is [hostnode.IsDraining] for the named node.
func (nodes Nodes) Draining(name string) bool { return hostnode.IsDraining(nodes[name]) }

// Spare reports whether labels and taints let m run on a node that has no member of g.
func (nodes Nodes) Spare(g *Group, m *Member) bool {
	for name, node := range nodes {
		isInService := nodes.Ready(name) && !nodes.Draining(name)
		if isInService && len(g.On(name)) == 0 && hostnode.Accepts(node, m.Pod) {
			return true
		}
	}
	return false
}

// Failed counts the members of g that are down for no ordinary reason, such as an installation, a start, a drain or the
// shutdown of all. Drains take one member at a time, so they explain only one. A member in an unknown state is not counted.
func (nodes Nodes) Failed(g *Group) int {
	if g.isStopped() || g.State() == Starting {
		return 0
	}
	failed := g.Count((*Member).isDown)
	if g.Count(func(m *Member) bool { return m.isDown() && nodes.Drained(g, m) }) > 0 {
		failed--
	}
	return failed
}

// LostOn reports whether an installed member is down for want of a node: its own is not ready, or it fits on none and waits
// for no maintenance. Unless a fence or a reboot ends that within minutes, it takes a person. host is the node that it ran on
// or needs, or "" if there is no such node, as after its deletion.
func (nodes Nodes) LostOn(g *Group, m *Member) (host string, isLost bool) {
	if !m.IsCounted() || !m.isDown() {
		return "", false
	}
	if m.Phase == v1alpha1.MemberLost {
		return m.Node, true
	}
	if !m.Unschedulable || nodes.Awaited(g, m) {
		return "", false
	}
	if failed := nodes.failedNodes(g, m); len(failed) > 0 {
		return failed[0], true
	}
	return nodes.WithDisksOf(m), true
}

// On returns the members that are starting, running or stopping on the node.
func (g *Group) On(host string) (members []*Member) {
	for _, m := range g.Members {
		if host != "" && m.Node == host {
			members = append(members, m)
		}
	}
	return members
}

// CheckTolerations finds a problem if the VM's next pod may return to the node that this one, which may be nil, is evicted
// from. The detail completes a sentence about the member.
func CheckTolerations(pod *corev1.Pod) problem.Problem {
	if pod == nil || !hostnode.ToleratesCordon(pod) || hostnode.IsLatecomer(pod) {
		return problem.None
	}
	return problem.New(problem.ToleratesCordon, "tolerates a cordon and would be rescheduled to the same node", "remove that toleration and restart it")
}
