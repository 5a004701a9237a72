package virt

import (
	"cmp"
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
	// selectedNodeAnnotation is set on a PVC when its first consumer is scheduled.
	selectedNodeAnnotation = "volume.kubernetes.io/selected-node"
	defaultClassAnnotation = "storageclass.kubernetes.io/is-default-class"
	// defaultVirtClassAnnotation takes precedence for DataVolumes.
	defaultVirtClassAnnotation = "storageclass.kubevirt.io/is-default-virt-class"
	// filesystemOverhead is the fraction of a PVC that CDI reserves for the file system.
	filesystemOverhead = 0.06
)

var errNoAccessMode = errors.New("no accessMode specified in StorageProfile")

func (v *Virt) reconcilePVC(key store.Key) error {
	pvc, _, err := load[corev1.PersistentVolumeClaim](v.Store, resource.PersistentVolumeClaims, key)
	switch {
	case err != nil || pvc == nil:
		return err
	case pvc.DeletionTimestamp != nil:
		return v.releasePVC(key)
	case pvc.Status.Phase == corev1.ClaimBound:
		return nil
	}
	class := v.storageClass(pvc.Spec.StorageClassName)
	if class == nil || (waitsForConsumer(class) && pvc.Annotations[selectedNodeAnnotation] == "") {
		return nil
	}
	_, err = update(v.Store, resource.PersistentVolumeClaims, key, meta|spec|status, func(pvc *corev1.PersistentVolumeClaim) error {
		pvc.Spec.StorageClassName = &class.Name
		setBound(pvc)
		return nil
	})
	return err
}

const pvcFinalizer = "kubernetes.io/pvc-protection"

// releasePVC removes the finalizer from a terminating PVC once no VMI or pod uses it.
func (v *Virt) releasePVC(key store.Key) error {
	for _, user := range v.vmUsers.usersOf(key) {
		v.deleteBlockers.add(user, []string{key.Name}) // register before reading, so that no VMI change is missed
		vmi, err := v.vmi(user)
		if err != nil {
			return err
		}
		if vmi != nil && vmi.Status.NodeName != "" && !vmi.IsFinal() && usesPVC(vmi, key.Name) {
			return nil // requeued on the VMI's next change
		}
	}
	for _, user := range v.podUsers.usersOf(key) {
		pod, _, err := load[corev1.Pod](v.Store, resource.Pods, user)
		if err != nil {
			return err
		}
		if pod != nil && pod.Spec.NodeName != "" {
			return nil // requeued when the pod is removed
		}
	}
	_, err := update(v.Store, resource.PersistentVolumeClaims, key, meta, func(pvc *corev1.PersistentVolumeClaim) error {
		if pvc.DeletionTimestamp == nil {
			return errNoChange
		}
		pvc.Finalizers = slices.DeleteFunc(pvc.Finalizers, func(f string) bool { return f == pvcFinalizer })
		return nil
	})
	return ignoreNotFound(err)
}

func usesPVC(vmi *vmiObject, name string) bool {
	return slices.ContainsFunc(vmi.Spec.Volumes, func(vol kubevirtv1.Volume) bool { return pvcName(&vol) == name }) ||
		slices.ContainsFunc(vmi.Status.VolumeStatus, func(s kubevirtv1.VolumeStatus) bool {
			return s.HotplugVolume != nil && s.PersistentVolumeClaimInfo != nil && s.PersistentVolumeClaimInfo.ClaimName == name
		})
}

// storageClass returns the named class, or the default class if name is nil. It returns nil if there is none.
func (v *Virt) storageClass(name *string) *storagev1.StorageClass {
	if name != nil {
		class, _, err := load[storagev1.StorageClass](v.Store, resource.StorageClasses, store.Key{Name: *name})
		if err != nil {
			return nil
		}
		return class
	}
	return v.newestClassWith(defaultClassAnnotation)
}

