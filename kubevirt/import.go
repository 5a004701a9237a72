package kubevirt

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// measureTimeout bounds the look at a source that did not answer within the request.
const measureTimeout = 30 * time.Second

// nextMediaStep is what the machine's virtual media need now. What it puts into the template depends on what KubeVirt
// can do, and waits until that is known.
func (b *Backend) nextMediaStep(ctx context.Context, m *machine) (mediaAction, error) {
	if !m.hasMedia() || !m.inherits.IsZero() || !b.store.readsVolumes(m.namespace) {
		return mediaAction{do: mediaWait}, nil
	}
	can, err := b.abilities(ctx, m)
	if err != nil {
		can = m.asItIs()
	}
	s := b.media.Load()
	a := mediaStep(m, mediaMoment{now: b.Now(), timeout: s.Timeout, full: b.full(m.namespace, s), refuses: s.refuses, can: can, share: b.sharesIn(m.namespace, s)})
	if err != nil && (a.do == mediaAttach || a.do == mediaTidy) {
		return mediaAction{do: mediaWait}, b.noted(m, err)
	}
	return a, nil
}

// noted remembers with the machine whether a step of its virtual media failed, and why. One that somebody has overtaken
// has not failed.
func (b *Backend) noted(m *machine, err error) error {
	var now stuck
	if err != nil && !overtaken(err) {
		now = stuck{why: "the cluster's API does not carry it out", since: b.Now()}
		switch status := apierrors.APIStatus(nil); {
		case errors.As(err, &status):
			now.why = shortened(imagesource.Scrub(status.Status().Message))
		case errors.Is(err, errFull):
			now.why = errFull.Error()
		case errors.Is(err, errPodsUnread):
			now.why = errPodsUnread.Error()
		}
	}
	b.store.setStuck(m.key, now)
	return err
}

// full reports whether as many imports run in the namespace as may.
func (b *Backend) full(namespace string, s *mediaSettings) bool {
	return s.Limit > 0 && b.store.imports(namespace) >= s.Limit
}

// stepMedia does a step of the machine's virtual media. Each is one call that is made once however many replicas
// try: a volume's name belongs to one insertion, a deletion names the volume's UID, and a change of the VM tests
// what it was decided on.
func (b *Backend) stepMedia(ctx context.Context, m *machine, a mediaAction) error {
	return b.noted(m, b.takeStep(ctx, m, a))
}

func (b *Backend) takeStep(ctx context.Context, m *machine, a mediaAction) error {
	var err error
	switch i := m.medium(a.device); a.do {
	case mediaWait, mediaMeasure:
		return nil
	case mediaCreate:
		if !a.shared {
			m = m.withMedium(a.device, i.alone())
		}
		return b.beginImport(ctx, m, a.device, i.Size)
	case mediaJoin:
		err = b.join(ctx, m, a.device)
	case mediaFill:
		err = b.beginFilling(ctx, m, a.device)
	case mediaEnd:
		err = b.endFilling(ctx, a.volume.pod)
	case mediaAttach:
		if v := m.volume(a.device); v == nil || v.share == nil {
			i = i.alone()
		}
		err = b.setMedium(ctx, m, a.device, i.attached(a.hot, b.Now()))
	case mediaTidy:
		err = b.tidy(ctx, m)
	case mediaGiveUp:
		return b.giveUp(ctx, m, a.device, a.why)
	case mediaRemove:
		err = b.removeVolume(ctx, m, a.volume)
	case mediaDiscard:
		err = b.discard(ctx, m, a.device)
	}
	if err == nil {
		b.patience.took(a.step(m))
		b.Logger.Info("virtual media", "system", m.enhanced(), "namespace", m.namespace, "device", string(a.device), "step", string(a.do))
		return nil
	}
	return b.stepFailed(ctx, m, a, err)
}

