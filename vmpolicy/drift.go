package vmpolicy

import (
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/json"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Operation is one of a JSON patch (RFC 6902).
type Operation struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	Value any    `json:"value,omitempty"`
}

// object is one of JSON.
type object = map[string]any

// applied is the value of [markers.Applied].
type applied struct {
	Version int `json:"v"`
	// Machine is the part of the VM that is kept as it is wanted.
	Machine object `json:"machine"`
	// Firmware is not: Redfish clients may change it.
	Firmware Firmware `json:"firmware"`
}

const appliedVersion = 1

// seal notes on a VM that is to be made what of it is the controller's.
func seal(vm *kubevirtv1.VirtualMachine) {
	own := vm.Spec.Template.DeepCopy()
	firmware := firmwareOf(&own.Spec)
	leaveToBMC(&own.Spec.Domain)
	sum := sha256.Sum256([]byte(literal(own) + string(firmware)))
	for _, template := range []*kubevirtv1.VirtualMachineInstanceTemplateSpec{own, vm.Spec.Template} {
		metav1.SetMetaDataAnnotation(&template.ObjectMeta, markers.Revision, "r"+hex.EncodeToString(sum[:6]))
	}
	machine := object{"metadata": object{"labels": vm.Labels}, "spec": object{"template": own}}
	metav1.SetMetaDataAnnotation(&vm.ObjectMeta, markers.Applied, literal(applied{appliedVersion, machine, firmware}))
}

// leaveToBMC takes out what the BMC server writes once the VM is there.
func leaveToBMC(domain *kubevirtv1.DomainSpec) {
	domain.RebootPolicy, domain.Firmware.Bootloader = nil, nil
	devices := &domain.Devices
	devices.Disks = slices.DeleteFunc(devices.Disks, func(d kubevirtv1.Disk) bool { return d.Name == markers.CdDisk })
	for i := range devices.Disks {
		devices.Disks[i].BootOrder = nil
	}
	for i := range devices.Interfaces {
		devices.Interfaces[i].BootOrder = nil
	}
}

// Revision names the template that [Machine] has given a VM. It changes with all that takes a restart of the guest, and
// instances have it as the annotation [markers.Revision].
func Revision(vm *kubevirtv1.VirtualMachine) string {
	if vm.Spec.Template == nil {
		return ""
	}
	return vm.Spec.Template.ObjectMeta.Annotations[markers.Revision]
}

// Drift is the JSON patch that brings a VM to what [Machine] wants; none when it is there, or when a newer version of the
// product has written it. The patch fails unless the VM's spec is still the one that was read.
//
// What is wanted is set, what was wanted before and is no longer is removed, and all else stays: what users and KubeVirt
// have added, the run strategy, and what is the BMC's (boot orders, reboot policy, virtual media). The bootloader is
// written only when another firmware is wanted than before.
func Drift(want, have *kubevirtv1.VirtualMachine) []Operation {
	next, last := decode[applied](want.Annotations[markers.Applied]), decode[applied](have.Annotations[markers.Applied])
	if last.Version > appliedVersion {
		return nil
	}
	next.Machine["metadata"].(object)["annotations"] = object{markers.Applied: want.Annotations[markers.Applied]}
	var p patch
	p.object("", last.Machine, next.Machine, decode[object](literal(have)))
	if last.Firmware != "" && last.Firmware != next.Firmware {
		p.add("/spec/template/spec/domain/firmware/bootloader", bootloaderAfter(want, have))
	}
	if len(p) == 0 {
		return nil
	}
	return append([]Operation{{"test", "/metadata/uid", have.UID}, {"test", "/metadata/generation", have.Generation}}, p...)
}

// bootloaderAfter keeps EFI variables persistent where they are: KubeVirt would delete them.
func bootloaderAfter(want, have *kubevirtv1.VirtualMachine) *kubevirtv1.Bootloader {
	next := want.Spec.Template.Spec.Domain.Firmware.Bootloader.DeepCopy()
	if f := have.Spec.Template.Spec.Domain.Firmware; next.EFI != nil && f != nil && f.Bootloader != nil && f.Bootloader.EFI != nil {
		next.EFI.Persistent = f.Bootloader.EFI.Persistent
	}
	return next
}

