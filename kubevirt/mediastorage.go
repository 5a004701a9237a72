package kubevirt

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
)

// request returns the size in bytes of the volume for an image; 0 is an image of unknown size.
func (s *mediaSettings) request(size int64) int64 {
	switch {
	case size == 0 && s.MaxSize > 0:
		return min(s.DefaultSize, s.request(s.MaxSize))
	case size == 0:
		return s.DefaultSize
	default:
		return imagesource.VolumeSize(size, s.MinSize)
	}
}

// keepMigratable makes the volume ReadWriteMany if all the VM's disks are and the configuration leaves the choice. If the
// default storage class has no such volumes, it takes the class of the VM's disks.
func (b *Backend) keepMigratable(ctx context.Context, m *machine, storage *cdiv1beta1.StorageSpec) error {
	diskClass := b.store.sharedDiskClass(m)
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
		if offered, err := b.applyProfile(ctx, &shared); err != nil || offered {
			*storage = shared
			return err
		}
	}
	return nil
}

// sharedDiskClass returns the storage class of the VM's first PVC if all its PVCs are ReadWriteMany, else "".
func (s *store) sharedDiskClass(m *machine) (class string) {
	for _, name := range slices.Backward(m.vm.template.userClaims()) {
		_, claim := s.volumeAt(key{m.namespace, name})
		if !claim.many {
			return ""
		}
		class = claim.class
	}
	return class
}

// userClaims returns the PVCs of all disks except virtual media.
func (h *hardware) userClaims() (names []string) {
	for _, d := range h.disks {
		if d.claim != "" && !h.ours(d.name) {
			names = append(names, d.claim)
		}
	}
	return names
}

// applyProfile fills in the unset class and modes from the StorageProfile, as CDI does for a DataVolume. It reports
// whether the profile offers the modes that are set.
func (b *Backend) applyProfile(ctx context.Context, storage *cdiv1beta1.StorageSpec) (offered bool, err error) {
	if storage.StorageClassName == nil {
		if storage.StorageClassName, err = b.defaultStorageClass(ctx); storage.StorageClassName == nil {
			return false, err
		}
	}
	var profile cdiv1beta1.StorageProfile
	if err := b.actor.getOptional(ctx, "/apis/cdi.kubevirt.io/v1beta1/storageprofiles/"+*storage.StorageClassName, &profile); err != nil {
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

// defaultStorageClass returns the class that CDI chooses, or nil if that is unknown.
func (b *Backend) defaultStorageClass(ctx context.Context) (*string, error) {
	var classes storagev1.StorageClassList
	err := b.actor.getOptional(ctx, "/apis/storage.k8s.io/v1/storageclasses", &classes)
	for _, annotation := range []string{"storageclass.kubevirt.io/is-default-virt-class", "storageclass.kubernetes.io/is-default-class"} {
		if i := slices.IndexFunc(classes.Items, func(c storagev1.StorageClass) bool { return c.Annotations[annotation] == "true" }); i >= 0 {
			return &classes.Items[i].Name, nil
		}
	}
	return nil, err
}

// getOptional reads an object or a list. It leaves into unchanged if that does not exist or permission is denied.
func (a *actor) getOptional(ctx context.Context, path string, into any) error {
	text, err := answer(a.raw.Get().AbsPath(path).Do(ctx))
	if err == nil {
		err = json.Unmarshal(text, into)
	}
	if err == nil || apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return nil
	}
	return fmt.Errorf("failed to get %s: %w", path, err)
}
