package vcp

import (
	"cmp"
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// finalize deletes the VMs, then their disks if the policy is Delete, and their password hashes. The PDB and Secrets
// are garbage collected. Orphaned VMs keep their disks.
func (s *scope) finalize(ctx context.Context) (err error) {
	if !slices.Contains(s.Plane.Finalizers, markers.Finalizer) || slices.Contains(s.Plane.Finalizers, metav1.FinalizerOrphanDependents) {
		return nil
	}
	for _, m := range s.group.Members {
		if s.Controls(m) && m.VM.DeletionTimestamp == nil {
			err = cmp.Or(err, hosting.Delete(ctx, s.Client, m.VM))
		}
	}
	if s.group.First(s.Controls) != nil {
		return err
	}
	if err := cmp.Or(s.deleteVolumes(ctx, func(string) bool { return true }), s.revokeCredentials(ctx)); err != nil {
		return err
	}
	return hosting.SetFinalizer(ctx, s.Client, s.Plane, false)
}

// cleanUpDeleted revokes a deleted control plane's credentials, in case its finalizer was removed by force.
func (s *scope) cleanUpDeleted(ctx context.Context) error {
	key := client.ObjectKey{Namespace: s.Namespace, Name: s.Name}
	if _, known := s.caches.Load(key); !known {
		return nil
	}
	err := s.revokeCredentials(ctx)
	if err == nil {
		s.caches.Delete(key)
	}
	return err
}
