package kubevirt

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Options configures a [Backend].
type Options struct {
	// Config reaches the API server. Its rate limit is replaced unless it is set.
	Config *rest.Config
	// Exposure is what is served; it can be replaced later.
	Exposure *auth.Exposure
	// Convention of canonical ids; default [Enhanced].
	Convention Convention
	// Media is how images are imported; it can be replaced later.
	Media MediaOptions
	// Credentials, if set, are kept for the machines of this backend. They must run for it to become ready.
	Credentials *Credentials
	// Identities, if set, are asked what callers may do to the machines of this backend.
	Identities *Identities
	Logger     *slog.Logger
	Metrics    prometheus.Registerer
	// OnReady, if set, is called once, when the state of all machines has been read for the first time.
	OnReady func()
	// TakeOverAfter is how long the marks of the earlier product on a VM must not have changed before they are taken
	// over without a request for the machine, since that product may still be there; default one minute.
	TakeOverAfter time.Duration
	// ShowTimeout is how long an answer waits for reads to show its effect; default 2 s.
	ShowTimeout time.Duration
	// LookTimeout bounds the look at a source within a request; default 800 ms, so that it is answered within a second.
	LookTimeout time.Duration
	// Now is the clock; default time.Now.
	Now func() time.Time
	// NewID makes the random part of task ids, lower-case hexadecimal; default from crypto/rand.
	NewID func() string
}

// Backend answers for the machines of a cluster. It implements [redfish.Backend].
type Backend struct {
	Options
	store     *store
	events    *eventLog
	cache     *cache
	exposed   exposed
	listings  listings
	takedowns takedowns
	actor     *actor
	worker    *worker
	rights    *knownRights
	known     knownAbilities
	patience  *patience
	metrics   *metrics
	media     atomic.Pointer[mediaSettings]
	version   atomic.Pointer[string] // of KubeVirt; nil until known
}

// Rate limit of calls to the API server, per second: client-go's default of 5 would throttle a server.
const (
	callsPerSecond = 100
	callsBurst     = 200
)

// New makes a backend. Nothing is read before Run.
func New(opts Options) (*Backend, error) {
	if opts.Now == nil {
		opts.Now = time.Now
	}
	if opts.TakeOverAfter == 0 {
		opts.TakeOverAfter = time.Minute
	}
	if opts.ShowTimeout == 0 {
		opts.ShowTimeout = 2 * time.Second
	}
	if opts.LookTimeout == 0 {
		opts.LookTimeout = 800 * time.Millisecond
	}
	if opts.NewID == nil {
		opts.NewID = newID
	}
	if opts.Convention == "" {
		opts.Convention = Enhanced
	}
	config := rest.CopyConfig(opts.Config)
	if config.QPS == 0 {
		config.QPS, config.Burst = callsPerSecond, callsBurst
	}
	config.DisableCompression = true // costs more CPU than it saves inside a cluster
	b := &Backend{Options: opts, store: newStore(opts.Exposure), events: newEventLog(), metrics: newMetrics(opts.Metrics)}
	now := func() time.Time { return b.Now() }
	b.patience, b.rights = newPatience(now, opts.Logger), newKnownRights(opts.Logger, opts.Metrics, now)
	b.exposed.configured = opts.Exposure
	b.SetMedia(opts.Media)
	config.Wrap(b.metrics.countCalls)
	var err error
	if b.actor, err = newActor(config, b.store); err != nil {
		return nil, err
	}
	b.cache, b.worker = newCache(b), newWorker(b)
	b.store.changed, b.known.worse = b.worker.noticed, b.worker.reviewAll
	if opts.Credentials != nil {
		opts.Credentials.follow(b)
	}
	b.store.now = now
	if opts.Identities != nil {
		opts.Identities.store, opts.Identities.rights = b.store, b.rights
	}
	return b, nil
}

