package oem

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// Refusal is Oem.KubeVirt of an error's first message. It has the parts that a client shows to a person.
type Refusal struct {
	ODataType string `json:"@odata.type"`
	// Detail lacks the registry's sentence. With RemedyID it also lacks the remedy, which is then in Remedy.
	Detail   string
	RemedyID remedy.ID `json:"RemedyId,omitempty"`
	Remedy   string    `json:",omitempty"`
	// Risks are those that the request would have to accept. The failure of a task lacks them.
	Risks []risk.Risk `json:",omitempty"`
}
