package guard

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

// Options of the guard. All are needed.
type Options struct {
	// Namespace is ours, where the serving certificate is kept.
	Namespace string
	// Listen is host:port.
	Listen  string
	Now     func() time.Time
	Logger  *slog.Logger
	Metrics prometheus.Registerer
}

// AddTo has every replica of the manager serve the guard once its cache is filled. It is ready when the API server trusts
// its certificate.
func AddTo(ctx context.Context, mgr manager.Manager, o Options) error {
	for _, kind := range hosting.Kinds() {
		if _, err := mgr.GetCache().GetInformer(ctx, kind); err != nil {
			return fmt.Errorf("watch %T: %w", kind, err)
		}
	}
	s := &server{
		Options:     o,
		guard:       newGuard(mgr.GetCache(), o),
		certificate: &certificate{reader: mgr.GetAPIReader(), client: mgr.GetClient(), namespace: o.Namespace, now: o.Now},
	}
	ready := func(*http.Request) error { _, err := s.certificate.current(nil); return err }
	return errors.Join(o.Metrics.Register(s.guard.answers), mgr.Add(s), mgr.AddMetricsServerExtraHandler("/readyz", check(ready)))
}

func newGuard(cache client.Reader, o Options) *guard {
	return &guard{
		cache: cache, now: o.Now, logger: o.Logger, admitted: map[client.ObjectKey]admitted{},
		answers: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "kubevirt_redfish_guard_evictions_total", Help: "Evictions of running members that the guard has allowed or refused.",
		}, []string{"outcome"}),
	}
}

// check answers 503 with what is wrong.
type check func(*http.Request) error

func (c check) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if err := c(r); err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
	}
}

// server is not the manager's own one for webhooks, which answers before the cache is filled.
type server struct {
	Options
	guard       *guard
	certificate *certificate
}

// requestTimeout is the longest that an API server waits for a webhook.
const requestTimeout = 30 * time.Second

// longestReview is ample for an Eviction by a user of many groups. Anybody can send one.
const longestReview = 64 << 10

// NeedLeaderElection is part of [manager.LeaderElectionRunnable].
func (*server) NeedLeaderElection() bool { return false }

// Start is part of [manager.Runnable].
func (s *server) Start(ctx context.Context) error {
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", s.Listen)
	if err != nil {
		return fmt.Errorf("the eviction guard: %w", err)
	}
	var keeping sync.WaitGroup
	defer keeping.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	keeping.Go(func() { s.certificate.run(ctx, s.Logger) })
	serving := manager.Server{
		Name: "guard", ShutdownTimeout: new(5 * time.Second),
		Listener: tls.NewListener(listener, &tls.Config{MinVersion: tls.VersionTLS12, GetCertificate: s.certificate.current}),
		Server: &http.Server{
			Handler: http.MaxBytesHandler(&admission.Webhook{Handler: s.guard}, longestReview), MaxHeaderBytes: 16 << 10,
			ReadTimeout: requestTimeout, WriteTimeout: requestTimeout,
			IdleTimeout: 5 * time.Minute, // the API server hangs up sooner: a request that is lost is an eviction that is allowed
			ErrorLog:    slog.NewLogLogger(s.Logger.Handler(), slog.LevelDebug),
		},
	}
	return serving.Start(ctx)
}