// tidy brings our drives to what they are to be.
func (b *Backend) tidy(ctx context.Context, m *machine) error {
	can, err := b.abilities(ctx, m)
	if err != nil {
		return err
	}
	return b.actor.edit(ctx, m, layout(m, nil, m.wantedDrives(can), can))
}

// stepFailed says what a failed step means; an error of its own is tried again.
func (b *Backend) stepFailed(ctx context.Context, m *machine, a mediaAction, err error) error {
	switch {
	case apierrors.IsNotFound(err):
		return nil
	case overtaken(err):
		return err
	case a.do == mediaRemove && refusedByRBAC(err):
		b.rights.lacks(a.volume.deletion(), m.namespace)
		return nil
	case a.do == mediaJoin && refusedByRBAC(err):
		b.rights.lacks(rightShareVolumes, m.namespace)
		return nil // it comes up again, and the machine gets a volume of its own
	case a.do == mediaEnd && refusedByRBAC(err):
		b.rights.lacks(rightKill, m.namespace)
		return nil
	case !b.known.wrong(err) && a.do == mediaAttach && (apierrors.IsInvalid(err) || apierrors.IsForbidden(err)):
		return b.giveUp(ctx, m, a.device, "KubeVirt refuses the medium: "+reasonOf(err))
	default:
		return fmt.Errorf("virtual media, %s: %w", a.do, err)
	}
}

// measure finds out the size of the image, for as long as that takes, and begins its import.
func (b *Backend) measure(ctx context.Context, m *machine, device redfish.MediaID) error {
	s, i := b.media.Load(), m.medium(device)
	looking, cancel := context.WithTimeout(ctx, measureTimeout)
	defer cancel()
	found, err := s.prober.Look(looking, imagesource.Source{URL: i.Image, Unverified: i.Unverified, Roots: b.roots(looking, m.namespace, s)})
	switch definite := (*imagesource.Unusable)(nil); {
	case errors.As(err, &definite):
		return b.giveUp(ctx, m, device, definite.Reason)
	case ctx.Err() != nil:
		return nil // the process ends; another one goes on
	}
	if now := b.store.get(m.key); now == nil || now.medium(device) == nil || now.medium(device).ID != i.ID || !now.medium(device).is(mediaImporting) {
		return nil // it was ejected meanwhile
	}
	measured := *i.alone()
	measured.Source = cmp.Or(found.Fingerprint(), i.Source) // for the volume, by which a new image at the URL is told
	return b.noted(m, b.beginImport(ctx, m.withMedium(device, &measured), device, found.Size))
}

// beginImport makes the volume.
func (b *Backend) beginImport(ctx context.Context, m *machine, device redfish.MediaID, size int64) error {
	if b.media.Load().tooLarge(size) { // by what the annotation says
		return b.giveUp(ctx, m, device, tooLargeReason)
	}
	_, err := b.createVolume(ctx, m, device, m.medium(device), size)
	switch {
	case err == nil:
		b.patience.took(mediaAction{do: mediaCreate, device: device}.step(m))
		b.Logger.Info("virtual media", "system", m.enhanced(), "namespace", m.namespace, "device", string(device), "step", string(mediaCreate))
		return nil
	case apierrors.IsAlreadyExists(err):
		return nil // another replica was faster, or it is still being deleted; the watch tells
	case refusedByRBAC(err):
		b.rights.lacks(rightCreateVolumes, m.namespace)
		return b.giveUp(ctx, m, device, "The service lacks the right to create DataVolumes.")
	case errors.Is(err, errUnverified), errors.Is(err, errImporterRights):
		return b.giveUp(ctx, m, device, err.Error())
	case apierrors.IsForbidden(err), apierrors.IsInvalid(err), apierrors.IsBadRequest(err):
		return b.giveUp(ctx, m, device, "The cluster refuses the volume for the image: "+reasonOf(err))
	default:
		return fmt.Errorf("making a volume: %w", err)
	}
}

const importFailed = "The import of the image failed: "

