package vcp

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/replacement"
)

// finishReplacement ends a replacement once its member is healthy with a new VM and new disks. The command may have
// exited long before, and would take a record that is left behind for work to resume.
func (s *scope) finishReplacement(ctx context.Context) error {
	record, _ := member.ReplacementOf(s.Plane) // the commands report a record that cannot be read
	if record == nil {
		return nil
	}
	m := s.group.Member(record.Member)
	if m == nil || !s.Controls(m) || m.VM.UID == record.VM || !m.Healthy() {
		return nil
	}
	var claims corev1.PersistentVolumeClaimList
	if err := s.Client.List(ctx, &claims, client.InNamespace(s.Plane.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return err
	}
	if slices.ContainsFunc(claims.Items, func(c corev1.PersistentVolumeClaim) bool { return slices.Contains(record.Volumes, c.UID) }) {
		return nil
	}
	return replacement.Finish(ctx, s.Client, s.Plane, m.VM)
}
