package disks

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Retention keeps the disks when a VM is deleted, and deletes them only as the deletion policy says.
type Retention struct{ *Inventory }

// claimNames returns the claims that a member runs on, and those that it would start with.
func claimNames(m *quorum.Member) []string {
	return (&member.Objects{Name: m.Name, VM: m.VM, VMI: m.VMI}).ClaimNames()
}

// retainClaims makes the namespace a second owner of the claims that the garbage collector would delete with a member's
// VM. KubeVirt gives the VM those that it restores, and the DataVolumes of dataVolumeTemplates.
func (s Retention) retainClaims(ctx context.Context, m *quorum.Member, claims map[string]*corev1.PersistentVolumeClaim) (err error) {
	for _, name := range claimNames(m) {
		claim := claims[name]
		if claim == nil || claim.DeletionTimestamp != nil || managed.IsOwnedByNamespace(claim) {
			continue
		}
		isTemplated := slices.ContainsFunc(m.VM.Spec.DataVolumeTemplates, func(t kubevirtv1.DataVolumeTemplateSpec) bool { return t.Name == name })
		if isTemplated || managed.HasOwnerOfKind(claim, kubevirtv1.VirtualMachineGroupVersionKind.Kind) {
			err = errors.Join(err, s.SetOwnersAndNamespace(ctx, claim, claim.OwnerReferences))
		}
	}
	return err
}

// DeleteVM deletes a member's VM once a live read shows that its claims outlast it.
func (s Retention) DeleteVM(ctx context.Context, m *quorum.Member) error {
	// Without these records a disk needs a confirmation later, or is kept. Neither is a reason to hold up the deletion.
	if err := Recorder(s).recordMember(ctx, m, true); err != nil {
		s.Logger.Warn("failed to record disks", "namespace", s.Namespace, "member", m.Name, "err", err)
	}
	claims := map[string]*corev1.PersistentVolumeClaim{}
	for _, name := range claimNames(m) {
		var claim corev1.PersistentVolumeClaim
		if err := s.Live.Get(ctx, client.ObjectKey{Namespace: s.Namespace, Name: name}, &claim); err == nil {
			claims[name] = &claim
		} else if !apierrors.IsNotFound(err) {
			return fmt.Errorf("failed to read PersistentVolumeClaim %s: %w", name, err)
		}
	}
	if err := s.retainClaims(ctx, m, claims); err != nil {
		return err
	}
	if err := s.retainState(ctx, m, s.Live); err != nil {
		return err
	}
	return hosting.Delete(ctx, s.Client, m.VM)
}

// DeleteAll applies the Delete policy to all members. It fails with a conflict until that has reached their claims, because
// the next control plane of this name would take such a disk for a retained one.
func (s Retention) DeleteAll(ctx context.Context) error {
	if err := s.deleteDisks(ctx, func(string) bool { return true }); err != nil {
		return err
	}
	if s.Plane.Spec.DeletionPolicy == v1alpha1.DeleteDisks && slices.ContainsFunc(s.volumes, s.keepsDeletedClaim) {
		return fmt.Errorf("the garbage collector has yet to delete the members' PersistentVolumeClaims: %w", managed.ErrStale)
	}
	return nil
}

