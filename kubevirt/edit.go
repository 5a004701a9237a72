package kubevirt

import (
	"maps"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// edit is a change of a VM that is made by one JSON patch: of its spec, of our annotations, or of both. The zero
// value changes nothing.
type edit struct {
	// spec operations are made for the spec as it was read, list indexes above all: the patch tests that the
	// VM's generation is still the same, which any change of the spec by anybody increases.
	spec []operation
	// notes are the annotations to write, by name; an empty value removes one. Each is written only over what
	// was read.
	notes map[string]string
}

func (e edit) empty() bool { return len(e.spec) == 0 && len(e.notes) == 0 }

// note adds an annotation, unless the machine has it like that.
func (e *edit) note(m *machine, name, value string) {
	if m.vm.annotations.value(name) == value {
		return
	}
	if e.notes == nil {
		e.notes = map[string]string{}
	}
	e.notes[name] = value
}

// operations are the JSON patch.
func (e edit) operations(m *machine) []operation {
	var ops []operation
	// The boot intent tells what of the template is ours: it holds for the spec as it was read, even if that stays.
	_, boot := e.notes[markers.Boot]
	if boot || len(e.spec) > 0 {
		ops = append(ops, sameSpec(m))
	}
	// And devices are arranged for the intent as it was read, which can change while the spec stays.
	if !boot && len(e.spec) > 0 && m.vm.annotated {
		ops = append(ops, sameAnnotation(markers.Boot, m.vm.annotations.Boot))
	}
	if len(e.notes) > 0 && !m.vm.annotated {
		ops = append(ops, absent("/metadata/annotations"), operation{Op: "add", Path: "/metadata/annotations", Value: map[string]string{}})
	}
	for _, name := range slices.Sorted(maps.Keys(e.notes)) {
		ops = append(ops, annotationOps(name, m.vm.annotations.value(name), e.notes[name])...)
	}
	return append(ops, e.spec...)
}

// sameSpec tests that nobody has changed the VM's spec.
func sameSpec(m *machine) operation {
	return operation{Op: "test", Path: "/metadata/generation", Value: m.vm.generation}
}

// value is the value of one of our annotations.
func (a *wireAnnotations) value(name string) string {
	switch name {
	case markers.PowerOn:
		return a.PowerOn
	case markers.Boot:
		return a.Boot
	case markers.EFIStore:
		return a.EFIStore
	case markers.MediaCd:
		return a.MediaCd
	case markers.MediaUSB:
		return a.MediaUSB
	default:
		panic("no annotation " + name) // a mistake in the code
	}
}
