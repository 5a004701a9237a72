package redfish

import (
	"context"
	"log/slog"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
)

// Authenticator maps credentials to principals. Both methods may block. They return [auth.ErrUnauthenticated] for
// missing or wrong credentials, and [auth.ErrBusy] for too many from one address.
type Authenticator interface {
	Authenticate(r *http.Request) (auth.Principal, error)
	// LogIn creates a session with at most one API call.
	LogIn(r *http.Request, name, password string) (auth.Opened, error)
}

// Options configures a [Service].
type Options struct {
	Backend       Backend
	Authenticator Authenticator
	// Sessions and Accounts must be the Authenticator's. Required.
	Sessions *auth.Sessions
	Accounts *auth.Accounts
	// Certificates is the serving certificate; nil without TLS.
	Certificates *tlscert.Certificates
	// Logger receives the access and audit logs. Required.
	Logger *slog.Logger
	// Metrics is where the request metrics are registered. Required.
	Metrics prometheus.Registerer
	// UUID is ServiceRoot.UUID, stable across restarts and replicas.
	UUID string
	// Version is reported as Manager.FirmwareVersion.
	Version string
	// PlatformVersion returns KubeVirt's version, or "" until it is known. Required.
	PlatformVersion func() string
	// Restart begins a graceful restart for Manager.Reset and must not block. Required.
	Restart func()
	// Host is the address that managers report.
	Host Host
	// Subscriptions stores push subscriptions; default in memory.
	Subscriptions SubscriptionStore
	// Sender delivers events. Nil disables push subscriptions.
	Sender Sender
	// Lead runs the leader election for push delivery until ctx is done. By default this replica leads.
	Lead func(ctx context.Context, notify func(leading bool))
	// RetryInterval is the initial delivery backoff; default 10 s.
	RetryInterval time.Duration
	// Consoles configures console access. [Service.SetConsoles] replaces it.
	Consoles ConsoleOptions
	// Now is the clock; default time.Now.
	Now func() time.Time
	// NewRequestID generates IDs for requests without one; default 16 random hex digits.
	NewRequestID func() string
}

// Host is where the service listens, as managers show it.
type Host struct {
	Name      string
	Addresses []string // IPs, or CIDRs to report the subnet too
	Port      int
}

// Service is the Redfish service, an http.Handler for everything below /redfish.
type Service struct {
	Options
	router    *router
	responses *responseCache
	metrics   *metrics
	audits    *auditStore
	hub       *hub
	consoles  *consoleRegistry
	refusals  refusalLog
}

// New returns a Service.
func New(opts Options) *Service {
	if opts.Now == nil {
		opts.Now = time.Now
	}
	if opts.Subscriptions == nil {
		opts.Subscriptions = &MemorySubscriptions{}
	}
	if opts.Lead == nil {
		opts.Lead = leadAlone
	}
	if opts.RetryInterval <= 0 {
		opts.RetryInterval = 10 * time.Second
	}
	if opts.NewRequestID == nil {
		opts.NewRequestID = newRequestID
	}
	m := newMetrics(opts.Metrics)
	s := &Service{
		Options: opts, router: newRouter(routes()), responses: newResponseCache(), metrics: m, audits: newAuditStore(),
		hub: newHub(&opts, m.eventsDropped), consoles: newConsoleRegistry(&opts),
	}
	opts.Subscriptions.OnChange(s.hub.syncSubscriptions)
	return s
}

// EndStreams closes the event streams, which would block a graceful shutdown, and the consoles. It rejects new ones.
func (s *Service) EndStreams() {
	s.hub.close()
	s.consoles.close()
}

// ServeHTTP assigns a request ID, serves the request, recovers from panics and logs the result.
func (s *Service) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	req := &request{service: s, ResponseWriter: w, r: r, start: s.Now(), id: [1]string{s.requestID(r)}}
	header := w.Header()
	header["Odata-Version"] = headerODataVersion
	header["Cache-Control"] = headerNoStore
	header["X-Request-Id"] = req.id[:]
	s.metrics.running.Inc()
	defer req.logRequest()
	defer req.recoverPanic()
	if err := req.serve(); err != nil {
		req.sendError(err)
	}
}

// Constant header values, shared to avoid allocations.
var (
	headerODataVersion = []string{"4.0"}
	headerNoStore      = []string{"no-store"}
	headerJSON         = []string{"application/json"}
	headerXML          = []string{"application/xml"}
	headerVary         = []string{"Accept-Encoding"}
	headerSession      = []string{`X-Auth-Token realm="KubeVirt Redfish"`}
	headerBasic        = []string{`Basic realm="KubeVirt Redfish", charset="UTF-8"`}
)
