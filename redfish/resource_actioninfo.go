package redfish

import "github.com/kubevirt-redfish/kubevirt-redfish/internal/text"

// actionInfo describes an action's parameters.
type actionInfo struct {
	head
	Parameters []actionParameter `json:"Parameters"`
}

type actionParameter struct {
	Name     string   `json:"Name"`
	Required bool     `json:"Required"`
	DataType string   `json:"DataType"`
	Allowed  []string `json:"AllowableValues,omitempty"` // for strings only: Ansible fails on others
	Numbers  []string `json:"AllowableNumbers,omitempty"`
	// ObjectType is the @odata.type of an Object.
	ObjectType string `json:"ObjectDataType,omitempty"`
}

// Values of DataType.
const (
	typeString  = "String"
	typeBoolean = "Boolean"
	typeNumber  = "Number"
	typeStrings = "StringArray"
	typeObject  = "Object"
)

func newActionInfo(uri, name string, parameters []actionParameter) actionInfo {
	return actionInfo{head: newHead(uri, schemaActionInfo, name), Parameters: parameters}
}

const (
	resetInfo  = "/ResetActionInfo"
	insertInfo = "/InsertMediaActionInfo"
)

func resetActionInfo(_ *Service, m *System, _ map[string]string) (resource, error) {
	return newActionInfo(systemURI(m.ID)+resetInfo, "Parameters of Reset", []actionParameter{
		{Name: "ResetType", Required: true, DataType: typeString, Allowed: text.Strings(m.Resets)},
		oemParameter,
	}), nil
}

var insertParameters = []actionParameter{
	{Name: "Image", Required: true, DataType: typeString},
	{Name: "Inserted", DataType: typeBoolean},
	{Name: "WriteProtected", DataType: typeBoolean},
	{Name: "UserName", DataType: typeString},
	{Name: "Password", DataType: typeString},
	{Name: "TransferProtocolType", DataType: typeString, Allowed: transferProtocols},
	{Name: "TransferMethod", DataType: typeString, Allowed: transferMethods},
	{Name: "VerifyCertificate", DataType: typeBoolean},
	oemParameter,
}

// insertActionInfo returns the builder for the System or Manager tree.
func insertActionInfo(owner func(SystemID) string) builder {
	return func(_ *Service, m *System, vars map[string]string) (resource, error) {
		device, err := m.findMedia(vars["VirtualMediaId"])
		if err != nil {
			return nil, err
		}
		uri := owner(m.ID) + "/VirtualMedia/" + string(device.ID)
		return newActionInfo(uri+insertInfo, "Parameters of InsertMedia", insertParameters), nil
	}
}

func parameterNames(parameters []actionParameter) []string {
	names := make([]string, len(parameters))
	for i := range parameters {
		names[i] = parameters[i].Name
	}
	return names
}
