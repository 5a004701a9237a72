package vcp

import (
	"context"
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
)

// recordDisks writes to the members' claims what they hold. It also runs while the control plane is paused, because a
// guest may be installed meanwhile.
func (s *scope) recordDisks(ctx context.Context) (err error) {
	for _, m := range s.group.Members {
		if m.Evidence.Data == v1alpha1.DataFirstInstallation {
			s.requeueIn(m.Evidence.Until.Sub(s.now))
		}
		if s.Controls(m) {
			err = errors.Join(err, s.recordMember(ctx, m, m.VM.DeletionTimestamp != nil || m.Phase == v1alpha1.MemberLeaving))
		}
	}
	return err
}

// releaseBlankDisks keeps the disks of members that never ran known as blank after the deletion of their VMs. A failure
// only costs a confirmation later, so it must not hold up a deletion.
func (s *scope) releaseBlankDisks(ctx context.Context) {
	for _, m := range s.group.Members {
		if m.VM == nil || m.Evidence.Data != v1alpha1.DataBlank {
			continue
		}
		if err := s.recordMember(ctx, m, true); err != nil && !isConflict(err) {
			s.Logger.Warn("failed to record blank disks", "namespace", s.Namespace, "member", m.Name, "err", err)
		}
	}
}

func (s *scope) recordMember(ctx context.Context, m *quorum.Member, leaving bool) (err error) {
	if m.VM.Status.Created && m.VMI == nil { // the watches disagree, and the VMI would look like one that nobody saw
		return nil
	}
	for i := range m.Evidence.Disks {
		d := &m.Evidence.Disks[i]
		record := m.Evidence.NextRecord(d, leaving)
		if record == "" {
			continue
		}
		failure := hosting.Change(ctx, s.Client, d.Claim, func(claim *corev1.PersistentVolumeClaim) {
			metav1.SetMetaDataAnnotation(&claim.ObjectMeta, member.RecordAnnotation, record)
		})
		if isConflict(failure) { // CDI writes claims too, and the watch delivers the change
			continue
		}
		if client.IgnoreNotFound(failure) != nil {
			err = errors.Join(err, fmt.Errorf("failed to annotate PersistentVolumeClaim %s: %w", d.ClaimName, failure))
		}
	}
	return err
}

// recordUsedMembers lists the used members on the control plane. A backup keeps that, so a restored control plane waits
// for their disks and VMs in whatever order these arrive.
func (s *scope) recordUsedMembers(ctx context.Context) error {
	var names []string
	for _, m := range s.group.Members {
		if m.Evidence.Data != s.previousStatus(m.Name).Data { // this write would make the status update conflict
			return nil
		}
		if m.Evidence.Data == v1alpha1.DataUsed && (quorum.Declared(s.Plane, m.Name) || s.Controls(m)) {
			names = append(names, m.Name)
		}
	}
	return hosting.Annotate(ctx, s.Client, s.Plane, map[string]string{member.UsedAnnotation: strings.Join(names, ",")})
}