// newestClassWith returns the class that wins among those with a default annotation, or nil.
func (v *Virt) newestClassWith(annotation string) (newest *storagev1.StorageClass) {
	for _, o := range v.Store.List(resource.StorageClasses).Objects {
		class := &storagev1.StorageClass{}
		if o.Meta.Annotations[annotation] != "true" || o.Into(class) != nil {
			continue
		}
		if newest == nil || cmp.Or(newest.CreationTimestamp.Compare(class.CreationTimestamp.Time), cmp.Compare(class.Name, newest.Name)) < 0 {
			newest = class
		}
	}
	return newest
}

func waitsForConsumer(class *storagev1.StorageClass) bool {
	return class.VolumeBindingMode != nil && *class.VolumeBindingMode == storagev1.VolumeBindingWaitForFirstConsumer
}

func (v *Virt) selectNode(key store.Key, node string) error {
	return v.annotatePVC(key, map[string]string{selectedNodeAnnotation: node})
}

// annotatePVC adds annotations to a PVC without overwriting existing ones.
func (v *Virt) annotatePVC(key store.Key, annotations map[string]string) error {
	_, err := update(v.Store, resource.PersistentVolumeClaims, key, meta, func(pvc *corev1.PersistentVolumeClaim) error {
		all := maps.Clone(annotations)
		maps.Copy(all, pvc.Annotations)
		if len(all) == len(pvc.Annotations) {
			return errNoChange
		}
		pvc.Annotations = all
		return nil
	})
	return ignoreNotFound(err)
}

// ensurePVC returns the DataVolume's PVC. It returns nil if it has just created the PVC, or if it cannot create one,
// which it reports in the DataVolume's status.
func (v *Virt) ensurePVC(dv *cdiv1beta1.DataVolume) (*corev1.PersistentVolumeClaim, error) {
	pvc, _, err := load[corev1.PersistentVolumeClaim](v.Store, resource.PersistentVolumeClaims, keyOf(dv))
	switch {
	case err != nil:
		return nil, err
	case pvc != nil && !metav1.IsControlledBy(pvc, dv):
		return nil, v.reportUnbound(dv, corev1.ConditionUnknown, "ErrResourceExists", fmt.Sprintf("Resource %q already exists and is not managed by DataVolume", pvc.Name))
	case pvc != nil:
		return pvc, nil
	}
	pvc = v.newPVC(dv)
	if dv.Spec.Storage != nil {
		if err := v.applyStorageProfile(dv.Spec.Storage, &pvc.Spec); err != nil {
			return nil, v.reportUnbound(dv, corev1.ConditionUnknown, "ErrClaimNotValid", err.Error())
		}
	}
	if err := create(v.Store, resource.PersistentVolumeClaims, pvc); err != nil && !apierrors.IsAlreadyExists(err) {
		return nil, err
	}
	return nil, nil // requeued by the PVC's event
}

func (v *Virt) reportUnbound(dv *cdiv1beta1.DataVolume, s corev1.ConditionStatus, reason, message string) error {
	return v.updateDataVolume(dv, func(dv *cdiv1beta1.DataVolume) {
		dv.Status.Phase = cdiv1beta1.Pending
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeBound, s, reason, message)
	})
}

// applyStorageProfile fills in defaults from the class's StorageProfile and adds the file system overhead.
func (v *Virt) applyStorageProfile(requested *cdiv1beta1.StorageSpec, spec *corev1.PersistentVolumeClaimSpec) error {
	class := v.storageClass(requested.StorageClassName)
	if requested.StorageClassName == nil {
		class = cmp.Or(v.newestClassWith(defaultVirtClassAnnotation), class)
	}
	name := ""
	if class != nil {
		name, spec.StorageClassName = class.Name, &class.Name
	}
	profile, _, err := load[cdiv1beta1.StorageProfile](v.Store, resource.StorageProfiles, store.Key{Name: name})
	if err != nil {
		return err
	}
	if set := matchingModes(profile, requested); set != nil {
		if len(requested.AccessModes) == 0 {
			spec.AccessModes = set.AccessModes[:1]
		}
		spec.VolumeMode = cmp.Or(set.VolumeMode, spec.VolumeMode)
	} else if len(requested.AccessModes) == 0 {
		return fmt.Errorf("%w %s", errNoAccessMode, name)
	}
	if *spec.VolumeMode == corev1.PersistentVolumeFilesystem {
		size := math.Ceil(float64(requested.Resources.Requests.Storage().Value()) / (1 - filesystemOverhead))
		spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: *apiresource.NewQuantity(int64(size), apiresource.BinarySI)}
	}
	return nil
}

