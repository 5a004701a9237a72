package guard

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/eviction"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

type guard struct {
	gate      eviction.Gate
	logger    *slog.Logger
	recorder  events.EventRecorder
	evictions *prometheus.CounterVec
	failures  prometheus.Counter
	// admitting holds a token during an admission, so that one replica's requests do not conflict on the Lease.
	admitting chan struct{}
	// dryRunning does the same for dry runs. They store nothing, so several can run at once, and no eviction waits for them.
	dryRunning chan struct{}
	deletions  podDeletions
}

// maxDryRuns leaves most of the client's rate limit to evictions, while check-drain tries every member on a node.
const maxDryRuns = 8

func guardFor(mgr manager.Manager, o Options) *guard {
	return newGuard(mgr.GetClient(), mgr.GetAPIReader(), mgr.GetEventRecorder(markers.Prefix+markers.Controller), o)
}

func newGuard(cached client.Client, live client.Reader, recorder events.EventRecorder, o Options) *guard {
	return &guard{
		gate:   eviction.Gate{Client: cached, Live: live, Namespace: o.Namespace, Now: o.Now},
		logger: o.Logger, recorder: recorder,
		admitting: make(chan struct{}, 1), dryRunning: make(chan struct{}, maxDryRuns),
		deletions: podDeletions{admitted: make(chan eviction.Decision)},
		evictions: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "kubevirt_redfish_guard_evictions_total", Help: "Evictions of running members, by the guard's decision.",
		}, []string{"outcome"}),
		failures: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "kubevirt_redfish_guard_failures_total", Help: "Evictions and deletions that the guard failed to evaluate or carry out.",
		}),
	}
}

// decisionTimeout is below the webhook's timeout, after which the API server would allow the request.
const decisionTimeout = 5 * time.Second

// Handle responds 429, which drains print and retry, if the member cannot be spared. A denied eviction usually makes no
// API call.
func (g *guard) Handle(ctx context.Context, request admission.Request) admission.Response {
	r := removalOf(request)
	if r.dryRun && r.pod.Name == probePod {
		return deny(probeReply)
	}
	d, err := g.decide(ctx, r)
	if err != nil {
		g.recordFailure(r, err)
		d.Problem = problem.New(problem.GuardFailed, "failed to evaluate the eviction", "see the log of the kubevirt-redfish controller")
		d.Blocker = d.Problem.String()
	}
	// The PDB would deny this eviction, so the member can leave only if its pod is deleted.
	needsDeletion := d.TakesMemberDown() && r.way == quorum.Eviction && d.Removal == quorum.Deletion
	if needsDeletion && !r.dryRun {
		if g.deletions.start(ctx, d) {
			g.record(ctx, d, request.UserInfo.Username)
		}
		return denyUntilDeleted(d)
	}
	if d.Member != nil && !r.dryRun {
		g.record(ctx, d, request.UserInfo.Username)
	}
	switch {
	case !d.Problem.Exists():
		return admission.Allowed("")
	case r.way == quorum.Deletion:
		return deny("during a drain, deleting a member's pod counts as an eviction, so it waits unless it is overridden: " + d.Blocker)
	default:
		return deny(d.Blocker)
	}
}

// decide returns the zero decision for a pod that belongs to no guarded member, and for a deletion outside a drain.
func (g *guard) decide(ctx context.Context, r removal) (eviction.Decision, error) {
	ctx, cancel := context.WithTimeout(ctx, decisionTimeout)
	defer cancel()
	pod, err := g.runningPod(ctx, r.pod)
	if pod == nil {
		return eviction.Decision{}, err
	}
	plane, err := hosting.PlaneOf(ctx, g.gate.Client, pod)
	if err != nil || plane.Name == "" {
		return eviction.Decision{}, err
	}
	request := eviction.Request{Plane: plane, Pod: pod, Removal: r.way}
	cached, err := g.gate.Check(ctx, request)
	if err != nil {
		return eviction.Decision{}, err
	}
	// An override must also get a member past the PDB of a control plane that is not guarded.
	hasOverride := cached.Member != nil && cached.Member.Override != nil
	if !cached.Group.Guarded && !hasOverride {
		return eviction.Decision{}, nil
	}
	if r.way == quorum.Deletion && !g.isDraining(ctx, pod.Spec.NodeName) {
		return eviction.Decision{}, nil
	}
	// A drain retries an eviction, so the cache is enough to deny one. A deletion is not retried, and may directly follow a
	// power-off that the cache lacks.
	if cached.Problem.Exists() && r.way == quorum.Eviction {
		return cached, nil
	}
	// This includes a member that the cache shows as not running, because it may have started since.
	d, err := g.admit(ctx, request, r.dryRun)
	if err != nil && g.isOverridden(ctx, cached.Group, pod) {
		// An administrator must be able to get a node back from a failing guard.
		g.recordFailure(r, err)
		return cached, nil
	}
	return d, err
}

