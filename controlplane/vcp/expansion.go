package vcp

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/quota"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// expandDisks raises the requests of a member's claims to the sizes in the spec. It leaves a claim alone until the
// control plane has accepted it, and while it is the source of a storage migration, whose destination must not be smaller.
func (s *scope) expandDisks(ctx context.Context, m *quorum.Member) (err error) {
	for _, wanted := range member.DisksOf(member.TemplateOf(s.desired[m.Name])) {
		d, volume := m.Evidence.Disk(wanted.Name), s.specVolume(m.Name, wanted.ClaimName)
		if d == nil || d.Claim == nil || d.Fault != "" || d.Destination != "" || volume == nil {
			continue
		}
		isBound := d.Claim.Spec.VolumeName != "" // no other claim can be expanded
		if !isBound || d.Unpopulated || d.Claim.Spec.Resources.Requests.Storage().IsZero() || member.AssignmentOf(d.Claim).AcceptedBy != s.Plane.UID {
			continue
		}
		switch size := volume.Spec.Storage.Resources.Requests.Storage(); s.compareSize(d.Claim, size) {
		case -1:
			err = errors.Join(err, s.expandClaim(ctx, d.Claim, size))
		case +1:
			s.wrongSizes = append(s.wrongSizes, fmt.Sprintf(
				"PersistentVolumeClaim %s is larger than %s, and a disk cannot shrink; a replacement gets that size", d.ClaimName, size))
		}
	}
	return err
}

// compareSize returns -1 if the claim is too small for a disk of that size, +1 if it was made for a larger one, and else 0.
// A request includes an overhead that CDI can be configured with, so small differences show only in the DataVolume.
func (s *scope) compareSize(claim *corev1.PersistentVolumeClaim, size *resource.Quantity) int {
	const maxOverhead = 1.25
	requested, created := claim.Spec.Resources.Requests.Storage(), size
	if v := s.findVolume(claim.Name); v != nil && v.Spec.Storage != nil && !v.Spec.Storage.Resources.Requests.Storage().IsZero() {
		created = v.Spec.Storage.Resources.Requests.Storage()
	}
	wasRaised := size.Cmp(*created) > 0 && requested.Cmp(quota.Request(size, claim.Spec.VolumeMode)) < 0
	switch {
	case requested.Cmp(*size) < 0, wasRaised:
		return -1
	case size.Cmp(*created) < 0, requested.AsApproximateFloat64() > size.AsApproximateFloat64()*maxOverhead:
		return +1
	default:
		return 0
	}
}

// specVolume returns the DataVolume that the spec describes for a member's claim, or nil.
func (s *scope) specVolume(name, claimName string) *cdiv1.DataVolume {
	for _, volume := range vmpolicy.DataVolumes(s.Plane, vmpolicy.IndexOf(s.Plane, name)) {
		if volume.Name == claimName {
			return volume
		}
	}
	return nil
}

func (s *scope) expandClaim(ctx context.Context, claim *corev1.PersistentVolumeClaim, size *resource.Quantity) error {
	var class storagev1.StorageClass
	if name := ptr.Deref(claim.Spec.StorageClassName, ""); name != "" {
		if err := s.Client.Get(ctx, client.ObjectKey{Name: name}, &class); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("failed to read StorageClass %s: %w", name, err)
		}
	}
	if !ptr.Deref(class.AllowVolumeExpansion, false) {
		s.wrongSizes = append(s.wrongSizes, fmt.Sprintf(
			"PersistentVolumeClaim %s is smaller than %s, and its storage class does not allow expansion; a replacement gets that size", claim.Name, size))
		return nil
	}
	return s.changeClaim(ctx, claim, func(claim *corev1.PersistentVolumeClaim) {
		claim.Spec.Resources.Requests[corev1.ResourceStorage] = quota.Request(size, claim.Spec.VolumeMode)
	})
}
