package maintenance

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/eviction"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// Reconciler reconciles HostMaintenances with a single worker. All exported fields are required.
type Reconciler struct {
	// Client reads from a cache built with [hosting.CacheOptions]. Live bypasses it. Core sends evictions.
	Client client.Client
	Live   client.Reader
	Core   rest.Interface
	// Namespace holds the Lease.
	Namespace string
	Recorder  events.EventRecorder
	Logger    *slog.Logger
	Now       func() time.Time

	view         view
	others       Others
	othersRead   time.Time
	backoffs     map[types.UID]backoff
	lastEviction time.Time
	notified     map[notice]time.Time
	barePods     map[string]barePodsRead
}

// backoff delays the next eviction request for a pod.
type backoff struct {
	reason string
	until  time.Time
}

const (
	// leaseName is the Lease that serializes HostMaintenances. It never expires, because a node stays out of service
	// however long the controller is down.
	leaseName = "kubevirt-redfish-maintenance"
	// pollInterval covers timeouts and unwatched objects: Leases and non-member pods.
	pollInterval = 2 * time.Second
	// evictionBackoff matches kubectl drain.
	evictionBackoff = 5 * time.Second
)

// AddTo registers the reconciler, and the loop that moves members for other drains. Both run on the leader only.
func (r *Reconciler) AddTo(mgr manager.Manager) error {
	r.backoffs = map[types.UID]backoff{}
	retries := workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](pollInterval/4, pollInterval) // a member may be down
	b := builder.ControllerManagedBy(mgr).WithOptions(controller.Options{RateLimiter: retries}).
		For(&v1alpha1.HostMaintenance{}).WithEventFilter(hosting.NoHeartbeats)
	for _, kind := range hosting.Kinds() {
		b = b.Watches(kind, handler.EnqueueRequestsFromMapFunc(r.affectedMaintenances))
	}
	return errors.Join(b.Complete(r), mgr.Add(&memberMover{Gate: r.gate(), core: r.Core, recorder: r.Recorder, logger: r.Logger}))
}

func (r *Reconciler) gate() eviction.Gate {
	return eviction.Gate{Client: r.Client, Live: r.Live, Namespace: r.Namespace, Now: r.Now}
}

// affectedMaintenances returns those that are working on a node, and the one that cordoned o.
func (r *Reconciler) affectedMaintenances(ctx context.Context, o client.Object) (requests []reconcile.Request) {
	var all v1alpha1.HostMaintenanceList
	_ = r.Client.List(ctx, &all, client.UnsafeDisableDeepCopy) // fails only at shutdown
	for _, m := range all.Items {
		h := Current(&m)
		if m.Status.Phase == v1alpha1.MaintenanceRunning && (h == nil || h.Step != v1alpha1.HostQueued) || o.GetAnnotations()[markers.CordonedBy] == m.Name {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKey{Name: m.Name}})
		}
	}
	return requests
}

// Reconcile implements [reconcile.Reconciler].
func (r *Reconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	delay, err := r.reconcileStep(ctx, request.Name)
	if apierrors.IsConflict(err) {
		delay = 10 * time.Millisecond
	} else if err != nil {
		return reconcile.Result{}, err
	}
	return reconcile.Result{RequeueAfter: delay}, nil
}

// reconcileStep makes at most one write and returns the requeue delay, or 0 to wait for an event.
func (r *Reconciler) reconcileStep(ctx context.Context, name string) (time.Duration, error) {
	s := &state{HostMaintenance: &v1alpha1.HostMaintenance{}}
	if err := r.Live.Get(ctx, client.ObjectKey{Name: name}, s.HostMaintenance); err != nil {
		return 0, client.IgnoreNotFound(err)
	}
	hasFinalizer := slices.Contains(s.Finalizers, markers.Finalizer)
	switch {
	case s.DeletionTimestamp != nil && !hasFinalizer:
		return 0, nil
	case isCopy(s.HostMaintenance):
	case s.Annotations[markers.MaintenanceUID] != string(s.UID): // before any node is touched, so that every backup has it
		return 0, hosting.Annotate(ctx, r.Client, s.HostMaintenance, map[string]string{markers.MaintenanceUID: string(s.UID)})
	case !hasFinalizer && !s.Status.Phase.Ended():
		return 0, hosting.SetFinalizer(ctx, r.Client, s.HostMaintenance, true)
	}
	return r.advance(ctx, s)
}

