package redfish

import "github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"

// errorMessage is a [Message] with the parts of a refusal, for clients that show it to a person.
type errorMessage struct {
	Message
	Oem *oem.Object[oem.Refusal] `json:"Oem,omitempty"`
}

// refusalOem returns nil if the registry's sentence is all that there is to say.
func (e *Error) refusalOem() *oem.Object[oem.Refusal] {
	if e.Detail == "" {
		return nil
	}
	id := e.Remedy.Known()
	refusal := oem.Refusal{ODataType: oemType("Refusal"), Detail: e.Detail, RemedyID: id, Remedy: id.Text(), Risks: e.Risks}
	return &oem.Object[oem.Refusal]{KubeVirt: refusal}
}
