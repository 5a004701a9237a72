package serve

import (
	"context"
	"log/slog"
	"net/http"
	"os"
	"os/signal"
	"slices"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

const (
	// maxStartDelay is shorter than the three periods after which the legacy Deployment's liveness probe fails.
	maxStartDelay = 20 * time.Second
	// lameDuckPeriod, drainTimeout and the 3 s for queued Kubernetes Events fit the kubelet's 30 s grace period.
	lameDuckPeriod = 10 * time.Second
)

// lifecycle keeps a pod from losing requests while its Service adds or removes it.
type lifecycle struct {
	inPod bool
	// synced reports whether VMs, sessions, accounts, credentials and subscriptions have been loaded.
	synced   func() bool
	stopping atomic.Bool
}

func (s *server) newLifecycle(h *hostingCluster) *lifecycle {
	host, _ := s.Env("KUBERNETES_SERVICE_HOST")
	checks := slices.Concat(s.auth.synced, s.events.synced, []func() bool{s.backend.Ready})
	return &lifecycle{inPod: host != "" && !h.simulated(), synced: func() bool {
		return !slices.ContainsFunc(checks, func(synced func() bool) bool { return !synced() })
	}}
}

func (l *lifecycle) serveReadiness(w http.ResponseWriter, _ *http.Request) {
	switch {
	case l.stopping.Load():
		http.Error(w, "shutting down", http.StatusServiceUnavailable)
	case !l.synced():
		http.Error(w, "cache not synced yet", http.StatusServiceUnavailable)
	default:
		_, _ = w.Write([]byte("ok\n"))
	}
}

// delayStart waits in a pod until the cache has synced. The legacy Deployment's readiness probe reads the service root,
// which always responds with 200.
func (l *lifecycle) delayStart(ctx context.Context) {
	if l.inPod {
		_ = wait.PollUntilContextTimeout(ctx, 20*time.Millisecond, maxStartDelay, true, func(context.Context) (bool, error) {
			return l.synced(), nil
		}) // after the timeout, requests get 503
	}
}

// closeWhenStopping ends each connection with its next response once the shutdown has begun. Closing it while it is
// idle would race with the client's next request. For HTTP/2, net/http turns the header into a GOAWAY frame.
func (l *lifecycle) closeWhenStopping(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if l.stopping.Load() {
			w.Header().Set("Connection", "close")
		}
		next.ServeHTTP(w, r)
	})
}

// delayStop keeps a pod serving until its Service has removed it and clients have moved, unless interrupted is closed.
func (l *lifecycle) delayStop(interrupted <-chan struct{}, logger *slog.Logger) {
	l.stopping.Store(true)
	if !l.inPod {
		return
	}
	logger.Info("terminating; serving until clients have moved to other replicas", "seconds", lameDuckPeriod.Seconds())
	select {
	case <-time.After(lameDuckPeriod):
	case <-interrupted:
	}
}

// notifyInterrupt returns a channel that is closed on Ctrl-C in a pod. Unlike ctx, it ignores the kubelet's SIGTERM.
func (l *lifecycle) notifyInterrupt(ctx context.Context) (interrupted <-chan struct{}, stop func()) {
	if !l.inPod {
		return nil, func() {}
	}
	ctx, stop = signal.NotifyContext(context.WithoutCancel(ctx), os.Interrupt)
	return ctx.Done(), stop
}
