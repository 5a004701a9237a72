package virt

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

const workers = 2

// Delays sets the duration of simulated operations. Guest annotations override the last three.
type Delays struct {
	Schedule time.Duration // from creating the launcher pod until it is scheduled
	Launch   time.Duration // from scheduling until the VMI is Running
	Import   time.Duration // from binding a DataVolume's PVC until its importer runs
	BackOff  time.Duration // base backoff after failed starts and imports; 10 s on a real cluster
	Hotplug  time.Duration // per phase of a hotplugged volume
	Boot     time.Duration // guest boot time
	Agent    time.Duration // from boot until the guest agent connects
	Shutdown time.Duration // guest shutdown time
}

// Options configures New. Only Gates, Harvester and Program are optional.
type Options struct {
	Store  *store.Store
	Clock  clock.WithTicker
	Delays Delays
	Log    *slog.Logger
	// Release selects the simulated versions. Gates are written to the KubeVirt object.
	Release Release
	Gates   map[string]bool
	// Harvester adds Harvester's webhooks for run strategies and PVCs.
	Harvester bool
	// Program runs in user-created pods. If nil, they stay Pending.
	Program Program
	// Jitter returns a duration below limit, for the back-off.
	Jitter func(limit time.Duration) time.Duration
}

// Virt simulates KubeVirt and CDI on a store.
type Virt struct {
	Options
	queue          workqueue.TypedDelayingInterface[workItem]
	domains        domains
	imports        tasks
	uploadServers  sync.Map // the key of a DataVolume that is UploadReady to its *uploadServer
	containers     tasks
	events         events
	clientEvents   events
	eventSerial    atomic.Uint64
	revisions      sync.Map // VM key to the name of its start revision
	operations     sync.Map // the workItem of an unfinished snapshot, restore or clone to the name of its VM
	vmUsers        volumeUsers
	podUsers       volumeUsers
	deleteBlockers volumeUsers // VMIs that may block the deletion of a PVC
	gateCache      atomic.Pointer[gateSnapshot]
	seedRevision   uint64 // changes up to this revision need no reconcile
	seedStart      time.Time
}

type workItem struct {
	typ *resource.Type
	key store.Key
}

// New returns a Virt that serves admission and subresources. Run starts its controllers.
func New(o Options) *Virt {
	return &Virt{
		Options:      o,
		seedRevision: o.Store.Revision(),
		seedStart:    o.Clock.Now(),
		queue:        workqueue.NewTypedDelayingQueueWithConfig(workqueue.TypedDelayingQueueConfig[workItem]{Clock: o.Clock}),
		domains:      domains{byUID: map[types.UID]*domain{}, byKey: map[store.Key]types.UID{}},
		imports:      tasks{running: map[store.Key]task{}}, containers: tasks{running: map[store.Key]task{}},
	}
}

// Run reconciles until ctx is done and then waits for its goroutines.
func (v *Virt) Run(ctx context.Context) {
	var wg sync.WaitGroup
	for _, t := range resource.All {
		if eventHandlers[t] != nil {
			wg.Go(func() { v.watch(ctx, t) })
		}
	}
	for range workers {
		wg.Go(func() { v.runWorker(ctx) })
	}
	<-ctx.Done()
	v.queue.ShutDown()
	wg.Wait()
	v.imports.wg.Wait()
	v.containers.wg.Wait()
}

var eventHandlers = map[*resource.Type]func(*Virt, store.Event){
	resource.VirtualMachines: func(v *Virt, e store.Event) { v.enqueue(resource.VirtualMachines, e.Object.Key()) },
	resource.VirtualMachineInstances: func(v *Virt, e store.Event) {
		v.enqueue(resource.VirtualMachineInstances, e.Object.Key())
		v.enqueue(resource.VirtualMachines, e.Object.Key())
	},
	resource.Pods:                   (*Virt).onPodChange,
	resource.DataVolumes:            (*Virt).onVolumeChange,
	resource.PersistentVolumeClaims: (*Virt).onVolumeChange,
	resource.Snapshots:              (*Virt).onOperationChange,
	resource.Restores:               (*Virt).onOperationChange,
	resource.Clones:                 (*Virt).onOperationChange,
	resource.Namespaces:             func(v *Virt, e store.Event) { v.enqueue(resource.Namespaces, e.Object.Key()) },
	resource.Nodes:                  func(v *Virt, _ store.Event) { v.enqueueAll(resource.VirtualMachineInstances) },
}

func (v *Virt) enqueue(t *resource.Type, key store.Key) { v.queue.Add(workItem{t, key}) }

