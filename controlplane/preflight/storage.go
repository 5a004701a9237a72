package preflight

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// disk is a spec disk with its class and modes resolved.
type disk struct {
	v1alpha1.DataDisk
	// class is nil if not found.
	class *storagev1.StorageClass
	// offered is true if the StorageProfile lists these modes.
	offered bool
	// missing counts the members that have no PVC for it yet.
	missing int
}

// disks returns the members' distinct disks, a root disk first. Those of adopted members can differ from the spec's.
func (f *Facts) disks() (disks []disk) {
	for _, vm := range f.starting() {
		for i, volume := range vmpolicy.DataVolumes(f.plane, vmpolicy.IndexOf(f.plane, vm.Name)) {
			name := strings.TrimPrefix(volume.Name, vmpolicy.VolumeName(vm.Name, ""))
			if i == 0 {
				name = vmpolicy.RootDisk
			}
			d := f.resolveDisk(name, volume.Spec.Storage)
			at := slices.IndexFunc(disks, func(other disk) bool { return other.DataDisk == d.DataDisk })
			if at < 0 {
				at, disks = len(disks), append(disks, d)
			}
			if f.findPVC(volume.Name) == nil {
				disks[at].missing++
			}
		}
	}
	return disks
}

// newDisks returns the disks that CDI has yet to create or to finish.
func (f *Facts) newDisks() (disks []*cdiv1.DataVolume) {
	for _, vm := range f.starting() {
		for _, disk := range vmpolicy.DataVolumesOf(f.plane, vm) {
			if f.isNew(vm.Name, disk.Name) {
				disks = append(disks, disk)
			}
		}
	}
	return disks
}

func (f *Facts) isNew(memberName, claimName string) bool {
	if claim := f.findPVC(claimName); claim != nil {
		return member.IsUnpopulated(claim)
	}
	// A restore or a storage migration gives a member another claim, and the controller leaves it at that.
	existing := f.existingVM(memberName)
	isRoot := claimName == member.ImageClaim(f.plane, memberName)
	hasOtherRoot := isRoot && existing != nil && !vmpolicy.UsesClaim(existing, claimName)
	return !hasOtherRoot
}

func (c *cluster) storage() *capacity.Storage {
	return &capacity.Storage{
		Classes: c.classes, Profiles: c.profiles, Config: c.cdiConfig.Status,
		Drivers: c.drivers, AreDriversUnknown: c.unread[kindDrivers] != "",
	}
}

// findPVC returns nil if the PVC does not exist.
func (f *Facts) findPVC(name string) *corev1.PersistentVolumeClaim {
	return f.namespace.claims[name]
}

// stateDisk is the display name of KubeVirt's PVC for EFI variables.
const stateDisk = "EFI state"

// efiState describes the PVC for EFI variables. Its class is nil if members have none.
func (f *Facts) efiState() disk {
	d := disk{DataDisk: v1alpha1.DataDisk{Name: stateDisk}}
	bootloader := ptr.Deref(ptr.Deref(f.member().Domain.Firmware, kubevirtv1.Firmware{}).Bootloader, kubevirtv1.Bootloader{})
	if bootloader.EFI == nil || !ptr.Deref(bootloader.EFI.Persistent, false) {
		return d
	}
	d.class = vmpolicy.StorageClass(f.cluster.classes, f.cluster.kubeVirt.Spec.Configuration.VMStateStorageClass)
	for _, vm := range f.starting() {
		if len(f.namespace.claimsWith(record.PersistentStateLabel, vm.Name)) == 0 {
			d.missing++
		}
	}
	return d
}

// volumes returns everything that can tie a member to a node.
func (f *Facts) volumes() []disk { return append(f.disks(), f.efiState()) }

// resolveDisk fills in the class and the volume mode.
func (f *Facts) resolveDisk(name string, spec *cdiv1.StorageSpec) disk {
	resolved := f.cluster.storage().Resolve(spec)
	d := v1alpha1.Disk{
		Size: v1alpha1.Size(spec.Resources.Requests.Storage().String()), StorageClassName: resolved.ClassName,
		AccessMode: spec.AccessModes[0], VolumeMode: resolved.Mode,
	}
	return disk{DataDisk: v1alpha1.DataDisk{Name: name, Disk: d}, class: resolved.Class, offered: resolved.IsOffered}
}

// EtcdClass returns the storage class of the data disk named etcd, or else of the root disk. It is "" if unknown.
func (f *Facts) EtcdClass() string {
	disks := f.disks()
	return disks[max(0, slices.IndexFunc(disks, func(d disk) bool { return d.Name == "etcd" }))].StorageClassName
}

// RootClass returns the storage class of the root disk, which holds etcd's data unless the guest mounts another disk
// there. It is "" if unknown.
func (f *Facts) RootClass() string { return f.disks()[0].StorageClassName }

func (d disk) waitsForConsumer() bool {
	return d.class != nil && ptr.Deref(d.class.VolumeBindingMode, "") == storagev1.VolumeBindingWaitForFirstConsumer
}

// minRootDiskBytes is low enough for the smallest distributions. It finds a wrong unit.
const minRootDiskBytes = 1 << 30

func (f *Facts) checkStorage() (r Report) {
	for _, d := range f.disks() {
		r = append(r, d.check())
	}
	if size := f.plane.Spec.RootDisk.Size.Quantity(); size.CmpInt64(minRootDiskBytes) < 0 {
		r = append(r, doubtful("Disk %s: %s is too small for the operating system of a node.", vmpolicy.RootDisk, f.plane.Spec.RootDisk.Size).
			WithFix("check the unit of rootDisk.size; the default is 120Gi"))
	}
	return r
}

func (d disk) check() Result {
	switch {
	case d.class == nil:
		return Failed.Because("Disk %s: storage class %s not found.", d.Name, cmp.Or(d.StorageClassName, "(default)")).
			WithFix("set the disk's storageClassName to one that exists")
	case d.offered:
		return Passed.Because("Disk %s: class %s, %s, %s, binding %s.", d.Name, d.class.Name, d.AccessMode, d.VolumeMode,
			ptr.Deref(d.class.VolumeBindingMode, storagev1.VolumeBindingImmediate))
	case d.missing == 0:
		return Passed.Because("Disk %s: class %s; its PVCs exist.", d.Name, d.class.Name)
	default:
		return doubtful("Disk %s: StorageProfile %s does not list its modes, so its PVCs may never bind.", d.Name, d.class.Name).
			WithFix("use an accessMode and volumeMode that the storage supports")
	}
}
