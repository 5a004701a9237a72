package member

import (
	"slices"
	"time"

	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// diskBoot says whether a system has run from the disks in the first installation that began at since.
func (a *assessment) diskBoot(since time.Time) bootorder.DiskBoot {
	if a.VM == nil || a.Plane == nil {
		return bootorder.DiskNotBooted
	}
	first := bootorder.FirstInstallation{HasImage: HasImage(a.Plane)}
	if r := InstallationOf(a.VM); r.BelongsTo(string(a.VM.UID)) {
		first.Record = r
	}
	if vmi := a.VMI; vmi != nil {
		hasEnded := vmi.IsFinal() && vmi.Status.NodeName != ""
		first.VMI = bootorder.VMI{
			UID: string(vmi.UID), Sequence: BootSequence(&vmi.Spec), HasRun: vmi.IsRunning() || hasEnded, IsFirst: !vmi.CreationTimestamp.After(since),
			IsOneTimeBoot: record.IsOneTimeBoot(vmi.Annotations[record.BootRecordAnnotation]),
			WasEjected:    record.WasEjectedFrom(a.VM.Annotations[markers.MediaCd], string(vmi.UID)),
		}
	}
	return first.DiskBoot()
}

// applyDoubt changes no record, because the doubt may end.
func (a *assessment) applyDoubt() {
	if a.Data == v1alpha1.DataFirstInstallation && a.diskBoot(a.Since) == bootorder.DiskInDoubt {
		a.Data = v1alpha1.DataUsed
		a.isInDoubt = true
	}
}

// setDiskNotBooted also applies after a timeout. Without the start of the installation, no VMI counts as the first.
func (a *assessment) setDiskNotBooted() {
	if root := a.root(); root != nil && a.isManaged() && a.VM != nil && a.isRunning() {
		a.DiskNotBooted = a.diskBoot(root.current.Since) == bootorder.DiskNotBooted
	}
}

// MayBeFirstInstallation reports whether Data is FirstInstallation, or becomes that again if the serial console log shows an
// installer.
func (e *Evidence) MayBeFirstInstallation() bool {
	return e.Data == v1alpha1.DataFirstInstallation || e.isInDoubt && !e.Installed
}

// BootSequence returns what the firmware tries with a spec, which may be nil.
//
//nolint:gosec // no bootOrder is large enough to overflow
func BootSequence(spec *kubevirtv1.VirtualMachineInstanceSpec) bootorder.Sequence {
	if spec == nil {
		return nil
	}
	var devices []bootorder.Device
	for _, d := range spec.Domain.Devices.Disks {
		kind := bootorder.Disk
		if d.CDRom != nil {
			kind = bootorder.CD
		}
		order := int64(ptr.Deref(d.BootOrder, 0))
		devices = append(devices, bootorder.Device{Name: d.Name, Kind: kind, Medium: MediumOf(spec, d.Name), Order: order})
	}
	for _, n := range spec.Domain.Devices.Interfaces {
		medium := bootorder.NetworkMedium(string(n.State), n.PasstBinding != nil)
		order := int64(ptr.Deref(n.BootOrder, 0))
		devices = append(devices, bootorder.Device{Name: n.Name, Kind: bootorder.Network, Medium: medium, Order: order})
	}
	return bootorder.Of(devices)
}

// MediumOf returns what the named disk or drive has behind it.
func MediumOf(spec *kubevirtv1.VirtualMachineInstanceSpec, disk string) bootorder.Medium {
	i := slices.IndexFunc(spec.Volumes, func(v kubevirtv1.Volume) bool { return v.Name == disk })
	if i < 0 {
		return bootorder.NoSystem
	}
	v := spec.Volumes[i]
	switch {
	case vmpolicy.ClaimName(v) != "", v.Ephemeral != nil, v.HostDisk != nil, v.ContainerDisk != nil:
		return bootorder.AnyContent
	case v.EmptyDisk != nil:
		return bootorder.Scratch
	default:
		return bootorder.NoSystem
	}
}
