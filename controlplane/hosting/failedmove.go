package hosting

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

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
