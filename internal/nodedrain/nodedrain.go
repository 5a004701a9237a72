// Package nodedrain knows how drains keep pods off a node. It does no I/O.
package nodedrain

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// taintKeys are those of a cordon and of a medik8s NodeMaintenance. Both have the effect NoSchedule.
var taintKeys = []string{corev1.TaintNodeUnschedulable, "medik8s.io/drain"}

func isDrainTaint(t corev1.Taint) bool {
	return t.Effect == corev1.TaintEffectNoSchedule && slices.Contains(taintKeys, t.Key)
}

// Closed reports whether a cordon or a NodeMaintenance keeps pods off the node, which may be nil.
func Closed(node *corev1.Node) bool {
	return node != nil && (node.Spec.Unschedulable || slices.ContainsFunc(node.Spec.Taints, isDrainTaint))
}

// Reopened returns a copy of the node as it will be after its drain.
func Reopened(node *corev1.Node) *corev1.Node {
	node = node.DeepCopy()
	node.Spec.Unschedulable = false
	node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, isDrainTaint)
	return node
}

// Tolerations let a pod start on a closed node.
func Tolerations() (all []corev1.Toleration) {
	for _, key := range taintKeys {
		all = append(all, corev1.Toleration{Key: key, Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoSchedule})
	}
	return all
}