// deleteDisks applies the Delete policy to unwanted members once a live read shows that the VM is gone.
func (s Retention) deleteDisks(ctx context.Context, unwanted func(name string) bool) error {
	if s.Plane.Spec.DeletionPolicy != v1alpha1.DeleteDisks {
		return nil
	}
	for _, disk := range s.ownDisks() {
		name := disk.GetLabels()[markers.Member]
		if m := s.Group.Member(name); disk.GetDeletionTimestamp() != nil || !unwanted(name) || m != nil && m.VM != nil {
			continue
		}
		err := s.Live.Get(ctx, client.ObjectKey{Namespace: s.Namespace, Name: name}, &kubevirtv1.VirtualMachine{})
		if apierrors.IsNotFound(err) {
			if err = s.VerifyGeneration(ctx); err == nil {
				err = s.deleteDisk(ctx, disk)
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// ownDisks returns the DataVolumes and claims that the deletion policy applies to. Labels are no proof, because clones
// copy them and a previous control plane of the same name leaves them behind.
func (s Retention) ownDisks() (all []client.Object) {
	for i := range s.volumes {
		if s.ownsVolume(&s.volumes[i]) {
			all = append(all, &s.volumes[i])
		}
	}
	for _, name := range slices.Sorted(maps.Keys(s.Claims)) {
		if s.ownsClaim(s.Claims[name]) || s.ownsState(s.Claims[name]) {
			all = append(all, s.Claims[name])
		}
	}
	return all
}

// ownsVolume reports whether this control plane has created the DataVolume, or was given one that another created.
func (s Retention) ownsVolume(v *cdiv1.DataVolume) bool {
	isOfControlPlane := isBlank(&v.Spec) || isImport(v)
	return isOfControlPlane && (isCreatedBy(v, s.Plane) || s.wasGiven(v, member.AssignmentOf(s.Claims[v.Name])))
}

func isCreatedBy(v *cdiv1.DataVolume, plane *v1alpha1.VirtualizedControlPlane) bool {
	return v.Annotations[member.RecordAnnotation] == member.BlankRecord(plane.UID)
}

// ownsClaim reports whether the claim was given to the control plane for a disk that it would create, and no DataVolume
// decides how long the claim lasts. Adopted disks, and those that users add, stay theirs.
func (s Retention) ownsClaim(claim *corev1.PersistentVolumeClaim) bool {
	assignment := member.AssignmentOf(claim)
	return !followsDataVolume(claim) && s.wasGiven(claim, assignment) && s.createsDisk(assignment.Member, assignment.Disk)
}

// followsDataVolume reports whether the garbage collector deletes the claim with its DataVolume.
func followsDataVolume(claim *corev1.PersistentVolumeClaim) bool {
	return managed.HasOwnerOfKind(claim, "DataVolume") && !managed.IsOwnedByNamespace(claim)
}

func (s Retention) hasAccepted(disk client.Object, a member.Assignment) bool {
	return a.AcceptedBy == s.Plane.UID && disk.GetLabels()[markers.Member] == a.Member
}

// wasGiven reports whether the control plane has accepted the claim of a disk, and its spec or a confirmation has named
// that. Acceptance alone is no consent: it also follows from a template, a storage migration or a verified restore.
func (s Retention) wasGiven(disk client.Object, a member.Assignment) bool {
	isNamedBySpec := a.Claim == vmpolicy.VolumeName(a.Member, a.Disk) || vmpolicy.IsAdoptedVolume(s.Plane, a.Member, a.Claim)
	isConfirmed := a.ConfirmedBy == s.Plane.UID
	return s.hasAccepted(disk, a) && (isNamedBySpec || isConfirmed)
}

// createsDisk reports whether the spec gives the member's disk a generated claim.
func (s Retention) createsDisk(name, disk string) bool {
	index := vmpolicy.IndexOf(s.Plane, name)
	generated := vmpolicy.VolumeName(name, disk)
	if index < 0 || generatedVolume(s.Plane, name, generated) == nil || vmpolicy.IsAdoptedVolume(s.Plane, name, generated) {
		return false
	}
	vm, err := vmpolicy.Machine(s.Plane, index, vmpolicy.Capabilities{})
	return err == nil && slices.Contains(vmpolicy.DiskClaims(vm), generated) // spec.template can put another in its place
}

// keepsDeletedClaim reports whether the deletion of a DataVolume has yet to reach its claim.
func (s Retention) keepsDeletedClaim(v cdiv1.DataVolume) bool {
	m, claim := s.Group.Member(v.Labels[markers.Member]), s.Claims[v.Name]
	if m == nil || m.VM != nil || claim == nil {
		return false
	}
	return s.ownsVolume(&v) && claim.DeletionTimestamp == nil && metav1.IsControlledBy(claim, &v)
}
