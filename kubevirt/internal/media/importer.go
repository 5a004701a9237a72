package media

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

var (
	errImporterDenied = setupError("CDI before 1.66 cannot skip TLS verification, and the built-in importer is missing an RBAC permission. It needs: " +
		"create and delete on persistentvolumeclaims; list, watch, create and delete on pods (manifests/rbac/importer.yaml)")
	errImporterDisabled = setupError("CDI before 1.66 cannot skip TLS verification, and the built-in importer is turned off (datavolume.builtin_importer). " +
		"Verify the certificate with a CA bundle (datavolume.cert_config_map), use http, upgrade CDI, or turn the importer on.")
	errPodsNotSynced = errors.New("the importer pods of the namespace have not been listed yet")
)

// createPVC creates the built-in importer's PVC in place of a DataVolume. The PVC keeps the measured size for the
// importer, because the medium lacks one that was measured after the request.
func (r *Reconciler) createPVC(ctx context.Context, dv *cdiv1beta1.DataVolume, sourceSize int64) (*model.Volume, error) {
	if sourceSize > 0 {
		metav1.SetMetaDataAnnotation(&dv.ObjectMeta, markers.SourceSize, strconv.FormatInt(sourceSize, 10))
	}
	pvc, err := r.postPVC(ctx, dv)
	if err != nil {
		return nil, err
	}
	r.Store.SetPVC(pvc.Key, pvc)
	return pvc.MediaVolume, nil
}

// postPVC returns the created PVC.
func (r *Reconciler) postPVC(ctx context.Context, dv *cdiv1beta1.DataVolume, dryRun ...string) (*model.PVC, error) {
	switch {
	case r.Permissions.IsDenied(kubeapi.WatchPods, dv.Namespace), r.Permissions.IsDenied(kubeapi.WatchPVCs, dv.Namespace):
		return nil, errImporterDenied
	case !r.Store.PodsSynced(dv.Namespace):
		return nil, errPodsNotSynced
	}
	if err := r.applyProfile(ctx, dv.Spec.Storage); err != nil {
		return nil, err
	}
	var created model.WirePVC
	err := r.CreateCore(ctx, kubeapi.PVCPath(dv.Namespace), pvcFor(dv), &created, dryRun...)
	if r.Permissions.Observe(kubeapi.CreatePVCs, dv.Namespace, err) {
		return nil, errImporterDenied
	}
	if err != nil {
		return nil, detectDuplicate(ctx, err, dv, r.volumeExists)
	}
	pvc, err := created.Convert()
	if err != nil {
		return nil, err
	}
	if pvc.MediaVolume == nil {
		return nil, errors.New("the PVC was created without its owner reference or labels")
	}
	return pvc, nil
}

// filesystemOverheadDivisor adds a tenth to a Filesystem PVC. For DataVolumes, CDI adds the overhead.
const filesystemOverheadDivisor = 10

// pvcFor returns the PVC that takes the place of a DataVolume. Unset modes get values that nearly all storage supports.
func pvcFor(dv *cdiv1beta1.DataVolume) *corev1.PersistentVolumeClaim {
	spec, request := dv.Spec.Storage, dv.Spec.Storage.Resources.Requests.Storage().Value()
	pvc := &corev1.PersistentVolumeClaim{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "PersistentVolumeClaim"},
		ObjectMeta: dv.ObjectMeta,
		Spec:       corev1.PersistentVolumeClaimSpec{AccessModes: spec.AccessModes, VolumeMode: spec.VolumeMode, StorageClassName: spec.StorageClassName},
	}
	if pvc.Spec.AccessModes == nil {
		pvc.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	}
	if pvc.Spec.VolumeMode == nil {
		pvc.Spec.VolumeMode = new(corev1.PersistentVolumeFilesystem)
	}
	if *pvc.Spec.VolumeMode == corev1.PersistentVolumeFilesystem {
		request += request / filesystemOverheadDivisor
	}
	pvc.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: *resource.NewQuantity(request, resource.BinarySI)}
	return pvc
}

