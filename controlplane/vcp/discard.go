package vcp

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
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
		return shortHash([]string{string(text)})
	}
	return request{source: hash(spec.Source, spec.SourceRef), storage: hash(spec.Storage)}
}

func (r request) String() string { return r.source + "." + r.storage }

// originalRequest falls back on the spec for a DataVolume of an earlier release.
func originalRequest(v *cdiv1.DataVolume) request {
	source, storage, found := strings.Cut(v.Annotations[requestAnnotation], ".")
	if !found {
		return requestOf(&v.Spec)
	}
	return request{source, storage}
}

// isDiscarded reports whether a disk has an unpopulated claim that the status must not list, because its DataVolume is
// out of date or already gone.
func (s *scope) isDiscarded(m *quorum.Member, diskName string) bool {
	d := m.Evidence.Disk(diskName)
	if d == nil || !d.Unpopulated || d.Fault == member.Replaced || !hasOwnerOfKind(d.Claim, "DataVolume") {
		return false
	}
	have, want := s.findVolume(d.ClaimName), s.specVolume(m.Name, d.ClaimName)
	if have == nil || have.DeletionTimestamp != nil || !metav1.IsControlledBy(d.Claim, have) {
		return true
	}
	return want != nil && !s.Plane.Spec.Paused && isOutdated(have, want)
}

// isOutdated reports whether CDI has yet to finish a DataVolume that differs from the spec.
func isOutdated(have, want *cdiv1.DataVolume) bool {
	isFinished := have.Status.Phase == cdiv1.Succeeded || have.Annotations[record.PrePopulatedAnnotation] != ""
	return !isFinished && originalRequest(have) != requestOf(&want.Spec)
}

func (s *scope) isListed(m *quorum.Member, claimName string) bool {
	return slices.ContainsFunc(s.previousStatus(m.Name).Disks, func(d v1alpha1.MemberDisk) bool { return d.ClaimName == claimName })
}

// discardIfUseless deletes a DataVolume that has no data, and will never give the member the disk that the spec describes.
func (s *scope) discardIfUseless(ctx context.Context, m *quorum.Member, have, want *cdiv1.DataVolume) error {
	if have.DeletionTimestamp != nil || m.Evidence.Replacing || !s.isUseless(m, have, want) {
		return nil
	}
	if err := s.verifyGeneration(ctx); err != nil {
		return err
	}
	if err := s.verifyEmpty(ctx, have); err != nil {
		return err
	}
	if err := s.deleteDisk(ctx, have); err != nil { // its precondition fails if CDI has finished meanwhile
		return fmt.Errorf("failed to delete the unpopulated DataVolume %s: %w", have.Name, err)
	}
	s.recordEvent(s.Plane, corev1.EventTypeNormal, "RecreateDisk", "DataVolume "+have.Name+" has no data, and is created again from the spec")
	return provisionError{v1alpha1.ReasonAwaitingDisks, "DataVolume " + have.Name + " is being created again"}
}

func (s *scope) isUseless(m *quorum.Member, have, want *cdiv1.DataVolume) bool {
	var d member.Disk // stays empty for a disk that the running member has yet to get
	if i := slices.IndexFunc(m.Evidence.Disks, func(d member.Disk) bool { return d.ClaimName == have.Name }); i >= 0 {
		d = m.Evidence.Disks[i]
	}
	if claim := s.Claims[have.Name]; claim != nil {
		return isOutdated(have, want) && member.IsUnpopulated(claim) && !s.isListed(m, have.Name)
	}
	// CDI does not create the claim of a sealed import again. But a restore may bring that of an earlier control plane.
	hasLostItsClaim := isSealed(have) && (d.Fault == member.Missing || s.hasCreated(have))
	return (hasLostItsClaim || isOutdated(have, want)) && m.Evidence.NeedsCreation(have.Name)
}

// verifyEmpty checks with a live read that the DataVolume has no claim, or one that it has yet to populate.
func (s *scope) verifyEmpty(ctx context.Context, v *cdiv1.DataVolume) error {
	var claim corev1.PersistentVolumeClaim
	err := s.Live.Get(ctx, client.ObjectKeyFromObject(v), &claim)
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("failed to read PersistentVolumeClaim %s: %w", v.Name, err)
	}
	if !metav1.IsControlledBy(&claim, v) || !member.IsUnpopulated(&claim) {
		return errStale
	}
	return nil
}
