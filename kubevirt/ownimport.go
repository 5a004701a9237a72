package kubevirt

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// ownImport is an image that no DataVolume can import: a claim of ours, and the pod of our own importer that fills it.
// Both belong to the VM. Either may be nil.
type ownImport struct {
	claim *volumeRecord
	pod   *podRecord
}

// volume is the claim as it stands.
func (o ownImport) volume() *volumeRecord {
	r := *o.claim
	r.pod, r.phase = o.pod, volumePending
	if o.pod == nil || o.pod.claim != r.uid {
		return &r
	}
	r.restarts = o.pod.restarts
	r.running = o.pod.runningCondition()
	switch {
	case o.pod.hopeless:
		r.phase = volumeFailed
	case o.pod.phase == podSucceeded:
		r.phase = volumeSucceeded
	}
	return &r
}

// putOwn changes what is known of an import of ours. The caller holds the lock.
func (s *store) putOwn(k key, change func(*ownImport)) {
	o := s.volumes.own[k]
	was := o
	change(&o)
	if o == was {
		return
	}
	if s.volumes.own[k] = o; o == (ownImport{}) {
		delete(s.volumes.own, k)
	}
	if o.claim != nil {
		s.putVolume(k, o.volume())
	} else if was.claim != nil {
		s.putVolume(k, nil)
	}
}

// setPod takes over the pod of an importer; nil when it is gone.
func (s *store) setPod(k key, pod *podRecord) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.putOwn(k, func(o *ownImport) {
		if pod == nil || o.pod == nil || o.pod.uid != pod.uid || pod.version >= o.pod.version {
			o.pod = pod // else the answer of a write was here before the watch
		}
	})
}

// podGoes notes that a pod has been deleted, so that nobody does it again before the watch has told; with the zero time
// that it has gone.
func (s *store) podGoes(pod *podRecord, at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.putOwn(pod.key, func(o *ownImport) {
		switch {
		case o.pod == nil || o.pod.uid != pod.uid:
		case at.IsZero():
			o.pod = nil
		default:
			going := *o.pod
			going.deleted = at
			o.pod = &going
		}
	})
}

// podsOf are the pods of importers in a namespace.
func (s *store) podsOf(namespace string) []key {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var found []key
	for k, o := range s.volumes.own {
		if k.namespace == namespace && o.pod != nil {
			found = append(found, k)
		}
	}
	return found
}

// strayPods are the pods of importers that have had no claim for long.
func (s *store) strayPods() []*podRecord {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var found []*podRecord
	for _, o := range s.volumes.own {
		if o.claim == nil && o.pod != nil && o.pod.deleted.IsZero() && !s.now().Before(o.pod.created.Add(orphanAge)) {
			found = append(found, o.pod)
		}
	}
	return found
}

// setPodsReadable says whether the pods of a namespace have been read, and readsPods asks. Without them an importer
// would be started that nobody watches.
func (s *store) setPodsReadable(namespace string, readable bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.volumes.readablePods[namespace] = readable
}

func (s *store) readsPods(namespace string) bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.volumes.readablePods[namespace]
}

var (
	// errImporterRights is the error of an importer that the service may not run.
	errImporterRights = setupError("CDI before 1.66 cannot leave the certificate of an https source unverified, and the service lacks a right that it needs to import by itself: " +
		"create, delete of persistentvolumeclaims; list, watch, create, delete of pods (manifests/rbac/importer.yaml)")
	errPodsUnread = errors.New("the pods of the namespace have not been read yet")
)

// createClaim makes the claim of an import of ours.
func (b *Backend) createClaim(ctx context.Context, dv *cdiv1beta1.DataVolume) (*volumeRecord, error) {
	switch {
	case b.rights.denied(rightPods, dv.Namespace), b.rights.denied(rightClaims, dv.Namespace):
		return nil, errImporterRights
	case !b.store.readsPods(dv.Namespace):
		return nil, errPodsUnread
	}
	if _, err := b.applyProfile(ctx, dv.Spec.Storage); err != nil {
		return nil, err
	}
	var made wirePVC
	err := b.createCore(ctx, claimPath(dv.Namespace), claimFor(dv), &made)
	if b.rights.observe(rightCreateClaims, dv.Namespace, err) {
		return nil, errImporterRights
	}
	if err != nil {
		return nil, err
	}
	r, err := made.record()
	if err != nil {
		return nil, err
	}
	if r.medium == nil {
		return nil, errors.New("the claim has lost its owner or labels when it was made")
	}
	b.store.setClaim(r.key, r)
	return r.medium, nil
}

// createCore makes an object of Kubernetes' core and reads the answer.
func (b *Backend) createCore(ctx context.Context, path string, object, answered any) error {
	body, err := json.Marshal(object)
	if err != nil {
		return fmt.Errorf("encoding an object: %w", err)
	}
	request := b.actor.kube.CoreV1().RESTClient().Post().AbsPath(path).SetHeader("Content-Type", "application/json").SetHeader("Accept", "application/json")
	text, err := answer(request.Body(body).Do(ctx))
	if err != nil {
		return err
	}
	if err := json.Unmarshal(text, answered); err != nil {
		return fmt.Errorf("decoding an object: %w", err)
	}
	return nil
}

// fileSystemShare is what a file system keeps of a volume, as a part of what it holds. CDI knows it for its volumes.
const fileSystemShare = 10

