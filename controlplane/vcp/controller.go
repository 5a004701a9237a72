package vcp

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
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
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Reconciler keeps VirtualizedControlPlanes. All exported fields are needed.
type Reconciler struct {
	// Client reads from a cache made with [hosting.CacheOptions]; Live asks the API server; Core is for evictions.
	Client client.Client
	Live   client.Reader
	Core   rest.Interface
	// ServerNamespace is that of the BMC server, BMCURL where installers reach it unless a spec says so.
	ServerNamespace, BMCURL string
	Recorder                events.EventRecorder
	Logger                  *slog.Logger
	Now                     func() time.Time

	// memories holds a *memory for each client.ObjectKey.
	memories sync.Map
}

// memory saves work and calls from one look at a control plane to the next. Nothing is lost with it.
type memory struct {
	uid        types.UID
	generation int64
	// wanted are the declared members by name; invalid is why there are none.
	wanted  map[string]*kubevirtv1.VirtualMachine
	invalid error
	// settled is the resourceVersion at which each VM had no drift.
	settled map[string]string
	logins  logins
	// refusal is the last failed request, as it is told until refusalUntil.
	refusal      error
	refusalUntil time.Time
}

const (
	workers = 4
	// retryAfter is for what has failed and whose cure no watch shows, as a quota or a Secret.
	retryAfter = 10 * time.Second
)

// AddTo has the leader of the manager run the reconciler.
func (r *Reconciler) AddTo(mgr manager.Manager) error {
	neighbours := handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, o client.Object) []reconcile.Request { return r.planes(ctx, o.GetNamespace()) })
	all := handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, _ client.Object) []reconcile.Request { return r.planes(ctx, "") })
	spec := builder.WithPredicates(predicate.GenerationChangedPredicate{})
	shrunk := predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return len(e.ObjectNew.(*corev1.Secret).Data) < len(e.ObjectOld.(*corev1.Secret).Data)
	}}
	return builder.ControllerManagedBy(mgr).WithOptions(controller.Options{MaxConcurrentReconciles: workers}).
		For(&v1alpha1.VirtualizedControlPlane{}).
		Watches(&kubevirtv1.VirtualMachine{}, hosting.EnqueueGroup).
		Watches(&kubevirtv1.VirtualMachineInstance{}, hosting.EnqueueGroup).
		Watches(&corev1.Pod{}, hosting.EnqueueGroup).
		Watches(&cdiv1.DataVolume{}, hosting.EnqueueGroup).
		Watches(&policyv1.PodDisruptionBudget{}, neighbours).
		Watches(&corev1.Node{}, all, builder.WithPredicates(hosting.NoHeartbeats)).
		Watches(&kubevirtv1.KubeVirt{}, all, spec).
		Watches(&corev1.Secret{}, all, builder.WithPredicates(shrunk)).
		Complete(r)
}

func (r *Reconciler) planes(ctx context.Context, namespace string) (requests []reconcile.Request) {
	var planes v1alpha1.VirtualizedControlPlaneList
	_ = r.Client.List(ctx, &planes, client.InNamespace(namespace), client.UnsafeDisableDeepCopy) // a cache fails only as it ends
	for i := range planes.Items {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&planes.Items[i])})
	}
	return requests
}

// pass is one look at one control plane. Its objects are the cache's.
type pass struct {
	*Reconciler
	*quorum.Objects
	*memory
	now     time.Time
	group   *quorum.Group
	volumes []cdiv1.DataVolume
	// again is how soon to look again without an event; 0 for never.
	again time.Duration
}

