package replace

import (
	"encoding/json"
	"slices"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// bootActionAnnotation is where the server keeps the state of the action KubeVirt.BootImage.
const bootActionAnnotation = markers.Prefix + "boot-action"

// isBooting reports whether the server is still working on a boot, which may yet start the VM or stop it again.
func isBooting(vm *kubevirtv1.VirtualMachine) bool {
	var action struct{ State string }
	err := json.Unmarshal([]byte(vm.Annotations[bootActionAnnotation]), &action)
	return err == nil && !slices.Contains([]string{"done", "failed", "cancelled"}, action.State)
}
