package resource

import (
	"reflect"

	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Type is one kind of object that the simulator stores.
type Type struct {
	Group, Version string
	Kind           string
	Plural         string
	Singular       string
	ShortNames     []string
	Categories     []string
	// ClusterScoped objects have no namespace.
	ClusterScoped bool
	// Status enables the status subresource. Only it can write status, and doing so does not bump the generation.
	Status bool
	// Strategic enables strategic merge patch, which only built-in kinds support.
	Strategic bool
	// GracefulDelete gives deletions a grace period, as for pods.
	GracefulDelete bool
	// Selectable lists the fields outside metadata that field selectors support.
	Selectable []string
	// Go is the Go type, used to prune unknown fields.
	Go reflect.Type
	// Columns are the columns of kubectl's table after NAME.
	Columns []Column
}

// Column is one column of a table. Path is a JSONPath; the type "date" prints an age.
type Column struct {
	Name, Type, Path string
}

// GVK returns the group, version and kind.
func (t *Type) GVK() schema.GroupVersionKind {
	return schema.GroupVersionKind{Group: t.Group, Version: t.Version, Kind: t.Kind}
}

// GroupResource returns the name used in errors and RBAC rules.
func (t *Type) GroupResource() schema.GroupResource {
	return schema.GroupResource{Group: t.Group, Resource: t.Plural}
}

// GroupKind returns the name used in validation errors.
func (t *Type) GroupKind() schema.GroupKind {
	return schema.GroupKind{Group: t.Group, Kind: t.Kind}
}

// APIVersion returns the type's apiVersion.
func (t *Type) APIVersion() string {
	return schema.GroupVersion{Group: t.Group, Version: t.Version}.String()
}

// Lookup returns the type for a URL, or nil if it is not served.
func Lookup(group, version, plural string) *Type {
	for _, t := range All {
		if t.Group == group && t.Version == version && t.Plural == plural {
			return t
		}
	}
	return nil
}

// LookupKind returns the type for an apiVersion and kind, or nil if it is not served.
func LookupKind(apiVersion, kind string) *Type {
	for _, t := range All {
		if t.Kind == kind && t.APIVersion() == apiVersion {
			return t
		}
	}
	return nil
}
