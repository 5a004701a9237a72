package redfish

import (
	"bytes"
	"encoding/json"
	"math"
	"slices"
	"strconv"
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
		parent, name, nested := strings.CutLast(path, "/")
		if !nested {
			parent, name = "", path
		}
		if parent == object {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// decodeValue is json.Unmarshal, but also takes 1200.0 and 1.2e3 for an integer, as JSON Schema does.
func decodeValue(value json.RawMessage, dst any) error {
	const maxExact = 1 << 53
	err := json.Unmarshal(value, dst)
	if number := 0.0; err != nil && json.Unmarshal(value, &number) == nil && number == math.Trunc(number) && math.Abs(number) < maxExact {
		return json.Unmarshal(strconv.AppendInt(nil, int64(number), 10), dst)
	}
	return err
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
		if err := decodeValue(value, &v); err != nil || v == nil {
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

// checkedSetter accepts a T that isValid, and rejects others with id.
func checkedSetter[T any](dst **T, id MessageID, isValid func(T) bool) setter {
	return func(value json.RawMessage) MessageID {
		var v *T
		if msg := valueSetter(&v)(value); msg != "" {
			return msg
		}
		if !isValid(*v) {
			return id
		}
		*dst = v
		return ""
	}
}

func stringSetter(isValid func(string) bool, dst **string) setter {
	return checkedSetter(dst, MsgPropertyValueFormat, isValid)
}

func falseSetter(dst **bool) setter {
	return checkedSetter(dst, MsgPropertyValueNotInList, func(v bool) bool { return !v })
}

// linkValue is a link in a request. A widely used library sends the bare URI.
type linkValue string

// UnmarshalJSON accepts both forms.
func (l *linkValue) UnmarshalJSON(text []byte) error {
	var ref link
	err := json.Unmarshal(text, &ref.ODataID)
	if err != nil {
		err = json.Unmarshal(text, &ref)
	}
	*l = linkValue(ref.ODataID)
	return err
}
