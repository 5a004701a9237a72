package adopt

import (
	"cmp"
	"errors"
	"fmt"
	"net"

	"github.com/google/uuid"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// legacyUUIDs is the namespace in which KubeVirt derives a UUID from the name of a VM that has none (CalculateLegacyUUID
// in pkg/virt-controller/watch/vm).
var legacyUUIDs = uuid.MustParse("6a1a24a1-4061-4607-8bf4-a3963d0c5895")

// pinIdentity returns a copy of vm whose template has the UUID, serial number and MAC addresses that the guest was given
// at run time. vmi is nil if the VM is stopped.
func pinIdentity(vm *kubevirtv1.VirtualMachine, vmi *kubevirtv1.VirtualMachineInstance) (*kubevirtv1.VirtualMachine, error) {
	vm = vm.DeepCopy()
	domain, running := &vm.Spec.Template.Spec.Domain, &kubevirtv1.Firmware{}
	if vmi != nil {
		running = cmp.Or(vmi.Spec.Domain.Firmware, running)
	}
	firmware := cmp.Or(domain.Firmware, &kubevirtv1.Firmware{})
	firmware.UUID = cmp.Or(firmware.UUID, running.UUID, types.UID(uuid.NewSHA1(legacyUUIDs, []byte(vm.Name)).String()))
	firmware.Serial, domain.Firmware = cmp.Or(firmware.Serial, running.Serial), firmware
	if running.UUID != "" && running.UUID != firmware.UUID {
		return nil, fmt.Errorf("it runs with the firmware UUID %s, but its template has %s; correct the template", running.UUID, firmware.UUID)
	}
	if len(domain.Devices.Interfaces) == 0 {
		return nil, errors.New("its template lists no network interface; add the one that the VMI has")
	}
	for i := range domain.Devices.Interfaces {
		if err := pinMAC(&domain.Devices.Interfaces[i], vm, vmi); err != nil {
			return nil, err
		}
	}
	return vm, nil
}

func pinMAC(nic *kubevirtv1.Interface, vm *kubevirtv1.VirtualMachine, vmi *kubevirtv1.VirtualMachineInstance) error {
	fixed, _ := net.ParseMAC(nic.MacAddress)
	switch running := runningMAC(vmi, nic.Name); {
	case fixed != nil && running != "" && fixed.String() != running:
		return fmt.Errorf("interface %s runs with the MAC address %s, but its template has %s; correct the template", nic.Name, running, fixed)
	case fixed != nil:
	case running != "":
		nic.MacAddress = running
	case vmi != nil:
		return fmt.Errorf("its VMI reports no MAC address for interface %s; wait until it runs, or set macAddress", nic.Name)
	default: // it would get a random one at its next start
		id := uuid.NewSHA1(uuid.NameSpaceURL, []byte(vm.Namespace+"/"+vm.Name+"/"+nic.Name))
		nic.MacAddress = append(net.HardwareAddr{0x02}, id[:5]...).String()
	}
	return nil
}

// runningMAC returns the canonical address of a VMI's interface, or "".
func runningMAC(vmi *kubevirtv1.VirtualMachineInstance, name string) string {
	if vmi == nil {
		return ""
	}
	for _, nic := range vmi.Status.Interfaces {
		if mac, err := net.ParseMAC(nic.MAC); err == nil && nic.Name == name {
			return mac.String()
		}
	}
	return ""
}
