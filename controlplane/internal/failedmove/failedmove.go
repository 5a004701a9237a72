// Package failedmove passes the error of a request that should have moved a member for a drain, from the loop that made it
// to the reconciler that writes the control plane's status. It does no I/O.
package failedmove

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// Annotation on a member's VM holds the UID of its launcher pod, a space and the error.
const Annotation = markers.Prefix + "failed-move"

// Encode returns the value of the annotation.
func Encode(pod *corev1.Pod, message string) string {
	return fmt.Sprintf("%s %.1000s", pod.UID, message)
}

// Of returns the error if it is about this pod, which may be nil. Otherwise it returns "".
func Of(vm *kubevirtv1.VirtualMachine, pod *corev1.Pod) string {
	uid, message, _ := strings.Cut(vm.Annotations[Annotation], " ")
	if pod == nil || uid != string(pod.UID) {
		return ""
	}
	return message
}
