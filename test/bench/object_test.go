package bench

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

//go:embed testdata/vm.json
var vmText []byte

//go:embed testdata/vmi.json
var vmiText []byte

// kind is a resource of the stub API server. Its template is a JSON object with placeholders.
type kind struct{ plural, template string }

// The objects have production sizes: about 12.6 and 12.5 KB, including 4.6 and 6.3 KB of managedFields and, for the VM,
// 3 KB of last applied configuration.
var (
	vmKind  = kind{"virtualmachines", withMetadata(vmText, []string{"metadata", "spec"}, []string{"status"})}
	vmiKind = kind{"virtualmachineinstances", withMetadata(vmiText, []string{"metadata", "spec"}, []string{"status"}, []string{"status"})}
)

// withMetadata adds a managedFields entry for each set of top-level fields in owned and, to a VM, kubectl's last
// applied configuration.
func withMetadata(text []byte, owned ...[]string) string {
	var object map[string]any
	must(json.Unmarshal(text, &object))
	metadata := object["metadata"].(map[string]any)
	if object["kind"] == "VirtualMachine" {
		applied := maps.Clone(object)
		delete(applied, "status")
		applied["metadata"] = map[string]any{"name": metadata["name"], "namespace": metadata["namespace"], "labels": metadata["labels"]}
		metadata["annotations"].(map[string]any)["kubectl.kubernetes.io/last-applied-configuration"] = string(encode(applied)) + "\n"
	}
	var managed []any
	for i, members := range owned {
		part := map[string]any{}
		for _, member := range members {
			part[member] = object[member]
		}
		managed = append(managed, map[string]any{
			"manager": fmt.Sprintf("controller-%d", i), "operation": "Update", "apiVersion": object["apiVersion"],
			"time": "2026-03-02T08:21:07Z", "fieldsType": "FieldsV1", "fieldsV1": fieldsOf(part),
		})
	}
	metadata["managedFields"] = managed
	return string(encode(object))
}

// fieldsOf returns the fields of value in FieldsV1 format.
func fieldsOf(value any) map[string]any {
	fields := map[string]any{}
	switch v := value.(type) {
	case map[string]any:
		for name, member := range v {
			fields["f:"+name] = fieldsOf(member)
		}
	case []any:
		fields["."] = map[string]any{}
		for _, item := range v {
			member, _ := item.(map[string]any)
			for _, name := range []string{"name", "type"} {
				if key := member[name]; key != nil {
					fields[fmt.Sprintf("k:{%q:%q}", name, key)] = fieldsOf(member)
					break
				}
			}
		}
	}
	return fields
}

func encode(value any) []byte {
	text, err := json.Marshal(value)
	must(err)
	return text
}

// userFew sees one in visibleEvery VMs.
const visibleEvery = 100

// fleet describes synthetic VMs that are spread evenly over namespaces.
type fleet struct{ count, namespaces int }

func (m fleet) namespace(i int) string { return fmt.Sprintf("ns-%02d", i%m.namespaces) }
func (m fleet) name(i int) string      { return fmt.Sprintf("node-%05d", i) }

func (m fleet) systemPath(i int) string {
	return "/redfish/v1/Systems/" + m.namespace(i) + "." + m.name(i)
}

// objects returns the encoded objects of a kind by namespace, sorted by name.
func (m fleet) objects(k kind) map[string][][]byte {
	all := map[string][][]byte{}
	for i := range m.count {
		namespace := m.namespace(i)
		all[namespace] = append(all[namespace], []byte(m.placeholders(i).Replace(k.template)))
	}
	return all
}

// placeholders returns the template values of VM i.
func (m fleet) placeholders(i int) *strings.Replacer {
	number := fmt.Sprintf("%07x", i)
	return strings.NewReplacer(
		"NAMESPACE", m.namespace(i), "NAME", m.name(i), "NUMBER", number, "NODE", fmt.Sprintf("host-%02d", i%50),
		"VERSION", strconv.Itoa(firstVersion+i), "MAC", fmt.Sprintf("00:%02x:%02x", i>>8&0xff, i&0xff), "CLUSTER", fmt.Sprintf("cluster-%04d", i/3),
		"ADDRESS", fmt.Sprintf("16.%d.%d", i>>8&0xff, i&0xff), "SHARE", strconv.Itoa(i%visibleEvery),
	)
}

// The resourceVersions of the first VM and of lists.
const (
	firstVersion = 1000
	lastVersion  = 1 << 30
)

func (m fleet) allNamespaces() []string {
	var names []string
	for i := range m.namespaces {
		names = append(names, m.namespace(i))
	}
	slices.Sort(names)
	return names
}

// must panics on errors that only a bug in the benchmark can cause.
func must(err error) {
	if err != nil {
		panic(err)
	}
}
