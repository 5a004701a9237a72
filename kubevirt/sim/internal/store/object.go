package store

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
)

// Key names an object of one kind. Namespace is empty for cluster-scoped kinds.
type Key struct {
	Namespace, Name string
}

// Object is a stored object. It is immutable and may be shared.
type Object struct {
	Type *resource.Type
	// Meta is the decoded metadata. It must not be changed.
	Meta *metav1.ObjectMeta
	// JSON is the whole object. It must not be changed.
	JSON []byte

	revision uint64
}

// Key returns the object's namespace and name.
func (o *Object) Key() Key { return Key{o.Meta.Namespace, o.Meta.Name} }

// AtRevisionOf returns a copy of o with the resourceVersion of later.
func (o *Object) AtRevisionOf(later *Object) *Object {
	copied, err := o.Draft().object(o.Type, later.revision)
	if err != nil {
		return o // unreachable: o has been encoded before
	}
	return copied
}

// Into decodes the object into its Go type.
func (o *Object) Into(v any) error {
	if err := json.Unmarshal(o.JSON, v); err != nil {
		return fmt.Errorf("failed to decode %s %s/%s: %w", o.Type.Kind, o.Meta.Namespace, o.Meta.Name, err)
	}
	return nil
}

// Draft is a mutable object. Its metadata is decoded; the other top-level fields are compact JSON.
type Draft struct {
	Meta   metav1.ObjectMeta
	Fields map[string]json.RawMessage
}

// Draft returns a copy that may be changed.
func (o *Object) Draft() *Draft {
	return &Draft{Meta: *o.Meta.DeepCopy(), Fields: splitFields(o.JSON)}
}

// ParseDraft splits an encoded object. It drops apiVersion and kind, which the resource type implies.
func ParseDraft(b []byte) (*Draft, error) {
	d := &Draft{}
	if err := json.Unmarshal(b, &d.Fields); err != nil {
		return nil, fmt.Errorf("failed to decode object: %w", err)
	}
	if m, ok := d.Fields["metadata"]; ok {
		if err := json.Unmarshal(m, &d.Meta); err != nil {
			return nil, fmt.Errorf("failed to decode metadata: %w", err)
		}
	}
	for _, f := range systemFields {
		delete(d.Fields, f)
	}
	return d, nil
}

// DraftOf encodes a typed object.
func DraftOf(v any) (*Draft, error) {
	b, err := json.Marshal(v)
	if err != nil {
		return nil, fmt.Errorf("failed to encode object: %w", err)
	}
	typed, ok := v.(interface{ GetObjectMeta() metav1.Object })
	if !ok {
		return nil, fmt.Errorf("%T has no object metadata", v)
	}
	return &Draft{Meta: *typed.GetObjectMeta().(*metav1.ObjectMeta).DeepCopy(), Fields: splitFields(b)}, nil
}

// systemFields are excluded from Draft.Fields.
var systemFields = []string{"apiVersion", "kind", "metadata"}

// splitFields splits an object into its top-level fields, much faster than encoding/json. The input must be our own
// encoding: valid, compact, and without escapes in field names.
func splitFields(b []byte) map[string]json.RawMessage {
	fields := map[string]json.RawMessage{}
	name, from, depth := "", 1, 0
	for i := 0; i < len(b); i++ {
		switch b[i] {
		case '"':
			for i++; b[i] != '"'; i++ {
				if b[i] == '\\' {
					i++
				}
			}
		case '{', '[':
			depth++
		case ':':
			if depth == 1 {
				name, from = string(b[from+1:i-1]), i+1
			}
		case ',', '}', ']':
			if depth == 1 && name != "" {
				fields[name], name, from = b[from:i:i], "", i+1
			}
			if b[i] != ',' {
				depth--
			}
		}
	}
	for _, f := range systemFields {
		delete(fields, f)
	}
	return fields
}

// typeMetaSize is the number of bytes reserved for the braces, apiVersion and kind.
const typeMetaSize = 120

// encode writes the whole object, fields sorted.
func (d *Draft) encode(t *resource.Type) ([]byte, error) {
	meta, err := json.Marshal(&d.Meta)
	if err != nil {
		return nil, fmt.Errorf("failed to encode metadata: %w", err)
	}
	size := typeMetaSize + len(meta)
	for name, raw := range d.Fields {
		size += len(`,"":`) + len(name) + len(raw)
	}
	b := bytes.NewBuffer(make([]byte, 0, size)) // preallocating saves a tenth of the startup time
	fmt.Fprintf(b, `{"apiVersion":%q,"kind":%q,"metadata":`, t.APIVersion(), t.Kind)
	b.Write(meta)
	for _, name := range slices.Sorted(maps.Keys(d.Fields)) {
		fmt.Fprintf(b, ",%q:", name)
		b.Write(d.Fields[name])
	}
	b.WriteByte('}')
	return b.Bytes(), nil
}

func (d *Draft) object(t *resource.Type, revision uint64) (*Object, error) {
	d.Meta.ResourceVersion = strconv.FormatUint(revision, 10)
	d.Meta.ManagedFields = nil
	b, err := d.encode(t)
	if err != nil {
		return nil, err
	}
	meta := d.Meta // copy, so that the draft can be garbage collected
	return &Object{Type: t, Meta: &meta, JSON: b, revision: revision}, nil
}