// claimFor returns the PVC that takes the place of a DataVolume. Unset modes get values that nearly all storage supports.
func claimFor(dv *cdiv1beta1.DataVolume) *corev1.PersistentVolumeClaim {
	spec, request := dv.Spec.Storage, dv.Spec.Storage.Resources.Requests.Storage().Value()
	claim := &corev1.PersistentVolumeClaim{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "PersistentVolumeClaim"},
		ObjectMeta: dv.ObjectMeta,
		Spec:       corev1.PersistentVolumeClaimSpec{AccessModes: spec.AccessModes, VolumeMode: spec.VolumeMode, StorageClassName: spec.StorageClassName},
	}
	if claim.Spec.AccessModes == nil {
		claim.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	}
	if claim.Spec.VolumeMode == nil {
		claim.Spec.VolumeMode = new(corev1.PersistentVolumeFilesystem)
	}
	if *claim.Spec.VolumeMode == corev1.PersistentVolumeFilesystem {
		request += request / fileSystemShare
	}
	claim.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: *resource.NewQuantity(request, resource.BinarySI)}
	return claim
}

// room is how large an image may be for a claim of ours.
func (s *mediaSettings) room(v *volumeRecord) int64 {
	size := v.bytes
	if !v.block {
		size -= size / (fileSystemShare + 1)
	}
	if s.MaxSize > 0 {
		size = min(size, s.MaxSize)
	}
	return size
}

// beginFilling makes the pod that fills a claim.
func (b *Backend) beginFilling(ctx context.Context, m *machine, device redfish.MediaID) error {
	v, i := m.volume(device), m.medium(device)
	if v == nil || i == nil {
		return nil
	}
	s := b.mediaFor(m)
	if err := b.resolveImage(ctx, &s.Importer); err != nil {
		return err
	}
	where, err := b.placement(ctx, m, device)
	if err != nil || where == nil {
		return err
	}
	pod, err := s.importerPod(v, i, where)
	if err != nil {
		return err
	}
	return b.createImporter(ctx, pod)
}

// createImporter creates the pod. If OpenShift does not allow its user, it leaves the choice of the user to OpenShift.
func (b *Backend) createImporter(ctx context.Context, pod *corev1.Pod) error {
	var made wirePod
	err := b.createCore(ctx, podPath(pod.Namespace), pod, &made)
	if c := pod.Spec.SecurityContext; apierrors.IsForbidden(err) && strings.Contains(err.Error(), "security context constraint") {
		c.RunAsUser, c.RunAsGroup, c.FSGroup = nil, nil, nil
		err = b.createCore(ctx, podPath(pod.Namespace), pod, &made)
	}
	switch {
	case apierrors.IsAlreadyExists(err):
		return nil // another replica was faster, or it is still being deleted; the watch tells
	case b.rights.observe(rightCreatePods, pod.Namespace, err):
		return errImporterRights
	case apierrors.IsForbidden(err), apierrors.IsInvalid(err), apierrors.IsBadRequest(err):
		return setupError("The cluster refuses the importer's pod: " + reasonOf(err))
	case err != nil:
		return fmt.Errorf("creating a pod: %w", err)
	}
	r, err := made.record()
	if err != nil {
		return err
	}
	b.store.setPod(r.key, r)
	return nil
}

// endFilling deletes the pod of an importer.
func (b *Backend) endFilling(ctx context.Context, pod *podRecord) error {
	uid := types.UID(pod.uid)
	err := b.actor.kube.CoreV1().Pods(pod.namespace).Delete(ctx, pod.name, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &uid}})
	switch {
	case err == nil:
		b.store.podGoes(pod, b.Now())
	case apierrors.IsNotFound(err):
		b.store.podGoes(pod, time.Time{})
	}
	return err //nolint:wrapcheck // the caller looks at its kind
}

// endStrays deletes pods of importers that one replica has made just when another has taken their claims away.
func (b *Backend) endStrays(ctx context.Context) {
	for _, pod := range b.store.strayPods() {
		if !b.store.readsVolumes(pod.namespace) {
			continue
		}
		if err := b.endFilling(ctx, pod); err != nil && !apierrors.IsNotFound(err) {
			b.Logger.Warn("an importer without a claim stays", "namespace", pod.namespace, "pod", pod.name, "err", err)
		}
	}
}

// deletion is the right to delete the volume, or to leave it to others.
func (r *volumeRecord) deletion() right {
	switch {
	case r.ours:
		return rightDeleteClaims
	case r.share != nil && len(r.share.owners) > 1:
		return rightShareVolumes
	}
	return rightDeleteVolumes
}

// removeClaim deletes a claim of ours, and before it its pod, which would hold it.
func (b *Backend) removeClaim(ctx context.Context, v *volumeRecord) error {
	if v.pod != nil && v.pod.deleted.IsZero() {
		if err := b.endFilling(ctx, v.pod); err != nil && !apierrors.IsNotFound(err) {
			return err
		}
	}
	uid := types.UID(v.uid)
	return b.actor.kube.CoreV1().PersistentVolumeClaims(v.namespace).Delete(ctx, v.name, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &uid}}) //nolint:wrapcheck // likewise
}

func claimPath(namespace string) string {
	return "/api/v1/namespaces/" + namespace + "/persistentvolumeclaims"
}

func podPath(namespace string) string { return "/api/v1/namespaces/" + namespace + "/pods" }
