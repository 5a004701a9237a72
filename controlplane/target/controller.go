package target

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// maxHostingCalls keeps a burst of polls from filling the queue of the rate limiter that all controllers share.
const maxHostingCalls = 16

const minInterval = time.Second

// Options configures [AddTo]. All fields but Namespaces are required.
type Options struct {
	// Namespace holds [markers.TargetHealthLease].
	Namespace string
	// Namespaces limits the control planes whose targets are polled. The Lease publishes it.
	Namespaces hosting.Namespaces
	Now        func() time.Time
	Logger     *slog.Logger
}

// AddTo makes the leader poll each configured target at its interval. A poll reads the Secret once and writes
// each changed verdict. One Lease for all control planes shows which verdicts are current.
func AddTo(mgr manager.Manager, o Options) error {
	r := newReconciler(mgr.GetClient(), mgr.GetAPIReader(), o)
	return errors.Join(r.addTo(mgr), mgr.Add(&leaseWriter{reconciler: r, namespace: o.Namespace}))
}

type reconciler struct {
	client    client.Client
	live      client.Reader
	now       func() time.Time
	logger    *slog.Logger
	deadlines deadlines
	// sightings maps each control plane to those of its last poll. Storing them would cost a write for each poll.
	sightings sync.Map
	// certificates maps each control plane to its *certificateWatch, which only its own poll uses.
	certificates sync.Map
	namespaces   hosting.Namespaces
	// hostingCalls is held for a call to the hosting cluster, and never while a target cluster is queried.
	hostingCalls semaphore
}

func newReconciler(cached client.Client, live client.Reader, o Options) *reconciler {
	return &reconciler{
		client: cached, live: live, now: o.Now, logger: o.Logger, namespaces: o.Namespaces,
		deadlines: deadlines{all: map[client.ObjectKey]deadline{}, renewIfEmpty: o.Namespaces != ""}, hostingCalls: make(semaphore, maxHostingCalls),
	}
}

func (r *reconciler) addTo(mgr manager.Manager) error {
	secretChanged := predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return e.ObjectOld.GetAnnotations()[markers.TargetSecret] != e.ObjectNew.GetAnnotations()[markers.TargetSecret]
	}}
	polls := newScheduler(r, r.logger)
	if err := mgr.Add(polls); err != nil {
		return err
	}
	return builder.ControllerManagedBy(mgr).Named("target").
		For(&v1alpha1.VirtualizedControlPlane{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&kubevirtv1.VirtualMachine{}, hosting.EnqueueGroup, builder.WithPredicates(predicate.Or(secretChanged, predicate.LabelChangedPredicate{}))).
		Complete(polls)
}

// Reconcile implements [reconcile.Reconciler]. It polls one control plane, and only the scheduler calls it.
func (r *reconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	objects, err := hosting.Read(ctx, r.client, request.NamespacedName)
	if err != nil {
		return reconcile.Result{}, err
	}
	group := quorum.Observe(objects, r.now())
	if group.Target == nil {
		r.deadlines.forget(request.NamespacedName)
		r.sightings.Delete(request.NamespacedName)
		r.certificates.Delete(request.NamespacedName)
		return reconcile.Result{}, r.removeVerdicts(ctx, objects)
	}
	if !r.namespaces.Contains(request.Namespace) {
		r.deadlines.set(request.NamespacedName, time.Time{}) // its verdicts stay stale until a later leader has polled it
		return reconcile.Result{}, nil
	}
	p := r.poll(ctx, group)
	if ctx.Err() != nil {
		return reconcile.Result{}, ctx.Err()
	}
	if objects.Plane != nil {
		p.generation = objects.Plane.Generation
	}
	interval := max(minInterval, group.Target.Interval.Value())
	staleAt := p.time.Add(interval + maxPollDelay)
	for _, m := range group.Members {
		if err := r.storeVerdict(ctx, m, p); err != nil {
			r.logger.Warn("failed to store target health", "namespace", group.Namespace, "member", m.Name, "err", err)
			staleAt = time.Time{}
			r.deadlines.set(request.NamespacedName, staleAt) // at once: the next write may take as long to fail
		}
	}
	if group.First(p.keepsVerdict) == nil { // a kept verdict keeps its deadline too
		r.deadlines.set(request.NamespacedName, staleAt)
	}
	if due := p.liveness.due; !due.IsZero() {
		interval = min(interval, max(minInterval, due.Sub(r.now())))
	}
	return reconcile.Result{RequeueAfter: interval}, nil
}