func newActor(config *rest.Config, s *store) (*actor, error) {
	client, err := rest.HTTPClientFor(config)
	if err != nil {
		return nil, fmt.Errorf("connecting to the cluster: %w", err)
	}
	a := &actor{store: s}
	if a.virt, err = kubevirtclient.NewForConfigAndClient(config, client); err != nil {
		return nil, fmt.Errorf("client of KubeVirt: %w", err)
	}
	if a.kube, err = kubernetes.NewForConfigAndClient(config, client); err != nil {
		return nil, fmt.Errorf("client of Kubernetes: %w", err)
	}
	a.raw = a.virt.KubevirtV1().RESTClient()
	return a, nil
}

// Run watches the cluster and does the background work until ctx ends.
func (b *Backend) Run(ctx context.Context) {
	var working sync.WaitGroup
	working.Go(func() { b.worker.run(ctx) })
	working.Go(func() { b.followVersion(ctx) })
	b.cache.run(ctx)
	working.Wait()
}

// Ready reports whether the state of all machines has been read once. It stays true when the API server is
// lost later.
func (b *Backend) Ready() bool { return b.cache.ready() }

// started tells, once, what has been found. A chassis without machines is mostly one with a wrong selector.
func (b *Backend) started() {
	if b.Credentials != nil {
		b.Credentials.publish() // without the pause between reports: callers come now
	}
	found, err := b.Chassis(auth.Principal{Grants: auth.NewGrants(auth.AllChassis)})
	if err == nil { // else the exposure has just changed
		counts := make([]any, 0, len(found))
		for _, c := range found {
			counts = append(counts, slog.Int(string(c.Name), len(c.Machines.IDs)))
			if len(c.Machines.IDs) == 0 {
				b.Logger.Warn("a chassis has no machines: nothing matches its namespace, names and labels", "chassis", string(c.Name))
			}
		}
		b.Logger.Info("the machines have been read", slog.Group("chassis", counts...))
	}
	if b.OnReady != nil {
		b.OnReady()
	}
}

// Machine is part of [redfish.Backend].
func (b *Backend) Machine(who auth.Principal, id redfish.SystemID) (redfish.Machine, error) {
	f := b.store.find(who, string(id), b.Convention)
	if f.machine == nil {
		return nil, b.missing(who)
	}
	if !f.known {
		return nil, redfish.ErrNotReady
	}
	return &handle{found: f, backend: b, now: b.Now(), caller: who.Identity}, nil
}

// missing is why the caller sees nothing: there is nothing, or it has not been read yet.
func (b *Backend) missing(who auth.Principal) error {
	if !b.knowsAll(who) {
		return redfish.ErrNotReady
	}
	return redfish.ErrNotFound
}

// Machines is part of [redfish.Backend].
func (b *Backend) Machines(who auth.Principal) (*redfish.Listing, error) {
	if !b.knowsAll(who) {
		return nil, redfish.ErrNotReady
	}
	return b.listings.of(b.store, who, auth.AllChassis, b.Convention), nil
}

// Resolve is part of [redfish.Backend].
func (b *Backend) Resolve(who auth.Principal, in auth.ChassisName, name string) (redfish.SystemID, error) {
	if id := b.store.resolve(who, in, name, b.Convention); id != "" {
		return id, nil
	}
	return "", b.missing(who)
}

// Chassis is part of [redfish.Backend].
func (b *Backend) Chassis(who auth.Principal) ([]redfish.Chassis, error) {
	if !b.knowsAll(who) {
		return nil, redfish.ErrNotReady
	}
	configured := b.store.granted(who)
	granted := make([]redfish.Chassis, len(configured))
	for i, c := range configured {
		granted[i] = redfish.Chassis{Name: c.Name, Description: c.Description, Machines: b.listings.of(b.store, who, c.Name, b.Convention)}
	}
	return granted, nil
}

// Tasks is part of [redfish.Backend].
func (b *Backend) Tasks(who auth.Principal) ([]redfish.Task, error) {
	if !b.knowsAll(who) {
		return nil, redfish.ErrNotReady
	}
	return b.store.tasks(who, b.Now(), b.Convention), nil
}

// newID is short because it is unique per machine only.
func newID() string {
	var random [6]byte
	if _, err := rand.Read(random[:]); err != nil {
		panic(err) // never fails on supported systems
	}
	return hex.EncodeToString(random[:])
}
