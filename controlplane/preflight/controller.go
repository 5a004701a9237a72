package preflight

import (
	"context"
	"fmt"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/apiretry"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

const (
	// retryAfter is the recheck interval after a failure or a provisional warning.
	retryAfter      = 3 * time.Minute
	maxMessageBytes = 4096
)

// AddTo registers the controller for the PreflightPassed condition. It checks each generation once, and periodically
// while it fails or warns of something that may end by itself. Its RBAC rules are in manifests/base/controller/preflight.yaml.
func AddTo(mgr manager.Manager, recorder events.EventRecorder, namespaces hosting.Namespaces) error {
	inScope := predicate.NewPredicateFuncs(func(o client.Object) bool { return namespaces.Contains(o.GetNamespace()) })
	r := &reconciler{cached: mgr.GetClient(), live: mgr.GetAPIReader(), recorder: recorder, resolve: net.DefaultResolver.LookupHost, now: time.Now}
	return builder.ControllerManagedBy(mgr).Named("preflight").WithEventFilter(inScope).
		For(&v1alpha1.VirtualizedControlPlane{}, builder.WithPredicates(predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
			return currentCondition(e.ObjectNew.(*v1alpha1.VirtualizedControlPlane)) == nil
		}})).
		WithOptions(controller.Options{MaxConcurrentReconciles: 4, ReconciliationTimeout: 5 * time.Minute}).
		Complete(r)
}

type reconciler struct {
	cached   client.Client
	live     client.Reader
	recorder events.EventRecorder
	resolve  Resolver
	now      func() time.Time

	// provisional has the keys of the control planes whose last check is to be repeated.
	provisional sync.Map
	// snapshot is the latest one, or nil.
	snapshot atomic.Pointer[snapshot]
}

// currentCondition returns the condition for the current generation, or nil.
func currentCondition(plane *v1alpha1.VirtualizedControlPlane) *metav1.Condition {
	if c := meta.FindStatusCondition(plane.Status.Conditions, v1alpha1.PreflightPassed); c != nil && c.ObservedGeneration == plane.Generation {
		return c
	}
	return nil
}

func (r *reconciler) Reconcile(ctx context.Context, request reconcile.Request) (next reconcile.Result, err error) {
	plane := &v1alpha1.VirtualizedControlPlane{}
	if err := r.cached.Get(ctx, request.NamespacedName, plane); err != nil {
		r.provisional.Delete(request.NamespacedName)
		return next, client.IgnoreNotFound(err)
	}
	if !r.needsCheck(plane) {
		return next, nil
	}
	shared, pause, err := r.snapshotFor(ctx, plane)
	if shared == nil || err != nil {
		return reconcile.Result{RequeueAfter: pause}, err
	}
	facts, err := r.readFacts(ctx, shared, plane)
	if err != nil {
		return next, err
	}
	report := facts.Check()
	condition := report.condition(plane.Generation)
	switch err := apiretry.OnConflict(func() error { return r.setCondition(ctx, plane, condition) }); {
	case apierrors.IsConflict(err):
		next.RequeueAfter = time.Second
	case err != nil:
		return next, client.IgnoreNotFound(err)
	case condition.Status == metav1.ConditionFalse || facts.isProvisional(report):
		r.provisional.Store(request.NamespacedName, true)
		next.RequeueAfter = retryAfter
	default:
		r.provisional.Delete(request.NamespacedName)
	}
	return next, nil
}

func (r *reconciler) needsCheck(plane *v1alpha1.VirtualizedControlPlane) bool {
	if plane.DeletionTimestamp != nil || isBeingAdopted(plane) { // in an adoption, its own VMs would count as someone else's
		return false
	}
	c := currentCondition(plane)
	if c == nil || c.Status != metav1.ConditionTrue {
		return true
	}
	// A new leader does not know which warnings are provisional. Those keep a control plane from being provisioned.
	mayBeProvisional := c.Reason != v1alpha1.ReasonPreflightPassed && meta.IsStatusConditionFalse(plane.Status.Conditions, v1alpha1.Provisioned)
	_, isProvisional := r.provisional.Load(client.ObjectKeyFromObject(plane))
	return isProvisional || mayBeProvisional
}

