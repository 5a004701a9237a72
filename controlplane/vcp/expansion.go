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
		size, requested := volume.Spec.Storage.Resources.Requests.Storage(), d.Claim.Spec.Resources.Requests.Storage()
		isBound := d.Claim.Spec.VolumeName != "" // no other claim can be expanded
		if isBound && !requested.IsZero() && requested.Cmp(*size) < 0 && member.AssignmentOf(d.Claim).AcceptedBy == s.Plane.UID {
			err = errors.Join(err, s.expandClaim(ctx, d.Claim, size))
		}
	}
	return err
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
		s.unexpandable = append(s.unexpandable, fmt.Sprintf(
			"PersistentVolumeClaim %s is smaller than %s, and its storage class does not allow expansion; a replacement gets that size", claim.Name, size))
		return nil
	}
	return s.changeClaim(ctx, claim, func(claim *corev1.PersistentVolumeClaim) {
		claim.Spec.Resources.Requests[corev1.ResourceStorage] = requestFor(claim, size)
	})
}

// requestFor adds the room that CDI reserves by default when it creates a disk as a file.
func requestFor(claim *corev1.PersistentVolumeClaim, size *resource.Quantity) resource.Quantity {
	const overheadPercent, mebibyte = 6, 1 << 20
	if ptr.Deref(claim.Spec.VolumeMode, "") == corev1.PersistentVolumeBlock {
		return *size
	}
	mebibytes := size.Value() / mebibyte * (100 + overheadPercent) / 100
	return *resource.NewQuantity(mebibytes*mebibyte, resource.BinarySI)
}