func (v *Virt) enqueueAfter(t *resource.Type, key store.Key, d time.Duration) {
	v.queue.AddAfter(workItem{t, key}, d)
}

func (v *Virt) enqueueAll(t *resource.Type) {
	for _, o := range v.Store.List(t).Objects {
		v.enqueue(t, o.Key())
	}
}

// watch feeds the store events of one kind to its handler.
func (v *Virt) watch(ctx context.Context, t *resource.Type) {
	seen := v.seedRevision
	for {
		events, upTo, changed, err := v.Store.Changes(t, seen)
		if err != nil { // the history has expired: resync
			v.enqueueAll(t)
			seen = v.Store.Revision()
			continue
		}
		for _, e := range events {
			eventHandlers[t](v, e)
		}
		if len(events) > 0 {
			v.wakeOperations()
		}
		seen = max(seen, upTo)
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}

func (v *Virt) runWorker(ctx context.Context) {
	for {
		it, shutdown := v.queue.Get()
		if shutdown {
			return
		}
		if err := v.reconcile(ctx, it); err != nil {
			if !apierrors.IsConflict(err) && !apierrors.IsNotFound(err) {
				v.Log.Error("reconcile failed", "kind", it.typ.Kind, "namespace", it.key.Namespace, "name", it.key.Name, "err", err)
			}
			v.enqueueAfter(it.typ, it.key, 10*time.Millisecond)
		}
		v.queue.Done(it)
	}
}

func (v *Virt) reconcile(ctx context.Context, it workItem) error {
	switch it.typ {
	case resource.VirtualMachines:
		return v.reconcileVM(it.key)
	case resource.VirtualMachineInstances:
		return v.reconcileVMI(it.key)
	case resource.Pods:
		return v.reconcilePod(ctx, it.key)
	case resource.DataVolumes:
		return v.reconcileDataVolume(ctx, it.key)
	case resource.PersistentVolumeClaims:
		return v.reconcilePVC(it.key)
	case resource.Snapshots:
		return v.reconcileSnapshot(it)
	case resource.Restores:
		return v.reconcileRestore(it)
	case resource.Clones:
		return v.reconcileClone(it)
	case resource.Namespaces:
		return v.reconcileNamespace(it.key)
	}
	return nil
}

func (v *Virt) now() metav1.Time { return metav1.NewTime(v.Clock.Now()).Rfc3339Copy() }

// part selects the top-level fields that update writes.
type part int

const (
	meta part = 1 << iota
	spec
	status
	data
)

// load returns a decoded object, nil when it does not exist.
func load[T any](s *store.Store, t *resource.Type, key store.Key) (*T, *store.Object, error) {
	o, err := s.Get(t, key)
	if err != nil {
		if apierrors.IsNotFound(err) {
			return nil, nil, nil
		}
		return nil, nil, err
	}
	v := new(T)
	return v, o, o.Into(v)
}

// errNoChange makes update skip the write.
var errNoChange = errors.New("no change")

// update applies f to the current object and writes the given parts, retrying on conflict. Other parts keep their exact
// bytes. It returns the modified object, or nil if it does not exist.
func update[T any](s *store.Store, t *resource.Type, key store.Key, parts part, f func(*T) error) (*T, error) {
	for {
		v, base, err := load[T](s, t, key)
		if err != nil || v == nil {
			return nil, err
		}
		if err := f(v); err != nil {
			if errors.Is(err, errNoChange) {
				return v, nil
			}
			return nil, err
		}
		d, err := mergeParts(base, v, parts)
		if err != nil {
			return nil, err
		}
		if _, err = s.Update(base, d, store.Options{}); err == nil {
			return v, nil
		}
		if !apierrors.IsConflict(err) {
			return nil, ignoreNotFound(err)
		}
	}
}

func mergeParts(base *store.Object, v any, parts part) (*store.Draft, error) {
	changed, err := store.DraftOf(v)
	if err != nil {
		return nil, err
	}
	d := base.Draft()
	if parts&meta != 0 {
		d.Meta = changed.Meta
	}
	for name, p := range map[string]part{"spec": spec, "status": status, "data": data} {
		if parts&p != 0 {
			d.Fields[name] = changed.Fields[name]
		}
	}
	return d, nil
}

func create(s *store.Store, t *resource.Type, v any) error {
	return createWith(s, t, v, store.Options{})
}

func createWith(s *store.Store, t *resource.Type, v any, opts store.Options) error {
	d, err := store.DraftOf(v)
	if err != nil {
		return err
	}
	if _, err := s.Create(t, d, opts); err != nil {
		return fmt.Errorf("failed to create %s: %w", t.Kind, err)
	}
	return nil
}
