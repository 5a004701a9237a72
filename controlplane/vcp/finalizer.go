package vcp

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/credentials"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/disks"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/protection"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// notePropagation remembers how each control plane is being deleted. The garbage collector removes its finalizer and
// our owner references at once, after which foreground and orphan deletions look alike. If the event is missed, the
// dependents are orphaned.
func (r *Reconciler) notePropagation() predicate.Funcs {
	note := predicate.NewPredicateFuncs(func(o client.Object) bool {
		for _, finalizer := range o.GetFinalizers() {
			if o.GetDeletionTimestamp() != nil && (finalizer == metav1.FinalizerDeleteDependents || finalizer == metav1.FinalizerOrphanDependents) {
				r.propagation.Store(o.GetUID(), finalizer)
			}
		}
		return true
	})
	note.DeleteFunc = func(e event.DeleteEvent) bool { r.propagation.Delete(e.Object.GetUID()); return true }
	return note
}

// deletion ends a control plane.
type deletion struct{ *scope }

// finalize deletes or orphans the dependents, and then removes the finalizer. It begins once protection and credentials have
// stopped, or they could create the PDB or a Secret again behind it.
func (s deletion) finalize(ctx context.Context) error {
	_, hasProtectionStopped := s.reconciler.protection.Outcomes.Of(s.Scope)
	logins, haveCredentialsStopped := s.reconciler.credentials.Outcomes.Of(s.Scope)
	awaitsGarbageCollector := slices.Contains(s.Plane.Finalizers, metav1.FinalizerOrphanDependents)
	haveOthersStopped := hasProtectionStopped && haveCredentialsStopped
	if !s.HasFinalizer() || awaitsGarbageCollector || !haveOthersStopped {
		return nil
	}
	reason, err := s.reasonToOrphan(ctx)
	if err != nil {
		return err
	}
	if err := s.VerifyGeneration(ctx); err != nil {
		return err
	}
	switch vms := s.onlyDependents(s.MemberVMs()); {
	case reason != "":
		err = s.orphan(ctx, vms, reason)
	case len(vms) > 0:
		return s.deleteVMs(ctx, vms) // the watch reports when they are gone
	default:
		err = s.deleteRest(ctx)
	}
	if err := errors.Join(err, protection.Release(ctx, s.Scope), logins.Failure); err != nil {
		return err
	}
	return hosting.SetFinalizer(ctx, s.Client, s.Plane, false)
}

func (s deletion) wasDeletedWith(finalizer string) bool {
	noted, _ := s.reconciler.propagation.Load(s.Plane.UID)
	return noted == finalizer
}

// reasonToOrphan returns why the deletion must leave the members running, or "".
func (s deletion) reasonToOrphan(ctx context.Context) (string, error) {
	switch {
	case s.wasDeletedWith(metav1.FinalizerOrphanDependents):
		return "it was deleted with --cascade=orphan", nil
	case s.Plane.Spec.DeletionProtection:
		return "spec.deletionProtection is set", nil
	case s.Plane.Spec.Paused:
		return "spec.paused is set", nil
	}
	crd := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "apiextensions.k8s.io/v1", Kind: "CustomResourceDefinition"}}
	if err := s.Live.Get(ctx, client.ObjectKey{Name: "virtualizedcontrolplanes." + v1alpha1.GroupVersion.Group}, crd); err != nil {
		return "", fmt.Errorf("failed to check whether the CRD is being deleted: %w", err)
	}
	if crd.DeletionTimestamp != nil {
		return "its CRD is being deleted", nil
	}
	return "", nil
}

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
			err = errors.Join(err, disks.Retention{Inventory: s.Inventory}.DeleteVM(ctx, m))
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
