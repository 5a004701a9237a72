package virt

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	apiresource "k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

const (
	// selectedNode on a claim says that its first consumer has come.
	selectedNode = "volume.kubernetes.io/selected-node"
	defaultClass = "storageclass.kubernetes.io/is-default-class"
	// overhead is what CDI keeps of a claim for its file system.
	overhead = 0.06
)

var errNoAccessMode = errors.New("no accessMode specified in StorageProfile")

// reconcileClaim binds a claim, whoever made it, once its storage class lets it.
func (v *Virt) reconcileClaim(key store.Key) error {
	pvc, _, err := load[corev1.PersistentVolumeClaim](v.Store, resource.PersistentVolumeClaims, key)
	switch {
	case err != nil || pvc == nil:
		return err
	case pvc.DeletionTimestamp != nil:
		return v.freeClaim(key)
	case pvc.Status.Phase == corev1.ClaimBound:
		return nil
	}
	class := v.storageClass(pvc.Spec.StorageClassName)
	if class == nil || (waits(class) && pvc.Annotations[selectedNode] == "") {
		return nil
	}
	_, err = change(v.Store, resource.PersistentVolumeClaims, key, spec|status, func(pvc *corev1.PersistentVolumeClaim) error {
		pvc.Spec.StorageClassName = &class.Name
		setBound(pvc)
		return nil
	})
	return err
}

// claimFinalizer keeps a claim while a pod uses it.
const claimFinalizer = "kubernetes.io/pvc-protection"

// freeClaim lets a deleted claim go once no instance uses it.
func (v *Virt) freeClaim(key store.Key) error {
	for _, user := range v.users.of(key) {
		v.holders.set(user, []string{key.Name}) // before the look, so that no change of the instance is missed
		vmi, err := v.vmi(user)
		if err != nil {
			return err
		}
		if vmi != nil && vmi.Status.NodeName != "" && !vmi.IsFinal() && usesClaim(vmi, key.Name) {
			return nil // its next change comes back here
		}
	}
	for _, user := range v.podUsers.of(key) {
		pod, _, err := load[corev1.Pod](v.Store, resource.Pods, user)
		if err != nil {
			return err
		}
		if pod != nil && pod.Spec.NodeName != "" {
			return nil // its end comes back here
		}
	}
	_, err := change(v.Store, resource.PersistentVolumeClaims, key, meta, func(pvc *corev1.PersistentVolumeClaim) error {
		if pvc.DeletionTimestamp == nil {
			return errStop
		}
		pvc.Finalizers = slices.DeleteFunc(pvc.Finalizers, func(f string) bool { return f == claimFinalizer })
		return nil
	})
	return ignoreNotFound(err)
}

func usesClaim(vmi *vmiObject, name string) bool {
	return slices.ContainsFunc(vmi.Spec.Volumes, func(vol kubevirtv1.Volume) bool { return claimName(&vol) == name }) ||
		slices.ContainsFunc(vmi.Status.VolumeStatus, func(s kubevirtv1.VolumeStatus) bool {
			return s.HotplugVolume != nil && s.PersistentVolumeClaimInfo != nil && s.PersistentVolumeClaimInfo.ClaimName == name
		})
}

// storageClass is the named class, or the default one when there is no name; nil when there is none.
func (v *Virt) storageClass(name *string) *storagev1.StorageClass {
	if name != nil {
		class, _, err := load[storagev1.StorageClass](v.Store, resource.StorageClasses, store.Key{Name: *name})
		if err != nil {
			return nil
		}
		return class
	}
	for _, o := range v.Store.List(resource.StorageClasses).Objects {
		class := &storagev1.StorageClass{}
		if o.Meta.Annotations[defaultClass] == "true" && o.Into(class) == nil {
			return class
		}
	}
	return nil
}

func waits(class *storagev1.StorageClass) bool {
	return class.VolumeBindingMode != nil && *class.VolumeBindingMode == storagev1.VolumeBindingWaitForFirstConsumer
}

// consume is the first consumer of a claim, on a node.
func (v *Virt) consume(key store.Key, node string) error {
	return v.noteOnClaim(key, map[string]string{selectedNode: node})
}

// noteOnClaim adds annotations to a claim. Those that it has stay.
func (v *Virt) noteOnClaim(key store.Key, notes map[string]string) error {
	_, err := change(v.Store, resource.PersistentVolumeClaims, key, meta, func(pvc *corev1.PersistentVolumeClaim) error {
		all := maps.Clone(notes)
		maps.Copy(all, pvc.Annotations)
		if len(all) == len(pvc.Annotations) {
			return errStop
		}
		pvc.Annotations = all
		return nil
	})
	return ignoreNotFound(err)
}

// ensureClaim is the claim of a volume, made when it is missing; nil without an error when that cannot be, which the
// volume's status then says.
func (v *Virt) ensureClaim(dv *cdiv1beta1.DataVolume) (*corev1.PersistentVolumeClaim, error) {
	pvc, _, err := load[corev1.PersistentVolumeClaim](v.Store, resource.PersistentVolumeClaims, keyOf(dv))
	switch {
	case err != nil:
		return nil, err
	case pvc != nil && !metav1.IsControlledBy(pvc, dv):
		return nil, v.unbound(dv, corev1.ConditionUnknown, "ErrResourceExists", fmt.Sprintf("Resource %q already exists and is not managed by DataVolume", pvc.Name))
	case pvc != nil:
		return pvc, nil
	}
	pvc = v.newClaim(dv)
	if dv.Spec.Storage != nil {
		if err := v.complete(dv.Spec.Storage, &pvc.Spec); err != nil {
			return nil, v.unbound(dv, corev1.ConditionUnknown, "ErrClaimNotValid", err.Error())
		}
	}
	if err := create(v.Store, resource.PersistentVolumeClaims, pvc); err != nil && !apierrors.IsAlreadyExists(err) {
		return nil, err
	}
	return nil, nil // its event comes back here
}

