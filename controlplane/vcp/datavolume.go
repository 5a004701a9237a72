package vcp

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func (s *scope) readVolumes(ctx context.Context) error {
	var list cdiv1.DataVolumeList
	err := s.Client.List(ctx, &list, client.InNamespace(s.Plane.Namespace), client.MatchingLabels(vmpolicy.Labels(s.Plane.Name)), client.UnsafeDisableDeepCopy)
	s.volumes = slices.DeleteFunc(list.Items, func(v cdiv1.DataVolume) bool { return v.Labels[markers.Member] == "" })
	slices.SortFunc(s.volumes, func(a, b cdiv1.DataVolume) int { return cmp.Compare(a.Name, b.Name) })
	s.rememberImportErrors()
	return err
}

func (s *scope) rememberImportErrors() {
	for i := range s.volumes {
		v := &s.volumes[i]
		if message := failedCondition(v, cdiv1.DataVolumeRunning).Message; message != "" && hasFailed(v) {
			s.importErrors[v.UID] = imagesource.Scrub(message)
		}
	}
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

func (s *scope) ensureVolume(ctx context.Context, m *quorum.Member, want *cdiv1.DataVolume) error {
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
	case !s.isManaged(&existing):
		return nameTaken("DataVolume", want.Name)
	default:
		return nil
	}
}

// findVolume returns the control plane's DataVolume of that name, or nil.
func (s *scope) findVolume(name string) *cdiv1.DataVolume {
	if i := slices.IndexFunc(s.volumes, func(v cdiv1.DataVolume) bool { return v.Name == name }); i >= 0 {
		return &s.volumes[i]
	}
	return nil
}

// specVolumes returns the DataVolumes that the spec describes for a declared member.
func (s *scope) specVolumes(name string) []*cdiv1.DataVolume {
	if s.desired[name] == nil {
		return nil
	}
	return vmpolicy.DataVolumesOf(s.Plane, s.desired[name])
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
	if vmpolicy.IsAdoptedVolume(s.Plane, m.Name, want.Name) {
		return !slices.Contains(vmpolicy.DiskClaims(m.VM), want.Name)
	}
	return slices.ContainsFunc(m.VM.Spec.Template.Spec.Volumes, func(v kubevirtv1.Volume) bool {
		return vmpolicy.VolumeName(m.Name, v.Name) == want.Name && vmpolicy.ClaimName(v) != want.Name
	})
}

// isAdoptedClaim reports whether an adopted member's disk is a claim that needs no DataVolume. After a failed read,
// createVolume reads the claim again.
func (s *scope) isAdoptedClaim(ctx context.Context, name string, want *cdiv1.DataVolume) bool {
	var claim corev1.PersistentVolumeClaim
	if !vmpolicy.IsAdoptedVolume(s.Plane, name, want.Name) || s.Client.Get(ctx, client.ObjectKeyFromObject(want), &claim, client.UnsafeDisableDeepCopy) != nil {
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
	metav1.SetMetaDataAnnotation(&want.ObjectMeta, requestAnnotation, requestOf(&want.Spec).String())
	if err := s.resolveSourceRef(ctx, &want.Spec); err != nil {
		return err
	}
	return s.Client.Create(ctx, want)
}

// reconcileVolumes creates and expands disks, and applies the deletion policy after a scale-down. It continues
// after a failure: the deletions concern other members, make their own checks, and may free the quota that was lacking.
func (s *scope) reconcileVolumes(ctx context.Context) error {
	err := s.sealImports(ctx)
	for _, m := range s.group.Members {
		hasDisks := s.desired[m.Name] != nil && (s.Controls(m) || isHeld(m)) // a foreign disk is reported before the user confirms it
		if !hasDisks {
			continue
		}
		if !s.Plane.Spec.Paused {
			err = errors.Join(err, s.ensureVolumes(ctx, m.Name))
		}
		err = errors.Join(err, s.expandDisks(ctx, m))
	}
	if s.Plane.Spec.Paused {
		return err
	}
	return errors.Join(err, s.deleteDisks(ctx, func(name string) bool { return !quorum.Declared(s.Plane, name) }))
}

// unusableVolume describes the first DataVolume that would block a start, preferably one whose import fails. The message
// is empty if there is none.
func (s *scope) unusableVolume() (reason, message string) {
	for i := range s.volumes {
		v := &s.volumes[i]
		if s.desired[v.Labels[markers.Member]] == nil || isUsable(v) {
			continue
		}
		cause := imagesource.Scrub(cmp.Or(failedCondition(v, cdiv1.DataVolumeRunning).Message, failedCondition(v, cdiv1.DataVolumeBound).Message))
		if isSealed(v) && s.Claims[v.Name] == nil {
			cause = "its PersistentVolumeClaim is gone; restore that, or delete the DataVolume to start from the image"
		} else if hasFailed(v) {
			return v1alpha1.ReasonImportFailed, "failed to populate DataVolume " + v.Name + ": " + cmp.Or(s.importErrors[v.UID], "see its Events")
		}
		message = cmp.Or(message, strings.TrimSuffix("DataVolume "+v.Name+" is not ready: "+cause, ": "))
	}
	return v1alpha1.ReasonAwaitingDisks, message
}

// isUsable reports whether the DataVolume is populated, or only waits for its VM to start.
func isUsable(v *cdiv1.DataVolume) bool {
	return slices.Contains([]cdiv1.DataVolumePhase{cdiv1.Succeeded, cdiv1.WaitForFirstConsumer, cdiv1.PendingPopulation}, v.Status.Phase)
}

// hasFailed reports whether an attempt to populate the DataVolume has failed. Another may be running.
func hasFailed(v *cdiv1.DataVolume) bool {
	return v.Status.Phase == cdiv1.Failed || v.Status.RestartCount > 0 || failedCondition(v, cdiv1.DataVolumeRunning).Reason == "Error"
}

// failedCondition returns the zero value if the condition is missing or true, or says that the importer has finished.
func failedCondition(v *cdiv1.DataVolume, kind cdiv1.DataVolumeConditionType) cdiv1.DataVolumeCondition {
	for _, c := range v.Status.Conditions {
		if c.Type == kind && c.Status != corev1.ConditionTrue && c.Reason != "Completed" {
			return c
		}
	}
	return cdiv1.DataVolumeCondition{}
}
