package informer

import (
	"context"
	"log/slog"
	"maps"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
)

// Options configures an [Informer]. All fields are required.
type Options struct {
	Clients     *kubeapi.Clients
	Store       *store.Store
	Events      *store.EventLog
	Changes     *store.ChangeLog
	Permissions *kubeapi.Permissions
	Logger      *slog.Logger
	Now         func() time.Time
	// APIUp is 0 during an API server outage, and otherwise 1.
	APIUp prometheus.Gauge
	// ImporterEnabled reports whether to watch the pods of the built-in importer.
	ImporterEnabled func() bool
	// OnNamespaceSynced is called after each list of a synced namespace, and OnReady once when all have synced.
	OnNamespaceSynced func(namespace string)
	OnReady           func()
}

// Informer keeps a store up to date by watching each exposed namespace.
type Informer struct {
	Options
	changed   chan struct{}
	pageSlots chan struct{} // see source
	// Events have their own slots: they are many and slow to list, and must not delay VMs.
	eventPageSlots chan struct{}

	mu         sync.Mutex
	namespaces []string
	watched    map[string]*namespaceWatch
	failing    map[string]outage // by path
	logged     map[string]bool   // paths whose current failure has been logged
	once       sync.Once         // for OnReady
	everSynced bool
	// unreachableSince is the start of the reported outage, or zero.
	unreachableSince time.Time
	// stopped is true once Run is ending, so that no timer logs after it has returned.
	stopped bool
	// incomplete is true while more namespaces are expected before the first sync.
	incomplete bool
}

type namespaceWatch struct {
	stop    context.CancelFunc
	running sync.WaitGroup
	synced  map[string]bool // by path: true if listed, false if denied
}

// isSynced reports whether the namespace can be served. Without permission to list VMIs it cannot, because running VMs
// would appear off, unless there is no permission to list VMs either.
func (w *namespaceWatch) isSynced(namespace string) bool {
	return len(w.synced) == requiredWatches && (w.synced[kubeapi.VMIPath(namespace)] || !w.synced[kubeapi.VMPath(namespace)])
}

// requiredWatches counts VMs, VMIs, DataVolumes and PVCs.
const requiredWatches = 4

func New(opts Options) *Informer {
	return &Informer{
		Options: opts, changed: make(chan struct{}, 1), namespaces: opts.Store.CurrentExposure().Namespaces(),
		pageSlots: make(chan struct{}, maxConcurrentPages), eventPageSlots: make(chan struct{}, maxConcurrentPages),
		watched: map[string]*namespaceWatch{}, failing: map[string]outage{}, logged: map[string]bool{},
	}
}

// SetNamespaces replaces the set of watched namespaces.
func (inf *Informer) SetNamespaces(namespaces []string) {
	inf.mu.Lock()
	inf.namespaces = namespaces
	inf.mu.Unlock()
	inf.wakeUp()
}

// MarkIncomplete delays the first sync until MarkComplete, because more namespaces may be added. Call it before Run.
func (inf *Informer) MarkIncomplete() { inf.incomplete = true }

// MarkComplete ends the wait that MarkIncomplete began.
func (inf *Informer) MarkComplete() {
	inf.mu.Lock()
	inf.incomplete = false
	inf.reportOutage()
	inf.mu.Unlock()
	inf.wakeUp()
}

func (inf *Informer) wakeUp() {
	select {
	case inf.changed <- struct{}{}:
	default: // a signal is already pending
	}
}

// Run watches until ctx ends, then waits for the watches to end.
func (inf *Informer) Run(ctx context.Context) {
	for {
		inf.syncWatches(ctx)
		if inf.HasSynced() { // there may be no namespace to wait for
			inf.once.Do(inf.OnReady)
		}
		select {
		case <-ctx.Done():
			inf.mu.Lock()
			inf.stopped = true
			inf.mu.Unlock()
			for _, w := range inf.watchedExcept(nil) {
				w.running.Wait()
			}
			return
		case <-inf.changed:
		}
	}
}

// syncWatches stops and starts watches to match the set of namespaces.
func (inf *Informer) syncWatches(ctx context.Context) {
	inf.mu.Lock()
	namespaces := inf.namespaces
	inf.mu.Unlock()
	for namespace, w := range inf.watchedExcept(namespaces) {
		w.stop()
		w.running.Wait() // no event may arrive after the purge
		inf.purge(namespace)
	}
	inf.mu.Lock()
	defer inf.mu.Unlock()
	for _, namespace := range namespaces {
		if inf.watched[namespace] == nil {
			ctx, stop := context.WithCancel(ctx)
			w := &namespaceWatch{stop: stop, synced: map[string]bool{}}
			inf.watched[namespace] = w
			inf.watchMachines(ctx, namespace, &w.running)
			inf.watchImporters(ctx, namespace, &w.running)
		}
	}
}

func (inf *Informer) watchedExcept(namespaces []string) map[string]*namespaceWatch {
	inf.mu.Lock()
	defer inf.mu.Unlock()
	others := maps.Clone(inf.watched)
	for _, namespace := range namespaces {
		delete(others, namespace)
	}
	return others
}

// purge removes a namespace's objects, denied permissions and watch failures.
func (inf *Informer) purge(namespace string) {
	s := inf.Store
	for _, k := range s.Keys(namespace, nil) {
		s.SetVM(k, nil)
		s.SetVMI(k, nil)
	}
	for _, k := range s.PVCKeys(namespace) {
		s.SetPVC(k, nil)
	}
	for _, k := range s.VolumeKeys(namespace) {
		s.SetVolume(k, nil)
	}
	for _, k := range inf.Events.Keys(namespace, "") {
		inf.Events.Put(k, nil)
	}
	inf.Changes.Forget(namespace)
	for _, k := range s.PodKeys(namespace) {
		s.SetPod(k, nil)
	}
	s.SetVolumesSynced(namespace, false)
	s.SetPodsSynced(namespace, false)
	s.SetSynced(namespace, false)
	inf.Permissions.Forget(namespace)
	inf.mu.Lock()
	defer inf.mu.Unlock()
	delete(inf.watched, namespace)
	maps.DeleteFunc(inf.failing, func(path string, _ outage) bool { return kubeapi.NamespaceOf(path) == namespace })
	inf.reportOutage()
}

// markSynced records that a resource has been listed or denied. Once all are, the namespace is served and reconciled.
func (inf *Informer) markSynced(namespace, path string, readable bool) {
	inf.mu.Lock()
	w := inf.watched[namespace]
	if w == nil {
		inf.mu.Unlock()
		return
	}
	w.synced[path] = readable
	synced := w.isSynced(namespace)
	inf.Store.SetSynced(namespace, synced) // before OnReady can run
	inf.mu.Unlock()
	if synced {
		inf.OnNamespaceSynced(namespace)
	}
	if inf.HasSynced() {
		inf.once.Do(inf.OnReady)
	}
}

// HasSynced reports whether all namespaces have been listed once.
func (inf *Informer) HasSynced() bool {
	inf.mu.Lock()
	defer inf.mu.Unlock()
	if !inf.everSynced && !inf.incomplete {
		inf.everSynced = true
		for _, namespace := range inf.namespaces {
			if w := inf.watched[namespace]; w == nil || len(w.synced) < requiredWatches {
				inf.everSynced = false
			}
		}
	}
	return inf.everSynced
}
