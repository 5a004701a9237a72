package quorum

import (
	"slices"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
)

// Hosts are the nodes of the hosting cluster, by name. They are only read.
type Hosts map[string]*corev1.Node

// Ready reports whether the node is there and its kubelet answers.
func (h Hosts) Ready(name string) bool {
	return h[name] != nil && slices.ContainsFunc(h[name].Status.Conditions, func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue
	})
}

// Cordoned reports whether the node is there and takes no pods.
func (h Hosts) Cordoned(name string) bool { return h[name] != nil && h[name].Spec.Unschedulable }

// Spare reports whether a host without a member of the group could take this one now, as far as labels and taints say.
func (h Hosts) Spare(g *Group, m *Member) bool {
	for name, node := range h {
		if h.Ready(name) && !h.Cordoned(name) && len(g.On(name)) == 0 && suits(node, m.Pod) {
			return true
		}
	}
	return false
}

// Awaited reports whether the member finds no host while one without a member is cordoned.
func (h Hosts) Awaited(g *Group, m *Member) bool {
	if !m.Unschedulable {
		return false
	}
	for name := range h {
		if h.Cordoned(name) && len(g.On(name)) == 0 {
			return true
		}
	}
	return false
}

func suits(node *corev1.Node, pod *corev1.Pod) bool {
	if pod == nil {
		return false
	}
	selected, _ := nodeaffinity.GetRequiredNodeAffinity(pod).Match(node) // what cannot be read selects nothing
	_, repelled := scheduling.FindMatchingUntoleratedTaint(logr.Discard(), node.Spec.Taints, pod.Spec.Tolerations,
		func(t *corev1.Taint) bool { return t.Effect != corev1.TaintEffectPreferNoSchedule }, true)
	return selected && !repelled
}

// On are the members that start, run or stop on the host.
func (g *Group) On(host string) (members []*Member) {
	for _, m := range g.Members {
		if host != "" && m.Host == host {
			members = append(members, m)
		}
	}
	return members
}