// removeVerdicts leaves those that the controller may not remove. Without a target they are ignored.
func (r *reconciler) removeVerdicts(ctx context.Context, objects *quorum.Objects) (err error) {
	if !r.namespaces.Contains(objects.Namespace) {
		return nil
	}
	for i := range objects.VMs {
		err = errors.Join(err, r.annotate(ctx, &objects.VMs[i], ""))
	}
	return err
}

func (r *reconciler) poll(ctx context.Context, group *quorum.Group) *poll {
	p := &poll{machines: machinesOf(group), connectCommand: group.ConnectCommand()}
	plane := client.ObjectKey{Namespace: group.Namespace, Name: group.Name}
	start := r.now()
	var secret corev1.Secret
	if p.err = r.readSecret(ctx, group, &secret); p.err == nil {
		p.secretVersion = secret.ResourceVersion
		p.state, p.err = r.query(ctx, plane, &secret)
	}
	p.time = r.now()
	p.certificate = r.watchCertificate(group, p)
	// A failed poll forgets the sightings: a renewal at some time during an outage does not show that its writer is alive now.
	stored, _ := r.sightings.LoadAndDelete(plane)
	if p.err == nil {
		previous, _ := stored.(sightings)
		p.liveness = livenessCheck{previous: previous, current: sightings{}, start: start, end: p.time}
		p.results = p.state.judge(p.machines, group.JoinedQuorum(), p.liveness.observe)
		p.otherNodes = p.state.judgeOtherNodes(group.Name, countedMachinesOf(group), p.liveness.observe)
		r.sightings.Store(plane, p.liveness.current)
	}
	return p
}

func (r *reconciler) readSecret(ctx context.Context, group *quorum.Group, into *corev1.Secret) error {
	name := group.Target.SecretName
	if strings.Contains(name, "/") {
		return errors.New("the target kubeconfig Secret must be in the same namespace")
	}
	r.hostingCalls.acquire()
	defer r.hostingCalls.release()
	switch err := r.live.Get(ctx, client.ObjectKey{Namespace: group.Namespace, Name: name}, into); {
	case apierrors.IsNotFound(err):
		return &queryError{text: "target kubeconfig Secret " + name + " does not exist", remedy: "run", needsConnect: true, cause: errNoSecret}
	case err != nil:
		return &queryError{text: fmt.Sprintf("failed to read target kubeconfig Secret %s (%s)", name, apierrors.ReasonForError(err)), cause: err}
	default:
		return nil
	}
}

// storeVerdict writes a changed verdict. A failed write is retried by the next poll, without backoff.
func (r *reconciler) storeVerdict(ctx context.Context, m *quorum.Member, p *poll) error {
	next := p.verdictFor(m)
	if m.VM == nil || next == quorum.VerdictOf(m.VM) {
		return nil
	}
	err := r.annotate(ctx, m.VM, next.Encode())
	if err == nil {
		r.logger.Info("target health changed", "namespace", m.VM.Namespace, "member", m.Name, "problem", next.Problem.String(), "updating", next.Updating, "err", errors.Unwrap(p.err))
	}
	return err
}

// annotate stores an encoded verdict, or removes it if text is empty.
func (r *reconciler) annotate(ctx context.Context, vm *kubevirtv1.VirtualMachine, text string) error {
	r.hostingCalls.acquire()
	defer r.hostingCalls.release()
	return hosting.Annotate(ctx, r.client, vm, map[string]string{markers.TargetHealth: text})
}

func machinesOf(group *quorum.Group) []machine {
	all := make([]machine, len(group.Members))
	for i, m := range group.Members {
		all[i] = machineOf(m)
	}
	return all
}

func countedMachinesOf(group *quorum.Group) (counted []machine) {
	for _, m := range group.Members {
		if m.IsCounted() {
			counted = append(counted, machineOf(m))
		}
	}
	return counted
}

func machineOf(m *quorum.Member) machine { return machine{m.Name, m.FirmwareUUID()} }
