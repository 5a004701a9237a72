package plan

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// Patch is a change of a VM's spec and annotations, sent as one JSON patch. The zero value changes nothing.
type Patch struct {
	// Spec operations use the list indexes of the cached spec, so the patch tests the VM's generation.
	Spec []Operation
	// annotations maps names to new values, or to "" for removal. The patch tests each old value.
	annotations map[string]string
}

func (p Patch) IsEmpty() bool { return len(p.Spec) == 0 && len(p.annotations) == 0 }

// SetAnnotation adds an annotation to the patch, unless the VM already has that value.
func (p *Patch) SetAnnotation(m *model.Machine, name, value string) {
	if m.VM.Annotations.Value(name) == value {
		return
	}
	if p.annotations == nil {
		p.annotations = map[string]string{}
	}
	p.annotations[name] = value
}

// with returns a patch that makes both changes, which must have been planned for the same machine.
func (p Patch) with(other Patch) Patch {
	both := Patch{Spec: slices.Concat(p.Spec, other.Spec), annotations: map[string]string{}}
	maps.Copy(both.annotations, p.annotations)
	maps.Copy(both.annotations, other.annotations)
	return both
}

// TestingSpec returns a patch that fails if the VM's spec or boot annotation has changed, even if it writes neither.
func (p Patch) TestingSpec(m *model.Machine) Patch {
	if len(p.Spec) == 0 {
		p.Spec = []Operation{TestGeneration(m)}
	}
	return p
}

// Operations returns the JSON patch with its preconditions.
func (p Patch) Operations(m *model.Machine) []Operation {
	var ops []Operation
	// The boot annotation describes the cached spec, so writing it requires that spec.
	_, boot := p.annotations[markers.Boot]
	if boot || len(p.Spec) > 0 {
		ops = append(ops, TestGeneration(m))
	}
	// The spec is planned for the cached annotation, which can change without a new generation.
	if !boot && len(p.Spec) > 0 && m.VM.HasAnnotations {
		ops = append(ops, testAnnotation(markers.Boot, m.VM.Annotations.Boot))
	}
	if len(p.annotations) > 0 && !m.VM.HasAnnotations {
		ops = append(ops, testAbsent("/metadata/annotations"), Operation{Op: "add", Path: "/metadata/annotations", Value: map[string]string{}})
	}
	for _, name := range slices.Sorted(maps.Keys(p.annotations)) {
		ops = append(ops, annotationOps(name, m.VM.Annotations.Value(name), p.annotations[name])...)
	}
	return append(ops, p.Spec...)
}

// TestGeneration tests that the VM's spec is unchanged.
func TestGeneration(m *model.Machine) Operation {
	return Operation{Op: "test", Path: "/metadata/generation", Value: m.VM.Generation}
}

// RemoveMarkersOps removes the markers if they are unchanged.
func RemoveMarkersOps(l model.LegacyMarkers) []Operation {
	var ops []Operation
	for _, marker := range l {
		path := annotationPath(marker.Name)
		if marker.IsLabel {
			path = strings.Replace(path, "annotations", "labels", 1)
		}
		ops = append(ops, Operation{Op: "test", Path: path, Value: marker.Value}, Operation{Op: "remove", Path: path})
	}
	return ops
}

// Operation is one operation of a JSON patch (RFC 6902).
type Operation struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	Value any    `json:"value,omitempty"`
}

// TestUID tests that the object has not been recreated.
func TestUID(uid string) Operation { return Operation{Op: "test", Path: "/metadata/uid", Value: uid} }

// TestResourceVersion tests that the VM is entirely unchanged.
func TestResourceVersion(m *model.Machine) []Operation {
	return []Operation{{Op: "test", Path: "/metadata/resourceVersion", Value: strconv.FormatUint(m.VM.ResourceVersion, 10)}}
}

// annotationPath returns the JSON pointer of an annotation.
func annotationPath(name string) string {
	return "/metadata/annotations/" + strings.ReplaceAll(name, "/", "~1")
}

// annotationOps changes an annotation if it has the old value. "" means absent.
func annotationOps(name, old, value string) []Operation {
	path, ops := annotationPath(name), []Operation{testAnnotation(name, old)}
	if value == "" {
		return append(ops, Operation{Op: "remove", Path: path})
	}
	return append(ops, Operation{Op: "add", Path: path, Value: value})
}

// testAnnotation tests an annotation's value. "" means absent.
func testAnnotation(name, old string) Operation {
	if old == "" {
		return testAbsent(annotationPath(name))
	}
	return Operation{Op: "test", Path: annotationPath(name), Value: old}
}

// testAbsent tests for null, which the API server treats as a test that the path does not exist.
func testAbsent(path string) Operation {
	return Operation{Op: "test", Path: path, Value: json.RawMessage("null")}
}
