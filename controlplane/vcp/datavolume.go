package vcp

import (
	"cmp"
	"context"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func (s *scope) readVolumes(ctx context.Context) error {
	var list cdiv1.DataVolumeList
	err := s.Client.List(ctx, &list, client.InNamespace(s.Plane.Namespace), client.MatchingLabels(vmpolicy.Labels(s.Plane.Name)), client.UnsafeDisableDeepCopy)
	s.volumes = slices.DeleteFunc(list.Items, func(v cdiv1.DataVolume) bool { return v.Labels[markers.Member] == "" })
	slices.SortFunc(s.volumes, func(a, b cdiv1.DataVolume) int { return cmp.Compare(a.Name, b.Name) })
	return err
}

// ensureVolumes creates a member's missing DataVolumes, unless that would hide the loss of its data. It rejects a foreign
// one, which an installer would wipe.
func (s *scope) ensureVolumes(ctx context.Context, name string) error {
	m := s.group.Member(name)
	if m.VM == nil {
		if err := cmp.Or(s.awaitDeletedVolumes(m), s.awaitReplacedClaims(ctx, name)); err != nil {
			return err
		}
	}
	for _, want := range vmpolicy.DataVolumes(s.Plane, vmpolicy.IndexOf(s.Plane, name)) {
		if slices.ContainsFunc(s.volumes, func(v cdiv1.DataVolume) bool { return v.Name == want.Name }) || s.isReplaced(m, want) ||
			s.isAdoptedClaim(ctx, name, want) || !m.Evidence.NeedsCreation(want.Name) {
			continue
		}
		var existing cdiv1.DataVolume
		switch err := s.Live.Get(ctx, client.ObjectKeyFromObject(want), &existing); {
		case apierrors.IsNotFound(err):
			if err := s.createVolume(ctx, want); err != nil {
				return err
			}
		case err != nil:
			return err
		case !s.isManaged(&existing):
			return nameTaken("DataVolume", want.Name)
		}
	}
	return nil
}

// awaitDeletedVolumes keeps a new VM from starting on a claim that is being deleted.
func (s *scope) awaitDeletedVolumes(m *quorum.Member) error {
	for i := range m.Evidence.Disks {
		if d := &m.Evidence.Disks[i]; d.IsTerminating() {
			return provisionError{v1alpha1.ReasonCreating, "PersistentVolumeClaim " + d.ClaimName + " is being deleted"}
		}
	}
	return nil
}

// isReplaced reports whether the member's disk now uses a different volume.
func (s *scope) isReplaced(m *quorum.Member, want *cdiv1.DataVolume) bool {
	if m == nil || m.VM == nil {
		return false
	}
	if s.isAdoptedVolume(m.Name, want.Name) {
		return !slices.Contains(vmpolicy.DiskClaims(m.VM), want.Name)
	}
	return slices.ContainsFunc(m.VM.Spec.Template.Spec.Volumes, func(v kubevirtv1.Volume) bool {
		return vmpolicy.VolumeName(m.Name, v.Name) == want.Name && vmpolicy.ClaimName(v) != want.Name
	})
}

func (s *scope) isAdoptedVolume(name, claimName string) bool {
	return slices.ContainsFunc(s.Plane.Spec.Members, func(m v1alpha1.Member) bool {
		return m.Name == name && slices.ContainsFunc(m.Volumes, func(v v1alpha1.MemberVolume) bool { return v.ClaimName == claimName })
	})
}

// isAdoptedClaim reports whether an adopted member's disk is a claim that needs no DataVolume. After a failed read,
// createVolume reads the claim again.
func (s *scope) isAdoptedClaim(ctx context.Context, name string, want *cdiv1.DataVolume) bool {
	var claim corev1.PersistentVolumeClaim
	if !s.isAdoptedVolume(name, want.Name) || s.Client.Get(ctx, client.ObjectKeyFromObject(want), &claim, client.UnsafeDisableDeepCopy) != nil {
		return false
	}
	return claim.DeletionTimestamp == nil && !hasOwnerOfKind(&claim, "DataVolume")
}

func (s *scope) createVolume(ctx context.Context, want *cdiv1.DataVolume) error {
	var claim corev1.PersistentVolumeClaim
	switch err := s.Live.Get(ctx, client.ObjectKeyFromObject(want), &claim); {
	case err == nil && claim.DeletionTimestamp != nil:
		return provisionError{v1alpha1.ReasonAwaitingDisks, "PersistentVolumeClaim " + want.Name + " is being deleted"}
	case err == nil:
		return provisionError{v1alpha1.ReasonNameTaken, "PersistentVolumeClaim " + want.Name + " already exists without a DataVolume"}
	case !apierrors.IsNotFound(err):
		return err
	}
	metav1.SetMetaDataAnnotation(&want.ObjectMeta, member.RecordAnnotation, member.BlankRecord(s.Plane.UID))
	return s.Client.Create(ctx, want)
}

// reconcileVolumes creates and expands disks, and applies the deletion policy after a scale-down. It continues
// after a failure: the deletions concern other members, make their own checks, and may free the quota that was lacking.
func (s *scope) reconcileVolumes(ctx context.Context) (err error) {
	if s.Plane.Spec.Paused {
		return nil
	}
	for _, m := range s.group.Members {
		if s.desired[m.Name] != nil && (s.Controls(m) || isHeld(m)) { // a foreign disk is reported before the user confirms it
			err = errors.Join(err, s.ensureVolumes(ctx, m.Name), s.expandDisks(ctx, m))
		}
	}
	return errors.Join(err, s.deleteDisks(ctx, func(name string) bool { return !quorum.Declared(s.Plane, name) }))
}

// unusableVolume describes the first DataVolume that would block a start, or returns "".
func (s *scope) unusableVolume() string {
	usable := []cdiv1.DataVolumePhase{cdiv1.Succeeded, cdiv1.WaitForFirstConsumer, cdiv1.PendingPopulation}
	for _, v := range s.volumes {
		if s.desired[v.Labels[markers.Member]] == nil || slices.Contains(usable, v.Status.Phase) {
			continue
		}
		text := "DataVolume " + v.Name + " is not ready"
		for _, c := range v.Status.Conditions {
			if c.Type == cdiv1.DataVolumeBound && c.Status != corev1.ConditionTrue && c.Message != "" {
				return text + ": " + c.Message
			}
		}
		return text
	}
	return ""
}
