package sim

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"errors"
	"fmt"
	"log"
	"log/slog"
	mathrand "math/rand/v2"
	"net"
	"net/http"
	"strconv"
	"sync"
	"time"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"k8s.io/utils/clock"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/virt"
)

const readHeaderTimeout = 10 * time.Second

// Delays sets the duration of simulated operations.
type Delays = virt.Delays

// DefaultDelays returns delays that are short but make every state observable.
func DefaultDelays() Delays {
	return Delays{
		Schedule: 50 * time.Millisecond, Launch: 100 * time.Millisecond, Import: 300 * time.Millisecond, BackOff: 10 * time.Second, Hotplug: 50 * time.Millisecond,
		Boot: 300 * time.Millisecond, Agent: 200 * time.Millisecond, Shutdown: 500 * time.Millisecond,
	}
}

// Container and Program define what user-created pods run. See Options.Program.
type (
	Container = virt.Container
	Program   = virt.Program
)

// Options configures Start. The zero value serves an empty cluster on a free loopback port.
type Options struct {
	// Listen is the address to serve on; the default is 127.0.0.1:0.
	Listen string
	// Fleet holds the initial objects. See DefaultFleet, ParseFleet and Generate.
	Fleet Fleet
	// KubeVirt is the release to simulate: "1.9" (default), "1.10", "1.8" or "1.7". 1.10 fills in a missing serial number and
	// UUID at every write of a VM. In 1.8 the feature gates RebootPolicy and DeclarativeHotplugVolumes are off by default,
	// and a forced restart deletes the launcher pod. 1.7 also drops the rebootPolicy field silently, and keeps the
	// RestartRequired condition until the VM stops.
	KubeVirt string
	// CDI is the release to simulate: "1.66" (default), "1.65" or "1.64". 1.65 drops insecureSkipVerify from HTTP
	// sources, and 1.64 also drops checksum.
	CDI string
	// Gates overrides the release's default feature gates. Edit the KubeVirt object to change them at runtime.
	Gates map[string]bool
	// Harvester enables Harvester's webhooks. A VM that leaves Halted gets its previous run strategy from the
	// annotation harvesterhci.io/vmRunStrategy, or RerunOnFailure if that is missing. Clients cannot delete a PVC that a VM owns.
	Harvester bool
	// Program runs in-process as the first container of every user-created pod, whatever its image. If nil, such pods
	// stay Pending.
	Program Program
	// Delays default to DefaultDelays. A pointer to a zero value makes everything immediate.
	Delays *Delays
	// Clock drives the objects and their delays; the default is real time. Connections always use real time.
	Clock clock.WithTicker
	// Logger defaults to discarding all entries.
	Logger *slog.Logger
	// Token is the bearer token of DefaultUser; the default is generated.
	Token string
	// Users are additional API users with their own tokens and permissions.
	Users []User
	// Certificate is the serving certificate, and CA is the PEM bundle that clients trust. By default both are
	// generated for loopback.
	Certificate *tls.Certificate
	CA          []byte
}

// Server is a running simulated cluster.
type Server struct {
	api    *api
	ca     []byte
	url    string
	http   *http.Server
	cancel context.CancelFunc
	wg     sync.WaitGroup

	mu     sync.Mutex
	closed bool // no more requests may be added to wg
}

