package vcp

import (
	"cmp"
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
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/protection"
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

// deletion ends a control plane.
type deletion struct{ *scope }

// finalize goes on with the deletion, and says in the status what that waits for.
func (s deletion) finalize(ctx context.Context) error {
	waitsFor, err := s.advance(ctx)
	if err != nil {
		// A conflict counts too, because one that keeps coming back would otherwise hold the deletion up in silence.
		waitsFor = s.debounce(cmp.Or(managed.FirstFailure(err), managed.Split(err)[0])).Error()
	}
	if waitsFor == "" {
		return nil
	}
	return errors.Join(err, s.report(ctx, "the deletion waits: "+waitsFor, managed.FirstFailure(err) != nil))
}

// advance deletes or orphans the dependents, and then removes the finalizer. It begins once protection and credentials have
// stopped, or they could create the PDB or a Secret again behind it.
func (s deletion) advance(ctx context.Context) (waitsFor string, err error) {
	if !s.HasFinalizer() || slices.Contains(s.Plane.Finalizers, metav1.FinalizerOrphanDependents) {
		return s.describeOtherFinalizers(), nil
	}
	_, hasProtectionStopped := s.reconciler.protection.Outcomes.Of(s.Scope)
	logins, haveCredentialsStopped := s.reconciler.credentials.Outcomes.Of(s.Scope)
	if !hasProtectionStopped || !haveCredentialsStopped {
		return "", nil // their outcomes start the next reconcile
	}
	reason, err := s.reasonToOrphan(ctx)
	if err != nil {
		return "", err
	}
	if err := s.VerifyGeneration(ctx); err != nil {
		return "", err
	}
	switch vms := s.onlyDependents(s.MemberVMs()); {
	case reason != "":
		err = s.orphan(ctx, vms, reason)
	case len(vms) > 0:
		return describeRemainingVMs(vms), s.deleteVMs(ctx, vms) // the watch reports when they are gone
	default:
		err = s.deleteRest(ctx)
	}
	if err := errors.Join(err, protection.Release(ctx, s.Scope), logins.Failure); err != nil {
		return "", err
	}
	return "", hosting.SetFinalizer(ctx, s.Client, s.Plane, false)
}

func (s deletion) describeOtherFinalizers() string {
	others := slices.DeleteFunc(slices.Clone(s.Plane.Finalizers), func(name string) bool { return name == markers.Finalizer })
	if len(others) == 0 {
		return ""
	}
	return "another controller has yet to remove the finalizer " + strings.Join(others, ", ")
}

func describeRemainingVMs(vms []client.Object) string {
	var names []string
	for _, vm := range vms {
		names = append(names, vm.GetName())
	}
	slices.Sort(names)
	return "the VMs of these members are shutting down, or have finalizers left: " + strings.Join(names, ", ")
}

// report leaves the members and their conditions as they were last seen.
func (s deletion) report(ctx context.Context, message string, hasFailed bool) error {
	progress := step{stage: deleting, message: message}
	f := &findings{spec: specFindings{
		progress:  progress,
		readiness: readiness{state: v1alpha1.Reconciling, obstacle: obstacle{reason: progress.reason, message: message}},
	}}
	status := s.Plane.Status
	status.Conditions, _ = s.setConditions(f)
	status.Message = oneLine(message)
	isWritten, err := s.UpdateStatus(ctx, &status)
	if isWritten && hasFailed {
		s.RecordEvent(corev1.EventTypeWarning, "DeletionFailed", message)
	} else if isWritten {
		s.Log(progress.reason, message)
	}
	return err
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