// advance takes the next step of a maintenance that has its finalizer, or needs none.
func (r *Reconciler) advance(ctx context.Context, s *state) (time.Duration, error) {
	isShared := r.view.serves(s.HostMaintenance, r.Now())
	d, lease, err := r.observeAndDecide(ctx, s, isShared)
	if err == nil && isShared && d.verb != "" {
		s = &state{HostMaintenance: s.HostMaintenance}
		d, lease, err = r.observeAndDecide(ctx, s, false)
	}
	if err != nil {
		return 0, err
	}
	if d.verb == "" {
		r.notifyBlockers(ctx, s)
	}
	err = r.applyDecision(ctx, s, d, lease)
	if err != nil && d.verb != "" && d.verb != record && !apierrors.IsConflict(err) {
		_ = r.updateStatus(ctx, s, decision{reason: string(d.verb) + " failed: " + err.Error()}) // err is returned
	}
	if s.leaseHolder != s.Name {
		return s.requeueDelay(d), err
	}
	// Most pods exit soon after eviction, so poll quickly at first.
	return min(s.requeueDelay(d), 20*time.Millisecond+s.now.Sub(r.lastEviction).Abs()/2), err
}

// observeAndDecide fills s. It reads a new view unless isShared.
func (r *Reconciler) observeAndDecide(ctx context.Context, s *state, isShared bool) (decision, *coordinationv1.Lease, error) {
	var lease *coordinationv1.Lease
	var reads errgroup.Group
	reads.Go(func() (err error) { lease, err = r.readLease(ctx, s); return err })
	reads.Go(func() error { return r.observe(ctx, s, isShared) })
	if err := reads.Wait(); err != nil {
		return decision{}, nil, err
	}
	if err := r.observeBarePods(ctx, s); err != nil {
		return decision{}, nil, err
	}
	return cmp.Or(s.decideRemediation(), s.decide()), lease, nil
}

func (s *state) requeueDelay(d decision) time.Duration {
	if d.verb != "" {
		return time.Nanosecond
	}
	if s.Status.Phase.Ended() && s.leaseHolder != s.Name {
		return 0
	}
	delay := pollInterval
	shorten := func(until time.Time) {
		if until.After(s.now) {
			delay = min(delay, until.Sub(s.now))
		}
	}
	shorten(d.until)
	for _, g := range s.Groups {
		shorten(g.Until())
	}
	return delay
}

// readLease treats the Lease as free if its holder no longer exists.
func (r *Reconciler) readLease(ctx context.Context, s *state) (*coordinationv1.Lease, error) {
	lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{
		Namespace: r.Namespace, Name: leaseName, Labels: map[string]string{markers.ManagedBy: markers.Product},
	}}
	err := r.Live.Get(ctx, client.ObjectKeyFromObject(lease), lease)
	s.leaseHolder = ptr.Deref(lease.Spec.HolderIdentity, "")
	if s.leaseHolder != "" && s.leaseHolder != s.Name {
		if err = r.Live.Get(ctx, client.ObjectKey{Name: s.leaseHolder}, &v1alpha1.HostMaintenance{}); apierrors.IsNotFound(err) {
			s.leaseHolder = ""
		}
	}
	return lease, client.IgnoreNotFound(err)
}

// observe reads control planes from the cache, and whatever the last step may have changed live.
func (r *Reconciler) observe(ctx context.Context, s *state, isShared bool) (err error) {
	s.now = r.Now()
	if s.now.Sub(r.othersRead) >= pollInterval {
		if r.others, err = ReadOthers(ctx, r.Live, s.now); err != nil {
			return err
		}
		r.othersRead = s.now
	}
	s.Others, s.blocked = r.others, map[types.UID]string{}
	maps.DeleteFunc(r.backoffs, func(_ types.UID, last backoff) bool { return s.isPast(last.until) })
	for pod, last := range r.backoffs {
		s.blocked[pod] = last.reason
	}
	if !isShared {
		if err := r.readView(ctx, s.now); err != nil {
			return err
		}
	}
	r.view.seenBy.Insert(s.UID)
	s.Groups, s.Nodes = r.view.groups, r.view.nodes
	return r.observeHost(ctx, s)
}

// observeHost reads the current node and its pods live. The view gets that node too.
func (r *Reconciler) observeHost(ctx context.Context, s *state) (err error) {
	host := Current(s.HostMaintenance)
	if host == nil || host.Step == v1alpha1.HostQueued {
		return nil
	}
	node := &corev1.Node{}
	if err := r.Live.Get(ctx, client.ObjectKey{Name: host.Name}, node); apierrors.IsNotFound(err) {
		delete(s.Nodes, host.Name)
		return nil
	} else if err != nil {
		return err
	}
	s.Nodes[host.Name] = node
	if host.Step != v1alpha1.HostDraining {
		return nil
	}
	if s.pods, err = listPodsOn(ctx, r.Live, host.Name); err != nil {
		return err
	}
	s.bareVMIs, err = readBareVMIs(ctx, r.Client)
	return err
}