// imageSizeLimit returns the size in bytes of the largest image that may be written to the PVC.
func (s *Settings) imageSizeLimit(v *model.Volume) int64 {
	size := v.Bytes
	if !v.Block {
		size -= size / (filesystemOverheadDivisor + 1)
	}
	if s.MaxSize > 0 {
		size = min(size, s.MaxSize)
	}
	return size
}

func (r *Reconciler) startImporter(ctx context.Context, m *model.Machine, device redfish.MediaID) error {
	v, medium := m.Volume(device), m.Medium(device)
	if v == nil || medium == nil {
		return nil
	}
	s := r.settingsFor(m)
	if err := s.Importer.check(); err != nil {
		return err // it was turned off during the import
	}
	if err := r.resolveImage(ctx, &s.Importer); err != nil {
		return err
	}
	where, err := r.importerPlacement(ctx, m, device)
	if err != nil || where == nil {
		return err
	}
	pod, err := s.importerPod(v, medium, where, m.IsStaged() || medium.HTTPBoot)
	if err != nil {
		return err
	}
	return r.createImporter(ctx, pod)
}

func (r *Reconciler) createImporter(ctx context.Context, pod *corev1.Pod) error {
	created, err := r.postImporter(ctx, pod)
	if apierrors.IsAlreadyExists(err) {
		return nil // created by another replica, or still terminating
	}
	if err != nil {
		return err
	}
	r.Store.SetPod(created.Key, created)
	return nil
}

// postImporter returns the created pod. If OpenShift does not allow its user, it leaves the choice of the user to OpenShift.
func (r *Reconciler) postImporter(ctx context.Context, pod *corev1.Pod, dryRun ...string) (*model.Pod, error) {
	var created model.WirePod
	err := r.CreateCore(ctx, kubeapi.PodPath(pod.Namespace), pod, &created, dryRun...)
	if c := pod.Spec.SecurityContext; apierrors.IsForbidden(err) && strings.Contains(err.Error(), "security context constraint") {
		c.RunAsUser, c.RunAsGroup, c.FSGroup = nil, nil, nil
		err = r.CreateCore(ctx, kubeapi.PodPath(pod.Namespace), pod, &created, dryRun...)
	}
	err = detectDuplicate(ctx, err, pod, r.PodExists)
	switch {
	case r.Permissions.Observe(kubeapi.CreatePods, pod.Namespace, err):
		return nil, errImporterDenied
	case kubeapi.IsPermanent(err):
		return nil, setupError("The cluster rejected the importer pod: " + kubeapi.StatusMessage(err))
	case err != nil:
		return nil, fmt.Errorf("failed to create the importer pod: %w", err)
	default:
		return created.Convert()
	}
}

func (r *Reconciler) deleteImporter(ctx context.Context, pod *model.Pod) error {
	uid := types.UID(pod.UID)
	err := r.Kube.CoreV1().Pods(pod.Namespace).Delete(ctx, pod.Name, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &uid}})
	switch {
	case err == nil:
		r.Store.MarkPodDeleted(pod, r.Now())
	case apierrors.IsNotFound(err):
		r.Store.MarkPodDeleted(pod, time.Time{})
	}
	return err
}

// DeleteOrphanedImporters deletes pods that one replica created while another deleted their PVC.
func (r *Reconciler) DeleteOrphanedImporters(ctx context.Context) {
	for _, pod := range r.Store.OrphanedPods() {
		if !r.Store.VolumesSynced(pod.Namespace) {
			continue
		}
		if err := r.deleteImporter(ctx, pod); err != nil && !apierrors.IsNotFound(err) {
			r.Logger.Warn("failed to delete orphaned importer pod", "namespace", pod.Namespace, "pod", pod.Name, "err", err)
		}
	}
}
