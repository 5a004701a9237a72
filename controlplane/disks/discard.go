package disks

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// The spec of a DataVolume is immutable. So a corrected source, size or class takes effect by discarding a DataVolume that
// CDI has never finished, and creating it again. That takes two reconciles: the status first stops listing the claim,
// so that its absence is no loss of a disk, and then the DataVolume is deleted.

// requestAnnotation holds the [request] that a DataVolume was created from. Its spec cannot tell, because CDI drops the
// fields that it does not know, and webhooks add others.
const requestAnnotation = markers.Prefix + "disk-request"

// request has the hashes of the two parts of a DataVolume's spec.
type request struct{ source, storage string }

func requestOf(spec *cdiv1.DataVolumeSpec) request {
	hash := func(parts ...any) string {
		text, _ := json.Marshal(parts) // API types always encode
		return fmt.Sprintf("%.5x", sha256.Sum256(text))
	}
	return request{source: hash(spec.Source, spec.SourceRef), storage: hash(spec.Storage)}
}

func (r request) String() string { return r.source + "." + r.storage }

// originalRequest falls back on the spec for a DataVolume of 0.4.0 or earlier.
func originalRequest(v *cdiv1.DataVolume) request {
	source, storage, found := strings.Cut(v.Annotations[requestAnnotation], ".")
	if !found {
		return requestOf(&v.Spec)
	}
	return request{source, storage}
}

// diskObjects is all that decides whether one disk of a member is discarded.
type diskObjects struct {
	// disk is empty for one that the running member has yet to get.
	disk member.Disk
	// claim and have are nil if absent, and want is nil if the spec does not create the disk.
	claim      *corev1.PersistentVolumeClaim
	have, want *cdiv1.DataVolume
	// isListed is true if the stored status names the claim.
	isListed bool
	// mayCreate is false if a new DataVolume would hide the loss of data.
	mayCreate bool
	plane     *v1alpha1.VirtualizedControlPlane
}

func (s *Inventory) diskObjects(m *quorum.Member, claimName string, want *cdiv1.DataVolume) diskObjects {
	o := diskObjects{
		claim:     s.Claims[claimName],
		have:      s.findVolume(claimName),
		want:      want,
		isListed:  slices.ContainsFunc(s.PreviousStatus(m.Name).Disks, func(d v1alpha1.MemberDisk) bool { return d.ClaimName == claimName }),
		mayCreate: m.Evidence.NeedsCreation(claimName),
		plane:     s.Plane,
	}
	if i := slices.IndexFunc(m.Evidence.Disks, func(d member.Disk) bool { return d.ClaimName == claimName }); i >= 0 {
		o.disk = m.Evidence.Disks[i]
	}
	return o
}

// IsDiscarded reports whether the status must not list the claim of the member's disk.
func (s *Inventory) IsDiscarded(m *quorum.Member, diskName string) bool {
	d := m.Evidence.Disk(diskName)
	if d == nil || !d.Unpopulated { // the usual case, which needs no DataVolume from the spec
		return false
	}
	return s.diskObjects(m, d.ClaimName, generatedVolume(s.Plane, m.Name, d.ClaimName)).isAbandoned()
}

// isAbandoned reports whether the DataVolume of an unpopulated claim is out of date or already gone.
func (o diskObjects) isAbandoned() bool {
	if o.disk.Fault == member.Replaced || !managed.HasOwnerOfKind(o.claim, "DataVolume") {
		return false
	}
	isGone := o.have == nil || o.have.DeletionTimestamp != nil || !metav1.IsControlledBy(o.claim, o.have)
	if isGone {
		return true
	}
	return o.want != nil && !o.plane.Spec.Paused && isOutdated(o.have, o.want)
}

// isUseless reports whether the DataVolume has no data, and will never give the member the disk that the spec describes.
// Neither have nor want may be nil.
func (o diskObjects) isUseless() bool {
	if o.claim != nil {
		return isOutdated(o.have, o.want) && member.IsUnpopulated(o.claim) && !o.isListed
	}
	// CDI does not create the claim of a sealed import again. But a restore may bring that of an earlier control plane.
	hasLostItsClaim := isSealed(o.have) && (o.disk.Fault == member.Missing || isCreatedBy(o.have, o.plane))
	return o.mayCreate && (hasLostItsClaim || isOutdated(o.have, o.want))
}

// isOutdated reports whether CDI has yet to finish a DataVolume that differs from the spec.
func isOutdated(have, want *cdiv1.DataVolume) bool {
	isFinished := have.Status.Phase == cdiv1.Succeeded || have.Annotations[record.PrePopulatedAnnotation] != ""
	return !isFinished && originalRequest(have) != requestOf(&want.Spec)
}

// discardIfUseless deletes a useless DataVolume once live reads agree with the cache.
func (s *Inventory) discardIfUseless(ctx context.Context, m *quorum.Member, have, want *cdiv1.DataVolume) error {
	if have.DeletionTimestamp != nil || m.Evidence.Replacing || !s.diskObjects(m, have.Name, want).isUseless() {
		return nil
	}
	if err := s.VerifyGeneration(ctx); err != nil {
		return err
	}
	if err := s.verifyEmpty(ctx, have); err != nil {
		return err
	}
	if err := s.deleteDisk(ctx, have); err != nil { // its precondition fails if CDI has finished meanwhile
		return fmt.Errorf("failed to delete the unpopulated DataVolume %s: %w", have.Name, err)
	}
	s.RecordEvent(corev1.EventTypeNormal, "RecreateDisk", "DataVolume "+have.Name+" has no data, and is created again from the spec")
	return managed.Fail(v1alpha1.ReasonAwaitingDisks, "DataVolume "+have.Name+" is being created again")
}

// verifyEmpty checks with a live read that the DataVolume has no claim, or one that it has yet to populate.
func (s *Inventory) verifyEmpty(ctx context.Context, v *cdiv1.DataVolume) error {
	var claim corev1.PersistentVolumeClaim
	err := s.Live.Get(ctx, client.ObjectKeyFromObject(v), &claim)
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("failed to read PersistentVolumeClaim %s: %w", v.Name, err)
	}
	if !metav1.IsControlledBy(&claim, v) || !member.IsUnpopulated(&claim) {
		return managed.ErrStale
	}
	return nil
}
