package vcp

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// outOfScopeInterval repeats the Event before it expires, which takes an hour by default.
const outOfScopeInterval = 30 * time.Minute

// reconcileOutOfScope handles a control plane outside [Reconciler.Namespaces], whose status the controller cannot write.
// It revokes the members' credentials, because it would not notice when their Secrets are changed or deleted.
func (s *scope) reconcileOutOfScope(ctx context.Context) error {
	if !s.now.Before(s.nextOutOfScopeEvent) {
		s.nextOutOfScopeEvent = s.now.Add(outOfScopeInterval)
		s.recordEvent(s.Plane, corev1.EventTypeWarning, "OutOfScope", s.describeOutOfScope())
	}
	s.requeueIn(s.nextOutOfScopeEvent.Sub(s.now))
	stored, err := s.readHashes(ctx, s.Client)
	if err != nil {
		return err
	}
	return s.storeHashes(ctx, stored, s.revocations(stored))
}

// describeOutOfScope does not list the other namespaces, because tenants read it.
func (s *scope) describeOutOfScope() string {
	message := "The controller is limited to other namespaces, so it does not manage this control plane or update its status, " +
		"and the members' BMC credentials do not work. Add " + s.Namespace + " to the chart value managedNamespaces"
	if s.Plane.DeletionTimestamp != nil && slices.Contains(s.Plane.Finalizers, markers.Finalizer) {
		return message + " to finish the deletion, or remove the finalizer " + markers.Finalizer + ", which keeps the VMs"
	}
	return message
}
