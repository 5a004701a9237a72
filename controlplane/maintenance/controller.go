package maintenance

import (
	"context"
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
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Reconciler carries out HostMaintenances, with one worker. All exported fields are needed.
type Reconciler struct {
	// Client reads from a cache made with [hosting.CacheOptions]; Live asks the API server; Core is for evictions.
	Client client.Client
	Live   client.Reader
	Core   rest.Interface
	// Namespace is ours, where the Lease is.
	Namespace string
	Recorder  events.EventRecorder
	Logger    *slog.Logger
	Now       func() time.Time

	others     Others
	othersRead time.Time
	refusals   map[types.UID]refusal
	evicted    time.Time
}

// refusal is an eviction that is not asked for again so soon.
type refusal struct {
	why   string
	until time.Time
}

const (
	// leaseName is that of the Lease whose holder names the HostMaintenance that may have a host. It does not expire: a host
	// stays out however long the controller is away.
	leaseName = "kubevirt-redfish-maintenance"
	// lookEvery is for timeouts and for what is not watched: Leases, and pods that are not members'.
	lookEvery = 2 * time.Second
	// askAgainAfter is the pause after a refused eviction, as kubectl drain has it.
	askAgainAfter = 5 * time.Second
)

// AddTo has the leader of the manager run the reconciler.
func (r *Reconciler) AddTo(mgr manager.Manager) error {
	r.refusals = map[types.UID]refusal{}
	b := builder.ControllerManagedBy(mgr).For(&v1alpha1.HostMaintenance{}).WithEventFilter(hosting.NoHeartbeats)
	for _, kind := range hosting.Kinds() {
		b = b.Watches(kind, handler.EnqueueRequestsFromMapFunc(r.concerned))
	}
	return b.Complete(r)
}

// concerned are the maintenances that have begun a host, and the one whose cordon the object has.
func (r *Reconciler) concerned(ctx context.Context, o client.Object) (requests []reconcile.Request) {
	var all v1alpha1.HostMaintenanceList
	_ = r.Client.List(ctx, &all, client.UnsafeDisableDeepCopy) // a cache fails only as it ends
	for _, m := range all.Items {
		h := Current(&m)
		if m.Status.Phase == v1alpha1.MaintenanceRunning && (h == nil || h.Step != v1alpha1.HostQueued) || o.GetAnnotations()[markers.CordonedBy] == m.Name {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKey{Name: m.Name}})
		}
	}
	return requests
}

// Reconcile is part of [reconcile.Reconciler]. A failure is tried again at a steady pace: a member may be waiting.
func (r *Reconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	again, err := r.step(ctx, request.Name)
	if apierrors.IsConflict(err) {
		again = 10 * time.Millisecond
	} else if err != nil {
		r.Logger.Warn("a step of a maintenance has failed", "maintenance", request.Name, "err", err)
		again = lookEvery
	}
	return reconcile.Result{RequeueAfter: again}, nil
}

// step makes at most one write, and says how soon to look again; 0 for on an event alone.
func (r *Reconciler) step(ctx context.Context, name string) (time.Duration, error) {
	s := &state{HostMaintenance: &v1alpha1.HostMaintenance{}}
	if err := r.Live.Get(ctx, client.ObjectKey{Name: name}, s.HostMaintenance); err != nil {
		return 0, client.IgnoreNotFound(err)
	}
	if !slices.Contains(s.Finalizers, markers.Finalizer) {
		if s.DeletionTimestamp != nil {
			return 0, nil
		}
		return 0, hosting.SetFinalizer(ctx, r.Client, s.HostMaintenance, true)
	}
	var lease *coordinationv1.Lease
	var reading errgroup.Group
	reading.Go(func() (err error) { lease, err = r.readTurn(ctx, s); return err })
	reading.Go(func() error { return r.observe(ctx, s) })
	if err := reading.Wait(); err != nil {
		return 0, err
	}
	d := s.decide()
	err := r.act(ctx, s, d, lease)
	if err != nil && d.verb != "" && d.verb != record && !apierrors.IsConflict(err) {
		_ = r.report(ctx, s, decision{reason: string(d.verb) + " fails: " + err.Error()}) // the log has it in any case
	}
	// Most pods end soon after their eviction: the pause grows with the time since.
	return min(s.pause(d), 20*time.Millisecond+s.now.Sub(r.evicted).Abs()/2), err
}

func (s *state) pause(d decision) time.Duration {
	if d.verb != "" {
		return time.Nanosecond
	}
	if s.Status.Phase.Ended() && s.turn != s.Name {
		return 0
	}
	pause := lookEvery
	shorten := func(until time.Time) {
		if until.After(s.now) {
			pause = min(pause, until.Sub(s.now))
		}
	}
	shorten(d.until)
	for _, g := range s.Groups {
		shorten(g.Until())
	}
	return pause
}

// readTurn takes a Lease whose holder is gone for free.
func (r *Reconciler) readTurn(ctx context.Context, s *state) (*coordinationv1.Lease, error) {
	lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{
		Namespace: r.Namespace, Name: leaseName, Labels: map[string]string{markers.ManagedBy: markers.Product},
	}}
	err := r.Live.Get(ctx, client.ObjectKeyFromObject(lease), lease)
	s.turn = ptr.Deref(lease.Spec.HolderIdentity, "")
	if s.turn != "" && s.turn != s.Name {
		if err = r.Live.Get(ctx, client.ObjectKey{Name: s.turn}, &v1alpha1.HostMaintenance{}); apierrors.IsNotFound(err) {
			s.turn = ""
		}
	}
	return lease, client.IgnoreNotFound(err)
}

// observe takes control planes from the cache, and asks the API server for what the last step may have changed.
func (r *Reconciler) observe(ctx context.Context, s *state) (err error) {
	s.now = r.Now()
	if s.now.Sub(r.othersRead) >= lookEvery {
		if r.others, err = ReadOthers(ctx, r.Live, s.now); err != nil {
			return err
		}
		r.othersRead = s.now
	}
	s.Others, s.refused = r.others, map[types.UID]string{}
	maps.DeleteFunc(r.refusals, func(_ types.UID, last refusal) bool { return s.past(last.until) })
	for pod, last := range r.refusals {
		s.refused[pod] = last.why
	}
	if s.Groups, s.Hosts, err = hosting.Groups(ctx, r.Client, s.now); err != nil {
		return err
	}
	host := Current(s.HostMaintenance)
	if host == nil || host.Step == v1alpha1.HostQueued {
		return nil
	}
	s.Hosts[host.Name] = &corev1.Node{}
	if err := r.Live.Get(ctx, client.ObjectKey{Name: host.Name}, s.Hosts[host.Name]); err != nil {
		delete(s.Hosts, host.Name)
		return client.IgnoreNotFound(err)
	}
	var pods corev1.PodList
	if host.Step == v1alpha1.HostDraining {
		err = r.Live.List(ctx, &pods, client.MatchingFields{"spec.nodeName": host.Name})
	}
	s.pods = pods.Items
	return err
}
