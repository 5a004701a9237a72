package vcp

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// finishReplacement ends a replacement once its member is healthy with a new VM and new disks. The command may have
// exited long before, and would take a record that is left behind for work to resume. One that includes the target cluster
// is left to the command, which has yet to ask etcd, and may have more members to replace.
func (s *scope) finishReplacement(ctx context.Context) error {
	record, _ := member.ReplacementOf(s.Plane) // the commands report a record that cannot be read
	if record == nil || record.Target != nil {
		return nil
	}
	m := s.group.Member(record.Member)
	if m == nil || !s.Controls(m) || m.VM.UID == record.VM || !m.Healthy() {
		return nil
	}
	if old, err := s.findOldClaim(ctx, record); old != "" || err != nil {
		return err
	}
	return hosting.FinishReplacement(ctx, s.Client, s.Plane, m.VM)
}

// awaitReplacedClaims keeps a new VM from using a claim that `replace` has yet to delete. Harvester lets it delete some
// only after the old VM.
func (s *scope) awaitReplacedClaims(ctx context.Context, name string) error {
	record, _ := member.ReplacementOf(s.Plane)
	if record == nil || record.Member != name {
		return nil
	}
	old, err := s.findOldClaim(ctx, record)
	if old == "" {
		return err
	}
	return provisionError{v1alpha1.ReasonAwaitingDisks, "`kubevirt-redfish replace` has yet to delete PersistentVolumeClaim " + old + "; run it again if it has ended"}
}

// findOldClaim returns the name of a claim that the replacement deletes, or "" if all are gone.
func (s *scope) findOldClaim(ctx context.Context, record *member.Replacement) (string, error) {
	var claims corev1.PersistentVolumeClaimList
	err := s.Client.List(ctx, &claims, client.InNamespace(s.Plane.Namespace), client.UnsafeDisableDeepCopy)
	for _, uid := range record.Volumes {
		if i := slices.IndexFunc(claims.Items, func(c corev1.PersistentVolumeClaim) bool { return c.UID == uid }); i >= 0 {
			return claims.Items[i].Name, nil
		}
	}
	return "", err
}