// Reconcile is part of [reconcile.Reconciler]. It makes no API call for a control plane that is as it was at the last look,
// but to read the Secrets of spec.bmc.secretNames again.
func (r *Reconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	objects, err := hosting.Read(ctx, r.Client, request.NamespacedName)
	if err != nil {
		return reconcile.Result{}, err
	}
	if objects.Plane == nil {
		return reconcile.Result{}, (&pass{Reconciler: r, Objects: objects}).forget(ctx)
	}
	p := &pass{Reconciler: r, Objects: objects, memory: r.recall(objects.Plane), now: r.Now()}
	p.group = quorum.Observe(objects, p.now)
	if err := p.run(ctx); overtaken(err) {
		p.wake(time.Second)
	} else if err != nil {
		r.Logger.Warn("a control plane could not be kept", "namespace", request.Namespace, "controlPlane", request.Name, "err", err)
		p.wake(retryAfter)
	}
	return reconcile.Result{RequeueAfter: p.again}, nil
}

func (r *Reconciler) recall(plane *v1alpha1.VirtualizedControlPlane) *memory {
	key := client.ObjectKeyFromObject(plane)
	kept, _ := r.memories.Load(key)
	m, _ := kept.(*memory)
	if m == nil || m.uid != plane.UID || m.generation != plane.Generation {
		m = &memory{uid: plane.UID, generation: plane.Generation, settled: map[string]string{}}
		m.wanted, m.invalid = wanted(plane)
		r.memories.Store(key, m)
	}
	return m
}

func (p *pass) run(ctx context.Context) error {
	if err := p.readVolumes(ctx); err != nil {
		return err
	}
	if p.Plane.DeletionTimestamp != nil {
		return p.finalize(ctx)
	}
	if !slices.Contains(p.Plane.Finalizers, markers.Finalizer) {
		return hosting.SetFinalizer(ctx, p.Client, p.Plane, true)
	}
	if until := p.group.Until(); !until.IsZero() {
		p.wake(until.Sub(p.now))
	}
	next := p.rollout().next()
	failure := cmp.Or(p.invalid, p.take(ctx, &next), p.keepMachines(ctx), p.keepVolumes(ctx), p.keepCredentials(ctx))
	if overtaken(failure) {
		return failure
	}
	if failure != nil {
		p.wake(retryAfter)
	}
	return p.report(ctx, next, p.steady(failure))
}

// steady keeps the words of a failed request for a while. The API server's differ from one try to the next, and each write
// of the status brings another try.
func (p *pass) steady(failure error) error {
	if _, ours := errors.AsType[problem](failure); failure == nil || ours {
		return failure
	}
	if !p.now.Before(p.refusalUntil) {
		p.refusal, p.refusalUntil = failure, p.now.Add(retryAfter)
	}
	return p.refusal
}

func (p *pass) wake(after time.Duration) {
	after = max(after, time.Millisecond)
	p.again = min(cmp.Or(p.again, after), after)
}

// errOvertaken says that the cache is behind the cluster.
var errOvertaken = errors.New("changed meanwhile")

// overtaken reports whether a write has failed by its precondition: the watch brings what is new.
func overtaken(err error) bool { return errors.Is(err, errOvertaken) || apierrors.IsConflict(err) }

// problem is a failure with its own reason in the condition Provisioned.
type problem struct{ reason, message string }

func (p problem) Error() string { return p.message }

// nameTaken is for an object that is somebody else's and has the name of one of ours.
func nameTaken(kind, name string) error {
	return problem{"NameTaken", "there is a " + kind + " " + name + " that was not made for this control plane"}
}

// mine reports whether an object was made for a control plane of this name, this one or an earlier one.
func (p *pass) mine(o client.Object) bool {
	return o.GetLabels()[markers.ManagedBy] == markers.Product && o.GetLabels()[markers.Cluster] == p.Plane.Name
}

// confirm fails unless the spec is still the one that was read. It comes before what cannot be undone.
func (p *pass) confirm(ctx context.Context) error {
	var plane v1alpha1.VirtualizedControlPlane
	if err := p.Live.Get(ctx, client.ObjectKeyFromObject(p.Plane), &plane); client.IgnoreNotFound(err) != nil {
		return err
	}
	if plane.UID != p.Plane.UID || plane.Generation != p.Plane.Generation {
		return errOvertaken
	}
	return nil
}
