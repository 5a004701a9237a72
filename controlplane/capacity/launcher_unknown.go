package capacity

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// knownFields names, by their parent, the fields of a VMI's spec that a [Launcher] accounts for, or that do not affect where a
// pod fits. A field that is not a parent here is known with all that it contains. So a field that KubeVirt adds is unknown
// until somebody has listed it, and the test on the lab then requires a template that sets it.
var knownFields = map[string][]string{
	"spec": {
		"accessCredentials", "affinity", "architecture", "dnsConfig", "dnsPolicy", "domain", "evictionStrategy", "hostname",
		"livenessProbe", "networks", "nodeSelector", "priorityClassName", "readinessProbe", "startStrategy", "subdomain",
		"terminationGracePeriodSeconds", "tolerations", "topologySpreadConstraints", "volumes",
	},
	"spec.domain": {
		"chassis", "clock", "cpu", "devices", "features", "firmware", "ioThreadsPolicy", "machine", "memory", "rebootPolicy", "resources",
	},
	"spec.domain.cpu": {"cores", "dedicatedCpuPlacement", "isolateEmulatorThread", "maxSockets", "model", "numa", "sockets", "threads"},
	"spec.domain.devices": {
		"autoattachGraphicsDevice", "autoattachInputDevice", "autoattachMemBalloon", "autoattachPodInterface", "autoattachSerialConsole",
		"blockMultiQueue", "disableHotplug", "disks", "gpus", "hostDevices", "inputs", "interfaces", "logSerialConsole",
		"networkInterfaceMultiqueue", "rng", "sound", "tpm", "useVirtioTransitional", "watchdog",
	},
	"spec.domain.devices.disks": {
		"blockSize", "bootOrder", "cache", "cdrom", "dedicatedIOThread", "disk", "errorPolicy", "io", "name", "serial", "shareable", "tag",
	},
	"spec.domain.devices.gpus":        {"deviceName", "name", "tag"},
	"spec.domain.devices.hostDevices": {"deviceName", "name", "tag"},
	"spec.domain.devices.interfaces": {
		"acpiIndex", "binding", "bootOrder", "bridge", "dhcpOptions", "macAddress", "masquerade", "model", "name", "pciAddress", "ports",
		"sriov", "state", "tag",
	},
	"spec.domain.features":  {"acpi", "apic", "kvm", "pvspinlock", "smm"},
	"spec.domain.firmware":  {"bootloader", "serial", "uuid"},
	"spec.domain.memory":    {"guest", "hugepages", "maxGuest"},
	"spec.domain.resources": {"limits", "overcommitGuestOverhead", "requests"},
	"spec.networks":         {"multus", "name", "pod"},
	"spec.volumes": {
		"cloudInitConfigDrive", "cloudInitNoCloud", "configMap", "dataVolume", "emptyDisk", "name", "persistentVolumeClaim", "secret",
		"serviceAccount",
	},
}

// KnownFields returns the paths of the fields that leave no doubt about the pod, such as spec.domain.cpu.model.
func KnownFields() (paths []string) {
	for parent, fields := range knownFields {
		for _, field := range fields {
			paths = append(paths, parent+"."+field)
		}
	}
	return paths
}

var (
	// sidecarKeys are the annotations and labels that add containers to the pod.
	sidecarKeys = []string{"hooks.kubevirt.io/hookSidecars", "sidecar.istio.io/inject"}
	// unknownGates are the alpha feature gates that change the pods of VMs which do not ask for that.
	unknownGates = []string{"ConfigurableHypervisor", "CPUsWithDRA", "CrossArchitectureVirtualization", "IOMMUFD", "Plugins"}
)

// Unknown holds the settings whose effect on a pod is not predicted. It has their values by their names.
type Unknown map[string][]any

// String lists the names in order.
func (u Unknown) String() string { return strings.Join(slices.Sorted(maps.Keys(u)), ", ") }

// Since returns the settings that old lacks, or has with other values.
func (u Unknown) Since(old Unknown) Unknown {
	added := maps.Clone(u)
	maps.DeleteFunc(added, func(name string, values []any) bool { return reflect.DeepEqual(values, old[name]) })
	return added
}

// Unknown returns what the template and KubeVirt's configuration have beyond what the prediction accounts for. If that is
// anything, the real pod may need more, or fit on fewer nodes.
func (l Launcher) Unknown() Unknown {
	unknown := Unknown{}
	spec, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(l.spec) // an API type cannot fail
	unknown.addFields("spec", spec)
	for _, key := range sidecarKeys {
		for _, value := range []string{l.member.Annotations[key], l.member.Labels[key]} {
			if value != "" && value != "false" {
				unknown.add(key, value)
			}
		}
	}
	plugins := ptr.Deref(l.config().NetworkConfiguration, kubevirtv1.NetworkConfiguration{}).Binding
	for _, nic := range l.spec.Domain.Devices.Interfaces {
		name := ptr.Deref(nic.Binding, kubevirtv1.PluginBinding{}).Name
		if plugin := plugins[name]; plugin.SidecarImage != "" || plugin.ComputeResourceOverhead != nil {
			unknown.add("the binding plugin "+name, nic.Name)
		}
	}
	// Before 1.10, the pod then requests only a part of the guest's pages, and is invalid unless that is a whole number.
	if l.hugepages() != nil && l.overcommit() != noOvercommit {
		unknown.add("hugepages with KubeVirt's memoryOvercommit", vmpolicy.GuestMemory(&l.spec.Domain))
	}
	if class := l.config().DefaultRuntimeClass; class != "" {
		unknown.add("KubeVirt's defaultRuntimeClass", class)
	}
	for _, gate := range unknownGates {
		if l.listsGate(gate) {
			unknown.add("KubeVirt's feature gate "+gate, true)
		}
	}
	return unknown
}

func (u Unknown) add(name string, value any) { u[name] = append(u[name], value) }

// addFields adds what is not in knownFields. The items of a list share their parent's path.
func (u Unknown) addFields(path string, value any) {
	known, isParent := knownFields[path]
	if !isParent {
		return
	}
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			u.addFields(path, item)
		}
	case map[string]any:
		for field, child := range value {
			if slices.Contains(known, field) {
				u.addFields(path+"."+field, child)
			} else if child != nil && child != false {
				u.add(path+"."+field, child)
			}
		}
	}
}

func (l Launcher) listsGate(gate string) bool {
	return slices.Contains(l.developerConfig().FeatureGates, gate)
}
