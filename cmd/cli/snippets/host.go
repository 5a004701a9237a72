package snippets

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"slices"

	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// role is a node's role in OpenShift's terms.
type role string

const (
	master role = "master"
	worker role = "worker"
)

// etcdDisk names the data disk that snippets mount at etcd's directory.
const etcdDisk = "etcd"

// host describes a VM to an installer. It comes from the VM, which may differ from the control plane's spec.
type host struct {
	*machine
	Role           role
	Architecture   string
	BootMAC        string
	BootMode       vmpolicy.Firmware
	RootDeviceHint rootDeviceHints
	// Used is true if its disks may hold a cluster that the installer must not overwrite.
	Used bool
	// Static is nil for DHCP.
	Static *staticConfig

	spec *kubevirtv1.VirtualMachineInstanceSpec
	// written is its BareMetalHost in the directory of --dir, or nil.
	written *writtenHost
	// bmcProblem is why the server refuses the host's BMC, or "".
	bmcProblem string
}

func newHost(m *machine, r role) (h *host, err error) {
	if m.VM.Spec.Template == nil {
		return nil, errors.New("it has no spec.template")
	}
	spec := &m.VM.Spec.Template.Spec
	if firmware := spec.Domain.Firmware; m.VM.Spec.Preference != nil && (firmware == nil || firmware.Bootloader == nil) {
		return nil, errors.New("its boot mode depends on its preference; set spec.template.spec.domain.firmware.bootloader")
	}
	h = &host{machine: m, Role: r, Architecture: cmp.Or(spec.Architecture, "amd64"), Used: m.Data != v1alpha1.DataBlank, spec: spec}
	h.BootMode = cmp.Or(vmpolicy.BootMode(spec), vmpolicy.FirmwareBIOS)
	if h.BootMAC, err = h.bootMAC(); err != nil {
		return nil, err
	}
	h.RootDeviceHint, err = h.rootDeviceHint()
	return h, err
}

// bootFields are the same in a BareMetalHost and in the formats from which installers create one.
type bootFields struct {
	BootMACAddress  quoted            `yaml:"bootMACAddress"`
	BootMode        vmpolicy.Firmware `yaml:"bootMode"`
	RootDeviceHints rootDeviceHints   `yaml:"rootDeviceHints"`
}

type rootDeviceHints struct {
	DeviceName   quoted `yaml:"deviceName,omitempty"`
	SerialNumber quoted `yaml:"serialNumber,omitempty"`
}

func (h *host) bootFields() bootFields {
	return bootFields{BootMACAddress: quoted(h.BootMAC), BootMode: h.BootMode, RootDeviceHints: h.RootDeviceHint}
}

// bootMAC returns the address of a member's first interface, or of a worker's first that is not behind NAT.
func (h *host) bootMAC() (string, error) {
	nics := h.spec.Domain.Devices.Interfaces
	if len(nics) == 0 {
		return "", errors.New("it has no interface; add one with a fixed macAddress")
	}
	nic := nics[0]
	if i := slices.IndexFunc(nics, func(n kubevirtv1.Interface) bool { return n.Masquerade == nil }); i > 0 && h.Role == worker {
		nic = nics[i]
	}
	mac, err := net.ParseMAC(nic.MacAddress)
	if err != nil {
		return "", fmt.Errorf("its interface %q has no fixed MAC address; set macAddress in spec.template.spec.domain.devices.interfaces", nic.Name)
	}
	return mac.String(), nil
}

// efiProblem is for workers only. Members have persistent variables wherever the cluster can store them, and preflight
// says when it cannot.
func (h *host) efiProblem() string {
	if h.Role != worker || h.BootMode == vmpolicy.FirmwareBIOS {
		return ""
	}
	bootloader := ptr.Deref(ptr.Deref(h.spec.Domain.Firmware, kubevirtv1.Firmware{}).Bootloader, kubevirtv1.Bootloader{})
	if bootloader.EFI != nil && ptr.Deref(bootloader.EFI.Persistent, false) {
		return ""
	}
	return "EFI boot entries are lost at each power-off, so an image without the fallback loader in EFI/BOOT will not boot; " +
		"set spec.template.spec.domain.firmware.bootloader.efi.persistent"
}

// rootDeviceHint identifies the root disk by device name if that is predictable, else by serial number.
func (h *host) rootDeviceHint() (rootDeviceHints, error) {
	root, found := h.rootDisk()
	if !found {
		return rootDeviceHints{}, errors.New("it has no disk on a DataVolume or PersistentVolumeClaim to install to")
	}
	virtio, others := h.disksByBus()
	switch {
	case len(virtio) > 0 && virtio[0].Name == root.Name:
		return rootDeviceHints{DeviceName: "/dev/vda"}, nil
	case root.Serial != "":
		return rootDeviceHints{SerialNumber: quoted(root.Serial)}, nil
	case len(others) == 1 && (busOf(root) == kubevirtv1.DiskBusSATA || busOf(root) == kubevirtv1.DiskBusSCSI):
		return rootDeviceHints{DeviceName: "/dev/sda"}, nil
	default:
		return rootDeviceHints{}, fmt.Errorf("the device name of its disk %q is not predictable; give the disk a serial, or make it the first virtio disk", root.Name)
	}
}

// rootDisk returns the persistent disk named root, or else the first one in the boot order.
func (h *host) rootDisk() (root kubevirtv1.Disk, found bool) {
	disks := slices.DeleteFunc(slices.Clone(h.spec.Domain.Devices.Disks), func(d kubevirtv1.Disk) bool {
		return d.CDRom != nil || d.Name == etcdDisk || !slices.ContainsFunc(h.spec.Volumes, func(v kubevirtv1.Volume) bool {
			return v.Name == d.Name && (v.DataVolume != nil || v.PersistentVolumeClaim != nil)
		})
	})
	if len(disks) == 0 {
		return root, false
	}
	if i := slices.IndexFunc(disks, func(d kubevirtv1.Disk) bool { return d.Name == vmpolicy.RootDisk }); i >= 0 {
		return disks[i], true
	}
	return bootorder.Sorted(disks, func(d kubevirtv1.Disk) uint { return ptr.Deref(d.BootOrder, 0) })[0], true
}

// disksByBus omits CD drives.
func (h *host) disksByBus() (virtio, others []kubevirtv1.Disk) {
	for _, d := range h.spec.Domain.Devices.Disks {
		if busOf(d) == kubevirtv1.DiskBusVirtio {
			virtio = append(virtio, d)
		} else if d.CDRom == nil {
			others = append(others, d)
		}
	}
	return virtio, others
}

func busOf(d kubevirtv1.Disk) kubevirtv1.DiskBus {
	if d.Disk == nil {
		return ""
	}
	return d.Disk.Bus
}

// etcdDevice returns the guest's path of the etcd disk. It is empty if the disk is absent or has no stable path.
func (h *host) etcdDevice() (path string, present bool) {
	for _, d := range h.spec.Domain.Devices.Disks {
		if d.Name == etcdDisk && d.Serial != "" && busOf(d) == kubevirtv1.DiskBusVirtio {
			return fmt.Sprintf("/dev/disk/by-id/virtio-%.20s", d.Serial), true // virtio truncates serial numbers
		}
		present = present || d.Name == etcdDisk
	}
	return "", present
}
