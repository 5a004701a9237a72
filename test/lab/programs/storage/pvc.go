package storage

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
)

// fsOverhead is CDI's default for Filesystem volumes made from spec.storage.
const fsOverhead = 0.06

var errNoAccessMode = errors.New("no accessMode specified in StorageProfile")

// ensurePVC returns the DataVolume's PVC, or nil if the caller must wait for another event.
func (c *CDI) ensurePVC(ctx context.Context, dv *unstructured.Unstructured) (*corev1.PersistentVolumeClaim, error) {
	if o, ok, _ := c.pvcs.GetByKey(dv.GetNamespace() + "/" + dv.GetName()); ok {
		pvc := o.(*corev1.PersistentVolumeClaim)
		if metav1.IsControlledBy(pvc, dv) {
			return pvc, nil
		}
		if pvc.Annotations[populatedFor] == dv.GetName() && metav1.GetControllerOf(pvc) == nil {
			return nil, c.adoptPVC(ctx, dv, pvc)
		}
		return nil, c.reportUnbound(ctx, dv, "Unknown", "ErrResourceExists", fmt.Sprintf("Resource %q already exists and is not managed by DataVolume", pvc.Name))
	}
	if dv.GetAnnotations()[prePopulated] != "" {
		return nil, c.reportUnbound(ctx, dv, "Unknown", "NotFound", "No PVC found")
	}
	spec, err := c.pvcSpec(ctx, dv)
	if errors.Is(err, errNoAccessMode) {
		return nil, c.reportUnbound(ctx, dv, "Unknown", "ErrClaimNotValid", err.Error())
	}
	if err != nil {
		return nil, err
	}
	_, err = c.kube.CoreV1().PersistentVolumeClaims(dv.GetNamespace()).Create(ctx, newPVC(dv, spec), metav1.CreateOptions{})
	switch {
	case apierrors.IsForbidden(err) && strings.Contains(err.Error(), "exceeded quota"):
		return nil, c.reportUnbound(ctx, dv, "False", "ErrExceededQuota", err.Error())
	case apierrors.IsAlreadyExists(err):
		return nil, nil
	}
	return nil, err
}

// hasRestoredPVC reports whether a restore has made a PVC for the DataVolume, possibly in place of its first one.
func (c *CDI) hasRestoredPVC(dv *unstructured.Unstructured) bool {
	o, ok, _ := c.pvcs.GetByKey(dv.GetNamespace() + "/" + dv.GetName())
	return ok && o.(*corev1.PersistentVolumeClaim).Annotations[populatedFor] == dv.GetName()
}

// adoptPVC makes a restored DataVolume the owner of its restored PVC.
func (c *CDI) adoptPVC(ctx context.Context, dv *unstructured.Unstructured, pvc *corev1.PersistentVolumeClaim) error {
	pvc = pvc.DeepCopy()
	pvc.OwnerReferences = append(pvc.OwnerReferences, *metav1.NewControllerRef(dv, dv.GroupVersionKind()))
	_, err := c.kube.CoreV1().PersistentVolumeClaims(pvc.Namespace).Update(ctx, pvc, metav1.UpdateOptions{})
	return err
}

func (c *CDI) reportUnbound(ctx context.Context, dv *unstructured.Unstructured, value, reason, message string) error {
	return c.updateStatus(ctx, dv, func(s status) {
		s["phase"] = "Pending"
		s.setCondition("Bound", value, reason, message)
	})
}

func newPVC(dv *unstructured.Unstructured, spec corev1.PersistentVolumeClaimSpec) *corev1.PersistentVolumeClaim {
	annotations := maps.Clone(dv.GetAnnotations())
	if annotations == nil {
		annotations = map[string]string{}
	}
	delete(annotations, "kubectl.kubernetes.io/last-applied-configuration")
	annotations["cdi.kubevirt.io/storage.contentType"] = "kubevirt"
	switch kind, fields := source(dv); kind { // as without a volume populator
	case "blank":
		annotations[importSource] = "none"
	case "http":
		annotations[importSource] = kind
	case "pvc":
		annotations["k8s.io/CloneRequest"] = fmt.Sprintf("%v/%v", fields["namespace"], fields["name"])
	}
	return &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{
			Name: dv.GetName(), Namespace: dv.GetNamespace(), Annotations: annotations, Labels: dv.GetLabels(),
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(dv, dv.GroupVersionKind())},
		},
		Spec: spec,
	}
}

// pvcSpec returns spec.pvc unchanged, or spec.storage with defaults from the storage class and its StorageProfile.
func (c *CDI) pvcSpec(ctx context.Context, dv *unstructured.Unstructured) (corev1.PersistentVolumeClaimSpec, error) {
	var spec corev1.PersistentVolumeClaimSpec
	fields, exact, _ := unstructured.NestedMap(dv.Object, "spec", "pvc")
	if !exact {
		fields, _, _ = unstructured.NestedMap(dv.Object, "spec", "storage")
	}
	if fields == nil {
		return spec, errors.New("DataVolume has neither spec.pvc nor spec.storage")
	}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(fields, &spec); err != nil || exact {
		return spec, err
	}
	if spec.StorageClassName == nil {
		spec.StorageClassName = c.defaultClass()
	}
	if err := c.applyProfile(ctx, &spec); err != nil {
		return spec, err
	}
	if spec.VolumeMode == nil || *spec.VolumeMode == corev1.PersistentVolumeFilesystem {
		requested := spec.Resources.Requests[corev1.ResourceStorage]
		spec.Resources.Requests = corev1.ResourceList{
			corev1.ResourceStorage: *resource.NewQuantity(int64(math.Ceil(float64(requested.Value())/(1-fsOverhead))), resource.BinarySI),
		}
	}
	return spec, nil
}

func (c *CDI) defaultClass() *string {
	for _, o := range c.classes.List() {
		if class := o.(*storagev1.StorageClass); class.Annotations["storageclass.kubernetes.io/is-default-class"] == "true" {
			return &class.Name
		}
	}
	return nil
}

type claimPropertySet struct {
	AccessModes []corev1.PersistentVolumeAccessMode `json:"accessModes"`
	VolumeMode  *corev1.PersistentVolumeMode        `json:"volumeMode"`
}

// applyProfile fills unset fields from the first matching property set of the class's StorageProfile.
func (c *CDI) applyProfile(ctx context.Context, spec *corev1.PersistentVolumeClaimSpec) error {
	class := ""
	if spec.StorageClassName != nil {
		class = *spec.StorageClassName
	}
	var decoded struct {
		Status struct {
			ClaimPropertySets []claimPropertySet `json:"claimPropertySets"`
		} `json:"status"`
	}
	profile, err := c.profile(ctx, class)
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(profile.Object, &decoded)
	}
	if err != nil && !apierrors.IsNotFound(err) {
		return err
	}
	for _, set := range decoded.Status.ClaimPropertySets {
		if spec.VolumeMode != nil && set.VolumeMode != nil && *spec.VolumeMode != *set.VolumeMode {
			continue
		}
		if len(spec.AccessModes) == 0 && len(set.AccessModes) > 0 {
			spec.AccessModes = set.AccessModes[:1]
		}
		if spec.VolumeMode == nil {
			spec.VolumeMode = set.VolumeMode
		}
		break
	}
	if len(spec.AccessModes) == 0 {
		return fmt.Errorf("%w %s", errNoAccessMode, class)
	}
	return nil
}