// isProvisional reports whether the report has a result that may end by itself, as when an object arrives or the disks are created.
func (f *Facts) isProvisional(report Report) bool {
	if slices.ContainsFunc(report, func(r Result) bool { return r.isMissing || r.isProvisional }) {
		return true
	}
	isAboutNewDisks := func(r Result) bool { return r.Check == checkImage || r.Check == checkQuota }
	return slices.ContainsFunc(report.With(Warning, NotChecked), isAboutNewDisks) && len(f.newDisks()) > 0
}

func isBeingAdopted(plane *v1alpha1.VirtualizedControlPlane) bool {
	provisioned := meta.FindStatusCondition(plane.Status.Conditions, v1alpha1.Provisioned)
	return len(plane.Spec.Members) > 0 && (provisioned == nil || provisioned.Reason == v1alpha1.ReasonAwaitingAdoption)
}

func (r *reconciler) readFacts(ctx context.Context, s *snapshot, plane *v1alpha1.VirtualizedControlPlane) (*Facts, error) {
	n, err := s.namespace(ctx, r.live, plane.Namespace)
	if err != nil {
		return nil, err
	}
	f := newFacts(s.cluster, plane)
	putTogether(f)
	return f, f.complete(ctx, Source{Reader: r.live, Resolve: r.resolve}, n)
}

// setCondition preserves concurrently written conditions. It does nothing if the spec changed since the check.
func (r *reconciler) setCondition(ctx context.Context, checked *v1alpha1.VirtualizedControlPlane, c metav1.Condition) error {
	before := &v1alpha1.VirtualizedControlPlane{}
	if err := r.cached.Get(ctx, client.ObjectKeyFromObject(checked), before); err != nil {
		return err
	}
	after := before.DeepCopy()
	c.LastTransitionTime = metav1.NewTime(r.now())
	if before.UID != checked.UID || before.Generation != checked.Generation || !meta.SetStatusCondition(&after.Status.Conditions, c) {
		return nil
	}
	if err := r.cached.Status().Patch(ctx, after, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); err != nil {
		return err
	}
	if previous := meta.FindStatusCondition(before.Status.Conditions, c.Type); previous == nil || previous.Reason != c.Reason {
		e := corev1.Event{Type: corev1.EventTypeWarning, Reason: "Preflight" + c.Reason, Message: c.Message}
		if c.Reason == v1alpha1.ReasonPreflightPassed {
			e.Type = corev1.EventTypeNormal
		}
		hosting.RecordEvent(r.recorder, after, e)
	}
	return nil
}

// condition lists problems, worst first, and node headroom. It omits each Detail. It only warns of an object that may
// still arrive, because the controller can see a control plane before the rest of its file has been applied.
func (r Report) condition(generation int64) metav1.Condition {
	r = slices.Clone(r)
	for i := range r {
		if r[i].isMissing {
			r[i].Status = Warning
		}
	}
	c := metav1.Condition{Type: v1alpha1.PreflightPassed, Status: metav1.ConditionTrue, Reason: r.Verdict(), ObservedGeneration: generation}
	var lines []string
	for _, result := range r.With(Failed, Warning, NotChecked, Passed) {
		if result.Status != Passed {
			lines = append(lines, fmt.Sprintf("%s (%s): %s Fix: %s.", result.Check, result.Status, result.Reason, result.fixForTenants()))
		} else if result.Check == CheckHosts {
			lines = append(lines, result.Reason)
		}
	}
	if c.Message = strings.Join(lines, "\n"); len(c.Message) > maxMessageBytes {
		c.Message = text.Truncate(c.Message, maxMessageBytes-len(text.Ellipsis))
	}
	if c.Reason == v1alpha1.ReasonPreflightFailed {
		c.Status = metav1.ConditionFalse
	}
	return c
}
