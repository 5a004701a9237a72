package hosting

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// FailedMoveAnnotation on a member's VM passes the error of a request that should have moved it for a drain, from the
// loop that made it to the reconciler that writes the status. It holds the launcher pod's UID, a space and the error.
const FailedMoveAnnotation = markers.Prefix + "failed-move"

// EncodeFailedMove returns the value of the annotation.
func EncodeFailedMove(pod *corev1.Pod, message string) string {
	return fmt.Sprintf("%s %.1000s", pod.UID, message)
}

// FailedMoveOf returns the error if it is about this pod, which may be nil. Otherwise it returns "".
func FailedMoveOf(vm *kubevirtv1.VirtualMachine, pod *corev1.Pod) string {
	uid, message, _ := strings.Cut(vm.Annotations[FailedMoveAnnotation], " ")
	if pod == nil || uid != string(pod.UID) {
		return ""
	}
	return message
}

// FailedMove is [FailedMoveOf] for as long as the member needs to be moved.
func FailedMove(g *quorum.Group, nodes quorum.Nodes, m *quorum.Member) string {
	if m.VM == nil || m.Pod == nil {
		return ""
	}
	mustLeave := m.MayVote() && nodes.Draining(m.Node) && (hostnode.IsLatecomer(m.Pod) || hostnode.MustEvacuate(nodes[m.Node], m.Pod))
	if !mustLeave && !nodes.Awaited(g, m) {
		return ""
	}
	return FailedMoveOf(m.VM, m.Pod)
}
