package redfish

import (
	"bytes"
	"encoding/json"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// bodyParser runs the setters over a PATCH or POST body.
type bodyParser struct {
	writable writable
	// lenient skips, with a warning, what cannot be set but leaves the client's intent clear.
	lenient bool
	system  SystemID // the target VM, if any

	set     []string // paths that were set
	count   int      // properties seen, excluding annotations
	ignored []*Error // the warnings
}

// maxWarnings keeps a body of junk from producing a huge response.
const maxWarnings = 32

// property is a member of the body.
type property struct {
	path  string
	value json.RawMessage
	// current is its value in the resource, and allowed its @Redfish.AllowableValues. Either may be nil.
	current, allowed json.RawMessage
}

// parseObject parses one object of the body. current is its counterpart in the resource.
func (p *bodyParser) parseObject(prefix string, body map[string]json.RawMessage, current json.RawMessage) error {
	var existing map[string]json.RawMessage
	if err := json.Unmarshal(current, &existing); err != nil {
		existing = nil // the resource has no such object
	}
	for _, name := range slices.Sorted(maps.Keys(body)) {
		if strings.Contains(name, "@") {
			continue
		}
		if err := p.parseProperty(property{prefix + name, body[name], existing[name], existing[name+"@Redfish.AllowableValues"]}); err != nil {
			return err
		}
	}
	return nil
}

func (p *bodyParser) parseProperty(prop property) error {
	if p.writable.hasChildren(prop.path) {
		return p.parseChildren(prop)
	}
	p.count++
	switch set := p.writable[prop.path]; {
	case set != nil:
		return p.setProperty(prop, set)
	case prop.isUnchanged(), prop.current == nil && isEmpty(prop.value):
		return nil
	case prop.current != nil:
		return p.ignore(prop.error(MsgPropertyNotWritable, p.readOnlyHint(prop.path)))
	}
	// Skipping a misspelled property would apply half of the request.
	if similar := p.writable.similarTo(propertyName(prop.path)); similar != "" {
		return prop.error(MsgPropertyUnknown, "Did you mean "+similar+"?")
	}
	return p.ignore(prop.error(MsgPropertyUnknown, p.writable.hint()))
}

func (p *bodyParser) parseChildren(prop property) error {
	var children map[string]json.RawMessage
	if err := json.Unmarshal(prop.value, &children); err == nil && children != nil {
		return p.parseObject(prop.path+"/", children, prop.current)
	}
	if p.lenient && isEmpty(prop.value) {
		return nil
	}
	rejection := propertyError(MsgPropertyValueTypeError, prop.path, prop.value)
	rejection.Detail = propertyName(prop.path) + " must be an object."
	return rejection
}

func (p *bodyParser) setProperty(prop property, set setter) error {
	id := set(prop.value)
	switch {
	case id == "":
		p.set = append(p.set, prop.path)
		return nil
	case prop.isUnchanged():
		return nil
	case id == MsgInsufficientPrivilege:
		return &Error{Status: http.StatusForbidden, Message: id, Detail: "Only an administrator of all chassis may change " + prop.path + "."}
	}
	name, rejection := propertyName(prop.path), propertyError(id, prop.path, prop.value)
	if allowed := []string(nil); id == MsgPropertyValueNotInList && json.Unmarshal(prop.allowed, &allowed) == nil {
		rejection.Detail = allowedHint(name, allowed)
	}
	switch {
	case p.lenient && isEmpty(prop.value) && id != MsgPropertyValueFormat: // such as the zero values of a client's struct
		return p.ignore(rejection)
	case id == MsgPropertyValueTypeError: // the request fails, so it does not matter what the samples set
		rejection.Detail = typeHint(name, func(sample json.RawMessage) bool { return set(sample) != id })
	}
	return rejection
}

func (p *bodyParser) ignore(rejection *Error) error {
	if !p.lenient {
		return rejection
	}
	if len(p.ignored) < maxWarnings {
		p.ignored = append(p.ignored, rejection)
	}
	return nil
}

func (p *bodyParser) readOnlyHint(path string) string {
	if path == "PowerState" && p.system != "" {
		return "To change the power state, POST a ResetType to " + systemURI(p.system) + "/Actions/" + resetAction + "."
	}
	return p.writable.hint()
}

// error rejects the property as such, whatever its value.
func (prop property) error(id MessageID, detail string) *Error {
	rejection := propertyError(id, prop.path, nil)
	rejection.Detail = detail
	return rejection
}

// isUnchanged reports whether the client wrote back what it had read.
func (prop property) isUnchanged() bool {
	var sent, current any
	return json.Unmarshal(prop.value, &sent) == nil && json.Unmarshal(prop.current, &current) == nil && isPartOf(sent, current)
}

// isPartOf is equality, except that objects in part may lack members.
func isPartOf(part, whole any) bool {
	members, isObject := part.(map[string]any)
	all, bothAre := whole.(map[string]any)
	if !isObject || !bothAre {
		return reflect.DeepEqual(part, whole)
	}
	for name, value := range members {
		if !isPartOf(value, all[name]) {
			return false
		}
	}
	return true
}

// isEmpty recognizes what clients send for unset properties.
func isEmpty(value json.RawMessage) bool {
	var compact bytes.Buffer
	return json.Compact(&compact, value) == nil && slices.Contains([]string{"null", `""`, "[]", "{}"}, compact.String())
}

// propertyError rejects a property. Pass a nil value if the message does not include it.
func propertyError(id MessageID, path string, value json.RawMessage) *Error {
	name := propertyName(path)
	rejection := &Error{Status: http.StatusBadRequest, Message: id, Args: []string{name}, Related: []string{"#/" + text.Truncate(path, maxShownPath)}}
	if value != nil {
		rejection.Args, rejection.Detail = []string{displayValue(name, unquote(value)), name}, valueHint(name, unquote(value))
	}
	return rejection
}

func missingProperty(name, detail string) error {
	return property{path: name}.error(MsgPropertyMissing, detail)
}

func propertyName(path string) string {
	return text.Truncate(path[strings.LastIndexByte(path, '/')+1:], maxShownValue)
}

// unquote decodes a JSON string and returns other values verbatim.
func unquote(value json.RawMessage) string {
	var text *string
	if json.Unmarshal(value, &text) == nil && text != nil {
		return *text
	}
	return string(value)
}