// matchingModes returns the profile's first set that has the requested modes, or nil. profile may be nil.
func matchingModes(profile *cdiv1beta1.StorageProfile, requested *cdiv1beta1.StorageSpec) *cdiv1beta1.ClaimPropertySet {
	if profile == nil {
		return nil
	}
	isRequested := func(mode corev1.PersistentVolumeAccessMode) bool {
		return len(requested.AccessModes) == 0 || slices.Contains(requested.AccessModes, mode)
	}
	for _, set := range profile.Status.ClaimPropertySets {
		hasVolumeMode := requested.VolumeMode == nil || set.VolumeMode != nil && *requested.VolumeMode == *set.VolumeMode
		if hasVolumeMode && slices.ContainsFunc(set.AccessModes, isRequested) {
			return &set
		}
	}
	return nil
}

func usableBytes(pvc *corev1.PersistentVolumeClaim) int64 {
	if isBlock(pvc) {
		return pvc.Status.Capacity.Storage().Value()
	}
	return freeSpace(pvc.Status.Capacity.Storage().AsApproximateFloat64())
}

// maxImportSize returns the size of the largest image that CDI can import into a PVC. The download goes to a scratch
// file system, even for a Block volume.
func maxImportSize(pvc *corev1.PersistentVolumeClaim) int64 {
	if isBlock(pvc) {
		return freeSpace(float64(usableBytes(pvc)) / (1 - filesystemOverhead))
	}
	return usableBytes(pvc)
}

// freeSpace approximates what a new file system of size bytes leaves to an unprivileged writer: the worse of XFS,
// with its log of 64 MiB, and ext4, with its inode tables and reserved blocks.
func freeSpace(size float64) int64 { return max(0, int64(size*0.925)-64<<20) }

func isBlock(pvc *corev1.PersistentVolumeClaim) bool {
	return pvc.Spec.VolumeMode != nil && *pvc.Spec.VolumeMode == corev1.PersistentVolumeBlock
}

// setBound provisions a volume unless the claim names one.
func setBound(pvc *corev1.PersistentVolumeClaim) {
	if pvc.Spec.VolumeName == "" {
		pvc.Spec.VolumeName = "pvc-" + string(pvc.UID)
		metav1.SetMetaDataAnnotation(&pvc.ObjectMeta, "volume.kubernetes.io/storage-provisioner", "sim.kubevirt-redfish.io")
	}
	pvc.Status.Phase = corev1.ClaimBound
	pvc.Status.AccessModes = pvc.Spec.AccessModes
	pvc.Status.Capacity = corev1.ResourceList{corev1.ResourceStorage: *pvc.Spec.Resources.Requests.Storage()}
}

// newPVC builds a DataVolume's PVC like CDI. The PVC inherits its labels and annotations.
func (v *Virt) newPVC(dv *cdiv1beta1.DataVolume) *corev1.PersistentVolumeClaim {
	pvc := &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Name: dv.Name, Namespace: dv.Namespace, Labels: map[string]string{"app": "containerized-data-importer"}, Annotations: maps.Clone(dv.Annotations),
			Finalizers:      []string{pvcFinalizer},
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(dv, resource.DataVolumes.GVK())}},
		Status: corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimPending},
	}
	if pvc.Annotations == nil {
		pvc.Annotations = map[string]string{}
	}
	maps.Copy(pvc.Labels, dv.Labels)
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
