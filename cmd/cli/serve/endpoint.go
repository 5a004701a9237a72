package serve

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/pprof"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/ui"
)

const (
	// drainTimeout bounds the wait for running requests. It exceeds the service's request deadline.
	drainTimeout = 15 * time.Second
	// Limits for slow clients. writeTimeout must exceed the service's request deadline.
	headerTimeout = 10 * time.Second
	readTimeout   = 30 * time.Second
	writeTimeout  = time.Minute
	// idleTimeout exceeds the usual one-minute poll interval, to avoid new handshakes.
	idleTimeout    = 2 * time.Minute
	maxHeaderBytes = 32 << 10
)

// endpoint is one listener with its HTTP server.
type endpoint struct {
	listener net.Listener
	server   *http.Server
}

type endpoints struct {
	redfish, metrics *endpoint
	pprof            []*endpoint // zero or one
	lifecycle        *lifecycle
}

func (eps *endpoints) all() []*endpoint {
	return append([]*endpoint{eps.redfish, eps.metrics}, eps.pprof...)
}

// openEndpoints opens the listeners without serving on them.
func (s *server) openEndpoints(ctx context.Context, h *hostingCluster, running *sync.WaitGroup) (*endpoints, error) {
	certificates, err := s.startCertificates(ctx, h, running)
	if err != nil {
		return nil, err
	}
	listener, err := listen(ctx, s.config.Server.Listen(), redfishSetting)
	if err != nil {
		return nil, err
	}
	port := listener.Addr().(*net.TCPAddr).Port
	service := s.newService(h, port, certificates)
	s.service = service
	eps := &endpoints{lifecycle: s.newLifecycle(h)}
	handler := eps.lifecycle.closeWhenStopping(withForwardedFor(ui.Handler(service), s.config.Server.Proxies()))
	eps.redfish = &endpoint{redfish.CoalescingListener{TCPListener: listener.(*net.TCPListener)}, newHTTPServer(handler, s.logger)}
	eps.redfish.server.ConnContext = func(ctx context.Context, conn net.Conn) context.Context {
		return redfish.WithCoalescing(auth.WithConnectionLogin(ctx), conn)
	}
	eps.redfish.server.RegisterOnShutdown(service.EndStreams)
	running.Go(func() { service.Run(ctx) })
	if certificates != nil {
		eps.redfish.server.TLSConfig = certificates.TLSConfig()
		s.config.Server.TLS.Policy().Apply(eps.redfish.server.TLSConfig)
	}
	if listener, err = listen(ctx, s.config.Metrics.Listen, metricsSetting); err != nil {
		return nil, errors.Join(err, eps.redfish.listener.Close())
	}
	eps.metrics = &endpoint{listener, newHTTPServer(s.metricsHandler(eps.lifecycle), s.logger)}
	if s.config.Metrics.Pprof == "" {
		return eps, nil
	}
	if listener, err = listen(ctx, s.config.Metrics.Pprof, "metrics.pprof"); err != nil {
		return nil, errors.Join(err, eps.redfish.listener.Close(), eps.metrics.listener.Close())
	}
	eps.pprof = []*endpoint{{listener, newHTTPServer(pprofHandler(), s.logger)}}
	return eps, nil
}

func pprofHandler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("/debug/pprof/", pprof.Index)
	mux.HandleFunc("/debug/pprof/profile", pprof.Profile)
	mux.HandleFunc("/debug/pprof/trace", pprof.Trace)
	return mux
}

const (
	redfishSetting = "--listen, or server.host and server.port"
	metricsSetting = "--metrics-listen, or metrics.listen"
)

// listen opens a listener. Its error names the setting to change.
func listen(ctx context.Context, address, setting string) (net.Listener, error) {
	var config net.ListenConfig
	listener, err := config.Listen(ctx, "tcp", address)
	if err != nil {
		return nil, fmt.Errorf("failed to listen on %s (%s): %w", address, setting, err)
	}
	return listener, nil
}

func newHTTPServer(handler http.Handler, logger *slog.Logger) *http.Server {
	return &http.Server{
		Handler: handler, ReadHeaderTimeout: headerTimeout, ReadTimeout: readTimeout, WriteTimeout: writeTimeout,
		IdleTimeout: idleTimeout, MaxHeaderBytes: maxHeaderBytes, ErrorLog: slog.NewLogLogger(logger.Handler(), slog.LevelDebug),
		// HTTP/2 connections outlive request timeouts, so close them when writes stall.
		HTTP2: &http.HTTP2Config{WriteByteTimeout: writeTimeout},
		// Pass OPTIONS * to the handler like any other request.
		DisableGeneralOptionsHandler: true,
	}
}

// metricsHandler also serves the health probes.
func (s *server) metricsHandler(l *lifecycle) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("GET /metrics", promhttp.HandlerFor(s.registry, promhttp.HandlerOpts{}))
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write([]byte("ok\n")) })
	mux.HandleFunc("GET /readyz", l.serveReadiness)
	return mux
}

func (e *endpoint) address() string { return e.listener.Addr().String() }

// run serves until shutdown.
func (e *endpoint) run() error {
	serve := e.server.Serve
	if e.server.TLSConfig != nil {
		serve = func(l net.Listener) error { return e.server.ServeTLS(l, "", "") }
	}
	if err := serve(e.listener); !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("failed to serve on %s: %w", e.address(), err)
	}
	return nil
}

// serve runs until ctx is done, a restart is requested or a listener fails, then drains in-flight requests.
func (eps *endpoints) serve(ctx context.Context, restart <-chan struct{}, logger *slog.Logger) (restarting bool, err error) {
	interrupted, stopNotifying := eps.lifecycle.notifyInterrupt(ctx)
	defer stopNotifying()
	starting, endDelay := context.WithCancel(ctx)
	failed := make(chan error, len(eps.all()))
	var running sync.WaitGroup
	for _, e := range eps.all() {
		running.Go(func() {
			if e == eps.redfish {
				eps.lifecycle.delayStart(starting)
			}
			failed <- e.run()
		})
	}
	select {
	case <-ctx.Done():
		eps.lifecycle.delayStop(interrupted, logger)
		logger.Info("shutting down; draining requests")
	case <-restart:
		restarting = true
		logger.Info("restart requested; draining requests")
	case err = <-failed:
	}
	endDelay()
	drain, cancel := context.WithTimeout(context.WithoutCancel(ctx), drainTimeout)
	defer cancel()
	for _, e := range eps.all() {
		err = errors.Join(err, e.shutdown(drain, logger))
	}
	running.Wait()
	return restarting, err
}

// closeListeners releases the ports of endpoints that have not served.
func (eps *endpoints) closeListeners() {
	for _, e := range eps.all() {
		_ = e.listener.Close()
	}
}

// shutdown drains requests until ctx expires, then closes their connections. A stalled client is not an error.
func (e *endpoint) shutdown(ctx context.Context, logger *slog.Logger) error {
	err := e.server.Shutdown(ctx)
	if errors.Is(err, context.DeadlineExceeded) {
		logger.Warn("drain timed out; closing connections", "address", e.address())
		err = e.server.Close()
	}
	return err
}
