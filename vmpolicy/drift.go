package vmpolicy

import (
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/json"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// Operation is a JSON patch operation (RFC 6902).
type Operation struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	Value any    `json:"value,omitempty"`
}

type object = map[string]any

// Drift returns the JSON patch from have to want, a result of [Machine]. It is empty if nothing differs or a newer
// controller version wrote the VM. The patch fails if the spec has changed since it was read.
//
// It is a three-way merge, which preserves additions by users and KubeVirt, the run strategy and the BMC's fields (boot
// order, reboot policy, virtual media). The bootloader is written only when the desired firmware changes.
func Drift(want, have *kubevirtv1.VirtualMachine) []Operation {
	next, last := decode[applied](want.Annotations[markers.Applied]), decode[applied](have.Annotations[markers.Applied])
	if last.Version > appliedVersion {
		return nil
	}
	next.Machine["metadata"].(object)["annotations"] = object{markers.Applied: want.Annotations[markers.Applied]}
	spellNetworks(next.Machine, want, have)
	var p patch
	p.mergeObject("", last.Machine, next.Machine, decode[object](toJSON(have)))
	if last.Firmware != "" && last.Firmware != next.Firmware {
		p.add("/spec/template/spec/domain/firmware/bootloader", nextBootloader(want, have))
	}
	p = withoutCopies(want, have, p)
	return p.guarded(have)
}

// nextBootloader preserves EFI persistence; otherwise KubeVirt would delete the variables.
func nextBootloader(want, have *kubevirtv1.VirtualMachine) *kubevirtv1.Bootloader {
	next := want.Spec.Template.Spec.Domain.Firmware.Bootloader.DeepCopy()
	if f := have.Spec.Template.Spec.Domain.Firmware; next.EFI != nil && f != nil && f.Bootloader != nil && f.Bootloader.EFI != nil {
		next.EFI.Persistent = f.Bootloader.EFI.Persistent
	}
	return next
}

// decode ignores errors, because anyone who can edit a VM can corrupt its annotations.
func decode[T any](text string) (value T) {
	_ = json.Unmarshal([]byte(text), &value)
	return value
}

// patch collects the operations of a three-way merge of last applied, desired and live state.
type patch []Operation

func (p *patch) add(path string, value any) { *p = append(*p, Operation{"add", path, value}) }
func (p *patch) remove(path string)         { *p = append(*p, Operation{Op: "remove", Path: path}) }

// guarded returns the operations behind a test that vm's spec is unchanged, or nil if there are none.
func (p *patch) guarded(vm *kubevirtv1.VirtualMachine) []Operation {
	if len(*p) == 0 {
		return nil
	}
	return append([]Operation{{"test", "/metadata/uid", vm.UID}, {"test", "/metadata/generation", vm.Generation}}, *p...)
}

var pointerEscapes = strings.NewReplacer("~", "~0", "/", "~1")

func (p *patch) mergeObject(path string, last, want, have object) {
	for _, key := range slices.Sorted(maps.Keys(have)) {
		switch child := path + "/" + pointerEscapes.Replace(key); {
		case want[key] != nil || have[key] == nil:
		case excludes(want, key):
			p.remove(child)
		case last[key] != nil:
			p.prune(child, last[key], have[key])
		}
	}
	for _, key := range slices.Sorted(maps.Keys(want)) {
		p.mergeValue(path+"/"+pointerEscapes.Replace(key), last[key], want[key], have[key])
	}
}

// unions lists mutually exclusive fields.
var unions = [][]string{
	{"guestAgentPing", "exec", "httpGet", "tcpSocket"}, {"bridge", "masquerade", "sriov", "binding", "passtBinding"}, {"pod", "multus"}, {"disk", "lun", "cdrom"},
	{"dataVolume", "persistentVolumeClaim"}, {"cloudInitNoCloud", "cloudInitConfigDrive"},
}

// excludes reports whether o sets a field of key's union.
func excludes(o object, key string) bool {
	return slices.ContainsFunc(unions, func(union []string) bool {
		return slices.Contains(union, key) && slices.ContainsFunc(union, func(other string) bool { return objectOf(o[other]) != nil })
	})
}

func (p *patch) mergeValue(path string, last, want, have any) {
	switch {
	case want == nil || reflect.DeepEqual(want, have):
	case objectOf(want) != nil && objectOf(have) != nil:
		p.mergeObject(path, objectOf(last), objectOf(want), objectOf(have))
	case objectsOf(want) != nil && objectsOf(have) != nil:
		p.mergeList(path, objectsOf(last), objectsOf(want), objectsOf(have))
	default:
		p.add(path, want)
	}
}

// prune removes a field that is no longer desired, but keeps what others added to it.
func (p *patch) prune(path string, last, have any) {
	switch {
	case reflect.DeepEqual(last, have):
		p.remove(path)
	case objectOf(have) != nil:
		p.mergeObject(path, objectOf(last), nil, objectOf(have))
	case objectsOf(have) != nil:
		p.mergeList(path, objectsOf(last), nil, objectsOf(have))
	default:
		p.remove(path)
	}
}

// mergeList iterates backwards so that removals do not shift pending indexes.
func (p *patch) mergeList(path string, last, want, have []object) {
	for i, item := range slices.Backward(have) {
		switch child, wanted := path+"/"+strconv.Itoa(i), findItem(want, item); {
		case isClaim(wanted) && (findItem(last, item) == nil || reflect.DeepEqual(wanted, findItem(last, item))):
			// A restore or storage migration may have replaced the volume. The original then holds stale etcd data.
		case wanted != nil:
			p.mergeObject(child, findItem(last, item), wanted, item)
		case findItem(last, item) != nil:
			p.remove(child)
		}
	}
	for _, item := range want {
		if findItem(have, item) == nil {
			p.add(path+"/-", item)
		}
	}
}

func isClaim(volume object) bool {
	return volume["dataVolume"] != nil || volume["persistentVolumeClaim"] != nil
}

// findItem matches by name, or by equality for unnamed items such as tolerations. It returns nil if none matches.
func findItem(list []object, item object) object {
	for _, other := range list {
		if name, named := item["name"].(string); named && other["name"] == name || reflect.DeepEqual(other, item) {
			return other
		}
	}
	for _, other := range list {
		if own := ownRequirements(item); len(own) > 0 && reflect.DeepEqual(own, ownRequirements(other)) {
			return other
		}
	}
	return nil
}

// ownRequirements identifies a node selector term that Harvester may have added to. Otherwise each merge would append
// that term again. It returns nothing for any other item.
func ownRequirements(term object) []object {
	return slices.DeleteFunc(slices.Concat(objectsOf(term["matchExpressions"]), objectsOf(term["matchFields"])), func(requirement object) bool {
		label, _ := requirement["key"].(string)
		return kube.HarvesterAddsNodeRequirement(label)
	})
}

func objectOf(value any) object {
	o, _ := value.(object)
	return o
}

// objectsOf returns nil unless value is a list of objects.
func objectsOf(value any) (all []object) {
	list, _ := value.([]any)
	for _, item := range list {
		if objectOf(item) == nil {
			return nil
		}
		all = append(all, objectOf(item))
	}
	return all
}
