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

// parseParameters reads an action's body and rejects unknown parameters. Common clients omit the body, so that counts
// as {} with any content type.
func (req *request) parseParameters(action string, known ...string) (parameters, error) {
	values, err := req.readBody()
	if err != nil {
		return parameters{}, err
	}
	for name := range values {
		if !slices.Contains(known, name) && !strings.Contains(name, "@") {
			unknown := &Error{Status: http.StatusBadRequest, Message: MsgActionParameterUnknown, Args: []string{action, truncate(name, maxShownValue)}}
			if i := slices.IndexFunc(known, func(k string) bool { return strings.EqualFold(k, name) }); i >= 0 {
				unknown.Detail = "Parameter names are case-sensitive: use " + known[i] + "."
			}
			return parameters{}, unknown
		}
	}
	return parameters{action: action, values: values}, nil
}

// required returns a mandatory string parameter.
func (p parameters) required(name string) (string, error) {
	raw, ok := p.values[name]
	if !ok {
		return "", p.missing(name)
	}
	var value *string
	if err := json.Unmarshal(raw, &value); err != nil || value == nil {
		return "", p.typeError(name, name+" must be a string.")
	}
	return *value, nil
}

// optional decodes a parameter that may be absent or null.
func (p parameters) optional(name string, dst any) error {
	raw, ok := p.values[name]
	if !ok {
		return nil
	}
	if err := json.Unmarshal(raw, dst); err != nil {
		return p.typeError(name, "")
	}
	return nil
}

func (p parameters) missing(name string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterMissing, Args: []string{p.action, name}}
}

func (p parameters) typeError(name, detail string) error {
	args := []string{displayValue(name, string(p.values[name])), name, p.action}
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterValueTypeError, Args: args, Detail: detail}
}

func (p parameters) notInList(name string, allowed ...string) error {
	args := []string{displayValue(name, unquote(p.values[name])), name, p.action}
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterValueNotInList, Args: args, Detail: allowedHint(name, allowed)}
}

func allowedHint(name string, allowed []string) string {
	return name + " must be one of: " + strings.Join(allowed, ", ") + "."
}

// notSupported rejects a parameter that does not apply to this request.
func (p parameters) notSupported(name string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterNotSupported, Args: []string{name, p.action}}
}

// formatError rejects a malformed value or list element.
func (p parameters) formatError(name, value string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterValueFormat, Args: []string{displayValue(name, value), name, p.action}, Detail: valueHint(name, value)}
}

func (p parameters) invalid(name, reason string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterValueError, Args: []string{name, p.action}, Detail: reason}
}

// valueHints describes valid values where the schema does not.
var valueHints = map[string]string{
	"Image":     "Use an absolute http or https URL without credentials or a fragment.",
	"Password":  fmt.Sprintf("A password must have at least %d characters and at most %d bytes.", auth.MinPasswordLength, auth.MaxPasswordLength),
	"BootOrder": "List each entry of the current BootOrder exactly once.",
	"BootNext":  "Use an entry of BootOrder.",
	"RoleId":    "The roles are Administrator, Operator and ReadOnly.",
	"Chassis":   "Use configured chassis names from /redfish/v1/Chassis, or \"*\" for all.",
}

func valueHint(name, value string) string {
	if name == "Image" && len(value) > maxImageURL {
		return fmt.Sprintf("The URL is too long: %d bytes, and the limit is %d.", len(value), maxImageURL)
	}
	return valueHints[name]
}

const redacted = "(not shown)"

// displayValue prepares client input for an error message, redacting possible secrets.
func displayValue(name, value string) string {
	switch name {
	case "Password", "Image", "CertificateString", "ChallengePassword", "HttpHeaders", "Destination":
		return redacted
	}
	return truncate(value, maxShownValue)
}

const (
	// Limits in bytes on echoed input. Every valid URI fits in maxShownPath.
	maxShownValue = 64
	maxShownPath  = 1024
)

// truncate keeps client input from flooding an error body or the log.
func truncate(text string, maxLen int) string {
	if len(text) <= maxLen {
		return text
	}
	return strings.ToValidUTF8(text[:maxLen], "") + "…"
}
