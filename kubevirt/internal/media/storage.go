package media

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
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

// keepMigratable makes the volume ReadWriteMany if all the VM's disks are and the configuration leaves the choice. If the
// default storage class has no such volumes, it takes the class of the VM's disks.
func (r *Reconciler) keepMigratable(ctx context.Context, m *model.Machine, storage *cdiv1beta1.StorageSpec) error {
	diskClass := r.Store.SharedDiskClass(m)
	if diskClass == "" || storage.AccessModes != nil {
		return nil
	}
	classes := []*string{storage.StorageClassName}
	if storage.StorageClassName == nil {
		classes = append(classes, &diskClass)
	}
	for _, class := range classes {
		shared := *storage
		shared.StorageClassName, shared.AccessModes = class, []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany}
		if offered, err := r.applyProfile(ctx, &shared); err != nil || offered {
			*storage = shared
			return err
		}
	}
	return nil
}

// applyProfile fills in the unset class and modes from the StorageProfile, as CDI does for a DataVolume. It reports
// whether the profile offers the modes that are set.
func (r *Reconciler) applyProfile(ctx context.Context, storage *cdiv1beta1.StorageSpec) (offered bool, err error) {
	if storage.StorageClassName == nil {
		if storage.StorageClassName, err = r.defaultStorageClass(ctx); storage.StorageClassName == nil {
			return false, err
		}
	}
	var profile cdiv1beta1.StorageProfile
	if err := r.GetOptional(ctx, "/apis/cdi.kubevirt.io/v1beta1/storageprofiles/"+*storage.StorageClassName, &profile); err != nil {
		return false, err
	}
	for _, set := range profile.Status.ClaimPropertySets {
		sameMode := storage.VolumeMode == nil || set.VolumeMode != nil && *set.VolumeMode == *storage.VolumeMode
		if sameMode && (storage.AccessModes == nil || slices.Contains(set.AccessModes, storage.AccessModes[0])) {
			if storage.VolumeMode = set.VolumeMode; storage.AccessModes == nil {
				storage.AccessModes = set.AccessModes
			}
			return true, nil
		}
	}
	return false, nil
}

const storageClassesPath = "/apis/storage.k8s.io/v1/storageclasses"

// defaultStorageClass returns the class that CDI chooses, or nil if that is unknown.
func (r *Reconciler) defaultStorageClass(ctx context.Context) (*string, error) {
	var classes storagev1.StorageClassList
	err := r.GetOptional(ctx, storageClassesPath, &classes)
	return defaultClassOf(classes.Items), err
}

func defaultClassOf(classes []storagev1.StorageClass) *string {
	for _, annotation := range []string{"storageclass.kubevirt.io/is-default-virt-class", "storageclass.kubernetes.io/is-default-class"} {
		if i := slices.IndexFunc(classes, func(c storagev1.StorageClass) bool { return c.Annotations[annotation] == "true" }); i >= 0 {
			return &classes[i].Name
		}
	}
	return nil
}
