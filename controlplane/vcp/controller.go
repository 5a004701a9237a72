package vcp

import (
	"context"
	"errors"
	"sync"

	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/client-go/rest"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/credentials"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/disks"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/protection"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/room"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Options configures [New].
type Options struct {
	// Core sends evictions.
	Core rest.Interface
	// BMCURL is the default for spec.bmc.url.
	BMCURL string
	// ServerRole is a ClusterRole to bind the BMC server to in each control plane's namespace. If empty, none is bound.
	ServerRole string
	// BMCCertificateFile has the BMC server's certificate, for each control plane's status. It may be empty, and need not exist.
	BMCCertificateFile string
}

// Reconciler rolls out VirtualizedControlPlanes.
type Reconciler struct {
	*managed.Env
	options     Options
	protection  *protection.Reconciler
	credentials *credentials.Reconciler
	room        *room.Broker
	failover    *failoverRounds
	certificate serverCertificate
	// caches maps a client.ObjectKey to its *planeCache.
	caches sync.Map
	// propagation maps the UID of a terminating control plane to the garbage collector's finalizer that it had.
	propagation sync.Map
}

// New returns the rollout, with the two reconcilers that it relies on.
func New(env *managed.Env, o Options) *Reconciler {
	return &Reconciler{
		Env: env, options: o,
		protection:  &protection.Reconciler{Env: env},
		credentials: &credentials.Reconciler{Env: env, ServerRole: o.ServerRole},
		room:        room.NewBroker(env),
		failover:    &failoverRounds{Env: env},
	}
}

const workers = 4

// AddTo registers all three reconcilers. They run on the leader only.
func (r *Reconciler) AddTo(mgr manager.Manager) error {
	b := r.WatchMembers(managed.NewController(mgr, "virtualizedcontrolplane", workers)).
		For(&v1alpha1.VirtualizedControlPlane{}, builder.WithPredicates(r.notePropagation())).
		Watches(&v1alpha1.HostMaintenance{}, r.EnqueueAll(), builder.WithPredicates(requestsChanged)).
		Watches(&kubevirtv1.KubeVirt{}, r.EnqueueAll(), builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&storagev1.StorageClass{}, r.EnqueueAll()).
		WatchesRawSource(&r.protection.Outcomes.Changed).
		WatchesRawSource(&r.credentials.Outcomes.Changed).
		WatchesRawSource(&r.room.Changed)
	return errors.Join(
		r.protection.AddTo(mgr),
		r.credentials.AddTo(mgr),
		mgr.Add(r.room),
		r.failover.addTo(mgr, b),
		r.watchCertificate(mgr, b),
		mgr.Add(manager.RunnableFunc(r.keepPriorityClass)),
		b.Complete(r),
	)
}

// Reconcile implements [reconcile.Reconciler]. An unchanged control plane costs no API calls, except to reread the Secrets in
// spec.userData.
func (r *Reconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	observed, err := r.Observe(ctx, request.NamespacedName)
	if err != nil {
		return reconcile.Result{}, err
	}
	if observed.Plane == nil || observed.Plane.DeletionTimestamp != nil {
		r.room.Ask(request.NamespacedName, nil)
	}
	if observed.Plane == nil {
		r.caches.Delete(request.NamespacedName)
		return reconcile.Result{}, nil
	}
	s, err := r.newScope(ctx, observed)
	if err != nil {
		return reconcile.Result{}, err
	}
	protected, isProtected := r.protection.Outcomes.Of(observed)
	switch {
	case !r.Namespaces.Contains(s.Namespace):
		s.reportOutOfScope()
	case s.Plane.DeletionTimestamp != nil:
		err = deletion{s}.finalize(ctx)
	case !isProtected || !protection.IsRecorded(s.Inventory):
		r.protection.Wake.Fire(s.Key()) // its outcome or its status starts the next reconcile
	default:
		err = s.rollOut(ctx, protected)
	}
	return s.Result(err)
}

// work holds the results of one reconcile's steps, from which the conditions are made.
type work struct {
	plan  plan
	sizes disks.Sizes
	// failure is the one that the status shows, or nil.
	failure error
	// isIncomplete is true while a result is outstanding, so that it is not known whether the spec has been carried out.
	isIncomplete bool
}

// rollOut takes at most one step, repairs what needs no step, and reports. The parts are independent: a VM that cannot be
// created must not keep a disk from growing, for example.
func (s *scope) rollOut(ctx context.Context, protected managed.Outcome) error {
	s.RequeueAt(s.Group.Until())
	var w work
	var planErr, stepErr, disksErr error

	userDataErr := userData{s}.check(ctx)
	w.plan, planErr = planner{s}.plan(ctx)
	w.plan.next, stepErr = machines{s}.applyStep(ctx, w.plan.next)
	vmsErr := machines{s}.reconcile(ctx)
	w.sizes, disksErr = s.provisioner().Reconcile(ctx)

	changesErr := errors.Join(stepErr, vmsErr, disksErr)
	err := errors.Join(s.invalid, changesErr, userDataErr, planErr)
	if managed.IsConflict(err) { // the status must not come from stale objects
		return err
	}
	logins, hasLogins := s.reconciler.credentials.Outcomes.Of(s.Scope)
	// The status shows only the first failure, so that its message matches its reason.
	w.failure = s.debounce(managed.FirstFailure(errors.Join(s.invalid, protected.Failure, changesErr, logins.Failure, userDataErr, planErr)))
	w.isIncomplete = (!hasLogins || w.plan.awaitsRoom) && w.failure == nil
	return errors.Join(err, s.updateStatus(ctx, w))
}
