package preflight

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/utils/ptr"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// disk is one of each member, with the class and the modes that it gets.
type disk struct {
	v1alpha1.DataDisk
	// class is nil when there is none.
	class *storagev1.StorageClass
	// offered says that the class's StorageProfile has these modes.
	offered bool
	// missing is how many members have no claim for it yet.
	missing int
}

func (f *Facts) disks() []disk {
	disks := []disk{f.resolve(v1alpha1.DataDisk{Name: vmpolicy.RootDisk, Disk: f.plane.Spec.RootDisk})}
	for _, d := range f.plane.Spec.DataDisks {
		disks = append(disks, f.resolve(d))
	}
	for member := range f.members {
		for i, volume := range vmpolicy.DataVolumes(f.plane, member) {
			if !slices.ContainsFunc(f.claims, func(c corev1.PersistentVolumeClaim) bool { return c.Name == volume.Name }) {
				disks[i].missing++
			}
		}
	}
	return disks
}

// resolve takes what a spec leaves open from the first set of the StorageProfile that fits, as CDI does.
func (f *Facts) resolve(spec v1alpha1.DataDisk) disk {
	d := disk{DataDisk: spec, class: vmpolicy.StorageClass(f.cluster.classes, spec.StorageClassName)}
	if d.class != nil {
		d.StorageClassName = d.class.Name
	}
	for _, set := range f.cluster.profiles[d.StorageClassName] {
		volume := ptr.Deref(set.VolumeMode, corev1.PersistentVolumeFilesystem)
		for _, access := range set.AccessModes {
			if cmp.Or(d.AccessMode, access) == access && cmp.Or(d.VolumeMode, volume) == volume {
				d.AccessMode, d.VolumeMode, d.offered = access, volume, true
				return d
			}
		}
	}
	return d
}

// EtcdClass is the storage class of the data disk named etcd, or else of the root disk; empty when it is not known.
func (f *Facts) EtcdClass() string {
	disks := f.disks()
	return disks[max(0, slices.IndexFunc(disks, func(d disk) bool { return d.Name == "etcd" }))].StorageClassName
}

// claimed is the bytes of a disk's claim: on a file system CDI adds to its size.
func (f *Facts) claimed(d disk) int64 {
	size := d.Size.Quantity()
	if d.VolumeMode == corev1.PersistentVolumeBlock {
		return size.Value()
	}
	o := ptr.Deref(f.cluster.cdiConfig.Status.FilesystemOverhead, cdiv1.FilesystemOverhead{})
	share, _ := strconv.ParseFloat(string(cmp.Or(o.StorageClass[d.StorageClassName], o.Global, "0.06")), 64)
	return int64(math.Ceil(float64(size.Value()) * (1 + share)))
}

func (d disk) waits() bool {
	return d.class != nil && ptr.Deref(d.class.VolumeBindingMode, "") == storagev1.VolumeBindingWaitForFirstConsumer
}

func (f *Facts) storage() (r Report) {
	for _, d := range f.disks() {
		r = append(r, d.check())
	}
	return r
}

func (d disk) check() Result {
	switch {
	case d.class == nil:
		return Failed.Because("Disk %s: there is no storage class %s.", d.Name, cmp.Or(d.StorageClassName, "that is the default")).
			WithFix("set the disk's storageClassName to one that exists")
	case d.offered:
		return Passed.Because("Disk %s: class %s, %s, %s, binding %s.", d.Name, d.class.Name, d.AccessMode, d.VolumeMode,
			ptr.Deref(d.class.VolumeBindingMode, storagev1.VolumeBindingImmediate))
	case d.AccessMode == "":
		return Failed.Because("Disk %s: StorageProfile %s has no access mode for it, so that CDI makes no claim.", d.Name, d.class.Name).
			WithFix("set the disk's accessMode and volumeMode, or claimPropertySets of the StorageProfile")
	default:
		return Warning.Because("Disk %s: StorageProfile %s does not list its modes, and its claims may never be bound.", d.Name, d.class.Name).
			WithFix("use an accessMode and a volumeMode that the storage has")
	}
}
