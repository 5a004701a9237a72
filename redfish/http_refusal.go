package redfish

import "github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"

// errorMessage is a [Message] with the parts of a refusal, for clients that show it to a person.
type errorMessage struct {
	Message
	Oem *refusalOem `json:"Oem,omitempty"`
}

type refusalOem struct {
	KubeVirt refusalBody `json:"KubeVirt"`
}

type refusalBody struct {
	ODataType string `json:"@odata.type"`
	// Detail lacks the registry's sentence. With RemedyID it also lacks the remedy, which is then in Remedy.
	Detail   string    `json:"Detail"`
	RemedyID remedy.ID `json:"RemedyId,omitempty"`
	Remedy   string    `json:"Remedy,omitempty"`
}

// refusalOem returns nil if the registry's sentence is all that there is to say.
func (e *Error) refusalOem() *refusalOem {
	if e.Detail == "" {
		return nil
	}
	cause, id := remedy.Split(e.Detail)
	return &refusalOem{refusalBody{ODataType: oemType("Refusal"), Detail: cause, RemedyID: id, Remedy: id.Text()}}
}
