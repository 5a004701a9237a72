package redfish

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// parameters are the members of an action's request body.
type parameters struct {
	action string
	values map[string]json.RawMessage
}

// harmlessParameters may accompany any action: the action's name, which early Redfish services needed, and extensions
// meant for other vendors.
var harmlessParameters = []string{"Action", "Oem"}

const applyTime = "@Redfish.OperationApplyTime"

// parseParameters reads an action's body. Common clients omit it, so that counts as {} with any content type. Unknown
// parameters are rejected unless they are empty or harmless, since a response without a body cannot warn about them.
func (req *request) parseParameters(action string, known ...string) (parameters, error) {
	values, err := req.readBody()
	if err != nil {
		return parameters{}, err
	}
	p := parameters{action: action, values: values}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		switch {
		case slices.Contains(known, name), slices.Contains(harmlessParameters, name), isEmpty(values[name]):
		case name == applyTime && unquote(values[name]) != "Immediate":
			return parameters{}, p.notInList(name, "Immediate")
		case !strings.Contains(name, "@"):
			return parameters{}, p.unknown(name, known)
		}
	}
	return p, nil
}

func (p parameters) unknown(name string, known []string) error {
	detail := "The parameters are: " + strings.Join(known, ", ") + "."
	if i := slices.IndexFunc(known, func(k string) bool { return strings.EqualFold(k, name) }); i >= 0 {
		detail = "Parameter names are case-sensitive: use " + known[i] + "."
	}
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterUnknown, Args: []string{p.action, text.Truncate(name, maxShownValue)}, Detail: detail}
}

// oneOf returns a mandatory parameter with one of the allowed values.
func (p parameters) oneOf(name string, allowed ...string) (string, error) {
	if p.values[name] == nil {
		return "", p.missing(name, allowedHint(name, allowed))
	}
	value, err := p.required(name)
	if err == nil && !slices.Contains(allowed, value) {
		return "", p.notInList(name, allowed...)
	}
	return value, err
}

// required returns a mandatory string parameter.
func (p parameters) required(name string) (string, error) {
	raw, ok := p.values[name]
	if !ok {
		return "", p.missing(name, "")
	}
	var value *string
	if err := json.Unmarshal(raw, &value); err != nil || value == nil {
		return "", p.typeError(name, name+" must be a string.")
	}
	return *value, nil
}

// optional decodes a parameter that may be absent or empty.
func (p parameters) optional(name string, dst any) error {
	raw, ok := p.values[name]
	if !ok || isEmpty(raw) || decodeValue(raw, dst) == nil {
		return nil
	}
	return p.typeError(name, typeHint(name, func(sample json.RawMessage) bool { return decodeValue(sample, dst) == nil }))
}

func (p parameters) missing(name, detail string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterMissing, Args: []string{p.action, name}, Detail: detail}
}

func (p parameters) typeError(name, detail string) error {
	args := []string{displayValue(name, string(p.values[name])), name, p.action}
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterValueTypeError, Args: args, Detail: detail}
}

func (p parameters) notInList(name string, allowed ...string) error {
	args := []string{displayValue(name, unquote(p.values[name])), name, p.action}
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterValueNotInList, Args: args, Detail: allowedHint(name, allowed)}
}

// notSupported rejects a parameter that does not apply to this request.
func (p parameters) notSupported(name, detail string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterNotSupported, Args: []string{name, p.action}, Detail: detail}
}

// formatError rejects a malformed value or list element.
func (p parameters) formatError(name, value string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterValueFormat, Args: []string{displayValue(name, value), name, p.action}, Detail: valueHint(name, value)}
}

func (p parameters) invalid(name, reason string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterValueError, Args: []string{name, p.action}, Detail: reason}
}
