package oem

import "github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"

// Task is Oem.KubeVirt of a Task.
type Task struct {
	ODataType string `json:"@odata.type"`
	// UploadVolume is the DataVolume to which the client must upload its image.
	UploadVolume string `json:",omitempty"`
	risk.Work
}