// decode reads JSON as far as it is right: everybody who may change a VM can write its annotations.
func decode[T any](text string) (value T) {
	_ = json.Unmarshal([]byte(text), &value)
	return value
}

// patch gathers the operations of a merge of three: what was wanted last, what is wanted, and what is there.
type patch []Operation

func (p *patch) add(path string, value any) { *p = append(*p, Operation{"add", path, value}) }
func (p *patch) remove(path string)         { *p = append(*p, Operation{Op: "remove", Path: path}) }

var pointerEscapes = strings.NewReplacer("~", "~0", "/", "~1")

func (p *patch) object(path string, last, want, have object) {
	for _, key := range slices.Sorted(maps.Keys(have)) {
		switch at := path + "/" + pointerEscapes.Replace(key); {
		case want[key] != nil || have[key] == nil:
		case excludes(want, key):
			p.remove(at)
		case last[key] != nil:
			p.withdraw(at, last[key], have[key])
		}
	}
	for _, key := range slices.Sorted(maps.Keys(want)) {
		p.value(path+"/"+pointerEscapes.Replace(key), last[key], want[key], have[key])
	}
}

// choices are members of which an object has one at the most.
var choices = [][]string{
	{"guestAgentPing", "exec", "httpGet", "tcpSocket"}, {"bridge", "masquerade", "sriov", "binding", "passtBinding"}, {"pod", "multus"}, {"disk", "lun", "cdrom"},
}

// excludes reports whether the object has chosen something else than the key.
func excludes(o object, key string) bool {
	return slices.ContainsFunc(choices, func(choice []string) bool {
		return slices.Contains(choice, key) && slices.ContainsFunc(choice, func(other string) bool { return objectOf(o[other]) != nil })
	})
}

func (p *patch) value(path string, last, want, have any) {
	switch {
	case want == nil || reflect.DeepEqual(want, have):
	case objectOf(want) != nil && objectOf(have) != nil:
		p.object(path, objectOf(last), objectOf(want), objectOf(have))
	case objectsOf(want) != nil && objectsOf(have) != nil:
		p.list(path, objectsOf(last), objectsOf(want), objectsOf(have))
	default:
		p.add(path, want)
	}
}

// withdraw removes what is no longer wanted, but for what others have put into it.
func (p *patch) withdraw(path string, last, have any) {
	switch {
	case reflect.DeepEqual(last, have):
		p.remove(path)
	case objectOf(have) != nil:
		p.object(path, objectOf(last), nil, objectOf(have))
	case objectsOf(have) != nil:
		p.list(path, objectsOf(last), nil, objectsOf(have))
	default:
		p.remove(path)
	}
}

// list goes from the end, so that a removal moves nothing that is still to be changed.
func (p *patch) list(path string, last, want, have []object) {
	for i, item := range slices.Backward(have) {
		switch at, wanted := path+"/"+strconv.Itoa(i), counterpart(want, item); {
		case wanted["dataVolume"] != nil && (counterpart(last, item) == nil || reflect.DeepEqual(wanted, counterpart(last, item))):
			// A restore, or a move to other storage, may have given the disk another volume. Ours holds an older etcd then.
		case wanted != nil:
			p.object(at, counterpart(last, item), wanted, item)
		case counterpart(last, item) != nil:
			p.remove(at)
		}
	}
	for _, item := range want {
		if counterpart(have, item) == nil {
			p.add(path+"/-", item)
		}
	}
}

// counterpart is the item with the same name or, as for tolerations, which have none, the equal one; nil without.
func counterpart(list []object, item object) object {
	for _, other := range list {
		if name, named := item["name"].(string); named && other["name"] == name || reflect.DeepEqual(other, item) {
			return other
		}
	}
	return nil
}

func objectOf(value any) object {
	o, _ := value.(object)
	return o
}

// objectsOf is nil for all but a list of objects.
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
