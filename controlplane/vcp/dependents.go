package vcp

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/credentials"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/disks"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

// onlyDependents drops the objects that the control plane did not own when it was deleted.
func (s deletion) onlyDependents(all []client.Object) []client.Object {
	foreground := s.wasDeletedWith(metav1.FinalizerDeleteDependents)
	return slices.DeleteFunc(all, func(o client.Object) bool {
		released := foreground && s.IsManaged(o) && metav1.GetControllerOfNoCopy(o) == nil
		return !released && !metav1.IsControlledBy(o, s.Plane)
	})
}

// otherDependents returns the PDB and the generated Secrets.
func (s deletion) otherDependents(ctx context.Context) ([]client.Object, error) {
	all, err := credentials.GeneratedSecrets(ctx, s.Scope)
	if pdb := s.FindPDB(); pdb != nil {
		all = append(all, pdb)
	}
	return s.onlyDependents(all), err
}

// orphan removes the owner references itself. The garbage collector cannot once the CRD is gone, and it would delete
// objects that have no second owner yet. It continues after a failure, because each object that it releases is safe.
func (s deletion) orphan(ctx context.Context, vms []client.Object, reason string) error {
	others, err := s.otherDependents(ctx)
	for _, o := range append(others, vms...) {
		err = errors.Join(err, s.SetOwners(ctx, o, slices.DeleteFunc(slices.Clone(o.GetOwnerReferences()), s.NamesPlane)))
	}
	if err == nil {
		s.RecordEvent(corev1.EventTypeNormal, "Orphaned", "The VMs, disks, PodDisruptionBudget and Secrets are kept: "+reason)
	}
	return err
}

// deleteRest runs once the VMs are gone. Disks are deleted only if the policy is Delete. That cannot be undone, so it
// comes last and waits for everything else to succeed: a conflict may mean that the cache is out of date.
func (s deletion) deleteRest(ctx context.Context) error {
	others, err := s.otherDependents(ctx)
	if err != nil {
		return err
	}
	if err := s.deleteAll(ctx, others); err != nil {
		return err
	}
	return disks.Retention{Inventory: s.Inventory}.DeleteAll(ctx)
}

// deleteVMs continues after a failure, like deleteAll.
func (s deletion) deleteVMs(ctx context.Context, vms []client.Object) (err error) {
	for _, vm := range vms {
		if m := s.Group.Member(vm.GetName()); m == nil { // a surplus VM that a foreground deletion has released
			err = errors.Join(err, s.deleteAll(ctx, []client.Object{vm}))
		} else if vm.GetDeletionTimestamp() == nil {
			if failure := (disks.Retention{Inventory: s.Inventory}).DeleteVM(ctx, m); failure != nil {
				err = errors.Join(err, fmt.Errorf("failed to delete VM %s: %w", m.Name, failure))
			}
		}
	}
	return err
}

// deleteAll continues after a failure, because each deletion has its own precondition.
func (s deletion) deleteAll(ctx context.Context, all []client.Object) (err error) {
	for _, o := range all {
		if o.GetDeletionTimestamp() == nil {
			err = errors.Join(err, hosting.Delete(ctx, s.Client, o))
		}
	}
	return err
}
