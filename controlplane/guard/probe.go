package guard

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// The API server calls the guard before it looks for the pod, so probePod does not exist. probeReply is a token that
// the commands and guards of 0.6.0 exchange with these during an upgrade, so it must not change.
const (
	probePod   = "virt-launcher-guard-probe"
	probeReply = "the eviction guard is reachable"
)

// ErrUnreachable means that evictions bypass the guard.
var ErrUnreachable = errors.New("the API server does not reach the eviction guard, so only PDBs protect control planes; " +
	"check the ValidatingWebhookConfiguration " + objectName + ", the controller's pods and its NetworkPolicy")

// Probe requests a dry-run eviction that only the guard denies. It returns [ErrUnreachable] if the guard was not asked.
func Probe(ctx context.Context, c client.Client) error {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: probePod}}
	request := &policyv1.Eviction{ObjectMeta: pod.ObjectMeta, DeleteOptions: &metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}}}
	switch err := c.SubResource("eviction").Create(ctx, pod, request); {
	case err == nil || apierrors.IsNotFound(err):
		return ErrUnreachable
	case strings.Contains(err.Error(), probeReply):
		return nil
	default:
		return fmt.Errorf("failed to probe the eviction guard: %w", err)
	}
}

const probeInterval = 15 * time.Second

// AddProbeTo runs [Probe] periodically on every replica, and reports the result in the log and as a metric.
func AddProbeTo(mgr manager.Manager, o Options) error {
	p := &prober{client: mgr.GetClient(), logger: o.Logger, reachable: prometheus.NewGauge(prometheus.GaugeOpts{
		Name: "kubevirt_redfish_guard_reachable", Help: "1 if the last dry-run eviction reached the eviction guard, else 0.",
	})}
	return errors.Join(o.Metrics.Register(p.reachable), mgr.Add(p))
}

type prober struct {
	client    client.Client
	logger    *slog.Logger
	reachable prometheus.Gauge
	// failures counts consecutive ones. The first is expected while the controller starts.
	failures int
}

// NeedLeaderElection implements [manager.LeaderElectionRunnable].
func (*prober) NeedLeaderElection() bool { return false }

// Start implements [manager.Runnable].
func (p *prober) Start(ctx context.Context) error {
	wait.UntilWithContext(ctx, p.probe, probeInterval)
	return nil
}

func (p *prober) probe(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	if err := Probe(ctx, p.client); err != nil {
		p.reachable.Set(0)
		if p.failures++; p.failures == 2 {
			p.logger.Warn("eviction guard is not reachable", "err", err)
		}
		return
	}
	if p.failures >= 2 {
		p.logger.Info("eviction guard is reachable again")
	}
	p.failures = 0
	p.reachable.Set(1)
}