func (v *Virt) unbound(dv *cdiv1beta1.DataVolume, s corev1.ConditionStatus, reason, message string) error {
	return v.changeDataVolume(dv, func(dv *cdiv1beta1.DataVolume) {
		dv.Status.Phase = cdiv1beta1.Pending
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeBound, s, reason, message)
	})
}

// complete takes what a volume's storage does not say from the class's profile, and makes room for the file system.
func (v *Virt) complete(asked *cdiv1beta1.StorageSpec, spec *corev1.PersistentVolumeClaimSpec) error {
	name := ""
	if class := v.storageClass(asked.StorageClassName); class != nil {
		name, spec.StorageClassName = class.Name, &class.Name
	}
	profile, _, err := load[cdiv1beta1.StorageProfile](v.Store, resource.StorageProfiles, store.Key{Name: name})
	if err != nil {
		return err
	}
	if profile != nil {
		for _, set := range profile.Status.ClaimPropertySets {
			if asked.VolumeMode != nil && set.VolumeMode != nil && *asked.VolumeMode != *set.VolumeMode {
				continue
			}
			if len(asked.AccessModes) == 0 && len(set.AccessModes) > 0 {
				spec.AccessModes = set.AccessModes[:1]
			}
			if asked.VolumeMode == nil && set.VolumeMode != nil {
				spec.VolumeMode = set.VolumeMode
			}
			break
		}
	}
	if profile == nil && len(asked.AccessModes) == 0 {
		return fmt.Errorf("%w %s", errNoAccessMode, name)
	}
	if *spec.VolumeMode == corev1.PersistentVolumeFilesystem {
		size := math.Ceil(float64(asked.Resources.Requests.Storage().Value()) / (1 - overhead))
		spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: *apiresource.NewQuantity(int64(size), apiresource.BinarySI)}
	}
	return nil
}

// room is how many bytes a pod can write to a PVC.
func room(pvc *corev1.PersistentVolumeClaim) int64 {
	if isBlock(pvc) {
		return pvc.Status.Capacity.Storage().Value()
	}
	return freeSpace(pvc.Status.Capacity.Storage().AsApproximateFloat64())
}

// importRoom is the largest image that CDI can import into a PVC. The download goes to a scratch file system, also
// for a Block volume.
func importRoom(pvc *corev1.PersistentVolumeClaim) int64 {
	if isBlock(pvc) {
		return freeSpace(float64(room(pvc)) / (1 - overhead))
	}
	return room(pvc)
}

// freeSpace approximates what a new file system of size bytes leaves to an unprivileged writer: the worse of XFS,
// with its log of 64 MiB, and ext4, with its inode tables and reserved blocks.
func freeSpace(size float64) int64 { return max(0, int64(size*0.925)-64<<20) }

func isBlock(pvc *corev1.PersistentVolumeClaim) bool {
	return pvc.Spec.VolumeMode != nil && *pvc.Spec.VolumeMode == corev1.PersistentVolumeBlock
}

func setBound(pvc *corev1.PersistentVolumeClaim) {
	pvc.Spec.VolumeName = "pvc-" + string(pvc.UID)
	pvc.Status.Phase = corev1.ClaimBound
	pvc.Status.AccessModes = pvc.Spec.AccessModes
	pvc.Status.Capacity = corev1.ResourceList{corev1.ResourceStorage: *pvc.Spec.Resources.Requests.Storage()}
}

// newClaim makes the claim that CDI makes for a volume. What the guest will find is noted on it.
func (v *Virt) newClaim(dv *cdiv1beta1.DataVolume) *corev1.PersistentVolumeClaim {
	pvc := &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Name: dv.Name, Namespace: dv.Namespace, Labels: map[string]string{"app": "containerized-data-importer"}, Annotations: maps.Clone(dv.Annotations),
			Finalizers:      []string{claimFinalizer},
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(dv, resource.DataVolumes.GVK())}},
		Status: corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimPending},
	}
	if pvc.Annotations == nil {
		pvc.Annotations = map[string]string{}
	}
	delete(pvc.Annotations, "kubectl.kubernetes.io/last-applied-configuration")
	if s := dv.Spec.Storage; s != nil {
		pvc.Spec = corev1.PersistentVolumeClaimSpec{AccessModes: s.AccessModes, VolumeMode: s.VolumeMode, StorageClassName: s.StorageClassName, Resources: s.Resources}
	} else if dv.Spec.PVC != nil {
		pvc.Spec = *dv.Spec.PVC.DeepCopy()
	}
	if len(pvc.Spec.AccessModes) == 0 {
		pvc.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	}
	if pvc.Spec.VolumeMode == nil {
		pvc.Spec.VolumeMode = new(corev1.PersistentVolumeFilesystem)
	}
	if src := dv.Spec.Source; src != nil && src.Blank != nil && pvc.Annotations[guest.KeyContent] == "" {
		pvc.Annotations[guest.KeyContent] = string(guest.Blank)
	}
	return pvc
}
