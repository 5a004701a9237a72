package media

import (
	"cmp"
	"context"
	"errors"
	"maps"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// setupError ends an import that cannot work until an administrator changes something.
type setupError string

func (e setupError) Error() string { return string(e) }

const errUnverified = setupError("CDI before 1.66 cannot skip TLS verification; use http, or configure a CA bundle (datavolume.cert_config_map) or the built-in importer (datavolume.importer_image)")

var errImportLimit = errors.New("the namespace has reached its limit of concurrent imports")

// createVolume creates a medium's DataVolume, or a PVC for the built-in importer if CDI cannot import the image.
func (r *Reconciler) createVolume(ctx context.Context, m *model.Machine, device redfish.MediaID, medium *model.Medium, size int64) (*model.Volume, error) {
	s := r.settingsFor(m)
	release, ok := r.Store.ReserveImport(m.Namespace, s.Limit)
	if !ok {
		return nil, errImportLimit
	}
	defer release()
	desired := s.dataVolume(m, device, medium, size)
	if err := r.adaptVolume(ctx, m, desired, r.listClassesOnce(ctx)); err != nil {
		return nil, err
	}
	if skipsVerification(desired) && s.Importer.enabled() {
		dryRun, err := r.postDataVolume(ctx, desired, metav1.DryRunAll)
		if err != nil {
			return nil, err
		}
		if isVerificationForced(desired, dryRun) {
			return r.createPVC(ctx, desired, size)
		}
	}
	created, err := r.postDataVolume(ctx, desired)
	if err != nil {
		return nil, err
	}
	v, err := created.Convert()
	if err != nil {
		return nil, err
	}
	r.Store.SetVolume(v.Key, v)
	if isVerificationForced(desired, created) {
		return nil, cmp.Or(s.Importer.check(), error(errUnverified)) // the volume is deleted once the medium has failed
	}
	return v, nil
}

// adaptVolume adapts a medium's DataVolume to the cluster.
func (r *Reconciler) adaptVolume(ctx context.Context, m *model.Machine, desired *cdiv1beta1.DataVolume, listClasses classLister) error {
	if source := desired.Spec.Source.HTTP; source != nil {
		if err := r.checkCABundle(ctx, m.Namespace, source); err != nil {
			return err
		}
	}
	if err := r.chooseModes(ctx, m, desired.Spec.Storage, listClasses); err != nil {
		return err
	}
	return bindBesideGuest(m, desired, listClasses)
}

// isVerificationForced reports whether the CRD of an old CDI has pruned the field that skips TLS verification.
func isVerificationForced(desired *cdiv1beta1.DataVolume, admitted *model.WireDataVolume) bool {
	return skipsVerification(desired) && !admitted.Spec.Source.HTTP.Unverified
}

func skipsVerification(dv *cdiv1beta1.DataVolume) bool {
	return dv.Spec.Source.HTTP != nil && dv.Spec.Source.HTTP.InsecureSkipVerify != nil
}

// postDataVolume returns the created object, without the fields that the CRD has pruned.
func (r *Reconciler) postDataVolume(ctx context.Context, desired *cdiv1beta1.DataVolume, dryRun ...string) (*model.WireDataVolume, error) {
	request := r.Raw.Post().AbsPath(kubeapi.DataVolumePath(desired.Namespace)).SetHeader("Content-Type", "application/json")
	for _, value := range dryRun {
		request.Param("dryRun", value)
	}
	var created model.WireDataVolume
	err := kubeapi.Send(ctx, request, desired, &created)
	r.Permissions.Observe(kubeapi.CreateDataVolumes, desired.Namespace, err)
	return &created, detectDuplicate(ctx, err, desired, r.volumeExists)
}

// dataVolume returns a medium's DataVolume, which the VM owns.
func (s *Settings) dataVolume(m *model.Machine, device redfish.MediaID, medium *model.Medium, size int64) *cdiv1beta1.DataVolume {
	source := &cdiv1beta1.DataVolumeSourceHTTP{URL: medium.Image, CertConfigMap: s.CertConfigMap}
	name := m.AttachedVolumeName(device, medium)
	if medium.UserName != "" {
		source.SecretRef = name
	}
	if medium.Unverified && model.IsHTTPS(medium.Image) {
		source.InsecureSkipVerify, source.CertConfigMap = new(true), ""
	}
	annotations := map[string]string{
		markers.Source: medium.Fingerprint,
		"cdi.kubevirt.io/storage.deleteAfterCompletion": "false", // CDI before 1.62 would delete it
	}
	maps.Copy(annotations, s.networkAnnotations())
	if medium.Shared > 0 {
		annotations[markers.Shared] = model.Sharing{Version: model.SharingVersion, Storage: s.storageFingerprint(), Users: []model.VolumeUser{m.VolumeUser(device, medium)}}.String()
	} else {
		annotations[markers.Medium] = model.MediumLabel(device, medium.Insertion)
	}
	from := &cdiv1beta1.DataVolumeSource{HTTP: source}
	if medium.IsUpload() {
		from = &cdiv1beta1.DataVolumeSource{Upload: &cdiv1beta1.DataVolumeSourceUpload{}}
	}
	return &cdiv1beta1.DataVolume{
		TypeMeta: metav1.TypeMeta{APIVersion: "cdi.kubevirt.io/v1beta1", Kind: "DataVolume"},
		ObjectMeta: metav1.ObjectMeta{
			Name: name, Namespace: m.Namespace, Labels: map[string]string{markers.ManagedBy: markers.Product},
			Annotations:     annotations,
			OwnerReferences: []metav1.OwnerReference{m.OwnerReference()},
		},
		Spec: cdiv1beta1.DataVolumeSpec{Source: from, Storage: s.storageSpec(size)},
	}
}

// storageSpec returns what the configuration says about the volume of an image of that size.
func (s *Settings) storageSpec(size int64) *cdiv1beta1.StorageSpec {
	storage := &cdiv1beta1.StorageSpec{Resources: corev1.VolumeResourceRequirements{
		Requests: corev1.ResourceList{corev1.ResourceStorage: *resource.NewQuantity(s.volumeSize(size), resource.BinarySI)},
	}}
	if s.StorageClass != "" {
		storage.StorageClassName = &s.StorageClass
	}
	if s.AccessMode != "" {
		storage.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.PersistentVolumeAccessMode(s.AccessMode)}
	}
	if s.VolumeMode != "" {
		storage.VolumeMode = new(corev1.PersistentVolumeMode(s.VolumeMode))
	}
	return storage
}

// createSecret stores the image server's credentials in CDI's format. The volume owns the Secret.
func (r *Reconciler) createSecret(ctx context.Context, v *model.Volume, user, password string) error {
	owner := metav1.OwnerReference{APIVersion: "cdi.kubevirt.io/v1beta1", Kind: "DataVolume", Name: v.Name, UID: types.UID(v.UID)}
	if v.BuiltIn {
		owner.APIVersion, owner.Kind = "v1", "PersistentVolumeClaim"
	}
	_, err := r.Kube.CoreV1().Secrets(v.Namespace).Create(ctx, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{
			Name: v.Name, Labels: map[string]string{markers.ManagedBy: markers.Product},
			OwnerReferences: []metav1.OwnerReference{owner},
		},
		StringData: map[string]string{"accessKeyId": user, "secretKey": password},
	}, metav1.CreateOptions{})
	return err
}
