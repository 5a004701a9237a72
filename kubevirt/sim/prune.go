package sim

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"
	kjson "sigs.k8s.io/json"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/virt"
)

// schemas derives structural schemas from the Go types, minus the fields missing from the simulated release.
type schemas struct {
	missingFields map[reflect.Type][]string
}

// prune removes unknown fields and returns their paths. It rejects values of the wrong type.
func (s schemas) prune(t *resource.Type, d *store.Draft) ([]string, error) {
	var unknown []string
	for name, raw := range d.Fields {
		f, ok := jsonFields(t.Go)[name]
		if !ok {
			unknown = append(unknown, name)
			delete(d.Fields, name)
			continue
		}
		// Unlike encoding/json, the API server's decoder reports the whole path through a type that decodes itself.
		if err := kjson.UnmarshalCaseSensitivePreserveInts(raw, reflect.New(f).Interface()); err != nil {
			return nil, wrongTypeError(t, d.Meta.Name, name, err)
		}
		var v any
		if err := json.Unmarshal(raw, &v); err != nil {
			return nil, apierrors.NewBadRequest(err.Error())
		}
		before := len(unknown)
		s.pruneValue(v, f, name, &unknown)
		if len(unknown) == before {
			continue
		}
		b, err := json.Marshal(v)
		if err != nil {
			return nil, fmt.Errorf("failed to encode pruned field: %w", err)
		}
		d.Fields[name] = b
	}
	slices.Sort(unknown)
	return unknown, nil
}

// wrongTypeError returns the error for a mistyped value. For a VM, it comes from KubeVirt's webhook.
func wrongTypeError(t *resource.Type, object, name string, err error) error {
	if typeErr, ok := errors.AsType[*json.UnmarshalTypeError](err); ok && t == resource.VirtualMachines {
		return virt.WrongTypeError(name+"."+typeErr.Field, jsonType(typeErr.Type.Kind()), typeErr.Value)
	}
	return invalid(t, object, field.Invalid(field.NewPath(name), field.OmitValueType{}, err.Error()))
}

func jsonType(k reflect.Kind) string {
	switch k {
	case reflect.Bool:
		return "boolean"
	case reflect.String:
		return "string"
	case reflect.Slice, reflect.Array:
		return "array"
	case reflect.Float32, reflect.Float64:
		return "number"
	case reflect.Struct, reflect.Map, reflect.Pointer, reflect.Interface:
		return "object"
	default:
		return "integer"
	}
}

func invalid(t *resource.Type, name string, errs ...*field.Error) error {
	return apierrors.NewInvalid(t.GroupKind(), name, errs)
}

func (s schemas) pruneValue(v any, t reflect.Type, path string, unknown *[]string) {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	switch v := v.(type) {
	case map[string]any:
		s.pruneMap(v, t, path, unknown)
	case []any:
		if t.Kind() == reflect.Slice {
			for i, e := range v {
				s.pruneValue(e, t.Elem(), fmt.Sprintf("%s[%d]", path, i), unknown)
			}
		}
	}
}

func (s schemas) pruneMap(v map[string]any, t reflect.Type, path string, unknown *[]string) {
	if t.Kind() == reflect.Map {
		for name, e := range v {
			s.pruneValue(e, t.Elem(), path+"."+name, unknown)
		}
		return
	}
	if t.Kind() != reflect.Struct {
		return
	}
	known := jsonFields(t)
	if len(known) == 0 { // quantities, times and raw JSON have custom decoders
		return
	}
	for name, e := range v {
		f, ok := known[name]
		if !ok || slices.Contains(s.missingFields[t], name) {
			*unknown = append(*unknown, path+"."+name)
			delete(v, name)
			continue
		}
		s.pruneValue(e, f, path+"."+name, unknown)
	}
}

// jsonFieldsCache needs no eviction because the set of types is small and fixed.
var jsonFieldsCache sync.Map

// jsonFields returns a struct's field types by JSON name, including those of embedded structs.
func jsonFields(t reflect.Type) map[string]reflect.Type {
	if cached, ok := jsonFieldsCache.Load(t); ok {
		return cached.(map[string]reflect.Type)
	}
	fields := map[string]reflect.Type{}
	for f := range t.Fields() {
		name, opts, _ := strings.Cut(f.Tag.Get("json"), ",")
		switch {
		case f.Anonymous && (name == "" || strings.Contains(opts, "inline")):
			e := f.Type
			if e.Kind() == reflect.Pointer {
				e = e.Elem()
			}
			maps.Copy(fields, jsonFields(e))
		case name != "" && name != "-":
			fields[name] = f.Type
		}
	}
	jsonFieldsCache.Store(t, fields)
	return fields
}
