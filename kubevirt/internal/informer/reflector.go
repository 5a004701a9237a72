package informer

import (
	"cmp"
	"context"
	"strconv"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	clientcache "k8s.io/client-go/tools/cache"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

func (inf *Informer) watchMachines(ctx context.Context, namespace string, wg *sync.WaitGroup) {
	s := inf.Store
	virt, core := inf.Clients.Raw, inf.Clients.Kube.CoreV1().RESTClient()
	vmis := kubeapi.VMIPath(namespace)
	pvcs := kubeapi.PVCPath(namespace)
	hasVMI := func(m *model.Machine) bool { return m.VMI != nil }
	startReflector[model.WireVM](ctx, inf, virt, wg, kubeapi.VMPath(namespace), &sink[*model.VM]{
		set: s.SetVM, keys: func() []model.Key { return s.Keys(namespace, (*model.Machine).HasVM) },
		staleness: inf.trackStaleness(kubeapi.VMPath(namespace)), onList: func() { s.ForgetVMResponses(namespace) },
		onSynced: func() { inf.markSynced(namespace, kubeapi.VMPath(namespace), true) },
		onDenied: func() { inf.markSynced(namespace, kubeapi.VMPath(namespace), false) },
	})
	startReflector[model.WireVMI](ctx, inf, virt, wg, vmis, &sink[*model.VMI]{
		set: s.SetVMI, deleteAt: s.DeleteVMI, keys: func() []model.Key { return s.Keys(namespace, hasVMI) },
		staleness: inf.trackStaleness(vmis), onList: func() { s.ForgetVMIResponses(namespace) },
		onSynced: func() { inf.markSynced(namespace, vmis, true) },
		onDenied: func() { inf.markSynced(namespace, vmis, false) },
	})
	startReflector[model.WirePVC](ctx, inf, core, wg, pvcs, &sink[*model.PVC]{
		set: s.SetPVC, keys: func() []model.Key { return s.PVCKeys(namespace) },
		onSynced: func() { inf.markSynced(namespace, pvcs, true) },
		onDenied: func() { inf.markSynced(namespace, pvcs, false) },
	})
	startReflector[model.WireDataVolume](ctx, inf, virt, wg, kubeapi.DataVolumePath(namespace), &sink[*model.Volume]{
		selector: markers.ManagedBy + "=" + markers.Product,
		set:      s.SetVolume, keys: func() []model.Key { return s.VolumeKeys(namespace) },
		onSynced: func() {
			s.SetVolumesSynced(namespace, true)
			inf.markSynced(namespace, kubeapi.DataVolumePath(namespace), true)
		},
		onDenied: func() {
			s.SetVolumesSynced(namespace, false)
			inf.markSynced(namespace, kubeapi.DataVolumePath(namespace), false)
		},
	})
	inf.watchEvents(ctx, namespace, wg)
}

// trackStaleness reports to the store, the log and the metric whether the watch of a path is down.
func (inf *Informer) trackStaleness(path string) *staleness {
	return &staleness{now: inf.Now, report: func(since time.Time) {
		inf.Store.SetStale(kubeapi.NamespaceOf(path), resourceOf(path), since)
		inf.handleStaleness(path, since)
	}}
}

// watchEvents watches the Events of VMs and VMIs. Readiness does not depend on them.
func (inf *Informer) watchEvents(ctx context.Context, namespace string, wg *sync.WaitGroup) {
	log, core := inf.Events, inf.Clients.Kube.CoreV1().RESTClient()
	for kind, keys := range map[string]func() []model.Key{
		"VirtualMachine": func() []model.Key {
			return append(log.Keys(namespace, "VirtualMachine"), inf.Changes.WatchedKeys(namespace)...)
		},
		"VirtualMachineInstance": func() []model.Key { return log.Keys(namespace, "VirtualMachineInstance") },
	} {
		startReflector[model.WireEvent](ctx, inf, core, wg, "/api/v1/namespaces/"+namespace+"/events", &sink[*model.Event]{
			fields: "involvedObject.kind=" + kind, maxBackoff: time.Minute, pageSlots: inf.eventPageSlots, set: inf.setEvent, keys: keys,
			onSynced: func() { log.SetReadable(namespace, true) }, onDenied: func() { log.SetReadable(namespace, false) },
		})
	}
}

// setEvent keeps the server's own Events out of the event log. They name users to whoever can see the VM, and would
// displace KubeVirt's.
func (inf *Informer) setEvent(k model.Key, event *model.Event) {
	switch {
	case event == nil:
		inf.Events.Put(k, nil)
		inf.Changes.Put(k, nil)
	case event.Own:
		inf.Changes.Put(k, event.Change)
	default:
		inf.Events.Put(k, event)
	}
}

// watchImporters watches the pods of the built-in importer, if that is enabled.
func (inf *Informer) watchImporters(ctx context.Context, namespace string, wg *sync.WaitGroup) {
	s := inf.Store
	if !inf.ImporterEnabled() {
		return
	}
	startReflector[model.WirePod](ctx, inf, inf.Clients.Kube.CoreV1().RESTClient(), wg, kubeapi.PodPath(namespace), &sink[*model.Pod]{
		selector:   markers.ManagedBy + "=" + markers.Product + "," + markers.Component + "=" + markers.Importer,
		maxBackoff: kubeapi.DenialRetry / 2, set: s.SetPod, keys: func() []model.Key { return s.PodKeys(namespace) },
		onSynced: func() { s.SetPodsSynced(namespace, true) },
		onDenied: func() { s.SetPodsSynced(namespace, false) },
	})
}

func startReflector[W any, R model.Object, P model.Wire[W, R]](ctx context.Context, inf *Informer, client rest.Interface, wg *sync.WaitGroup, path string, into *sink[R]) {
	from := &source[W, R, P]{
		client: client, path: path, selector: into.selector, fields: into.fields, pageSlots: cmp.Or(into.pageSlots, inf.pageSlots),
		onResponse: func(err error) { inf.handleResponse(path, err, into.onDenied) }, onList: into.onList, staleness: into.staleness,
	}
	reflector := clientcache.NewReflectorWithOptions(from.listWatch(), runtime.Object(R(nil)), into, clientcache.ReflectorOptions{
		Name: path, Backoff: &wait.Backoff{Duration: 500 * time.Millisecond, Factor: 2, Jitter: 0.5, Steps: 10, Cap: cmp.Or(into.maxBackoff, 5*time.Second)},
	})
	wg.Go(func() { reflector.RunWithContext(ctx); into.staleness.stop() })
}

// sink configures a reflector and receives its objects. It implements [clientcache.ReflectorStore].
type sink[R model.Object] struct {
	selector   string                            // optional label selector
	fields     string                            // optional field selector
	maxBackoff time.Duration                     // default 5 s
	pageSlots  chan struct{}                     // default Informer.pageSlots
	set        func(k model.Key, object R)       // a nil object means deleted
	deleteAt   func(k model.Key, version uint64) // optional; handles deletions instead of set
	keys       func() []model.Key
	onSynced   func()
	onDenied   func()
	onList     func()     // optional
	staleness  *staleness // optional
}

func (s *sink[R]) Add(object any) error    { return s.Update(object) }
func (s *sink[R]) Resync() error           { return nil }
func (s *sink[R]) Update(object any) error { r := object.(R); s.set(r.Metadata().Key, r); return nil }
func (s *sink[R]) Delete(object any) error {
	id := object.(R).Metadata()
	s.drop(id.Key, id.ResourceVersion)
	return nil
}

func (s *sink[R]) drop(k model.Key, version uint64) {
	if s.deleteAt != nil {
		s.deleteAt(k, version)
		return
	}
	s.set(k, nil)
}

// Replace stores a complete list and deletes all other objects.
func (s *sink[R]) Replace(objects []any, resourceVersion string) error {
	version, _ := strconv.ParseUint(resourceVersion, 10, 64) // always a number
	deleted := map[model.Key]bool{}
	for _, k := range s.keys() {
		deleted[k] = true
	}
	for _, object := range objects {
		r := object.(R)
		delete(deleted, r.Metadata().Key)
		s.set(r.Metadata().Key, r)
	}
	for k := range deleted {
		s.drop(k, version)
	}
	s.onSynced()
	return nil
}
