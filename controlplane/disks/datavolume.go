package disks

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

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Provisioner gives the members the disks that the spec describes.
type Provisioner struct {
	*Inventory
	// Desired holds the declared VMs by name.
	Desired map[string]*kubevirtv1.VirtualMachine
}

// Reconcile creates and expands disks, and applies the deletion policy after a scale-down. It continues after a failure: the
// deletions concern other members, make their own checks, and may free the quota that was lacking.
func (s Provisioner) Reconcile(ctx context.Context) (Sizes, error) {
	sizes := &resizer{Provisioner: s}
	err := s.sealImports(ctx)
	for _, m := range s.Group.Members {
		// A foreign disk is reported before the user confirms it.
		hasDisks := s.Desired[m.Name] != nil && (s.Controls(m) || m.AwaitsConfirmedVM())
		if !hasDisks {
			continue
		}
		if !s.Plane.Spec.Paused {
			err = errors.Join(err, s.Ensure(ctx, m.Name))
		}
		err = errors.Join(err, sizes.expandDisks(ctx, m))
	}
	if !s.Plane.Spec.Paused {
		isSurplus := func(name string) bool { return !quorum.Declared(s.Plane, name) }
		err = errors.Join(err, Retention{s.Inventory}.deleteDisks(ctx, isSurplus))
	}
	return Sizes{Growing: sentences(&sizes.growing), Wrong: sentences(&sizes.wrong)}, err
}

// Ensure creates a member's missing DataVolumes, unless that would hide the loss of its data. It rejects a foreign
// one, which an installer would wipe.
func (s Provisioner) Ensure(ctx context.Context, name string) error {
	m := s.Group.Member(name)
	if m.VM == nil {
		if err := cmp.Or(s.awaitDeletedVolumes(m), s.awaitReplacedClaims(ctx, name)); err != nil {
			return err
		}
	}
	for _, want := range s.specVolumes(name) {
		if s.isReplaced(m, want) || s.isAdoptedClaim(ctx, name, want) {
			continue
		}
		if err := s.ensureVolume(ctx, m, want); err != nil {
			return err
		}
	}
	return nil
}

func (s Provisioner) ensureVolume(ctx context.Context, m *quorum.Member, want *cdiv1.DataVolume) error {
	if have := s.findVolume(want.Name); have != nil {
		return s.discardIfUseless(ctx, m, have, want)
	}
	if !m.Evidence.NeedsCreation(want.Name) {
		return nil
	}
	var existing cdiv1.DataVolume
	switch err := s.Live.Get(ctx, client.ObjectKeyFromObject(want), &existing); {
	case apierrors.IsNotFound(err):
		return s.createVolume(ctx, want)
	case err != nil:
		return err
	case !s.IsManaged(&existing):
		return managed.NameTaken("DataVolume", want.Name)
	default:
		return nil
	}
}

// specVolumes returns the DataVolumes that the spec describes for a declared member.
func (s Provisioner) specVolumes(name string) []*cdiv1.DataVolume {
	if s.Desired[name] == nil {
		return nil
	}
	return vmpolicy.DataVolumesOf(s.Plane, s.Desired[name])
}

// awaitDeletedVolumes keeps a new VM from starting on a claim that is being deleted.
func (s Provisioner) awaitDeletedVolumes(m *quorum.Member) error {
	for i := range m.Evidence.Disks {
		if d := &m.Evidence.Disks[i]; d.IsTerminating() {
			return managed.Fail(v1alpha1.ReasonCreating, "PersistentVolumeClaim "+d.ClaimName+" is being deleted")
		}
	}
	return nil
}

// isReplaced reports whether the member's disk now uses a different volume.
func (s Provisioner) isReplaced(m *quorum.Member, want *cdiv1.DataVolume) bool {
	if m == nil || m.VM == nil {
		return false
	}
	if vmpolicy.IsAdoptedVolume(s.Plane, m.Name, want.Name) {
		return !slices.Contains(vmpolicy.DiskClaims(m.VM), want.Name)
	}
	return slices.ContainsFunc(m.VM.Spec.Template.Spec.Volumes, func(v kubevirtv1.Volume) bool {
		return vmpolicy.VolumeName(m.Name, v.Name) == want.Name && vmpolicy.ClaimName(v) != want.Name
	})
}

// isAdoptedClaim reports whether an adopted member's disk is a claim that needs no DataVolume. After a failed read,
// createVolume reads the claim again.
func (s Provisioner) isAdoptedClaim(ctx context.Context, name string, want *cdiv1.DataVolume) bool {
	var claim corev1.PersistentVolumeClaim
	if !vmpolicy.IsAdoptedVolume(s.Plane, name, want.Name) || s.Client.Get(ctx, client.ObjectKeyFromObject(want), &claim, client.UnsafeDisableDeepCopy) != nil {
		return false
	}
	return claim.DeletionTimestamp == nil && !managed.HasOwnerOfKind(&claim, "DataVolume")
}

func (s Provisioner) createVolume(ctx context.Context, want *cdiv1.DataVolume) error {
	var claim corev1.PersistentVolumeClaim
	switch err := s.Live.Get(ctx, client.ObjectKeyFromObject(want), &claim); {
	case err == nil && claim.DeletionTimestamp != nil:
		return managed.Fail(v1alpha1.ReasonAwaitingDisks, "PersistentVolumeClaim "+want.Name+" is being deleted")
	case err == nil:
		return managed.Fail(v1alpha1.ReasonNameTaken, "PersistentVolumeClaim "+want.Name+" already exists without a DataVolume")
	case !apierrors.IsNotFound(err):
		return err
	}
	metav1.SetMetaDataAnnotation(&want.ObjectMeta, member.RecordAnnotation, member.BlankRecord(s.Plane.UID))
	metav1.SetMetaDataAnnotation(&want.ObjectMeta, requestAnnotation, requestOf(&want.Spec).String())
	if err := s.resolveSourceRef(ctx, &want.Spec); err != nil {
		return err
	}
	return s.Client.Create(ctx, want)
}

// awaitReplacedClaims keeps a new VM from using a claim that `replace` has yet to delete. Harvester lets it delete some
// only after the old VM.
func (s Provisioner) awaitReplacedClaims(ctx context.Context, name string) error {
	record, _ := member.ReplacementOf(s.Plane)
	if record == nil || record.Member != name {
		return nil
	}
	old, err := s.FindOldClaim(ctx, record)
	if old == "" {
		return err
	}
	return managed.Fail(v1alpha1.ReasonAwaitingDisks, "the command replace has yet to delete PersistentVolumeClaim "+old+"; run it again if it has ended")
}
