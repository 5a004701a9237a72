package redfish

import (
	"encoding/json"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

const acceptedRisksName = "Oem/KubeVirt/AcceptedRisks"

// oemParameter advertises Oem.KubeVirt.AcceptedRisks.
var oemParameter = actionParameter{Name: "Oem", DataType: typeObject, ObjectType: "#KubeVirt.v1_0_0.OemParameters"}

const acceptedRisksHint = "AcceptedRisks must be an array of strings."

// takeAcceptedRisks removes the list from a request's body and returns it, or null if there is none. The rest of Oem
// stays, whatever its form.
func takeAcceptedRisks(body map[string]json.RawMessage) json.RawMessage {
	return takeProperty(body, strings.Split(acceptedRisksName, "/"))
}

// takeProperty also removes the objects on the path that it leaves empty.
func takeProperty(object map[string]json.RawMessage, path []string) json.RawMessage {
	name := path[0]
	value, found := object[name]
	if found && len(path) == 1 {
		delete(object, name)
		return value
	}
	var inner map[string]json.RawMessage
	if json.Unmarshal(value, &inner) != nil || len(inner) == 0 {
		return json.RawMessage("null")
	}
	taken := takeProperty(inner, path[1:])
	object[name], _ = json.Marshal(inner) // it has just been decoded
	if len(inner) == 0 {
		delete(object, name)
	}
	return taken
}

const misplacedListHint = "The list of risks must be in Oem.KubeVirt.AcceptedRisks, with exactly those names."

// findMisplacedList returns the path of a member that looks like the list of risks, or "". The list itself must have been
// taken out. Such a member cannot be ignored like other unknown ones, because a request without a list is not checked.
// outer names the objects that should enclose the list.
func findMisplacedList(object map[string]json.RawMessage, outer ...string) string {
	for _, name := range slices.Sorted(maps.Keys(object)) {
		if isSimilar(name, "AcceptedRisks") {
			return name
		}
		var inner map[string]json.RawMessage
		level := slices.IndexFunc(outer, func(want string) bool { return isSimilar(name, want) })
		if level < 0 || json.Unmarshal(object[name], &inner) != nil {
			continue
		}
		if path := findMisplacedList(inner, outer[level+1:]...); path != "" {
			return name + "/" + path
		}
	}
	return ""
}

// acceptedRisks returns the list of an action, or nil if it has none.
func (p parameters) acceptedRisks() (risk.Accepted, error) {
	rest := maps.Clone(p.values)
	list := takeAcceptedRisks(rest)
	if path := findMisplacedList(rest, "Oem", "KubeVirt"); path != "" {
		return nil, &Error{Status: http.StatusBadRequest, Message: MsgActionParameterUnknown, Args: []string{p.action, propertyName(path)}, Detail: misplacedListHint}
	}
	var accepted risk.Accepted
	if json.Unmarshal(list, &accepted) != nil {
		nested := parameters{action: p.action, values: map[string]json.RawMessage{acceptedRisksName: list}}
		return nil, nested.typeError(acceptedRisksName, acceptedRisksHint)
	}
	return accepted.Known(), nil
}

// acceptedRisksOfPatch takes the list out of the body, because it is no property of the resource. It returns nil if there
// is none.
func acceptedRisksOfPatch(body map[string]json.RawMessage) (risk.Accepted, error) {
	list := takeAcceptedRisks(body)
	if path := findMisplacedList(body, "Oem", "KubeVirt"); path != "" {
		return nil, property{path: path}.error(MsgPropertyUnknown, misplacedListHint)
	}
	var accepted risk.Accepted
	if json.Unmarshal(list, &accepted) != nil {
		rejection := propertyError(MsgPropertyValueTypeError, acceptedRisksName, list)
		rejection.Detail = acceptedRisksHint
		return nil, rejection
	}
	return accepted.Known(), nil
}

// auditAccepted records the client's consent.
func (req *request) auditAccepted(accepted risk.Accepted) {
	if len(accepted) > 0 {
		req.auditAttrs = append(req.auditAttrs, slog.String("acceptedRisks", strings.Join(text.Strings(accepted), ",")))
	}
}
