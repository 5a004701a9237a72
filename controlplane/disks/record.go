package disks

import (
	"context"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// Recorder stores on the claims what is known about them.
type Recorder struct{ *Inventory }

// Record writes to the members' claims what they hold and whose they are. It also runs while the control plane is
// paused, because a guest may be installed or restored meanwhile.
func (s Recorder) Record(ctx context.Context) (err error) {
	for _, m := range s.Group.Members {
		if m.Evidence.MayBeFirstInstallation() {
			s.RequeueIn(m.Evidence.Until.Sub(s.At))
		}
		err = errors.Join(err, s.recordConfirmation(ctx, m))
		if s.Controls(m) {
			err = errors.Join(err, s.recordMember(ctx, m, m.VM.DeletionTimestamp != nil || m.Phase == v1alpha1.MemberLeaving))
			retention := Retention(s)
			failure := errors.Join(retention.retainClaims(ctx, m, s.Claims), retention.retainState(ctx, m, s.Client))
			if !managed.IsConflict(failure) { // the watch delivers the change
				err = errors.Join(err, failure)
			}
		}
	}
	return err
}

func (s Recorder) recordMember(ctx context.Context, m *quorum.Member, leaving bool) (err error) {
	if m.VM.Status.Created && m.VMI == nil { // the watches disagree, and the VMI would look like one that nobody saw
		return nil
	}
	for i := range m.Evidence.Disks {
		err = errors.Join(err, s.recordDisk(ctx, m, &m.Evidence.Disks[i], leaving))
	}
	return err
}

func (s Recorder) recordDisk(ctx context.Context, m *quorum.Member, d *member.Disk, leaving bool) (err error) {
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

// isShared reports whether a claim is not one member's own, because another member has it too or it was given to another
// control plane's member first. spec.template can give all members the same claim.
func (s Recorder) isShared(m *quorum.Member, claimName string) bool {
	if plane := s.Claims[claimName].Labels[markers.Cluster]; plane != "" && plane != s.Name {
		return true
	}
	return s.Group.First(func(other *quorum.Member) bool {
		return other != m && slices.ContainsFunc(other.Evidence.Disks, func(d member.Disk) bool { return d.ClaimName == claimName })
	}) != nil
}

// recordConfirmation notes on the member's claims that the user has confirmed them. One without that note is kept.
func (s Recorder) recordConfirmation(ctx context.Context, m *quorum.Member) (err error) {
	for i := range m.Evidence.Disks {
		d := &m.Evidence.Disks[i]
		if assignment := m.Evidence.ConfirmedAssignment(d); assignment != "" && !s.isShared(m, d.ClaimName) {
			err = errors.Join(err, s.changeClaim(ctx, d.Claim, func(claim *corev1.PersistentVolumeClaim) {
				s.setAssignment(claim, m, assignment)
			}))
		}
	}
	return err
}