// giveUp ends an import as failed, and with it a power-on that waits for it: the machine is not started without its
// medium.
func (b *Backend) giveUp(ctx context.Context, m *machine, device redfish.MediaID, why string) error {
	now := b.Now()
	why = imagesource.Scrub(why)
	e, err := b.mediaEdit(ctx, m, device, m.medium(device).failed(why, now))
	if err != nil {
		return err
	}
	held := m.hold.waiting() && m.hold.Version <= powerOnVersion
	if held {
		e.note(m, markers.PowerOn, m.hold.ended(holdFailed, importFailed+why, now).String())
	}
	err = b.actor.edit(ctx, m, e)
	switch {
	case err == nil:
		b.patience.took(mediaAction{do: mediaGiveUp, device: device}.step(m))
		b.Logger.Warn("virtual media: the import failed", "system", m.enhanced(), "namespace", m.namespace, "device", string(device), "reason", why)
		if held {
			b.holdFailed(m, "the import of the image failed")
		}
		return nil
	case apierrors.IsNotFound(err):
		return nil
	default:
		return fmt.Errorf("ending an import: %w", err)
	}
}

// errUnverified is the error of a CDI that would verify a certificate that is not to be verified.
var errUnverified = errors.New("CDI before 1.66 cannot leave the certificate of an https source unverified; use http, or configure the CA bundle (datavolume.cert_config_map) or an importer (datavolume.importer_image)")

// errFull is the error of an import for which there is no room.
var errFull = errors.New("as many images as may are being imported")

// createVolume makes the DataVolume of a medium, or a claim for our own importer where CDI cannot import it.
func (b *Backend) createVolume(ctx context.Context, m *machine, device redfish.MediaID, i *medium, size int64) (*volumeRecord, error) {
	s := b.media.Load()
	release, ok := b.store.reserve(m.namespace, s.Limit)
	if !ok {
		return nil, errFull
	}
	defer release()
	wanted := s.dataVolume(m, device, i, size)
	if wanted.Spec.Source.HTTP.InsecureSkipVerify != nil && s.Importer.Image != "" {
		tried, err := b.postVolume(ctx, wanted, metav1.DryRunAll)
		if err != nil {
			return nil, err
		}
		if !tried.Spec.Source.HTTP.Unverified {
			return b.createClaim(ctx, m, device, i, size)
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
	if err != nil {
		return nil, err
	}
	var made wireDataVolume
	if err := json.Unmarshal(text, &made); err != nil {
		return nil, fmt.Errorf("decoding a DataVolume: %w", err)
	}
	return &made, nil
}

const mebibyte = 1 << 20

const (
	// sizeMargin is added to the size of an image: some storage counts a little less than it was asked for.
	sizeMargin = 16 * mebibyte
	// leastSize is one that every storage can make a file system of.
	leastSize = 64 * mebibyte
)

// request is the size in bytes that is asked of the storage for an image, of which 0 is an unknown size. The
// overhead of a file system is CDI's to add.
func (s *mediaSettings) request(size int64) int64 {
	switch {
	case size == 0 && s.MaxSize > 0:
		return min(s.DefaultSize, s.request(s.MaxSize))
	case size == 0:
		return s.DefaultSize
	}
	return max((size+sizeMargin+mebibyte-1)/mebibyte*mebibyte, leastSize)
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

// roots are the certificates that are trusted besides the system's; none where they cannot be read.
func (b *Backend) roots(ctx context.Context, namespace string, s *mediaSettings) []byte {
	if s.CertConfigMap == "" {
		return nil
	}
	found, err := b.actor.kube.CoreV1().ConfigMaps(namespace).Get(ctx, s.CertConfigMap, metav1.GetOptions{})
	if err != nil {
		if refusedByRBAC(err) {
			b.rights.lacks(rightConfigMaps, namespace)
		}
		return nil
	}
	var all []byte
	for _, text := range found.Data {
		all = append(append(all, text...), '\n')
	}
	return all
}
