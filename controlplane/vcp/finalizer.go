package vcp

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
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

func (s *scope) wasDeletedWith(finalizer string) bool {
	noted, _ := s.propagation.Load(s.Plane.UID)
	return noted == finalizer
}

// addFinalizer lists the used members in the same write. With the finalizer alone, a new control plane would look like a
// restored one: see [member.UsedMembers].
func (s *scope) addFinalizer(ctx context.Context) error {
	used := strings.Join(member.UsedMembers(s.Plane), ",")
	return client.IgnoreNotFound(hosting.Change(ctx, s.Client, s.Plane, func(plane *v1alpha1.VirtualizedControlPlane) {
		plane.Finalizers = append(plane.Finalizers, markers.Finalizer)
		metav1.SetMetaDataAnnotation(&plane.ObjectMeta, member.UsedAnnotation, used)
	}))
}

// finalize deletes or orphans the dependents, and revokes the members' credentials.
func (s *scope) finalize(ctx context.Context) error {
	if !slices.Contains(s.Plane.Finalizers, markers.Finalizer) || slices.Contains(s.Plane.Finalizers, metav1.FinalizerOrphanDependents) {
		return nil
	}
	reason, err := s.reasonToOrphan(ctx)
	if err != nil {
		return err
	}
	if err := s.verifyGeneration(ctx); err != nil {
		return err
	}
	switch vms := s.onlyDependents(s.memberVMs()); {
	case reason != "":
		err = s.orphan(ctx, vms, reason)
	case len(vms) > 0:
		return s.deleteVMs(ctx, vms) // the watch reports when they are gone
	default:
		err = s.deleteRest(ctx)
	}
	// A cleanup that keeps failing must not keep the passwords of a deleted control plane valid.
	if err := errors.Join(err, s.relaxPDB(ctx), s.revokeCredentials(ctx)); err != nil {
		return err
	}
	s.withdrawReports(ctx)
	return hosting.SetFinalizer(ctx, s.Client, s.Plane, false)
}

// reasonToOrphan returns why the deletion must leave the members running, or "".
func (s *scope) reasonToOrphan(ctx context.Context) (string, error) {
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
func (s *scope) onlyDependents(all []client.Object) []client.Object {
	foreground := s.wasDeletedWith(metav1.FinalizerDeleteDependents)
	return slices.DeleteFunc(all, func(o client.Object) bool {
		released := foreground && s.isManaged(o) && metav1.GetControllerOfNoCopy(o) == nil
		return !released && !metav1.IsControlledBy(o, s.Plane)
	})
}

// otherDependents returns the PDB and the generated Secrets.
func (s *scope) otherDependents(ctx context.Context) ([]client.Object, error) {
	secrets, err := s.readGeneratedSecrets(ctx)
	return s.onlyDependents(append(secrets, s.ownPDB()...)), err
}

// orphan removes the owner references itself. The garbage collector cannot once the CRD is gone, and it would delete
// objects that have no second owner yet. It continues after a failure, because each object that it releases is safe.
func (s *scope) orphan(ctx context.Context, vms []client.Object, reason string) error {
	others, err := s.otherDependents(ctx)
	for _, o := range append(others, vms...) {
		err = errors.Join(err, s.setOwners(ctx, o, slices.DeleteFunc(slices.Clone(o.GetOwnerReferences()), s.namesPlane)))
	}
	if err == nil {
		s.recordEvent(s.Plane, corev1.EventTypeNormal, "Orphaned", "The VMs, disks, PodDisruptionBudget and Secrets are kept: "+reason)
	}
	return err
}

// deleteRest runs once the VMs are gone. Disks are deleted only if the policy is Delete. That cannot be undone, so it
// comes last and waits for everything else to succeed: a conflict may mean that the cache is out of date.
func (s *scope) deleteRest(ctx context.Context) error {
	others, err := s.otherDependents(ctx)
	if err != nil {
		return err
	}
	if err := s.deleteAll(ctx, others); err != nil {
		return err
	}
	if err := s.deleteDisks(ctx, func(string) bool { return true }); err != nil {
		return err
	}
	if s.Plane.Spec.DeletionPolicy == v1alpha1.DeleteDisks && slices.ContainsFunc(s.volumes, s.keepsDeletedClaim) {
		return errStale // the next control plane of this name would take that disk for a retained one
	}
	return nil
}

// deleteVMs continues after a failure, like deleteAll.
func (s *scope) deleteVMs(ctx context.Context, vms []client.Object) (err error) {
	for _, vm := range vms {
		if m := s.group.Member(vm.GetName()); m == nil { // a surplus VM that a foreground deletion has released
			err = errors.Join(err, s.deleteAll(ctx, []client.Object{vm}))
		} else if vm.GetDeletionTimestamp() == nil {
			err = errors.Join(err, s.deleteVM(ctx, m))
		}
	}
	return err
}

// deleteAll continues after a failure, because each deletion has its own precondition.
func (s *scope) deleteAll(ctx context.Context, all []client.Object) (err error) {
	for _, o := range all {
		if o.GetDeletionTimestamp() == nil {
			err = errors.Join(err, hosting.Delete(ctx, s.Client, o))
		}
	}
	return err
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
