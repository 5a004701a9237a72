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

// finalize deletes the VMs, then their disks if the policy says so, and their hashes. Budget and Secrets go with their owner.
// VMs that the deletion has orphaned stay, with their disks.
func (p *pass) finalize(ctx context.Context) (err error) {
	if !slices.Contains(p.Plane.Finalizers, markers.Finalizer) || slices.Contains(p.Plane.Finalizers, metav1.FinalizerOrphanDependents) {
		return nil
	}
	for _, m := range p.group.Members {
		if p.Controls(m) && m.VM.DeletionTimestamp == nil {
			err = cmp.Or(err, hosting.Delete(ctx, p.Client, m.VM))
		}
	}
	if p.group.First(p.Controls) != nil {
		return err
	}
	if err := cmp.Or(p.deleteVolumes(ctx, func(string) bool { return true }), p.revokeCredentials(ctx)); err != nil {
		return err
	}
	return hosting.SetFinalizer(ctx, p.Client, p.Plane, false)
}

// forget is for a control plane that is gone, perhaps because somebody has taken its finalizer away.
func (p *pass) forget(ctx context.Context) error {
	key := client.ObjectKey{Namespace: p.Namespace, Name: p.Name}
	if _, known := p.memories.Load(key); !known {
		return nil
	}
	err := p.revokeCredentials(ctx)
	if err == nil {
		p.memories.Delete(key)
	}
	return err
}
