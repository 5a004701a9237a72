package disks

import (
	"context"
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// Sizes describes the claims that lack the size in the spec.
type Sizes struct {
	// Growing is about those that have yet to get it, and Wrong about those that cannot.
	Growing, Wrong []string
}

// sentences names each finding once, because it usually applies to the claims of all members.
func sentences(findings *text.Groups) (all []string) {
	for _, finding := range findings.Keys() {
		claims := findings.Names(finding)
		subject := "PersistentVolumeClaim " + claims[0]
		if len(claims) > 1 {
			subject += ", like " + strings.Join(claims[1:], " and ") + ","
		}
		all = append(all, subject+" "+finding)
	}
	return all
}

// resizer collects the [Sizes] while it expands the claims.
type resizer struct {
	Provisioner
	// growing and wrong hold the claims by the rest of the sentence about them.
	growing, wrong text.Groups
}

// expandDisks adjusts the requests of a member's claims to the sizes in the spec, and notes those that lack
// that size. While the control plane is paused, it only notes them.
func (s *resizer) expandDisks(ctx context.Context, m *quorum.Member) (err error) {
	for _, wanted := range member.DisksOf(member.TemplateOf(s.Desired[m.Name])) {
		d := m.Evidence.Disk(wanted.Name)
		volume := generatedVolume(s.Plane, m.Name, wanted.ClaimName)
		if d != nil && volume != nil && mayResize(d, s.Plane) {
			err = errors.Join(err, s.resizeClaim(ctx, m, d.Claim, volume.Spec.Storage.Resources.Requests.Storage()))
		}
	}
	return err
}

// mayResize reports whether the control plane may change the request of the disk's claim.
func mayResize(d *member.Disk, plane *v1alpha1.VirtualizedControlPlane) bool {
	// The destination of a storage migration must not be smaller than its source.
	isMigrating := d.Destination != ""
	if d.Claim == nil || d.Fault != "" || isMigrating {
		return false
	}
	isBound := d.Claim.Spec.VolumeName != ""
	hasSize := !d.Claim.Spec.Resources.Requests.Storage().IsZero()
	canExpand := isBound && hasSize && !d.Unpopulated
	// An unaccepted claim may be a restore that the user will undo, and a disk cannot shrink.
	isAccepted := member.AssignmentOf(d.Claim).AcceptedBy == plane.UID
	return canExpand && isAccepted
}

func (s *resizer) resizeClaim(ctx context.Context, m *quorum.Member, claim *corev1.PersistentVolumeClaim, size *resource.Quantity) error {
	requested := claim.Spec.Resources.Requests.Storage()
	capacity := claim.Status.Capacity.Storage()
	isExpanding := !capacity.IsZero() && capacity.Cmp(*requested) < 0
	isRejected := claim.Status.AllocatedResourceStatuses[corev1.ResourceStorage] == corev1.PersistentVolumeClaimControllerResizeInfeasible
	comparison := compareSize(claim, s.findVolume(claim.Name), size)
	switch {
	case isExpanding && isRejected:
		return s.lowerRejectedRequest(ctx, claim, size)
	case comparison < 0:
		return s.expandClaim(ctx, claim, size)
	case comparison > 0 && isExpanding:
		s.noteWrongSize(claim, "has %s, and its expansion to %s is pending; that is withdrawn only if the storage rejects it", capacity, requested)
	case comparison > 0:
		s.noteWrongSize(claim, "is larger than %s, and a disk cannot shrink; a replacement gets that size", size)
	case isExpanding && m.Phase == v1alpha1.MemberOff: // most storage finishes an expansion only on a mounted volume
		s.noteWrongSize(claim, "%s, which may wait until its member is powered on", describeGrowth(claim, requested))
	case isExpanding:
		s.growing.Add(claim.Name, describeGrowth(claim, requested))
	}
	return nil
}

func describeGrowth(claim *corev1.PersistentVolumeClaim, request *resource.Quantity) string {
	return fmt.Sprintf("has %s, and has yet to grow to %s", claim.Status.Capacity.Storage(), request)
}

func (s *resizer) noteWrongSize(claim *corev1.PersistentVolumeClaim, format string, args ...any) {
	s.wrong.Add(claim.Name, fmt.Sprintf(format, args...))
}

// lowerRejectedRequest follows a corrected size. The rejected request would otherwise prevent every later expansion.
func (s *resizer) lowerRejectedRequest(ctx context.Context, claim *corev1.PersistentVolumeClaim, size *resource.Quantity) error {
	request := resource.MustParse("1Mi") // Kubernetes accepts a lower request only above the capacity
	request.Add(*claim.Status.Capacity.Storage())
	if wanted := capacity.StorageRequest(size, claim.Spec.VolumeMode); wanted.Cmp(request) > 0 {
		request = wanted
	}
	if rejected := claim.Spec.Resources.Requests.Storage(); request.Cmp(*rejected) >= 0 {
		s.noteWrongSize(claim, "cannot get %s from the storage; see its Events, and lower the size", rejected)
		return nil
	}
	return s.setRequest(ctx, claim, request)
}

// compareSize returns -1 if the claim is too small for a disk of that size, +1 if it was made for a larger one, and else 0.
// A request includes an overhead that CDI can be configured with, so small differences show only in the DataVolume v,
// which may be nil.
func compareSize(claim *corev1.PersistentVolumeClaim, v *cdiv1.DataVolume, size *resource.Quantity) int {
	const maxOverhead = 1.25
	requested := claim.Spec.Resources.Requests.Storage()
	created := size
	if v != nil && v.Spec.Storage != nil && !v.Spec.Storage.Resources.Requests.Storage().IsZero() {
		created = v.Spec.Storage.Resources.Requests.Storage()
	}
	wasRaised := size.Cmp(*created) > 0 && requested.Cmp(capacity.StorageRequest(size, claim.Spec.VolumeMode)) < 0
	switch {
	case requested.Cmp(*size) < 0, wasRaised:
		return -1
	case size.Cmp(*created) < 0, requested.AsApproximateFloat64() > size.AsApproximateFloat64()*maxOverhead:
		return +1
	default:
		return 0
	}
}

func (s *resizer) expandClaim(ctx context.Context, claim *corev1.PersistentVolumeClaim, size *resource.Quantity) error {
	var class storagev1.StorageClass
	if name := ptr.Deref(claim.Spec.StorageClassName, ""); name != "" {
		if err := s.Client.Get(ctx, client.ObjectKey{Name: name}, &class); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("failed to read StorageClass %s: %w", name, err)
		}
	}
	if !ptr.Deref(class.AllowVolumeExpansion, false) {
		s.noteWrongSize(claim, "is smaller than %s, and its storage class does not allow expansion; a replacement gets that size", size)
		return nil
	}
	return s.setRequest(ctx, claim, capacity.StorageRequest(size, claim.Spec.VolumeMode))
}

func (s *resizer) setRequest(ctx context.Context, claim *corev1.PersistentVolumeClaim, request resource.Quantity) error {
	s.growing.Add(claim.Name, describeGrowth(claim, &request))
	if s.Plane.Spec.Paused {
		return nil
	}
	return s.changeClaim(ctx, claim, func(claim *corev1.PersistentVolumeClaim) {
		claim.Spec.Resources.Requests[corev1.ResourceStorage] = request
	})
}