// runningPod returns nil unless the pod has a controller, is on a node and has not begun to end.
func (g *guard) runningPod(ctx context.Context, key client.ObjectKey) (*corev1.Pod, error) {
	pod := &corev1.Pod{}
	err := g.gate.Client.Get(ctx, key, pod)
	// The cache lacks a pod that has lost KubeVirt's label, and may not show yet that a pod has been scheduled.
	if apierrors.IsNotFound(err) || err == nil && pod.Spec.NodeName == "" {
		err = g.gate.Live.Get(ctx, key, pod)
	}
	if err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	mayHaveGuest := metav1.GetControllerOfNoCopy(pod) != nil && pod.Spec.NodeName != ""
	isEnding := pod.DeletionTimestamp != nil || quorum.Finished(pod)
	if !mayHaveGuest || isEnding {
		return nil, nil
	}
	return pod, nil
}

// isOverridden reports whether the cache shows an override of the pod's node for the control plane. One for all nodes does
// not count: only a working guard can take its members one at a time.
func (g *guard) isOverridden(ctx context.Context, group *quorum.Group, pod *corev1.Pod) bool {
	return quorum.OverrideOf(g.cachedNode(ctx, pod.Spec.NodeName), g.gate.Now()).For(group) != nil
}

// cachedNode returns nil if the cache lacks the node.
func (g *guard) cachedNode(ctx context.Context, name string) *corev1.Node {
	node := &corev1.Node{}
	if err := g.gate.Client.Get(ctx, client.ObjectKey{Name: name}, node); err != nil {
		return nil
	}
	return node
}

// isDraining reports whether the node is being drained and ready. The pods of a lost node must stay deletable. It
// reads the node live, because a drain deletes pods directly after its cordon or taint, and falls back to the cache.
func (g *guard) isDraining(ctx context.Context, host string) bool {
	node := &corev1.Node{}
	if err := g.gate.Live.Get(ctx, client.ObjectKey{Name: host}, node); client.IgnoreNotFound(err) != nil {
		node = g.cachedNode(ctx, host)
	}
	hosts := quorum.Nodes{host: node}
	return hosts.Draining(host) && hosts.Ready(host)
}

func (g *guard) admit(ctx context.Context, request eviction.Request, dryRun bool) (eviction.Decision, error) {
	decide := g.gate.Admit
	tokens := g.admitting
	if dryRun {
		decide = g.gate.DryRun
		tokens = g.dryRunning
	}
	select {
	case tokens <- struct{}{}:
		defer func() { <-tokens }()
	case <-ctx.Done():
		return eviction.Decision{}, fmt.Errorf("too many concurrent evictions: %w", ctx.Err())
	}
	return decide(ctx, request)
}

// deny omits Retry-After: client-go would retry ten times silently before the drain printed the reason.
func deny(reason string) admission.Response {
	response := admission.Denied(reason)
	response.Result.Code, response.Result.Reason = http.StatusTooManyRequests, metav1.StatusReasonTooManyRequests
	return response
}

// denyUntilDeleted makes the drain try again, and then find the pod terminating or gone.
func denyUntilDeleted(d eviction.Decision) admission.Response {
	response := deny("member " + d.Member.Name + " of " + d.Group.Name + " may go, and the controller is deleting its pod " +
		"to get it past the PodDisruptionBudget; try again, and if it stays, see the Events in namespace " + d.Group.Namespace)
	response.Result.Details = &metav1.StatusDetails{Causes: []metav1.StatusCause{{Type: eviction.CausePodDeletionStarted}}}
	return response
}
