package quorum

import (
	"slices"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
)

// Nodes holds the hosting cluster's nodes by name. They are read-only.
type Nodes map[string]*corev1.Node

// Ready reports whether the node exists and is Ready.
func (nodes Nodes) Ready(name string) bool {
	return nodes[name] != nil && slices.ContainsFunc(nodes[name].Status.Conditions, func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue
	})
}

// OutOfService reports whether the node has the taint that lets Kubernetes delete its pods.
func (nodes Nodes) OutOfService(name string) bool {
	return nodes[name] != nil && slices.ContainsFunc(nodes[name].Spec.Taints, func(t corev1.Taint) bool { return t.Key == corev1.TaintNodeOutOfService })
}

// FreeMembers says how to let the members of a dead node start elsewhere.
func (nodes Nodes) FreeMembers(host string) string {
	if nodes.OutOfService(host) {
		return "it is marked out of service, so its members start elsewhere if they can"
	}
	return "if it does not recover, power it off and then run `kubectl taint node " + host + " " + corev1.TaintNodeOutOfService + "=nodeshutdown:NoExecute`"
}

// Draining is [IsDraining] for the named node.
func (nodes Nodes) Draining(name string) bool { return IsDraining(nodes[name]) }

// Spare reports whether labels and taints let m run on a node that has no member of g.
func (nodes Nodes) Spare(g *Group, m *Member) bool {
	for name, node := range nodes {
		isInService := nodes.Ready(name) && !nodes.Draining(name)
		if isInService && len(g.On(name)) == 0 && canSchedule(node, m.Pod) {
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

func canSchedule(node *corev1.Node, pod *corev1.Pod) bool {
	if pod == nil {
		return false
	}
	selected, _ := nodeaffinity.GetRequiredNodeAffinity(pod).Match(node) // an invalid term matches nothing
	_, tainted := scheduling.FindMatchingUntoleratedTaint(logr.Discard(), node.Spec.Taints, pod.Spec.Tolerations,
		func(t *corev1.Taint) bool { return t.Effect != corev1.TaintEffectPreferNoSchedule }, true)
	return selected && !tainted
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
