package e2e

import (
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

const (
	orderedDevices = "devices: {disks: [{name: root, bootOrder: 10, disk: {bus: virtio}}], interfaces: [{name: net, bootOrder: 20, masquerade: {}}]}"
	plainDevices   = "devices: {disks: [{name: root, disk: {bus: virtio}}], interfaces: [{name: net, masquerade: {}}]}"
)

// startingDomains are the templates' domains. A name that starts with "preference" also gets a preference for UEFI.
var startingDomains = map[string]string{
	"implicit-bios":     plainDevices,
	"implicit-disk":     "devices: {interfaces: [{name: net, masquerade: {}}]}",
	"explicit-bios":     orderedDevices + ", firmware: {bootloader: {bios: {}}}, features: {apic: {}}, chassis: {sku: a}",
	"bios-serial":       orderedDevices + ", firmware: {bootloader: {bios: {useSerial: true}}}, chassis: {asset: a}",
	"bios-no-serial":    plainDevices + ", firmware: {bootloader: {bios: {useSerial: false}}}, rebootPolicy: Reboot",
	"efi-default":       orderedDevices + ", firmware: {bootloader: {efi: {}}}, features: {smm: {}}",
	"efi-secure":        plainDevices + ", firmware: {bootloader: {efi: {secureBoot: true, persistent: false}}}, features: {smm: {enabled: true}}",
	"efi-persistent":    orderedDevices + ", firmware: {bootloader: {efi: {persistent: true}}}, features: {smm: {}}",
	"efi-no-smm":        orderedDevices + ", firmware: {bootloader: {efi: {secureBoot: false}}}",
	"efi-smm-off":       plainDevices + ", firmware: {bootloader: {efi: {secureBoot: false, persistent: true}}}, features: {smm: {enabled: false}}",
	"preference":        orderedDevices + ", features: {smm: {}}",
	"preference-by-efi": plainDevices + ", firmware: {bootloader: {efi: {}}}, features: {smm: {}}",
}

// testedDomains has one for each source of the firmware in `make test`, and otherwise all.
func testedDomains() []string {
	return tier.Size([]string{"implicit-bios", "explicit-bios", "efi-persistent", "preference"}, slices.Sorted(maps.Keys(startingDomains)))
}

// reversible changes a setting and returns what changes it back.
type reversible func(t *testing.T, v *reversalVM) (reverse func())

var writableSettings = map[string]reversible{
	"mode": func(t *testing.T, v *reversalVM) func() {
		return v.set(t, "", "Boot/BootSourceOverrideMode", "UEFI", "Legacy")
	},
	"bios-attribute": func(t *testing.T, v *reversalVM) func() {
		return v.set(t, "/Bios/Settings", "Attributes/BootMode", "UEFI", "Legacy")
	},
	"secure-boot": changeSecureBoot,
	"mode-after-secure-boot": func(t *testing.T, v *reversalVM) func() {
		reverse := changeSecureBoot(t, v)
		changed := v.vm(t).Spec.Template
		v.set(t, "", "Boot/BootSourceOverrideMode", "Legacy")()
		require.Equal(t, changed, v.vm(t).Spec.Template, "after the return to UEFI")
		return reverse
	},
	"mode-during-override": func(t *testing.T, v *reversalVM) func() {
		disarm := override("Once", "Pxe")(t, v)
		v.set(t, "", "Boot/BootSourceOverrideMode", "UEFI", "Legacy")()
		return disarm
	},
	"boot-order": invertBootOrder,
	"boot-order-with-cd": func(t *testing.T, v *reversalVM) func() {
		return inReverse(insertion("Cd")(t, v), invertBootOrder(t, v))
	},
	"once-pxe":       override("Once", "Pxe"),
	"once-cd":        override("Once", "Cd"),
	"continuous-pxe": override("Continuous", "Pxe"),
	"continuous-hdd": override("Continuous", "Hdd"),
	"boot-next": func(t *testing.T, v *reversalVM) func() {
		order := v.read(t, "", "Boot/BootOrder").([]any)
		return inReverse(v.set(t, "", "Boot/BootNext", order[len(order)-1]), override("Once", "UefiBootNext")(t, v))
	},
	"http-boot": func(t *testing.T, v *reversalVM) func() {
		return inReverse(v.set(t, "", "Boot/BootSourceOverrideMode", "UEFI"), v.set(t, "", "Boot/HttpBootUri", v.image),
			override("Once", "UefiHttp")(t, v), v.waitAttached(t, "Cd"))
	},
	"asset-tag": func(t *testing.T, v *reversalVM) func() { return v.set(t, "", "AssetTag", "rack 7") },
	"no-asset-tag": func(t *testing.T, v *reversalVM) func() {
		return inReverse(v.set(t, "", "AssetTag", "rack 7"), v.set(t, "", "AssetTag", ""))
	},
	"indicator": func(t *testing.T, v *reversalVM) func() { return v.set(t, "", "IndicatorLED", "Blinking") },
	"verify-certificate": func(t *testing.T, v *reversalVM) func() {
		return v.set(t, "/VirtualMedia/Cd", "VerifyCertificate", false)
	},
	"cd":  insertion("Cd"),
	"usb": insertion("USBStick"),
}

func changeSecureBoot(t *testing.T, v *reversalVM) func() {
	return inReverse(v.set(t, "", "Boot/BootSourceOverrideMode", "UEFI"), v.set(t, "/SecureBoot", "SecureBootEnable", true, false))
}

func invertBootOrder(t *testing.T, v *reversalVM) func() {
	order := slices.Clone(v.read(t, "", "Boot/BootOrder").([]any))
	slices.Reverse(order)
	return v.set(t, "", "Boot/BootOrder", order)
}

func override(enabled, target string) reversible {
	return func(t *testing.T, v *reversalVM) func() {
		v.setOverride(t, enabled, target)
		return func() { v.setOverride(t, "Disabled", "None") }
	}
}

func insertion(device string) reversible {
	return func(t *testing.T, v *reversalVM) func() {
		actions := "/VirtualMedia/" + device + "/Actions/VirtualMedia."
		v.write(t, http.MethodPost, actions+"InsertMedia", map[string]any{"Image": v.image})
		v.waitAttached(t, device)
		require.Len(t, v.vm(t).Spec.Template.Spec.Volumes, 2)
		return func() { v.write(t, http.MethodPost, actions+"EjectMedia", map[string]any{}) }
	}
}

func inReverse(steps ...func()) func() {
	return func() {
		for _, step := range slices.Backward(steps) {
			step()
		}
	}
}

type reversalVM struct {
	*testVM
	image string
}

func (v *reversalVM) write(t *testing.T, method, resource string, body any) {
	t.Helper()
	a := v.Do(t, Admin, method, "/redfish/v1/Systems/"+v.id()+resource, body)
	require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
}

// read returns a property such as Boot/BootOrder of a resource below the System.
func (v *reversalVM) read(t *testing.T, resource, property string) any {
	t.Helper()
	var value any = v.Get(t, Admin, "/redfish/v1/Systems/"+v.id()+resource)
	for name := range strings.SplitSeq(property, "/") {
		value = value.(map[string]any)[name]
	}
	return value
}

// set gives a property the first of the values that it does not have. The result gives it its old value.
func (v *reversalVM) set(t *testing.T, resource, property string, values ...any) func() {
	t.Helper()
	old := v.read(t, resource, property)
	patch := func(value any) {
		body := value
		for _, name := range slices.Backward(strings.Split(property, "/")) {
			body = map[string]any{name: body}
		}
		v.write(t, http.MethodPatch, resource, body)
		if value != "" { // reads as null
			require.Equal(t, value, v.read(t, resource, property), property)
		}
	}
	for _, value := range values {
		if !reflect.DeepEqual(old, value) {
			patch(value)
			break
		}
	}
	return func() { patch(old) }
}

// waitAttached returns a reverse that does nothing, so that it can be one of several steps.
func (v *reversalVM) waitAttached(t *testing.T, device string) func() {
	t.Helper()
	harness.Eventually(t, func() bool { return v.read(t, "/VirtualMedia/"+device, "Status/State") == "Enabled" })
	return func() {}
}

func reversalFleet(t *testing.T, gatesOn bool) sim.Fleet {
	t.Helper()
	documents := []string{`{apiVersion: instancetype.kubevirt.io/v1beta1, kind: VirtualMachineClusterPreference, metadata: {name: uefi},
		spec: {firmware: {preferredEfi: {secureBoot: true, persistent: true}}}}`}
	for _, start := range testedDomains() {
		domain := startingDomains[start]
		var preference string
		if strings.HasPrefix(start, "preference") {
			preference = "preference: {name: uefi},"
		}
		if !gatesOn {
			domain = strings.TrimSuffix(domain, ", rebootPolicy: Reboot")
		}
		for setting := range writableSettings {
			documents = append(documents, fmt.Sprintf(`{apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: {name: %s-%s, namespace: cp1},
				spec: {runStrategy: Halted, %s template: {metadata: {labels: {a: b}}, spec: {domain: {memory: {guest: 1Gi}, %s},
				networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: os}}]}}}}`, start, setting, preference, domain))
		}
	}
	fleet, err := sim.ParseFleet(strings.NewReader(strings.Join(documents, "\n---\n")))
	require.NoError(t, err)
	return fleet
}

// KubeVirt adds a firmware UUID when it creates a VM, so the original is the template as it was stored.
func TestAChangeAndItsReverseRestoreTheTemplate(t *testing.T) {
	t.Parallel()
	for name, gates := range bothGates {
		t.Run(name, func(t *testing.T) {
			if gates == nil {
				tier.Full(t, "repeats every case with rebootPolicy and an empty tray")
			}
			cluster := simcluster.Start(t, sim.Options{Fleet: reversalFleet(t, gates == nil), Gates: gates, Delays: &sim.Delays{}})
			p := Start(t, Config{
				Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
				Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
			})
			virt, image := simcluster.Virt(t, cluster), serveImages(t).URL+"/a.iso"
			for _, start := range testedDomains() {
				for setting, change := range writableSettings {
					t.Run(start+"/"+setting, func(t *testing.T) {
						requireReversible(t, &reversalVM{&testVM{Product: p, namespace: "cp1", name: start + "-" + setting, virt: virt}, image}, change)
					})
				}
			}
		})
	}
}

func requireReversible(t *testing.T, v *reversalVM, change reversible) {
	t.Helper()
	// The memory is unknown until the preference has been applied, and so is the firmware.
	harness.Eventually(t, func() bool { return v.read(t, "", "MemorySummary/TotalSystemMemoryGiB") != nil })
	original := v.vm(t)
	change(t, v)()
	if original.Spec.Preference != nil {
		// The firmware must read back at once, and only the expanded spec tells what a preference selects. So an equivalent
		// bootloader stays until that spec has caught up, and the next request for a boot setting removes it.
		harness.Eventually(t, func() bool {
			v.setOverride(t, "Disabled", "None")
			return !strings.Contains(v.vm(t).Annotations[markers.Boot], "firmware")
		})
	}
	restored := v.vm(t)
	require.NotContains(t, restored.Annotations, markers.Indicator)
	if removeEmptyTray(restored.Spec.Template, original.Spec.Template) {
		require.NotContains(t, restored.Annotations[markers.Boot], "firmware")
	} else {
		require.NotContains(t, restored.Annotations, markers.Boot)
	}
	require.Equal(t, original.Spec.Template, restored.Spec.Template)
}

// removeEmptyTray reports whether the template has an empty virtual CD drive, which stays so that a running guest can get
// the next disc. A disk without a boot order keeps the one that it needs beside that drive, and the record of it.
func removeEmptyTray(template, original *virtv1.VirtualMachineInstanceTemplateSpec) bool {
	devices := &template.Spec.Domain.Devices
	tray := slices.IndexFunc(devices.Disks, func(d virtv1.Disk) bool { return d.Name == markers.CdDisk })
	if tray < 0 {
		return false
	}
	devices.Disks = slices.Delete(devices.Disks, tray, tray+1)
	if disks := original.Spec.Domain.Devices.Disks; len(disks) == 0 || disks[0].BootOrder == nil {
		devices.Disks = disks
		template.ObjectMeta.Annotations = nil
	}
	return true
}
