package media

import (
	"context"
	"reflect"

	corev1 "k8s.io/api/core/v1"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// profileCache holds the modes of each configured storage class whose StorageProfile could be read.
type profileCache map[string][]cdiv1beta1.ClaimPropertySet

// RefreshProfiles reads the StorageProfiles that ImageAccess needs. It makes one API call for each configured class.
func (r *Reconciler) RefreshProfiles(ctx context.Context) error {
	s := r.Settings()
	classes := map[string]bool{s.StorageClass: true}
	for _, c := range s.Chassis {
		classes[c.StorageClass] = true
	}
	delete(classes, "")
	profiles := profileCache{}
	for class := range classes {
		profile, err := r.storageProfile(ctx, &class)
		if err != nil {
			return err
		}
		if profile.Name != "" {
			profiles[class] = profile.Status.ClaimPropertySets
		}
	}
	if old := r.profiles.Swap(&profiles); old == nil || !reflect.DeepEqual(*old, profiles) {
		r.Store.Invalidate()
	}
	return nil
}

// ImageAccess predicts the result of chooseModes from the cache.
func (r *Reconciler) ImageAccess(m *model.Machine) model.ImageAccess {
	diskClass, isShared := r.Store.SharedDiskClass(m)
	if !isShared {
		return model.ImageAccessLikeDisks
	}
	s := r.settingsFor(m)
	switch {
	case s.AccessMode == string(corev1.ReadWriteMany):
		return model.ImageAccessLikeDisks
	case s.AccessMode != "":
		return model.ImageAccessNarrower
	case diskClass == "": // keepMigratable leaves the modes to CDI
		return model.ImageAccessUnknown
	case s.StorageClass == "": // the image can go to the class of the disks
		return model.ImageAccessLikeDisks
	}
	profile, isKnown := r.cachedProfile(s.StorageClass)
	switch {
	case r.shareOn(m, s.storageSpec(0), s.StorageClass, profile):
		return model.ImageAccessLikeDisks
	case isKnown:
		return model.ImageAccessNarrower
	default:
		return model.ImageAccessUnknown
	}
}

func (r *Reconciler) cachedProfile(class string) (modes []cdiv1beta1.ClaimPropertySet, isKnown bool) {
	if profiles := r.profiles.Load(); profiles != nil {
		modes, isKnown = (*profiles)[class]
	}
	return modes, isKnown
}
