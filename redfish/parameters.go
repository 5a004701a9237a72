package redfish

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// parameters are the members of an action's request body.
type parameters struct {
	action string
	values map[string]json.RawMessage
}

// parameters reads the body of an action. No body at all counts as an empty object, with any content type,
// because common clients send actions without parameters so. Unknown parameters are refused.
func (c *call) parameters(action string, known ...string) (parameters, error) {
	values, err := c.object()
	if err != nil {
		return parameters{}, err
	}
	for name := range values {
		if !slices.Contains(known, name) && !strings.Contains(name, "@") {
			return parameters{}, &Error{Status: http.StatusBadRequest, Message: MsgActionParameterUnknown, Args: []string{action, shorten(name, longestValue)}}
		}
	}
	return parameters{action: action, values: values}, nil
}

// required is the string value of a parameter that must be there.
func (p parameters) required(name string) (string, error) {
	raw, ok := p.values[name]
	if !ok {
		return "", p.missing(name)
	}
	var value *string
	if err := json.Unmarshal(raw, &value); err != nil || value == nil {
		return "", p.typeError(name, raw)
	}
	return *value, nil
}

// optional takes the value of a parameter that may be left out, or be null.
func (p parameters) optional(name string, into any) error {
	raw, ok := p.values[name]
	if !ok {
		return nil
	}
	if err := json.Unmarshal(raw, into); err != nil {
		return p.typeError(name, raw)
	}
	return nil
}

func (p parameters) missing(name string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterMissing, Args: []string{p.action, name}}
}

func (p parameters) typeError(name string, raw json.RawMessage) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterValueTypeError, Args: []string{shown(name, string(raw)), name, p.action}}
}

// notInList refuses a value that is none of the allowable ones.
func (p parameters) notInList(name string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterValueNotInList, Args: []string{shown(name, plainText(p.values[name])), name, p.action}}
}

// notSupported refuses a parameter that has no meaning with the others as they are.
func (p parameters) notSupported(name string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterNotSupported, Args: []string{name, p.action}}
}

// formatError refuses a value of the wrong form; a list has it among its values.
func (p parameters) formatError(name, value string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterValueFormat, Args: []string{shown(name, value), name, p.action}, Detail: taken[name]}
}

// invalid refuses a value for a reason.
func (p parameters) invalid(name, reason string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterValueError, Args: []string{name, p.action}, Detail: reason}
}

// taken says what values there are to a client that has sent another one, where its schema does not.
var taken = map[string]string{
	"Image":     "An absolute http or https URL is needed, without credentials in it.",
	"Password":  fmt.Sprintf("A password has from %d characters to %d bytes.", auth.MinPasswordLength, auth.MaxPasswordLength),
	"BootOrder": "All entries of the present BootOrder are needed, each once.",
	"BootNext":  "One entry of BootOrder is needed.",
	"RoleId":    "The roles are Administrator, Operator and ReadOnly.",
	"Chassis":   "Chassis are those below /redfish/v1/Chassis that the configuration names, or \"*\" for all.",
}

// hidden stands for a value that may be secret.
const hidden = "(not shown)"

// shown is a value of a client's as it is repeated to it: short, and hidden where it may be secret.
func shown(name, value string) string {
	switch name {
	case "Password", "Image", "CertificateString", "ChallengePassword", "HttpHeaders", "Destination":
		return hidden
	}
	return shorten(value, longestValue)
}

const (
	// longestValue of a client is shown in full, in bytes.
	longestValue = 64
	// longestPath likewise: every URI of the service is shorter.
	longestPath = 1024
)

// shorten keeps what a client sends from filling an error body or the log.
func shorten(text string, longest int) string {
	if len(text) <= longest {
		return text
	}
	return strings.ToValidUTF8(text[:longest], "") + "…"
}