// Start serves a simulated cluster until ctx ends or Close is called.
func Start(ctx context.Context, o Options) (*Server, error) {
	if err := o.setDefaults(); err != nil {
		return nil, err
	}
	st := store.New(o.Clock)
	release, err := virt.ParseRelease(o.KubeVirt, o.CDI)
	if err != nil {
		return nil, err
	}
	if err := release.CheckGates(o.Gates); err != nil {
		return nil, err
	}
	v := virt.New(virt.Options{Store: st, Clock: o.Clock, Delays: *o.Delays, Log: o.Logger, Jitter: jitter, Release: release, Gates: o.Gates,
		Harvester: o.Harvester, Program: o.Program})
	releaseSchemas := schemas{release.MissingFields()}
	if err := o.Fleet.seed(v, releaseSchemas); err != nil {
		return nil, fmt.Errorf("failed to load fleet%s: %w", o.Fleet.file, err)
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", o.Listen)
	if err != nil {
		return nil, fmt.Errorf("failed to listen for the simulated API: %w", err)
	}
	if err := v.PublishUploadProxy(dialAddress(listener.Addr()), o.CA); err != nil {
		return nil, errors.Join(err, listener.Close())
	}
	ctx, cancel := context.WithCancel(ctx)
	s := &Server{
		api: &api{store: st, virt: v, schemas: releaseSchemas, faults: newFaults(st), wallClock: clock.RealClock{}, log: o.Logger,
			users: newUsers(append([]User{{Name: DefaultUser, Token: o.Token}}, o.Users...)...)},
		ca: o.CA, url: "https://" + dialAddress(listener.Addr()), cancel: cancel,
	}
	s.http = &http.Server{
		Handler: http.HandlerFunc(s.serve), ReadHeaderTimeout: readHeaderTimeout,
		BaseContext: func(net.Listener) context.Context { return ctx },
		TLSConfig:   &tls.Config{Certificates: []tls.Certificate{*o.Certificate}, MinVersion: tls.VersionTLS12},
		ErrorLog:    log.New(logWriter{o.Logger}, "", 0),
	}
	s.wg.Go(func() { v.Run(ctx) })
	s.wg.Go(func() {
		if err := s.http.ServeTLS(listener, "", ""); !errors.Is(err, http.ErrServerClosed) {
			o.Logger.Error("simulated API server failed", "err", err)
		}
	})
	context.AfterFunc(ctx, func() { _ = s.http.Close() }) // there is no caller to report the error to
	return s, nil
}

// dialAddress returns the listener's address, with a wildcard replaced by loopback.
func dialAddress(a net.Addr) string {
	if tcp, ok := a.(*net.TCPAddr); ok && tcp.IP.IsUnspecified() {
		return net.JoinHostPort("127.0.0.1", strconv.Itoa(tcp.Port))
	}
	return a.String()
}

func (o *Options) setDefaults() error {
	if o.Listen == "" {
		o.Listen = "127.0.0.1:0"
	}
	if o.Delays == nil {
		d := DefaultDelays()
		o.Delays = &d
	}
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Token == "" {
		o.Token = rand.Text()
	}
	if o.Certificate != nil {
		return nil
	}
	c, ca, err := newCertificate()
	o.Certificate, o.CA = &c, ca
	return err
}

func jitter(limit time.Duration) time.Duration { return mathrand.N(limit) } //nolint:gosec // jitter needs no secure randomness

// serve tracks in-flight requests so that Close can wait for them.
func (s *Server) serve(w http.ResponseWriter, r *http.Request) {
	if !s.trackRequest() {
		panic(http.ErrAbortHandler)
	}
	defer s.wg.Done()
	s.api.ServeHTTP(w, r)
}

func (s *Server) trackRequest() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.closed {
		s.wg.Add(1)
	}
	return !s.closed
}

// Close stops the cluster and waits for its goroutines.
func (s *Server) Close() {
	s.mu.Lock()
	s.closed = true
	s.mu.Unlock()
	s.cancel() // stops watches, injected delays and the HTTP server
	s.wg.Wait()
}

// URL returns the API server's URL.
func (s *Server) URL() string { return s.url }

// Faults returns the fault injector.
func (s *Server) Faults() *Faults { return s.api.faults }

// RESTConfig returns a client configuration for DefaultUser, without client-side rate limiting.
func (s *Server) RESTConfig() *rest.Config { return s.RESTConfigFor(DefaultUser) }

// SetUsers replaces all users except DefaultUser.
func (s *Server) SetUsers(others ...User) {
	all := append([]User{s.api.users.all()[0]}, others...)
	s.api.users.current.Store(&all)
}

// RESTConfigFor returns a client configuration for a user. An unknown user gets no token, so requests fail with 401.
func (s *Server) RESTConfigFor(user string) *rest.Config {
	c := &rest.Config{Host: s.url, TLSClientConfig: rest.TLSClientConfig{CAData: s.ca}, QPS: -1}
	for _, u := range s.api.users.all() {
		if u.Name == user {
			c.BearerToken = u.Token
		}
	}
	return c
}

// Kubeconfig returns a kubeconfig for DefaultUser.
func (s *Server) Kubeconfig() ([]byte, error) {
	const name = "simulator"
	c := clientcmdapi.NewConfig()
	c.Clusters[name] = &clientcmdapi.Cluster{Server: s.url, CertificateAuthorityData: s.ca}
	c.AuthInfos[name] = &clientcmdapi.AuthInfo{Token: s.RESTConfig().BearerToken}
	c.Contexts[name] = &clientcmdapi.Context{Cluster: name, AuthInfo: name, Namespace: "default"}
	c.CurrentContext = name
	b, err := clientcmd.Write(*c)
	if err != nil {
		return nil, fmt.Errorf("failed to write kubeconfig: %w", err)
	}
	return b, nil
}

type logWriter struct{ log *slog.Logger }

func (w logWriter) Write(b []byte) (int, error) {
	w.log.Debug("connection error", "err", string(b))
	return len(b), nil
}
