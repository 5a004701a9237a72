package contract

import (
	"encoding/json"
	"fmt"
)

// object is any Kubernetes object.
type object map[string]any

// at returns the value at a path, or nil.
func (o object) at(path ...string) any {
	var v any = map[string]any(o)
	for _, key := range path {
		m, _ := v.(map[string]any)
		v = m[key]
	}
	return v
}

// text returns the value at a path as a string, or "".
func (o object) text(path ...string) string {
	switch v := o.at(path...).(type) {
	case nil:
		return ""
	case string:
		return v
	case map[string]any, []any:
		raw, _ := json.Marshal(v) // decoded from JSON
		return string(raw)
	default:
		return fmt.Sprint(v)
	}
}

// list returns the objects at a path.
func (o object) list(path ...string) []object {
	items, _ := o.at(path...).([]any)
	out := make([]object, len(items))
	for i, item := range items {
		out[i], _ = item.(map[string]any)
	}
	return out
}

// find returns the first object in the list at path whose key has the given value, or nil.
func (o object) find(key, value string, path ...string) object {
	for _, item := range o.list(path...) {
		if item.text(key) == value {
			return item
		}
	}
	return nil
}

func (o object) uid() string         { return o.text("metadata", "uid") }
func (o object) name() string        { return o.text("metadata", "name") }
func (o object) version() string     { return o.text("metadata", "resourceVersion") }
func (o object) phase() string       { return o.text("status", "phase") }
func (o object) isTerminating() bool { return o.text("metadata", "deletionTimestamp") != "" }

// condition returns "True", "False" or "".
func (o object) condition(kind string) string {
	return o.find("type", kind, "status", "conditions").text("status")
}

// conditionWithReason returns a condition's status and reason, such as "False Unschedulable".
func (o object) conditionWithReason(kind string) string {
	c := o.find("type", kind, "status", "conditions")
	return c.text("status") + " " + c.text("reason")
}

func (o object) deepCopy() object {
	raw, err := json.Marshal(o)
	if err != nil {
		panic(err) // maps of JSON values
	}
	var out object
	if err := json.Unmarshal(raw, &out); err != nil {
		panic(err)
	}
	return out
}
