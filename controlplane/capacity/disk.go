package capacity

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/utils/ptr"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
)

// Storage is what decides which claims CDI creates for a DataVolume. Its rules are those of CDI 1.65 and 1.66.
type Storage struct {
	Classes []storagev1.StorageClass
	// Profiles has the modes in the StorageProfile of each class.
	Profiles map[string][]cdiv1.ClaimPropertySet
	Config   cdiv1.CDIConfigStatus
	// Drivers names the CSIDrivers. AreDriversUnknown is true if they could not be listed.
	Drivers           []string
	AreDriversUnknown bool
}

// Disk is the claim of a DataVolume, with its defaults resolved.
type Disk struct {
	// Class is nil if it does not exist.
	Class     *storagev1.StorageClass
	ClassName string
	// Mode is empty if it is unknown.
	Mode corev1.PersistentVolumeMode
	// IsOffered is true if the class supports the disk's modes.
	IsOffered bool
	// Request is in bytes, and includes the overhead of a file system.
	Request int64
}

// Usage returns what the claim takes of a quota.
func (d Disk) Usage() Amounts { return ClaimUsage(d.ClassName, d.Request) }

// Resolve fills in the class, and an unset volume mode from the first matching entry of the StorageProfile.
func (s *Storage) Resolve(spec *cdiv1.StorageSpec) Disk {
	d := Disk{ClassName: ptr.Deref(spec.StorageClassName, ""), Mode: ptr.Deref(spec.VolumeMode, "")}
	if d.Class = kube.FindStorageClass(s.Classes, d.ClassName); d.Class != nil {
		d.ClassName = d.Class.Name
	}
	if mode := s.offeredMode(d, spec.AccessModes[0]); mode != "" {
		d.Mode = mode
		d.IsOffered = true
	}
	d.Request = s.request(d.ClassName, d.Mode, spec.Resources.Requests.Storage().Value())
	return d
}

// offeredMode returns "" if the class does not offer the disk's modes.
func (s *Storage) offeredMode(d Disk, access corev1.PersistentVolumeAccessMode) corev1.PersistentVolumeMode {
	profile := s.Profiles[d.ClassName]
	for _, set := range profile {
		mode := ptr.Deref(set.VolumeMode, corev1.PersistentVolumeFilesystem)
		hasAccess := access == "" || slices.Contains(set.AccessModes, access)
		if hasAccess && cmp.Or(d.Mode, mode) == mode {
			return mode
		}
	}
	// CDI lists no modes for a provisioner that it does not know, such as that of k3s. Nearly all storage has these.
	if len(profile) == 0 && access == corev1.ReadWriteOnce && d.Mode != corev1.PersistentVolumeBlock {
		return corev1.PersistentVolumeFilesystem
	}
	return ""
}

func (s *Storage) request(class string, mode corev1.PersistentVolumeMode, size int64) int64 {
	if mode == corev1.PersistentVolumeBlock {
		return size
	}
	configured := ptr.Deref(s.Config.FilesystemOverhead, cdiv1.FilesystemOverhead{})
	overhead, err := strconv.ParseFloat(string(cmp.Or(configured.StorageClass[class], configured.Global)), 64)
	if err != nil {
		overhead = overheadPercent / 100.0
	}
	return int64(math.Ceil(float64(size) * (1 + overhead)))
}

// Temporary returns the claims that CDI needs besides the disk's own until it has populated the disk. It always needs
// certain. Whether it needs possible, which includes those, depends on what cannot be seen beforehand.
func (s *Storage) Temporary(v *cdiv1.DataVolume) (certain, possible Amounts) {
	d := s.Resolve(v.Spec.Storage)
	source := ptr.Deref(v.Spec.Source, cdiv1.DataVolumeSource{})
	add := func(usage Amounts, isCertain bool) {
		possible = possible.Plus(1, usage)
		if isCertain {
			certain = certain.Plus(1, usage)
		}
	}

	// On a CSI class, CDI fills a second claim, even for a blank disk, and then hands its volume over. For a clone, that
	// claim may be in the source's namespace.
	isCSI := d.Class != nil && slices.Contains(s.Drivers, d.Class.Provisioner)
	if isCSI || s.AreDriversUnknown {
		add(d.Usage(), isCSI && !clonesFromElsewhere(v))
	}

	// An importer downloads to scratch space first. From S3 and GCS, it does so only for an image that it must convert.
	pullsInPod := source.Registry != nil && ptr.Deref(source.Registry.PullMethod, "") != cdiv1.RegistryPullNode
	alwaysDownloads := source.HTTP != nil || pullsInPod
	if alwaysDownloads || source.S3 != nil || source.GCS != nil {
		class := cmp.Or(s.Config.ScratchSpaceStorageClass, d.ClassName)
		size := v.Spec.Storage.Resources.Requests.Storage().Value()
		add(ClaimUsage(class, s.request(class, corev1.PersistentVolumeFilesystem, size)), alwaysDownloads)
	}
	return certain, possible
}

func clonesFromElsewhere(v *cdiv1.DataVolume) bool {
	switch source := v.Spec.Source; {
	case v.Spec.SourceRef != nil:
		return ptr.Deref(v.Spec.SourceRef.Namespace, v.Namespace) != v.Namespace
	case source.PVC != nil:
		return source.PVC.Namespace != v.Namespace
	case source.Snapshot != nil:
		return source.Snapshot.Namespace != v.Namespace
	default:
		return false
	}
}

// IsTemporaryOf reports whether CDI has created a claim in order to populate that of a disk.
func IsTemporaryOf(claim, disk *corev1.PersistentVolumeClaim) bool {
	uid := string(disk.UID)
	return slices.Contains([]string{"prime-" + uid, "prime-" + uid + "-scratch", disk.Name + "-scratch", "tmp-pvc-" + uid}, claim.Name)
}
