package managed

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// Env is what a reconciler needs from its process. All fields but Namespaces are required.
type Env struct {
	// Client reads from a cache built with [hosting.CacheOptions]. Live bypasses it.
	Client client.Client
	Live   client.Reader
	// ServerNamespace is the BMC server's namespace.
	ServerNamespace string
	// Namespaces, if set, limits the control planes that are managed.
	Namespaces hosting.Namespaces
	Recorder   events.EventRecorder
	Logger     *slog.Logger
	Now        func() time.Time
}

// Scope is one control plane during one reconcile. Its objects are shared with the cache; do not modify them.
type Scope struct {
	*Env
	*quorum.Objects
	// Group is the control plane's state at the time At.
	Group *quorum.Group
	At    time.Time

	// requeue is 0 to wait for an event.
	requeue time.Duration
}

// Observe starts a reconcile. The scope's Plane is nil if the VirtualizedControlPlane does not exist.
func (e *Env) Observe(ctx context.Context, key client.ObjectKey) (*Scope, error) {
	objects, err := hosting.Read(ctx, e.Client, key)
	if err != nil {
		return nil, err
	}
	now := e.Now()
	return &Scope{Env: e, Objects: objects, Group: quorum.Observe(objects, now), At: now}, nil
}

// Key identifies the control plane.
func (s *Scope) Key() client.ObjectKey { return client.ObjectKey{Namespace: s.Namespace, Name: s.Name} }

// RetryAfter applies to failures whose fix no watch reports, such as a quota or a Secret. It also caps the backoff after errors.
const RetryAfter = 10 * time.Second

// RequeueIn asks for another reconcile after that time at the latest.
func (s *Scope) RequeueIn(after time.Duration) {
	after = max(after, time.Millisecond)
	s.requeue = min(cmp.Or(s.requeue, after), after)
}

// RequeueAt is [Scope.RequeueIn] for a deadline. The zero time is none.
func (s *Scope) RequeueAt(deadline time.Time) {
	if !deadline.IsZero() {
		s.RequeueIn(deadline.Sub(s.At))
	}
}

// Result ends the reconcile. Conflicts and what the user must fix are tried again, but are no errors of the controller.
func (s *Scope) Result(err error) (reconcile.Result, error) {
	failures := Split(err)
	if slices.ContainsFunc(failures, NeedsUser) {
		s.RequeueIn(RetryAfter)
	}
	unexpected := errors.Join(slices.DeleteFunc(failures, NeedsUser)...)
	if IsConflict(unexpected) {
		s.RequeueIn(time.Second)
	} else if unexpected != nil {
		return reconcile.Result{}, unexpected
	}
	return reconcile.Result{RequeueAfter: s.requeue}, nil
}

// HasFinalizer reports whether the control plane waits for the controller when it is deleted. Nothing is created before that.
func (s *Scope) HasFinalizer() bool { return slices.Contains(s.Plane.Finalizers, markers.Finalizer) }

// VerifyGeneration checks with a live read that the spec is unchanged. Call it before an irreversible write.
func (s *Scope) VerifyGeneration(ctx context.Context) error {
	var plane v1alpha1.VirtualizedControlPlane
	if err := s.Live.Get(ctx, s.Key(), &plane); client.IgnoreNotFound(err) != nil {
		return err
	}
	if plane.UID != s.Plane.UID || plane.Generation != s.Plane.Generation {
		return ErrStale
	}
	return nil
}

// PreviousStatus returns the member's stored status, or that of a missing member.
func (s *Scope) PreviousStatus(name string) v1alpha1.MemberStatus {
	for _, status := range s.Plane.Status.Members {
		if status.Name == name {
			return status
		}
	}
	return v1alpha1.MemberStatus{Phase: v1alpha1.MemberMissing}
}

// UpdateStatus writes a status that differs from the stored one. It fails with a conflict if anybody has changed the control
// plane, so each writer keeps the fields of the others. The scope keeps the previous status.
func (s *Scope) UpdateStatus(ctx context.Context, status *v1alpha1.VirtualizedControlPlaneStatus) (isWritten bool, err error) {
	if equality.Semantic.DeepEqual(status, &s.Plane.Status) {
		return false, nil
	}
	plane := s.Plane.DeepCopy()
	status.DeepCopyInto(&plane.Status)
	err = s.Client.Status().Update(ctx, plane)
	return err == nil, client.IgnoreNotFound(err)
}

// APITime truncates t to the API's precision. It returns nil for the zero time.
func APITime(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return &metav1.Time{Time: t.Truncate(time.Second)}
}

// RecordEvent records an Event on the control plane, and logs it.
func (s *Scope) RecordEvent(kind, reason, message string) {
	hosting.RecordEvent(s.Recorder, s.Plane, corev1.Event{Type: kind, Reason: reason, Message: message})
	s.Log(reason, message)
}

// Log is for a change that is too ordinary for an Event.
func (s *Scope) Log(reason, message string) {
	s.Logger.Info("control plane", "namespace", s.Namespace, "controlPlane", s.Name, "reason", reason, "message", message)
}
