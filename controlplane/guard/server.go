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
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/permission"
)

// Options configures the guard. All fields but TLS and Namespaces are required.
type Options struct {
	// Namespace holds the serving certificate's Secret.
	Namespace string
	// Listen is host:port.
	Listen string
	// TLS restricts versions and cipher suites. The guard adds its certificate to a copy.
	TLS     *tls.Config
	Now     func() time.Time
	Logger  *slog.Logger
	Metrics prometheus.Registerer
	// Namespaces, if set, are those that the controller is limited to. It decides which permissions are checked.
	Namespaces hosting.Namespaces
}

// AddTo serves the guard on every replica once the cache has synced. It becomes ready when its certificate is in the
// caBundle.
func AddTo(ctx context.Context, mgr manager.Manager, o Options) error {
	for _, kind := range hosting.Kinds() {
		if _, err := mgr.GetCache().GetInformer(ctx, kind); err != nil {
			return fmt.Errorf("failed to watch %T: %w", kind, err)
		}
	}
	s := &server{
		Options:     o,
		guard:       guardFor(mgr, o),
		certificate: &certificate{reader: mgr.GetAPIReader(), client: mgr.GetClient(), namespace: o.Namespace, now: o.Now},
		permissions: &permission.Checker{
			Client: mgr.GetClient(), Live: mgr.GetAPIReader(), Namespace: o.Namespace, Namespaces: o.Namespaces.Names(), Logger: o.Logger,
		},
	}
	s.handler = &deletionGuard{cache: mgr.GetCache(), live: mgr.GetAPIReader(), logger: o.Logger, failures: s.guard.failures, next: s.guard}
	for _, outcome := range []string{"allowed", "refused", "overridden"} {
		s.guard.evictions.WithLabelValues(outcome) // start at 0, so that the first eviction is an increase
	}
	return errors.Join(
		o.Metrics.Register(s.guard.evictions), o.Metrics.Register(s.guard.failures), o.Metrics.Register(missingPermissionsMetric(s.permissions)),
		mgr.Add(s), mgr.AddMetricsServerExtraHandler("/readyz", http.HandlerFunc(s.serveReadiness)),
	)
}

// server replaces the manager's webhook server, which would serve before the cache has synced.
type server struct {
	Options
	guard       *guard
	certificate *certificate
	permissions *permission.Checker
	handler     admission.Handler
}

// requestTimeout is the API server's maximum webhook timeout.
const requestTimeout = 30 * time.Second

// maxReviewBytes limits unauthenticated input. It fits a CRD with its last-applied-configuration annotation.
const maxReviewBytes = 512 << 10

// NeedLeaderElection implements [manager.LeaderElectionRunnable].
func (*server) NeedLeaderElection() bool { return false }

// Start implements [manager.Runnable].
func (s *server) Start(ctx context.Context) error {
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", s.Listen)
	if err != nil {
		return fmt.Errorf("failed to start eviction guard: %w", err)
	}
	var wg sync.WaitGroup
	defer wg.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	wg.Go(func() { s.certificate.run(ctx, s.Logger) })
	wg.Go(func() { s.watchPermissions(ctx) })
	wg.Go(func() { s.guard.deletePods(ctx) })
	serving := manager.Server{
		Name: "guard", ShutdownTimeout: new(5 * time.Second),
		Listener: tls.NewListener(listener, s.tlsConfig()),
		Server: &http.Server{
			Handler: http.MaxBytesHandler(&admission.Webhook{Handler: s.handler}, maxReviewBytes), MaxHeaderBytes: 16 << 10,
			ReadTimeout: requestTimeout, WriteTimeout: requestTimeout,
			IdleTimeout: 5 * time.Minute, // let the API server close first: a lost request allows the eviction
			ErrorLog:    slog.NewLogLogger(s.Logger.Handler(), slog.LevelDebug),
		},
	}
	return serving.Start(ctx)
}

func (s *server) tlsConfig() *tls.Config {
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if s.TLS != nil {
		config = s.TLS.Clone()
	}
	config.GetCertificate = s.certificate.current
	return config
}
