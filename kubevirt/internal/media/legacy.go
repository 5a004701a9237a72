package media

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// cleanUpLegacyMedium deletes a legacy PVC and its importers, then the reference to it. It leaves a PVC that the legacy
// implementation did not create or that the service may not delete.
func (r *Reconciler) cleanUpLegacyMedium(ctx context.Context, m *model.Machine, device redfish.MediaID) error {
	next := *m.Medium(device)
	err := r.deleteLegacyPVC(ctx, m, next.LegacyPVC)
	switch {
	case err == nil, apierrors.IsNotFound(err), kubeapi.IsConflict(err): // a conflict means that the name was reused
	case kubeapi.IsPermanent(err):
		if kubeapi.IsRBACDenied(err) {
			r.Permissions.RecordDenied(kubeapi.DeleteLegacyMedia, m.Namespace)
		}
		r.Logger.Warn("failed to delete legacy PVC; delete it manually", "system", m.EnhancedID(), "namespace", m.Namespace, "claim", next.LegacyPVC, "err", err)
	default:
		return err
	}
	next.LegacyPVC = ""
	return r.SetMedium(ctx, m, device, &next)
}

func (r *Reconciler) deleteLegacyPVC(ctx context.Context, m *model.Machine, name string) error {
	pvcs := r.Kube.CoreV1().PersistentVolumeClaims(m.Namespace)
	pvc, err := pvcs.Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return err
	}
	if owner, labelled := pvc.Labels[markers.LegacyOwner]; labelled && owner != m.Name || !labelled && !model.IsLegacyPVCName(m.Name, name) {
		return nil
	}
	if err := r.deleteLegacyImporters(ctx, m, pvc); err != nil {
		return err
	}
	return pvcs.Delete(ctx, name, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &pvc.UID}})
}

// deleteLegacyImporters deletes the legacy pods and the VolumeImportSource of a PVC. Other pods that use the PVC only
// delay its deletion.
func (r *Reconciler) deleteLegacyImporters(ctx context.Context, m *model.Machine, pvc *corev1.PersistentVolumeClaim) error {
	pods := r.Kube.CoreV1().Pods(m.Namespace)
	list, err := pods.List(ctx, metav1.ListOptions{LabelSelector: markers.LegacyOwner})
	if err != nil {
		return err
	}
	uses := func(v corev1.Volume) bool {
		return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == pvc.Name
	}
	for i := range list.Items {
		pod := &list.Items[i]
		if pod.Labels[markers.LegacyOwner] != m.Name || !slices.ContainsFunc(pod.Spec.Volumes, uses) {
			continue
		}
		err := pods.Delete(ctx, pod.Name, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &pod.UID}})
		if err != nil && !apierrors.IsNotFound(err) {
			return err
		}
	}
	source := "/apis/cdi.kubevirt.io/v1beta1/namespaces/" + m.Namespace + "/volumeimportsources/" + pvc.Name + "-populator"
	err = kubeapi.Send(ctx, r.Raw.Delete().AbsPath(source), nil, nil)
	if apierrors.IsNotFound(err) {
		return nil
	}
	return err
}
