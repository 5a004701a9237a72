package record

import (
	"encoding/json"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// BootActionAnnotation is where the server keeps the progress of KubeVirt.BootImage on a VM.
const BootActionAnnotation = markers.Prefix + "boot-action"

// IsBootActionRunning reports whether the value of BootActionAnnotation shows an action that may yet start or stop the VM with this UID.
func IsBootActionRunning(annotation, vmUID string) bool {
	var action struct {
		VM    string
		Ended time.Time
	}
	return json.Unmarshal([]byte(annotation), &action) == nil && action.VM == vmUID && action.Ended.IsZero()
}
