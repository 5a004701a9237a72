package hostnode

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// rebootTime is how long a node under maintenance may be not ready before it has failed. It allows for a server that
// updates its firmware.
const rebootTime = 30 * time.Minute

// IsReady reports whether the node, which may be nil, has the condition Ready.
func IsReady(node *corev1.Node) bool {
	return node != nil && slices.ContainsFunc(node.Status.Conditions, func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue
	})
}

// IsOutOfService reports whether the node, which may be nil, has the taint that lets Kubernetes delete its pods.
func IsOutOfService(node *corev1.Node) bool {
	return node != nil && slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == corev1.TaintNodeOutOfService })
}

// IsForVMs reports whether KubeVirt has been set up on the node, even if virt-handler does not run there now.
func IsForVMs(node *corev1.Node) bool { return node.Labels[kubevirtv1.NodeSchedulable] != "" }

// HasFailed gives a node time to reboot only if it is being drained, because nobody has planned for any other to go down.
// A nil node has failed.
func HasFailed(node *corev1.Node, now time.Time) bool {
	if IsOutOfService(node) {
		return true
	}
	if IsReady(node) {
		return false
	}
	return !IsDraining(node) || !now.Before(RebootDeadline(node))
}

// IsUnderMaintenance reports whether the node, which may be nil, is being drained and is expected to come back.
func IsUnderMaintenance(node *corev1.Node, now time.Time) bool {
	return IsDraining(node) && !HasFailed(node, now)
}

// RebootDeadline returns when a node that is not ready has been so for too long.
func RebootDeadline(node *corev1.Node) time.Time {
	since := node.CreationTimestamp.Time
	for _, c := range node.Status.Conditions {
		if c.Type == corev1.NodeReady && c.LastTransitionTime.After(since) {
			since = c.LastTransitionTime.Time
		}
	}
	return since.Add(rebootTime)
}
