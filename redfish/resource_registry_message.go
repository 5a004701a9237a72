package redfish

import (
	"slices"
	"strconv"
	"strings"
)

const (
	oemRegistryName  = vendor + "." + registryMinorVersion
	oemRegistryTitle = "KubeVirt Redfish Message Registry"
)

// oemMessage is a message that DMTF's registries have no equivalent for. Once released, its arguments must not change.
type oemMessage struct {
	key         string
	severity    Health
	description string
	// text has %1 for the first argument, and so on.
	text       string
	args       []string // what each argument is
	resolution string
}

var (
	requestArgs = []string{"The method, URI and details of the request.", "The HTTP status code.", "The name of the VM.", "The namespace of the VM."}

	requestAccepted = oemMessage{"RequestAccepted", HealthOK, "A request to change a VM was accepted.", requestText, requestArgs, "None."}
	requestFailed   = oemMessage{
		"RequestFailed", HealthWarning, "A request to change a VM was rejected or failed.", requestText, requestArgs,
		"Search the service log for the audit record, which has the cause.",
	}

	oemMessages = []oemMessage{requestAccepted, requestFailed}
)

const requestText = "%1 returned %2 for VM %3 in namespace %4."

// format returns the MessageId and the Message.
func (m oemMessage) format(args []string) (id, text string) {
	pairs := make([]string, 0, 2*len(args))
	for i, arg := range args {
		pairs = append(pairs, "%"+strconv.Itoa(i+1), arg)
	}
	return oemRegistryName + "." + m.key, strings.NewReplacer(pairs...).Replace(m.text)
}

type messageRegistry struct {
	registryHead
	Prefix   string                     `json:"RegistryPrefix"`
	Messages map[string]registryMessage `json:"Messages"`
}

type registryMessage struct {
	Description     string   `json:"Description"`
	Message         string   `json:"Message"`
	MessageSeverity Health   `json:"MessageSeverity"`
	Severity        Health   `json:"Severity"` // deprecated, but required
	Count           int      `json:"NumberOfArgs"`
	Types           []string `json:"ParamTypes"`
	Args            []string `json:"ArgDescriptions"`
	Resolution      string   `json:"Resolution"`
}

func messageRegistryResource(*Service) resource {
	body := messageRegistry{
		registryHead: newRegistryHead(schemaMessageRegistry, oemRegistryName, oemRegistryTitle), Prefix: vendor, Messages: map[string]registryMessage{},
	}
	for _, m := range oemMessages {
		body.Messages[m.key] = registryMessage{
			Description: m.description, Message: m.text, MessageSeverity: m.severity, Severity: m.severity,
			Count: len(m.args), Types: slices.Repeat([]string{"string"}, len(m.args)), Args: m.args, Resolution: m.resolution,
		}
	}
	return body
}
