package kubevirt

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// setupError ends an import that cannot work until an administrator changes something.
type setupError string

func (e setupError) Error() string { return string(e) }

// errUnverified is the error of a CDI that would verify a certificate that is not to be verified.
const errUnverified = setupError("CDI before 1.66 cannot leave the certificate of an https source unverified; use http, or configure the CA bundle (datavolume.cert_config_map) or an importer (datavolume.importer_image)")

// errFull is the error of an import for which there is no room.
var errFull = errors.New("as many images as may are being imported")

// createVolume makes the DataVolume of a medium, or a claim for our own importer where CDI cannot import it.
func (b *Backend) createVolume(ctx context.Context, m *machine, device redfish.MediaID, i *medium, size int64) (*volumeRecord, error) {
	s := b.mediaFor(m)
	release, ok := b.store.reserve(m.namespace, s.Limit)
	if !ok {
		return nil, errFull
	}
	defer release()
	wanted := s.dataVolume(m, device, i, size)
	if err := errors.Join(b.checkCABundle(ctx, m.namespace, wanted.Spec.Source.HTTP), b.keepMigratable(ctx, m, wanted.Spec.Storage)); err != nil {
		return nil, err
	}
	if wanted.Spec.Source.HTTP.InsecureSkipVerify != nil && s.Importer.enabled() {
		tried, err := b.postVolume(ctx, wanted, metav1.DryRunAll)
		if err != nil {
			return nil, err
		}
		if !tried.Spec.Source.HTTP.Unverified {
			return b.createClaim(ctx, wanted)
		}
	}
	made, err := b.postVolume(ctx, wanted)
	if err != nil {
		return nil, err
	}
	v, err := made.record()
	if err != nil {
		return nil, err
	}
	b.store.setVolume(v.key, v)
	if http := wanted.Spec.Source.HTTP; http.InsecureSkipVerify != nil && !made.Spec.Source.HTTP.Unverified {
		return nil, errUnverified // the volume goes when the medium has failed
	}
	return v, nil
}

// postVolume makes a DataVolume, and returns it as CDI has it. With a dry run it is only checked.
func (b *Backend) postVolume(ctx context.Context, wanted *cdiv1beta1.DataVolume, dryRun ...string) (*wireDataVolume, error) {
	body, err := json.Marshal(wanted)
	if err != nil {
		return nil, fmt.Errorf("encoding a DataVolume: %w", err)
	}
	request := b.actor.raw.Post().AbsPath(dataVolumePath(wanted.Namespace)).SetHeader("Content-Type", "application/json")
	for _, how := range dryRun {
		request.Param("dryRun", how)
	}
	text, err := answer(request.Body(body).Do(ctx))
	b.rights.observe(rightCreateVolumes, wanted.Namespace, err)
	if err != nil {
		return nil, err
	}
	var made wireDataVolume
	if err := json.Unmarshal(text, &made); err != nil {
		return nil, fmt.Errorf("decoding a DataVolume: %w", err)
	}
	return &made, nil
}

// dataVolume is the DataVolume of a medium. It belongs to the VM, with which it goes.
func (s *mediaSettings) dataVolume(m *machine, device redfish.MediaID, i *medium, size int64) *cdiv1beta1.DataVolume {
	source := &cdiv1beta1.DataVolumeSourceHTTP{URL: i.Image, CertConfigMap: s.CertConfigMap}
	name := m.volumeInTemplate(device, i)
	if i.UserName != "" {
		source.SecretRef = name
	}
	if i.Unverified && isHTTPS(i.Image) {
		source.InsecureSkipVerify, source.CertConfigMap = new(true), ""
	}
	storage := &cdiv1beta1.StorageSpec{Resources: corev1.VolumeResourceRequirements{
		Requests: corev1.ResourceList{corev1.ResourceStorage: *resource.NewQuantity(s.request(size), resource.BinarySI)},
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
	notes := map[string]string{
		markers.Source: i.Source,
		"cdi.kubevirt.io/storage.deleteAfterCompletion": "false", // CDI before 1.62 would take it away
	}
	maps.Copy(notes, s.networkAnnotations())
	if i.Shared > 0 {
		notes[markers.Shared] = sharing{Version: sharingVersion, Storage: s.storage(), Users: []mediumUse{m.use(device, i)}}.String()
	} else {
		notes[markers.Medium] = mediumLabel(device, i.Insert)
	}
	return &cdiv1beta1.DataVolume{
		TypeMeta: metav1.TypeMeta{APIVersion: "cdi.kubevirt.io/v1beta1", Kind: "DataVolume"},
		ObjectMeta: metav1.ObjectMeta{
			Name: name, Namespace: m.namespace, Labels: map[string]string{markers.ManagedBy: markers.Product},
			Annotations:     notes,
			OwnerReferences: []metav1.OwnerReference{m.asOwner()},
		},
		Spec: cdiv1beta1.DataVolumeSpec{Source: &cdiv1beta1.DataVolumeSource{HTTP: source}, Storage: storage},
	}
}

// createSecret stores the credentials for a volume's source, as CDI reads them. It goes with the volume.
func (b *Backend) createSecret(ctx context.Context, v *volumeRecord, user, password string) error {
	owner := metav1.OwnerReference{APIVersion: "cdi.kubevirt.io/v1beta1", Kind: "DataVolume", Name: v.name, UID: types.UID(v.uid)}
	if v.ours {
		owner.APIVersion, owner.Kind = "v1", "PersistentVolumeClaim"
	}
	_, err := b.actor.kube.CoreV1().Secrets(v.namespace).Create(ctx, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{
			Name: v.name, Labels: map[string]string{markers.ManagedBy: markers.Product},
			OwnerReferences: []metav1.OwnerReference{owner},
		},
		StringData: map[string]string{"accessKeyId": user, "secretKey": password},
	}, metav1.CreateOptions{})
	return err //nolint:wrapcheck // the caller looks at its kind
}

// removeVolume deletes a volume with what it owns: the Secret, and the claim of a DataVolume. One that others use loses
// this user.
func (b *Backend) removeVolume(ctx context.Context, m *machine, v *volumeRecord) error {
	remove := b.removeDataVolume
	switch {
	case v.ours:
		remove = b.removeClaim
	case v.share != nil && v.share.hasOthers(m.vm.uid):
		return b.changeVolume(ctx, v, v.left(m.vm.uid))
	}
	err := remove(ctx, v)
	switch {
	case err == nil:
		b.store.volumeGoes(v, b.Now())
	case apierrors.IsNotFound(err):
		b.store.volumeGoes(v, time.Time{})
	}
	return err
}

func (b *Backend) removeDataVolume(ctx context.Context, v *volumeRecord) error {
	same := metav1.NewUIDPreconditions(v.uid)
	if v.share != nil { // nobody has joined
		same.ResourceVersion = new(strconv.FormatUint(v.version, 10))
	}
	body, err := json.Marshal(metav1.DeleteOptions{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "DeleteOptions"}, Preconditions: same})
	if err != nil {
		return fmt.Errorf("encoding a deletion: %w", err)
	}
	path := dataVolumePath(v.namespace) + "/" + v.name
	_, err = answer(b.actor.raw.Delete().AbsPath(path).SetHeader("Content-Type", "application/json").Body(body).Do(ctx))
	return err
}
