package preflight

import (
	"context"
	"fmt"
	"net"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

const (
	// retryAfter is when a control plane that has failed is checked again.
	retryAfter = 3 * time.Minute
	// shareFor is how long one reading of the whole cluster serves all control planes.
	shareFor = 30 * time.Second
	// maxMessage is the bytes of the condition's message.
	maxMessage = 4096
)

// AddTo adds the controller that keeps the condition PreflightPassed. It checks each generation once, and again every few
// minutes while it fails. Its rights are in manifests/base/controller/preflight.yaml.
func AddTo(mgr manager.Manager, recorder events.EventRecorder) error {
	r := &reconciler{cached: mgr.GetClient(), live: mgr.GetAPIReader(), recorder: recorder, resolve: net.DefaultResolver.LookupHost, now: time.Now}
	return builder.ControllerManagedBy(mgr).Named("preflight").
		For(&v1alpha1.VirtualizedControlPlane{}, builder.WithPredicates(predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
			return present(e.ObjectNew.(*v1alpha1.VirtualizedControlPlane)) == nil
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

	// reading is held while the cluster is read, so that others wait for that. An error is shared like a result.
	reading sync.Mutex
	cluster *cluster
	err     error
	expires time.Time
}

// present is the condition when it is about the present spec.
func present(plane *v1alpha1.VirtualizedControlPlane) *metav1.Condition {
	if c := meta.FindStatusCondition(plane.Status.Conditions, v1alpha1.PreflightPassed); c != nil && c.ObservedGeneration == plane.Generation {
		return c
	}
	return nil
}

func (r *reconciler) Reconcile(ctx context.Context, request reconcile.Request) (next reconcile.Result, err error) {
	plane := &v1alpha1.VirtualizedControlPlane{}
	if err := r.cached.Get(ctx, request.NamespacedName, plane); err != nil {
		return next, client.IgnoreNotFound(err)
	}
	if c := present(plane); plane.DeletionTimestamp != nil || c != nil && c.Status == metav1.ConditionTrue {
		return next, nil
	}
	facts, err := r.read(ctx, plane)
	if err != nil {
		return next, err
	}
	condition := facts.Check().condition(plane.Generation)
	switch err := retry.RetryOnConflict(retry.DefaultBackoff, func() error { return r.write(ctx, plane, condition) }); {
	case apierrors.IsConflict(err):
		next.RequeueAfter = time.Second
	case err != nil:
		return next, client.IgnoreNotFound(err)
	case condition.Status == metav1.ConditionFalse:
		next.RequeueAfter = retryAfter
	}
	return next, nil
}

func (r *reconciler) read(ctx context.Context, plane *v1alpha1.VirtualizedControlPlane) (*Facts, error) {
	c, err := r.shared(ctx)
	if err != nil {
		return nil, err
	}
	f := newFacts(c, plane)
	if vipsOf(plane) != nil {
		var planes v1alpha1.VirtualizedControlPlaneList
		if err := r.cached.List(ctx, &planes, client.UnsafeDisableDeepCopy); err != nil {
			return nil, err
		}
		for i := range planes.Items {
			f.addRival(&planes.Items[i])
		}
	}
	return f, f.read(ctx, r.live, r.resolve)
}

func (r *reconciler) shared(ctx context.Context) (*cluster, error) {
	r.reading.Lock()
	defer r.reading.Unlock()
	if !r.now().Before(r.expires) {
		r.cluster, r.err = readCluster(ctx, r.live)
		r.expires = r.now().Add(shareFor)
	}
	return r.cluster, r.err
}

// write sets the condition beside what others have written meanwhile, unless the spec is no longer the one that was checked.
func (r *reconciler) write(ctx context.Context, checked *v1alpha1.VirtualizedControlPlane, c metav1.Condition) error {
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
	if was := meta.FindStatusCondition(before.Status.Conditions, c.Type); was == nil || was.Reason != c.Reason {
		e := corev1.Event{Type: corev1.EventTypeWarning, Reason: "Preflight" + c.Reason, Message: c.Message}
		if c.Reason == string(Passed) {
			e.Type = corev1.EventTypeNormal
		}
		hosting.Tell(r.recorder, after, e)
	}
	return nil
}

// condition tells what is wrong, the worst first, and the headroom of hosts. It leaves all details out.
func (r Report) condition(generation int64) metav1.Condition {
	c := metav1.Condition{Type: v1alpha1.PreflightPassed, Status: metav1.ConditionTrue, Reason: r.Verdict(), ObservedGeneration: generation}
	var lines []string
	for _, result := range r.With(Failed, Warning, NotChecked, Passed) {
		if result.Status != Passed {
			lines = append(lines, fmt.Sprintf("%s (%s): %s Fix: %s.", result.Check, result.Status, result.Reason, result.Fix))
		} else if result.Check == checkHosts {
			lines = append(lines, result.Reason)
		}
	}
	if c.Message = strings.Join(lines, "\n"); len(c.Message) > maxMessage {
		c.Message = strings.ToValidUTF8(c.Message[:maxMessage-len("…")], "") + "…"
	}
	if c.Reason == string(Failed) {
		c.Status = metav1.ConditionFalse
	}
	return c
}
