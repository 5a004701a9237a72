package kubevirt

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/informer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/media"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/reboot"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Options configures a [Backend].
type Options struct {
	// Config connects to the API server. If QPS is unset, requests are limited only in their concurrency per
	// namespace.
	Config *rest.Config
	// Exposure selects the VMs to serve. [Backend.Expose] replaces it.
	Exposure *auth.Exposure
	// Convention selects the form of system IDs; default [Enhanced].
	Convention Convention
	// Media configures image imports. [Backend.SetMedia] replaces it.
	Media MediaOptions
	// Credentials, if set, tracks the BMC credentials of this backend's VMs. The backend is not ready until it runs.
	Credentials *Credentials
	// Identities, if set, authorizes Kubernetes users for this backend's VMs.
	Identities *Identities
	Logger     *slog.Logger
	Metrics    prometheus.Registerer
	// OnReady, if set, is called once, when the cache has first synced.
	OnReady func()
	// TakeOverAfter is how long a VM's legacy labels and annotations must be unchanged before they are adopted in the
	// background, since the legacy implementation may still be running; default one minute.
	TakeOverAfter time.Duration
	// ShowTimeout is how long a response waits for the cache to reflect a change; default 2 s. A longer value
	// also gives a reset that long to read the other members of a control plane for its quorum warning.
	ShowTimeout time.Duration
	// LookTimeout limits the probe of an image URL during a request; default 800 ms, to respond within a second.
	// A request that has a login or boots the image allows at least 9 s.
	LookTimeout time.Duration
	// RequestTimeout limits each API request that a Redfish request makes, and UpdateTimeout each patch of a VM. Zero
	// leaves only the deadline of the Redfish request or the reconcile.
	RequestTimeout, UpdateTimeout time.Duration
	// Now is the clock; default time.Now.
	Now func() time.Time
	// NewID returns the random part of a task ID in lower-case hexadecimal; default from crypto/rand.
	NewID func() string
}

// Backend serves the VMs of a cluster. It implements [redfish.Backend].
type Backend struct {
	Options
	store       *store.Store
	events      *store.EventLog
	changes     *store.ChangeLog
	recorder    *apply.Recorder
	informer    *informer.Informer
	permissions *kubeapi.Permissions
	client      *apply.Client
	media       *media.Reconciler
	reboots     *reboot.Watcher
	bootActions *bootActions
	reconciler  *reconciler
	metrics     *metrics
	exposed     exposureState
	listings    store.Listings
	disconnect  func()
	version     atomic.Pointer[string] // of KubeVirt; nil until known
}

// New returns a backend. It makes no requests before Run.
func New(opts Options) (*Backend, error) {
	opts.setDefaults()
	b := &Backend{Options: opts, store: store.New(opts.Exposure), events: store.NewEventLog(), changes: store.NewChangeLog(), metrics: newMetrics(opts.Metrics)}
	config := rest.CopyConfig(opts.Config)
	if config.QPS == 0 {
		config.QPS = -1 // one rate for all namespaces would let a burst in one delay a ForceOff in another
	}
	config.DisableCompression = true // costs more CPU than it saves inside a cluster
	b.disconnect = kubeapi.ManageConnections(config)
	config.Wrap(kubeapi.NoteWrites)
	config.Wrap(b.metrics.countRequests)
	config.Wrap(kubeapi.LimitRequests(opts.RequestTimeout))
	clients, err := kubeapi.NewClients(config)
	if err != nil {
		return nil, err
	}
	b.assemble(clients)
	opts.Metrics.MustRegister(taskCollector{b})
	b.SetMedia(opts.Media)
	if opts.Credentials != nil {
		opts.Credentials.attach(b)
	}
	if opts.Identities != nil {
		opts.Identities.store, opts.Identities.permissions = b.store, b.permissions
	}
	return b, nil
}

func (o *Options) setDefaults() {
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.NewID == nil {
		o.NewID = newID
	}
	o.TakeOverAfter = cmp.Or(o.TakeOverAfter, time.Minute)
	o.ShowTimeout = cmp.Or(o.ShowTimeout, 2*time.Second)
	o.LookTimeout = cmp.Or(o.LookTimeout, 800*time.Millisecond)
	o.Convention = cmp.Or(o.Convention, Enhanced)
}

// assemble creates the components and connects them.
func (b *Backend) assemble(clients *kubeapi.Clients) {
	now := func() time.Time { return b.Now() }
	b.exposed.configured = b.Exposure
	b.permissions, b.reconciler = kubeapi.NewPermissions(b.Logger, b.Metrics, now), newReconciler(b)
	b.store.Now, b.store.OnChange = now, b.reconciler.onMachineChange
	b.store.CountsNamesakes = b.Convention == Legacy
	b.client = &apply.Client{
		Clients: clients, Store: b.store, Permissions: b.permissions, Backoff: apply.NewBackoff(now, b.Logger),
		Logger: b.Logger, Now: now, UpdateTimeout: b.UpdateTimeout, OnCapabilityLoss: b.reconciler.enqueueAll,
		OnPatch: b.reportUndoneEdits,
	}
	b.media = &media.Reconciler{Client: b.client, NewID: b.NewID, ProbeTimeout: b.LookTimeout, Claims: b.claims, RequeueAfter: b.reconciler.queue.AddAfter}
	b.recorder = apply.NewRecorder(clients.Kube.CoreV1(), b.permissions, b.Logger)
	b.recorder.OnChange = b.changes.PutLocal
	b.bootActions = &bootActions{Client: b.client, Media: b.media, NewID: b.NewID, DataReason: b.dataReason}
	b.reboots = &reboot.Watcher{Client: b.client, Recorder: b.recorder, ResetInput: func(ctx context.Context, m *model.Machine) plan.ResetInput {
		return b.resetInput(ctx, m, b.NewID())
	}}
	b.informer = informer.New(informer.Options{
		Clients: clients, Store: b.store, Events: b.events, Changes: b.changes, Permissions: b.permissions, Logger: b.Logger, Now: now, APIUp: b.metrics.apiUp,
		ImporterEnabled: b.media.ImporterEnabled, OnNamespaceSynced: b.reconciler.enqueueNamespace, OnReady: b.reportReady,
	})
}

