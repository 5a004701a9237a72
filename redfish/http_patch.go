package redfish

import (
	"bytes"
	"encoding/json"
	"errors"
	"log/slog"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strings"
)

// setter parses one property. It returns the ID of the error message, or "" if the value is valid.
type setter func(value json.RawMessage) MessageID

// writable maps property paths, such as "Boot/BootOrder", to their setters.
type writable map[string]setter

func (w writable) hasChildren(path string) bool {
	for known := range w {
		if strings.HasPrefix(known, path+"/") {
			return true
		}
	}
	return false
}

// names returns the writable properties directly under object, or at the top level for "".
func (w writable) names(object string) []string {
	names := []string{}
	for path := range w {
		parent, name := "", path
		if at := strings.LastIndexByte(path, '/'); at >= 0 {
			parent, name = path[:at], path[at+1:]
		}
		if parent == object {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// bodyParser runs the setters over a PATCH or POST body.
type bodyParser struct {
	writable writable
	set      []string  // paths that were set
	count    int       // properties seen, excluding annotations
	ignored  []Message // read-only properties
}

// servePatch checks preconditions, parses all properties and calls apply once (DSP0266, section "Modify (PATCH)").
// Unchanged read-only properties are ignored. Changed ones yield a warning, or an error if nothing else is set.
func (req *request) servePatch(w writable, apply func() error) error {
	before, err := req.route.load(req)
	if err != nil {
		return err
	}
	if !checkIfMatch(req.r.Header["If-Match"], before.etag[0]) {
		return &Error{Status: http.StatusPreconditionFailed, Message: MsgPreconditionFailed}
	}
	body, err := req.readBody()
	if err != nil {
		return err
	}
	if body == nil {
		return &Error{Status: http.StatusBadRequest, Message: MsgUnrecognizedRequestBody}
	}
	p := bodyParser{writable: w}
	if err := p.parseObject("", body, before.body); err != nil {
		return err
	}
	if err := p.checkWritable(); err != nil {
		return err
	}
	req.auditAttrs = append(req.auditAttrs, slog.String("properties", strings.Join(p.set, " ")))
	if len(p.set) > 0 {
		if err := apply(); err != nil {
			return err
		}
	}
	after, err := req.route.load(req)
	if err != nil {
		return err
	}
	req.sendChanged(http.StatusOK, after, p.ignored)
	return nil
}

// checkIfMatch also accepts the weak and unquoted forms in which some clients return a strong ETag.
func checkIfMatch(ifMatch []string, etag string) bool {
	return ifMatch == nil || matchesETag(ifMatch, etag) || matchesETag(ifMatch, strings.Trim(etag, `"`))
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
		p.count++
		if err := p.parseProperty(prefix+name, body[name], existing[name]); err != nil {
			return withAllowedValues(err, name, existing[name+"@Redfish.AllowableValues"])
		}
	}
	return nil
}

// withAllowedValues adds the values of a property's annotation, if it has one, to a PropertyValueNotInList error.
func withAllowedValues(err error, name string, annotation json.RawMessage) error {
	var apiErr *Error
	var allowed []string
	if errors.As(err, &apiErr) && apiErr.Message == MsgPropertyValueNotInList && json.Unmarshal(annotation, &allowed) == nil {
		apiErr.Detail = allowedHint(name, allowed)
	}
	return err
}

func (p *bodyParser) parseProperty(path string, value, current json.RawMessage) error {
	var children map[string]json.RawMessage
	switch set := p.writable[path]; {
	case set != nil:
		if msg := set(value); msg != "" {
			return propertyError(msg, path, value)
		}
		p.set = append(p.set, path)
	case p.writable.hasChildren(path):
		if err := json.Unmarshal(value, &children); err != nil || children == nil {
			return propertyError(MsgPropertyValueTypeError, path, value)
		}
		p.count--
		return p.parseObject(path+"/", children, current)
	case current != nil && !isSameJSON(value, current):
		warning := newMessage(MsgPropertyNotWritable, []string{propertyName(path)})
		warning.RelatedProps = []string{"#/" + path}
		p.ignored = append(p.ignored, warning)
	case current == nil && !isEmpty(value):
		return propertyError(MsgPropertyUnknown, path, nil)
	}
	return nil
}

// checkWritable rejects a body that is empty or changes only read-only properties.
func (p *bodyParser) checkWritable() error {
	switch {
	case p.count == 0:
		return &Error{Status: http.StatusBadRequest, Message: MsgNoOperation}
	case len(p.set) == 0 && len(p.ignored) > 0:
		first := p.ignored[0]
		return &Error{Status: http.StatusBadRequest, Message: MsgPropertyNotWritable, Args: first.MessageArgs, Related: first.RelatedProps}
	default:
		return nil
	}
}

// sendChanged sends the updated resource, with info as @Message.ExtendedInfo.
func (req *request) sendChanged(status int, resp *response, info []Message) {
	body := resp.body
	if len(info) > 0 {
		more, err := json.Marshal(map[string][]Message{"@Message.ExtendedInfo": info})
		if err != nil {
			panic(err) // our own type
		}
		body = slices.Concat(body[:len(body)-1], []byte(","), more[1:])
	}
	header := req.Header()
	header["Etag"] = resp.etag
	header["Allow"] = req.route.allow
	header["Link"] = resp.link
	req.send(status, headerJSON, body)
}

// propertyError rejects a property. Pass a nil value if the message does not include it.
func propertyError(id MessageID, path string, value json.RawMessage) *Error {
	name, detail := propertyName(path), ""
	args := []string{name}
	if value != nil {
		args = []string{displayValue(name, unquote(value)), name}
	}
	if id == MsgPropertyValueFormat || id == MsgPropertyValueNotInList {
		detail = valueHint(name, unquote(value))
	}
	return &Error{Status: http.StatusBadRequest, Message: id, Args: args, Related: []string{"#/" + path}, Detail: detail}
}

func missingProperty(name string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgPropertyMissing, Args: []string{name}, Related: []string{"#/" + name}}
}

func propertyName(path string) string {
	return truncate(path[strings.LastIndexByte(path, '/')+1:], maxShownValue)
}

// unquote decodes a JSON string and returns other values verbatim.
func unquote(value json.RawMessage) string {
	var text *string
	if json.Unmarshal(value, &text) == nil && text != nil {
		return *text
	}
	return string(value)
}

func isSameJSON(a, b json.RawMessage) bool {
	var left, right any
	if json.Unmarshal(a, &left) != nil || json.Unmarshal(b, &right) != nil {
		return false
	}
	return reflect.DeepEqual(left, right)
}

// isEmpty recognizes what clients send for unset properties.
func isEmpty(value json.RawMessage) bool {
	switch string(bytes.TrimSpace(value)) {
	case "null", `""`, "[]", "{}":
		return true
	default:
		return false
	}
}

func enumSetter[T ~string](dst **T, allowed []T) setter {
	return func(value json.RawMessage) MessageID {
		var v *T
		switch err := json.Unmarshal(value, &v); {
		case err != nil || v == nil:
			return MsgPropertyValueTypeError
		case !slices.Contains(allowed, *v):
			return MsgPropertyValueNotInList
		}
		*dst = v
		return ""
	}
}

// valueSetter accepts any T except null.
func valueSetter[T any](dst **T) setter {
	return func(value json.RawMessage) MessageID {
		var v *T
		if err := json.Unmarshal(value, &v); err != nil || v == nil {
			return MsgPropertyValueTypeError
		}
		*dst = v
		return ""
	}
}

func nullableSetter[T any](dst **T) setter { return orNull(valueSetter(dst)) }

// orNull treats null as unset.
func orNull(set setter) setter {
	return func(value json.RawMessage) MessageID {
		if string(bytes.TrimSpace(value)) == "null" {
			return ""
		}
		return set(value)
	}
}
