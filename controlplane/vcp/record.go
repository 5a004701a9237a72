package vcp

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// recordDisks writes to the members' claims what they hold and whose they are. It also runs while the control plane is
// paused, because a guest may be installed or restored meanwhile.
func (s *scope) recordDisks(ctx context.Context) (err error) {
	for _, m := range s.group.Members {
		if m.Evidence.MayBeFirstInstallation() {
			s.requeueIn(m.Evidence.Until.Sub(s.now))
		}
		err = errors.Join(err, s.recordConfirmation(ctx, m))
		if s.Controls(m) {
			err = errors.Join(err, s.recordMember(ctx, m, m.VM.DeletionTimestamp != nil || m.Phase == v1alpha1.MemberLeaving))
			failure := errors.Join(s.retainClaims(ctx, m, s.Claims), s.retainState(ctx, m, s.Client))
			if !isConflict(failure) { // the watch delivers the change
				err = errors.Join(err, failure)
			}
		}
	}
	return err
}

func (s *scope) recordMember(ctx context.Context, m *quorum.Member, leaving bool) (err error) {
	if m.VM.Status.Created && m.VMI == nil { // the watches disagree, and the VMI would look like one that nobody saw
		return nil
	}
	for i := range m.Evidence.Disks {
		err = errors.Join(err, s.recordDisk(ctx, m, &m.Evidence.Disks[i], leaving))
	}
	return err
}

func (s *scope) recordDisk(ctx context.Context, m *quorum.Member, d *member.Disk, leaving bool) (err error) {
	record, assignment := m.Evidence.NextRecord(d, leaving), m.Evidence.NextAssignment(d)
	if assignment != "" && s.isShared(m, d.ClaimName) {
		assignment = ""
	}
	if record != "" || assignment != "" {
		err = s.changeClaim(ctx, d.Claim, func(claim *corev1.PersistentVolumeClaim) {
			if record != "" {
				metav1.SetMetaDataAnnotation(&claim.ObjectMeta, member.RecordAnnotation, record)
			}
			if assignment != "" {
				s.setAssignment(claim, m, assignment)
			}
		})
	}
	for claim, superseded := range m.Evidence.Superseded(d) {
		err = errors.Join(err, s.changeClaim(ctx, claim, func(claim *corev1.PersistentVolumeClaim) {
			metav1.SetMetaDataAnnotation(&claim.ObjectMeta, member.AssignmentAnnotation, superseded)
		}))
	}
	return err
}

// setAssignment also sets the labels by which the controller and users find a member's claims.
func (s *scope) setAssignment(claim *corev1.PersistentVolumeClaim, m *quorum.Member, assignment string) {
	metav1.SetMetaDataAnnotation(&claim.ObjectMeta, member.AssignmentAnnotation, assignment)
	claim.Labels = labels.Merge(claim.Labels, labels.Set{markers.Cluster: s.Name, markers.Member: m.Name})
}

// isShared reports whether a claim is not one member's own, because another member has it too or it was given to another
// control plane's member first. spec.template can give all members the same claim.
func (s *scope) isShared(m *quorum.Member, claimName string) bool {
	if plane := s.Claims[claimName].Labels[markers.Cluster]; plane != "" && plane != s.Name {
		return true
	}
	return s.group.First(func(other *quorum.Member) bool {
		return other != m && slices.ContainsFunc(other.Evidence.Disks, func(d member.Disk) bool { return d.ClaimName == claimName })
	}) != nil
}

// changeClaim ignores a conflict: CDI writes claims too, and the watch delivers the change.
func (s *scope) changeClaim(ctx context.Context, claim *corev1.PersistentVolumeClaim, edit func(*corev1.PersistentVolumeClaim)) error {
	if err := hosting.Change(ctx, s.Client, claim, edit); client.IgnoreNotFound(err) != nil && !isConflict(err) {
		return fmt.Errorf("failed to update PersistentVolumeClaim %s: %w", claim.Name, err)
	}
	return nil
}

// recordUsedMembers lists the used members on the control plane. A backup keeps that, so a restored control plane waits
// for their disks and VMs in whatever order these arrive. It keeps their identities too, also in another namespace.
//
// Call it just before the status update, so that a backup protects every member that the status has shown as used.
func (s *scope) recordUsedMembers(ctx context.Context) error {
	var names []string
	for _, m := range s.group.Members {
		if m.Evidence.Data == v1alpha1.DataUsed && (quorum.Declared(s.Plane, m.Name) || s.Controls(m)) {
			names = append(names, m.Name)
		}
	}
	annotations := labels.Merge(s.Plane.Annotations, labels.Set{member.UsedAnnotation: strings.Join(names, ",")})
	if len(names) > 0 {
		annotations[markers.IdentityNamespace] = s.identityNamespace
	} else {
		delete(annotations, markers.IdentityNamespace)
	}
	if maps.Equal(annotations, s.Plane.Annotations) {
		return nil
	}
	plane := s.Plane.DeepCopy()
	plane.Annotations = annotations
	// The status update takes its resourceVersion from the response, so this lock protects the status too.
	if err := s.Client.Patch(ctx, plane, client.MergeFromWithOptions(s.Plane, client.MergeFromWithOptimisticLock{})); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("failed to update the annotation %s: %w", member.UsedAnnotation, err)
	}
	s.Plane = plane
	return nil
}
