package checker

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
)

// Encoding and decoding JSON would be most of the search's work, so this file remembers the results.

// The VM has a used disk and a NIC. The model keeps its annotations, status and versions beside this text.
const vmJSON = `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm","resourceVersion":"1","annotations":{"other":"x"}},
"spec":{"runStrategy":%q,"template":{"spec":{"terminationGracePeriodSeconds":180,
"domain":{"firmware":{"bootloader":{"bios":{"useSerial":true}}},"devices":{"disks":[{"name":"root","bootOrder":1,"disk":{}}],
"interfaces":[{"name":"net","macAddress":"02:00:00:00:00:01"}]}},
"volumes":[{"name":"root","persistentVolumeClaim":{"claimName":"root"}}]}}},"status":{}}`

// The PVCs that the VM's disk can have. The other one holds data, and does not boot.
const (
	firstDisk = "root"
	otherDisk = "other"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func decode[T any](text []byte) *T {
	var value T
	if err := json.Unmarshal(text, &value); err != nil {
		panic(err)
	}
	return &value
}

// memo remembers the results of a function, as many as fit a large search's memory.
type memo[K comparable, V any] map[K]V

func (m memo[K, V]) get(key K, compute func() V) V {
	value, known := m[key]
	if !known {
		if len(m) > 200_000 {
			clear(m)
		}
		value = compute()
		m[key] = value
	}
	return value
}

// spec is a VM's spec. There are few, and equal ones are the same pointer.
type spec struct {
	json string
	base *model.VM
	// hardware is that of a VMI created from the template.
	hardware model.Hardware
	// specKey is the spec's part of a state's key, and templateKey that of a VMI.
	specKey, templateKey uint64
	patched              memo[string, *spec]
}

var specs = map[string]*spec{}

func specOf(text []byte) *spec {
	object := *decode[map[string]any](text)
	text = must(json.Marshal(object)) // sorts the fields
	if s := specs[string(text)]; s != nil {
		return s
	}
	template := must(json.Marshal(object["spec"].(map[string]any)["template"]))
	vmi := decode[model.WireVMI](template)
	vmi.Metadata.ResourceVersion = "1"
	s := &spec{
		json: string(text), base: must(decode[model.WireVM](text).Convert()), hardware: must(vmi.Convert()).Hardware,
		specKey: hash(string(text)), templateKey: hash(string(template)), patched: memo[string, *spec]{},
	}
	specs[s.json] = s
	return s
}

// patch returns nil if a test fails.
func (s *spec) patch(ops []plan.Operation) *spec {
	if len(ops) == 0 {
		return s
	}
	text := must(json.Marshal(ops))
	return s.patched.get(string(text), func() *spec {
		patched, err := must(jsonpatch.DecodePatch(text)).Apply([]byte(s.json))
		if err != nil {
			return nil
		}
		return specOf(patched)
	})
}

// document is a VM's spec and annotations, and what follows from them. It is immutable.
type document struct {
	content
	vm      *model.VM
	records model.Records
	key     []fragment
}

type content struct {
	*spec
	annotations model.Annotations
}

var documents = memo[content, *document]{}

func newDocument(strategy model.RunStrategy) *document {
	return documentOf(content{spec: specOf(fmt.Appendf(nil, vmJSON, strategy))})
}

func documentOf(c content) *document {
	return documents.get(c, func() *document {
		d := &document{content: c, vm: new(*c.base)}
		d.vm.Annotations = c.annotations
		d.records = model.ParseRecords(d.vm)
		for _, value := range reflect.ValueOf(c.annotations).Fields() {
			d.key = append(d.key, fragmentOf(value.String()))
		}
		return d
	})
}

// machine has only the VM, for reading its records.
func (d *document) machine() *model.Machine {
	m := &model.Machine{Key: d.vm.Key}
	m.SetParsedVM(d.vm, d.records)
	return m
}

const annotationsPath = "/metadata/annotations/"

// annotationFields maps the JSON pointer of each annotation to its field in [model.Annotations].
var annotationFields = func() map[string]int {
	fields := map[string]int{}
	for field := range reflect.TypeFor[model.Annotations]().Fields() {
		fields[annotationsPath+strings.ReplaceAll(field.Tag.Get("json"), "/", "~1")] = field.Index[0]
	}
	return fields
}()

// patch returns nil if a test fails.
func (d *document) patch(ops []plan.Operation) *document {
	next := d.content
	var specOps []plan.Operation
	for _, op := range ops {
		field, isAnnotation := annotationFields[op.Path]
		switch {
		case isAnnotation && !patchAnnotation(reflect.ValueOf(&next.annotations).Elem().Field(field), op):
			return nil
		case isAnnotation:
		case strings.HasPrefix(op.Path, "/spec/"):
			specOps = append(specOps, op)
		default:
			panic("the model cannot patch " + op.Path)
		}
	}
	if next.spec = d.spec.patch(specOps); next.spec == nil {
		return nil
	}
	return documentOf(next)
}

// patchAnnotation treats "" as absent. Like the API server, it takes a test for null as a test for that.
func patchAnnotation(annotation reflect.Value, op plan.Operation) (ok bool) {
	value, _ := op.Value.(string)
	switch {
	case op.Op == "test":
		return annotation.String() == value
	case op.Op == "remove" && annotation.String() == "":
		return false
	default:
		annotation.SetString(value)
		return true
	}
}
