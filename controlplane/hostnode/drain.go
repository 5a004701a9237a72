package hostnode

import (
	"slices"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	scheduling "k8s.io/component-helpers/scheduling/corev1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// EvacuationTaint is the default key of KubeVirt's drain taint, which asks a node's VMIs to leave. Harvester's upgrade sets it.
const EvacuationTaint = "kubevirt.io/drain"

// These are the taints that drain tools set in place of a cordon, or before it. All have the effect NoSchedule. Any other taint
// may be permanent, and would let everybody who can reach the guard have the pods on that node deleted.
var (
	drainTaintKeys = slices.Concat(maintenanceTaintKeys, autoscalerTaintKeys)

	maintenanceTaintKeys = []string{
		corev1.TaintNodeUnschedulable, // Kubernetes adds it to a cordoned node
		"medik8s.io/drain",            // node-maintenance-operator 0.21, internal/controller/taint.go
		EvacuationTaint,               // KubeVirt 1.9, pkg/virt-config/configuration.go
	}
	autoscalerTaintKeys = []string{
		"karpenter.sh/disrupted",         // Karpenter 1.16, pkg/apis/v1/taints.go
		"karpenter.sh/rebooting",         // the same file
		"karpenter.sh/disruption",        // Karpenter 0.37, pkg/apis/v1beta1/taints.go
		"ToBeDeletedByClusterAutoscaler", // Cluster Autoscaler 1.37, pkg/utils/taints/taints.go
	}
)

func isDrainTaint(t corev1.Taint) bool {
	return t.Effect == corev1.TaintEffectNoSchedule && slices.Contains(drainTaintKeys, t.Key)
}

// IsDraining reports whether the node, which may be nil, is cordoned or has a drain taint. That lasts through the work
// on the empty node, until somebody puts it back in service. Kubernetes removes the taint of a cordon a moment after that, so
// a message that blames a cordon must ask [IsUnschedulable].
func IsDraining(node *corev1.Node) bool {
	return node != nil && (node.Spec.Unschedulable || slices.ContainsFunc(node.Spec.Taints, isDrainTaint))
}

// DrainTaint returns the key of a drain taint that `kubectl uncordon` would leave on the node, or "". node may be nil.
func DrainTaint(node *corev1.Node) string {
	if node == nil {
		return ""
	}
	for _, t := range node.Spec.Taints {
		if isDrainTaint(t) && t.Key != corev1.TaintNodeUnschedulable {
			return t.Key
		}
	}
	return ""
}

// IsUnschedulable reports whether the node, which may be nil, has the mark that `kubectl cordon` sets.
func IsUnschedulable(node *corev1.Node) bool { return node != nil && node.Spec.Unschedulable }

func isEvacuationTaint(t corev1.Taint) bool { return isDrainTaint(t) && t.Key == EvacuationTaint }

// IsEvacuating reports whether the node, which may be nil, has KubeVirt's drain taint.
func IsEvacuating(node *corev1.Node) bool {
	return node != nil && slices.ContainsFunc(node.Spec.Taints, isEvacuationTaint)
}

// MustEvacuate reports whether that taint asks the pod to leave. A pod that tolerates it would come back after each eviction.
func MustEvacuate(node *corev1.Node, pod *corev1.Pod) bool {
	return node != nil && slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool {
		return isEvacuationTaint(t) && !scheduling.TolerationsTolerateTaint(logr.Discard(), pod.Spec.Tolerations, &t, true)
	})
}

// Reopened returns a copy of the node as it will be after its drain.
func Reopened(node *corev1.Node) *corev1.Node { return withoutTaints(node, drainTaintKeys) }

// ForLatecomers returns a copy of the node without what [LatecomerTolerations] tolerate.
func ForLatecomers(node *corev1.Node) *corev1.Node {
	return withoutTaints(node, maintenanceTaintKeys)
}

// withoutTaints also removes the cordon.
func withoutTaints(node *corev1.Node, keys []string) *corev1.Node {
	node = node.DeepCopy()
	node.Spec.Unschedulable = false
	node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, func(t corev1.Taint) bool {
		return isDrainTaint(t) && slices.Contains(keys, t.Key)
	})
	return node
}

// latecomerMark is a toleration that matches no taint. It tells the controller's tolerations, which end with the pod,
// from those of a VM's template.
var latecomerMark = corev1.Toleration{Key: markers.Prefix + "drain-deadlock", Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoSchedule}

// LatecomerTolerations let a pod start on a node under maintenance, and mark it for [IsLatecomer]. They leave out the
// autoscalers' taints, because Karpenter does not evict a pod that tolerates its taint, and shuts the node down under it.
func LatecomerTolerations() (all []corev1.Toleration) {
	for _, key := range maintenanceTaintKeys {
		all = append(all, corev1.Toleration{Key: key, Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoSchedule})
	}
	return append(all, latecomerMark)
}

// IsLatecomer reports whether the controller has let the pod, which may be nil, start on a node that was being drained.
func IsLatecomer(pod *corev1.Pod) bool {
	return pod != nil && slices.Contains(pod.Spec.Tolerations, latecomerMark)
}

// ToleratesCordon reports whether the pod can be scheduled to a cordoned node.
func ToleratesCordon(pod *corev1.Pod) bool {
	cordon := corev1.Taint{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule}
	return scheduling.TolerationsTolerateTaint(logr.Discard(), pod.Spec.Tolerations, &cordon, true)
}
