package adopt

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

type object = map[string]any

// remainder returns the part of vm's template that the spec does not set, as a strategic merge patch. common is a VM
// built from the spec alone.
func remainder(vm, common *kubevirtv1.VirtualMachine) (*runtime.RawExtension, error) {
	own, generated := vmpolicy.AdoptedTemplate(vm), common.Spec.Template.DeepCopy()
	dropReplaced(&own.Spec, &generated.Spec)
	dropIdentity(&generated.Spec)
	rest, err := runtime.DefaultUnstructuredConverter.ToUnstructured(own)
	if err != nil {
		return nil, fmt.Errorf("failed to encode template: %w", err)
	}
	set, err := runtime.DefaultUnstructuredConverter.ToUnstructured(generated)
	if err != nil {
		return nil, fmt.Errorf("failed to encode template: %w", err)
	}
	subtract(rest, set)
	text, err := json.Marshal(rest)
	return &runtime.RawExtension{Raw: text}, err
}

// dropReplaced removes the settings that the spec expresses with other fields.
func dropReplaced(own, generated *vmiSpec) {
	if generated.ReadinessProbe != nil {
		own.ReadinessProbe = nil
	}
	dropMemorySize(&own.Domain.Resources, vmpolicy.GuestMemory(&own.Domain))
	dropCPUCount(&own.Domain.Resources, generated.Domain.CPU)
}

// dropMemorySize removes a limit and a request that only repeat the guest's size, so that they follow spec.memory.
func dropMemorySize(resources *kubevirtv1.ResourceRequirements, size int64) {
	if resources.Limits.Memory().Value() == size {
		delete(resources.Limits, corev1.ResourceMemory)
	}
	// Without a request, KubeVirt would request the limit.
	if resources.Limits.Memory().IsZero() && resources.Requests.Memory().Value() == size {
		delete(resources.Requests, corev1.ResourceMemory)
	}
}

// dropCPUCount removes a limit that only repeats the number of vCPUs. Shared CPUs keep their request, without which
// KubeVirt would reserve only a tenth of them for etcd.
func dropCPUCount(resources *kubevirtv1.ResourceRequirements, cpu *kubevirtv1.CPU) {
	if limit := resources.Limits.Cpu(); limit.CmpInt64(int64(cpu.Cores)) == 0 {
		delete(resources.Limits, corev1.ResourceCPU)
		requests := corev1.ResourceList{corev1.ResourceCPU: *limit} // the limit was also the default request
		maps.Copy(requests, resources.Requests)
		resources.Requests = requests
	}
	if cpu.DedicatedCPUPlacement {
		delete(resources.Requests, corev1.ResourceCPU)
	}
}

// dropIdentity removes the values that each member has its own of.
func dropIdentity(generated *vmiSpec) {
	generated.Domain.Firmware, generated.Domain.Devices.Disks, generated.Volumes = nil, nil, nil
	for i := range generated.Domain.Devices.Interfaces {
		generated.Domain.Devices.Interfaces[i].MacAddress = ""
	}
}

// subtract removes from have every field that set has.
func subtract(have, set object) {
	for key, value := range set {
		inner, isObject := have[key].(object)
		switch items, _ := have[key].([]any); {
		case isObject:
			other, _ := value.(object)
			if subtract(inner, other); len(inner) == 0 {
				delete(have, key)
			}
		case key == "interfaces" || key == "networks":
			other, _ := value.([]any)
			if have[key] = subtractItems(items, other); len(have[key].([]any)) == 0 {
				delete(have, key)
			}
		default:
			delete(have, key)
		}
	}
}

// subtractItems subtracts the items of the same name, and drops those with nothing left.
func subtractItems(have, set []any) []any {
	return slices.DeleteFunc(have, func(value any) bool {
		item := value.(object)
		name := item["name"]
		if i := slices.IndexFunc(set, func(other any) bool { return other.(object)["name"] == name }); i >= 0 {
			subtract(item, set[i].(object))
		}
		item["name"] = name
		return len(item) == 1
	})
}
