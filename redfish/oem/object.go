package oem

import "encoding/json"

// Object is the property Oem of a resource, a message or a request.
type Object[T any] struct {
	KubeVirt T `json:"KubeVirt"`
}

// NullableString is encoded as null if it is empty, which is how Redfish says that a value is unknown.
type NullableString string

// MarshalJSON implements [json.Marshaler].
func (s NullableString) MarshalJSON() ([]byte, error) {
	if s == "" {
		return []byte("null"), nil
	}
	return json.Marshal(string(s))
}