// Run watches the cluster and reconciles VMs until ctx ends. It then flushes queued Kubernetes Events, for up to 3 s.
func (b *Backend) Run(ctx context.Context) {
	defer b.disconnect()
	ctx = kubeapi.Background(ctx)
	var wg sync.WaitGroup
	wg.Go(func() { b.reconciler.run(ctx) })
	wg.Go(func() { b.recorder.Run(ctx) })
	wg.Go(func() { b.pollVersion(ctx) })
	wg.Go(func() { b.reportAmbiguousNames(ctx) })
	b.informer.Run(ctx)
	wg.Wait()
}

// Ready reports whether the cache has synced once. It stays true during a later API server outage.
func (b *Backend) Ready() bool { return b.informer.HasSynced() }

// reportReady logs the size of each chassis and calls OnReady. An empty chassis usually has a wrong selector.
func (b *Backend) reportReady() {
	if b.Credentials != nil {
		b.Credentials.onVMsSynced()
	}
	chassis, err := b.Chassis(auth.Principal{Grants: auth.NewGrants(auth.AllChassis)})
	if err == nil { // otherwise the exposure has just changed
		counts := make([]any, 0, len(chassis))
		for _, c := range chassis {
			counts = append(counts, slog.Int(string(c.Name), len(c.Machines.IDs)))
			if len(c.Machines.IDs) == 0 {
				b.Logger.Warn("chassis has no VMs; check its namespace, names and labels", "chassis", string(c.Name))
			}
		}
		b.Logger.Info("VM cache synced", slog.Group("chassis", counts...))
	}
	if b.OnReady != nil {
		b.OnReady()
	}
}

// Machine implements [redfish.Backend].
func (b *Backend) Machine(principal auth.Principal, id redfish.SystemID) (redfish.Machine, error) {
	s, err := b.findSystem(principal, id)
	if err != nil {
		return nil, err
	}
	return s, nil
}

func (b *Backend) findSystem(principal auth.Principal, id redfish.SystemID) (*system, error) {
	f := b.store.Find(principal, string(id), b.Convention)
	if len(f.Contested) == 1 {
		return nil, plan.Conflict("This name has belonged to another VM, which is gone. If you mean the VM that has it now, use the ID " + f.Contested[0] + ".")
	}
	if f.Contested != nil {
		return nil, plan.Conflict("Several VMs have this name. Use the ID of the one that you mean: " + strings.Join(f.Contested, " or ") + ".")
	}
	if f.Machine == nil {
		return nil, b.notFoundError(principal)
	}
	if !f.Synced {
		return nil, redfish.ErrNotReady
	}
	return &system{Snapshot: f, backend: b, now: b.Now(), identity: principal.Identity, grants: principal.Grants}, nil
}

// notFoundError returns ErrNotReady if the system may exist but is not cached yet.
func (b *Backend) notFoundError(principal auth.Principal) error {
	if !b.isSyncedFor(principal) {
		return redfish.ErrNotReady
	}
	return redfish.ErrNotFound
}

// Machines implements [redfish.Backend].
func (b *Backend) Machines(principal auth.Principal) (*redfish.Listing, error) {
	if !b.isSyncedFor(principal) {
		return nil, redfish.ErrNotReady
	}
	return b.listings.Get(b.store, principal, auth.AllChassis, b.Convention), nil
}

// Resolve implements [redfish.Backend].
func (b *Backend) Resolve(principal auth.Principal, chassis auth.ChassisName, name string) (redfish.SystemID, error) {
	if id := b.store.Resolve(principal, chassis, name, b.Convention); id != "" {
		return id, nil
	}
	return "", b.notFoundError(principal)
}

// Chassis implements [redfish.Backend].
func (b *Backend) Chassis(principal auth.Principal) ([]redfish.Chassis, error) {
	if !b.isSyncedFor(principal) {
		return nil, redfish.ErrNotReady
	}
	configured := b.store.GrantedChassis(principal)
	granted := make([]redfish.Chassis, len(configured))
	for i, c := range configured {
		granted[i] = redfish.Chassis{Name: c.Name, Description: c.Description, Machines: b.listings.Get(b.store, principal, c.Name, b.Convention)}
	}
	return granted, nil
}

// newID is short because it needs to be unique only per VM.
func newID() string {
	var random [6]byte
	if _, err := rand.Read(random[:]); err != nil {
		panic(err) // never fails on supported systems
	}
	return hex.EncodeToString(random[:])
}
