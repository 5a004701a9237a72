package virt

import (
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// behaviour is how the guest of an instance acts. Annotations that cannot be read are reported; the defaults
// stand in for them.
func (v *Virt) behaviour(vmi *vmiObject) (guest.Behaviour, error) {
	b, err := guest.ParseBehaviour(vmi.Annotations, guest.Behaviour{
		BootDelay: v.Delays.Boot, AgentDelay: v.Delays.Agent, ShutdownDelay: v.Delays.Shutdown})
	if f := vmi.Spec.Domain.Features; f != nil && f.ACPI.Enabled != nil && !*f.ACPI.Enabled {
		// libvirt requests the shutdown through the guest agent when there is one.
		b.IgnoreACPI = b.IgnoreACPI || !hasVMICondition(vmi, kubevirtv1.VirtualMachineInstanceAgentConnected)
	}
	return b, err
}

// machine describes an instance to the guest model. Contents that cannot be read are reported.
func (v *Virt) machine(vmi *vmiObject) (guest.Machine, error) {
	d := &vmi.Spec.Domain
	m := guest.Machine{Firmware: guest.BIOS, TerminateOnReboot: d.RebootPolicy != nil && *d.RebootPolicy == kubevirtv1.RebootPolicyTerminate}
	if d.Firmware != nil && d.Firmware.Bootloader != nil && d.Firmware.Bootloader.EFI != nil {
		m.Firmware = guest.UEFI
	}
	var errs []error
	add := func(name string, kind guest.DeviceKind, order *uint, volume guest.Volume, onClaim string) {
		content, err := guest.Holds(kind, volume, vmi.Annotations[guest.KeyContentOf+name], onClaim)
		errs = append(errs, err)
		device := guest.Device{Name: name, Kind: kind, Content: content}
		if order != nil {
			device.Order = *order
		}
		m.Devices = append(m.Devices, device)
	}
	for _, disk := range d.Devices.Disks {
		kind := guest.Disk
		if disk.CDRom != nil {
			kind = guest.CDROM
		}
		volume, onClaim := v.volume(vmi, disk.Name)
		add(disk.Name, kind, disk.BootOrder, volume, onClaim)
	}
	for _, nic := range d.Devices.Interfaces {
		add(nic.Name, guest.NIC, nic.BootOrder, guest.NoVolume, "")
	}
	return m, errors.Join(errs...)
}

// volume tells what stands behind a disk, and what its claim says that it holds.
func (v *Virt) volume(vmi *vmiObject, name string) (guest.Volume, string) {
	vol := plugged(vmi, name)
	switch {
	case vol == nil:
		return guest.NoVolume, ""
	case vol.ContainerDisk != nil:
		return guest.ContainerDisk, ""
	case vol.EmptyDisk != nil:
		return guest.EmptyDisk, ""
	}
	claim := claimName(vol)
	if e := vol.Ephemeral; e != nil && e.PersistentVolumeClaim != nil { // read, but never written
		claim = e.PersistentVolumeClaim.ClaimName
	}
	if claim == "" {
		return guest.ConfigDrive, ""
	}
	pvc, err := v.Store.Get(resource.PersistentVolumeClaims, store.Key{Namespace: vmi.Namespace, Name: claim})
	if err != nil {
		return guest.Claim, ""
	}
	kind := guest.Claim
	_, filled := pvc.Meta.Annotations[guest.KeyContentSHA256]
	if owner := metav1.GetControllerOf(pvc.Meta); filled || owner != nil && owner.Kind == resource.DataVolumes.Kind {
		kind = guest.ImportedClaim // that of a blank volume says so
	}
	return kind, pvc.Meta.Annotations[guest.KeyContent]
}

func volumeNamed(volumes []kubevirtv1.Volume, name string) *kubevirtv1.Volume {
	for i := range volumes {
		if volumes[i].Name == name {
			return &volumes[i]
		}
	}
	return nil
}

// claimName is the claim behind a volume, "" when there is none.
func claimName(vol *kubevirtv1.Volume) string {
	switch {
	case vol.PersistentVolumeClaim != nil:
		return vol.PersistentVolumeClaim.ClaimName
	case vol.DataVolume != nil:
		return vol.DataVolume.Name
	}
	return ""
}
