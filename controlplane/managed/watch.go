package managed

import (
	"context"
	"sync/atomic"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/client-go/util/workqueue"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Queue is a reconciler's work queue.
type Queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// Trigger is a source of events with which one part of the controller asks another for a reconcile. The zero value is ready.
type Trigger struct{ queue atomic.Pointer[Queue] }

// Start implements [source.Source].
func (t *Trigger) Start(_ context.Context, queue Queue) error {
	t.queue.Store(&queue)
	return nil
}

// String names the source in the log.
func (*Trigger) String() string { return "trigger" }

// Fire never blocks. It does nothing before the reconciler has started, which then visits every control plane anyway.
func (t *Trigger) Fire(key client.ObjectKey) {
	if queue := t.queue.Load(); queue != nil {
		(*queue).Add(reconcile.Request{NamespacedName: key})
	}
}

// NewController begins a controller with a queue of its own.
func NewController(mgr manager.Manager, name string, workers int) *builder.Builder {
	retries := workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](time.Second, RetryAfter)
	return builder.ControllerManagedBy(mgr).Named(name).WithOptions(controller.Options{MaxConcurrentReconciles: workers, RateLimiter: retries})
}

// WatchMembers adds the watches for the DataVolumes and for all that [Env.Observe] reads, except the control plane itself.
func (e *Env) WatchMembers(b *builder.Builder) *builder.Builder {
	// Each claim without the label enqueues its whole namespace, and every control plane is reconciled at the start anyway.
	afterTheStart := builder.WithPredicates(predicate.Funcs{CreateFunc: func(e event.CreateEvent) bool { return !e.IsInInitialList }})
	return b.Watches(&kubevirtv1.VirtualMachine{}, hosting.EnqueueGroup).
		Watches(&kubevirtv1.VirtualMachineInstance{}, handler.EnqueueRequestsFromMapFunc(e.requestsOfOwner)).
		Watches(&corev1.Pod{}, handler.EnqueueRequestsFromMapFunc(e.requestsOfOwner)).
		Watches(&corev1.PersistentVolumeClaim{}, handler.EnqueueRequestsFromMapFunc(e.requestsOfClaim), afterTheStart).
		Watches(&cdiv1.DataVolume{}, hosting.EnqueueGroup).
		Watches(&policyv1.PodDisruptionBudget{}, hosting.EnqueueForPDB(e.Client)).
		Watches(&corev1.Node{}, e.EnqueueAll(), builder.WithPredicates(hosting.NoHeartbeats)).
		Watches(&coordinationv1.Lease{}, e.EnqueueAll(), builder.WithPredicates(hosting.FreshnessChanged))
}

// EnqueueAll enqueues every control plane.
func (e *Env) EnqueueAll() handler.EventHandler {
	return handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, _ client.Object) []reconcile.Request { return e.RequestsIn(ctx, "") })
}

func (e *Env) requestsOfOwner(ctx context.Context, o client.Object) []reconcile.Request {
	plane, _ := hosting.PlaneOf(ctx, e.Client, o) // fails only at shutdown
	if plane.Name == "" {
		return nil
	}
	return []reconcile.Request{{NamespacedName: plane}}
}

// requestsOfClaim returns all control planes in the namespace for a claim without the label, such as an adopted one.
func (e *Env) requestsOfClaim(ctx context.Context, claim client.Object) []reconcile.Request {
	if plane := hosting.KeyOf(claim); plane.Name != "" {
		return []reconcile.Request{{NamespacedName: plane}}
	}
	return e.RequestsIn(ctx, claim.GetNamespace())
}

// RequestsIn returns the control planes in the namespace, or in all if that is empty.
func (e *Env) RequestsIn(ctx context.Context, namespace string) (requests []reconcile.Request) {
	var planes v1alpha1.VirtualizedControlPlaneList
	_ = e.Client.List(ctx, &planes, client.InNamespace(namespace), client.UnsafeDisableDeepCopy) // fails only at shutdown
	for i := range planes.Items {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&planes.Items[i])})
	}
	return requests
}
