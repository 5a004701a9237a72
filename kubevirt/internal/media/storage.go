package media

import (
	"cmp"
	"context"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/utils/ptr"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// volumeSize returns the size in bytes of the volume for an image; 0 is an image of unknown size.
func (s *Settings) volumeSize(size int64) int64 {
	switch {
	case size == 0 && s.MaxSize > 0:
		return min(s.DefaultSize, s.volumeSize(s.MaxSize))
	case size == 0:
		return s.DefaultSize
	default:
		return imagesource.VolumeSize(size, s.MinSize)
	}
}

// classLister returns the cluster's StorageClasses. The list has no Kind if they may not be read.
type classLister func() (storagev1.StorageClassList, error)

// listClassesOnce returns a lister for the steps of one request, which makes at most one API call.
func (r *Reconciler) listClassesOnce(ctx context.Context) classLister {
	return sync.OnceValues(func() (classes storagev1.StorageClassList, err error) {
		err = r.GetOptional(ctx, storageClassesPath, &classes)
		return classes, err
	})
}

// chooseModes sets the modes that the configuration leaves open, where CDI would choose badly or not at all.
func (r *Reconciler) chooseModes(ctx context.Context, m *model.Machine, storage *cdiv1beta1.StorageSpec, listClasses classLister) error {
	if storage.AccessModes != nil {
		return nil
	}
	classes, err := listClasses()
	if err != nil {
		return err
	}
	if err := r.keepMigratable(ctx, m, storage, classes.Items); err != nil || storage.AccessModes != nil {
		return err
	}
	class := cmp.Or(storage.StorageClassName, kube.DefaultStorageClass(classes.Items))
	profile, err := r.storageProfile(ctx, class)
	if err != nil || profile.Name == "" {
		return err
	}
	if byCDI := *storage; applyModes(&byCDI, profile.Status.ClaimPropertySets) {
		return nil
	}
	// CDI has no modes for provisioners that it does not know, such as the one of k3s and kind.
	storage.StorageClassName = class
	if !applyModes(storage, r.diskModes(m, *class)) {
		storage.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	}
	return nil
}

// keepMigratable makes the volume ReadWriteMany if all the VM's disks are. If no class is configured and the default one
// has no such volumes, it takes the class of the VM's disks.
func (r *Reconciler) keepMigratable(ctx context.Context, m *model.Machine, storage *cdiv1beta1.StorageSpec, classes []storagev1.StorageClass) error {
	diskClass, _ := r.Store.SharedDiskClass(m)
	if diskClass == "" {
		return nil
	}
	candidates := []*string{cmp.Or(storage.StorageClassName, kube.DefaultStorageClass(classes))}
	if storage.StorageClassName == nil && !hasBackingImage(classes, diskClass) {
		candidates = append(candidates, &diskClass)
	}
	for _, class := range candidates {
		if class == nil {
			continue
		}
		profile, err := r.storageProfile(ctx, class)
		if err != nil {
			return err
		}
		if r.shareOn(m, storage, *class, profile.Status.ClaimPropertySets) {
			return nil
		}
	}
	return nil
}

// shareOn makes the volume ReadWriteMany on the class if its profile or the VM's disks show that it can be. It reports
// whether it has.
func (r *Reconciler) shareOn(m *model.Machine, storage *cdiv1beta1.StorageSpec, class string, profile []cdiv1beta1.ClaimPropertySet) bool {
	shared := *storage
	shared.StorageClassName = &class
	shared.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany}
	if !applyModes(&shared, slices.Concat(profile, r.diskModes(m, class))) {
		return false
	}
	*storage = shared
	return true
}

// hasBackingImage reports whether the class's volumes start as copies of a Longhorn image. Harvester makes such a class for
// each of its images, and admits its PVCs only from users who may read that image.
func hasBackingImage(classes []storagev1.StorageClass, name string) bool {
	return slices.ContainsFunc(classes, func(c storagev1.StorageClass) bool { return c.Name == name && c.Parameters["backingImage"] != "" })
}

// diskModes returns the modes of the VM's disks on a class.
func (r *Reconciler) diskModes(m *model.Machine, class string) (sets []cdiv1beta1.ClaimPropertySet) {
	for _, name := range m.VM.Template.UserPVCs() {
		_, pvc := r.Store.Volume(m.Sibling(name))
		if pvc.Class != class {
			continue
		}
		access, volume := corev1.ReadWriteOnce, corev1.PersistentVolumeFilesystem
		if pvc.ReadWriteMany {
			access = corev1.ReadWriteMany
		}
		if pvc.Block {
			volume = corev1.PersistentVolumeBlock
		}
		sets = append(sets, cdiv1beta1.ClaimPropertySet{AccessModes: []corev1.PersistentVolumeAccessMode{access}, VolumeMode: &volume})
	}
	return sets
}

// applyProfile fills in the unset class and modes from the StorageProfile, as CDI does for a DataVolume.
func (r *Reconciler) applyProfile(ctx context.Context, storage *cdiv1beta1.StorageSpec) error {
	if storage.StorageClassName == nil {
		var classes storagev1.StorageClassList
		if err := r.GetOptional(ctx, storageClassesPath, &classes); err != nil {
			return err
		}
		storage.StorageClassName = kube.DefaultStorageClass(classes.Items)
	}
	profile, err := r.storageProfile(ctx, storage.StorageClassName)
	applyModes(storage, profile.Status.ClaimPropertySets)
	return err
}

// applyModes fills in the unset modes from the first set that has the others, and reports whether there is one.
func applyModes(storage *cdiv1beta1.StorageSpec, sets []cdiv1beta1.ClaimPropertySet) bool {
	for _, set := range sets {
		hasVolumeMode := storage.VolumeMode == nil || ptr.Equal(set.VolumeMode, storage.VolumeMode)
		hasAccessMode := storage.AccessModes == nil || slices.Contains(set.AccessModes, storage.AccessModes[0])
		if !hasVolumeMode || !hasAccessMode {
			continue
		}
		storage.VolumeMode = set.VolumeMode
		if storage.AccessModes == nil {
			storage.AccessModes = set.AccessModes
		}
		return true
	}
	return false
}

// storageProfile returns the zero value if the class is nil, or its profile is absent or may not be read.
func (r *Reconciler) storageProfile(ctx context.Context, class *string) (profile cdiv1beta1.StorageProfile, err error) {
	if class != nil {
		err = r.GetOptional(ctx, "/apis/cdi.kubevirt.io/v1beta1/storageprofiles/"+*class, &profile)
	}
	return profile, err
}

const storageClassesPath = "/apis/storage.k8s.io/v1/storageclasses"
