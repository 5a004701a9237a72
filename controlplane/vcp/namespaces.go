package vcp

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// outOfScopeInterval repeats the Event before it expires, which takes an hour by default.
const outOfScopeInterval = 30 * time.Minute

// reportOutOfScope is for a control plane outside [managed.Env.Namespaces], whose status the controller cannot write.
func (s *scope) reportOutOfScope() {
	if !s.At.Before(s.nextOutOfScopeEvent) {
		s.nextOutOfScopeEvent = s.At.Add(outOfScopeInterval)
		s.RecordEvent(corev1.EventTypeWarning, "OutOfScope", s.describeOutOfScope())
	}
	s.RequeueAt(s.nextOutOfScopeEvent)
}

// describeOutOfScope does not list the other namespaces, because tenants read it.
func (s *scope) describeOutOfScope() string {
	message := "The controller is limited to other namespaces, so it does not manage this control plane or update its status, " +
		"and the members' BMC credentials do not work. Add " + s.Namespace + " to the chart value managedNamespaces"
	if s.Plane.DeletionTimestamp != nil && s.HasFinalizer() {
		return message + " to finish the deletion, or remove the finalizer " + markers.Finalizer + ", which keeps the VMs"
	}
	return message
}
