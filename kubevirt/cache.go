package kubevirt

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"strconv"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	clientcache "k8s.io/client-go/tools/cache"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// cache keeps the store up to date: it watches the machines and claims of each exposed namespace.
type cache struct {
	backend *Backend
	changed chan struct{}
	pages   chan struct{} // see source
	// eventPages are apart from pages: Events are many and often slow to list, and machines must not wait for them.
	eventPages chan struct{}

	mu      sync.Mutex
	wanted  []string
	watched map[string]*watched
	failing map[string]outage // path of each watch that fails
	told    map[string]bool   // paths whose failure has been logged
	once    sync.Once         // for OnReady
	wasUp   bool              // every namespace had been read once
	// partial says that wanted lacks the namespaces of declared machines, which are not known yet.
	partial bool
}

// outage is since when the API server does not answer, and with what error.
type outage struct {
	since time.Time
	err   error
}

// watched is a namespace under watch.
type watched struct {
	stop    context.CancelFunc
	running sync.WaitGroup
	synced  map[string]bool // paths that have been answered once, and whether they may be read
}

// known reports whether there is enough to show the machines of the namespace. Without the right to read the
// instances running machines would look as if they were off; without that to read machines there is none to show.
func (w *watched) known(namespace string) bool {
	return len(w.synced) == machineKinds && (w.synced[instancePath(namespace)] || !w.synced[vmPath(namespace)])
}

func instancePath(namespace string) string {
	return "/apis/kubevirt.io/v1/namespaces/" + namespace + "/virtualmachineinstances"
}

// machineKinds is how many of a namespace's watches must have been answered before its machines are known: VMs,
// instances, and the volumes of virtual media, which are DataVolumes or claims.
const machineKinds = 4

// lostAfter is how long the API server may fail to answer before machines say so.
const lostAfter = 5 * time.Second

func newCache(b *Backend) *cache {
	return &cache{
		backend: b, changed: make(chan struct{}, 1), wanted: b.Exposure.Namespaces(),
		pages: make(chan struct{}, pagesAtOnce), eventPages: make(chan struct{}, pagesAtOnce),
		watched: map[string]*watched{}, failing: map[string]outage{}, told: map[string]bool{},
	}
}

// follow replaces the set of watched namespaces.
func (c *cache) follow(namespaces []string) {
	c.mu.Lock()
	c.wanted = namespaces
	c.mu.Unlock()
	c.wakeUp()
}

// complete notes that the API server has told which machines are declared, or that it will not.
func (c *cache) complete() {
	c.mu.Lock()
	c.partial = false
	c.backend.notice(c.longestFailure(), c.wasUp)
	c.mu.Unlock()
	c.wakeUp()
}

func (c *cache) wakeUp() {
	select {
	case c.changed <- struct{}{}:
	default: // it will see this one too
	}
}

// run watches until ctx ends, then waits for the watches to end.
func (c *cache) run(ctx context.Context) {
	for {
		c.adjust(ctx)
		if c.ready() { // there may be no namespace to wait for
			c.once.Do(c.backend.started)
		}
		select {
		case <-ctx.Done():
			for _, w := range c.unwanted(nil) {
				w.running.Wait()
			}
			return
		case <-c.changed:
		}
	}
}

// adjust ends the watches of namespaces that are no longer exposed and starts those that are missing.
func (c *cache) adjust(ctx context.Context) {
	c.mu.Lock()
	wanted := c.wanted
	c.mu.Unlock()
	for namespace, w := range c.unwanted(wanted) {
		w.stop()
		w.running.Wait() // nothing may arrive after it is forgotten
		c.forget(namespace)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, namespace := range wanted {
		if c.watched[namespace] == nil {
			ctx, stop := context.WithCancel(ctx)
			w := &watched{stop: stop, synced: map[string]bool{}}
			c.watched[namespace] = w
			c.start(ctx, namespace, &w.running)
			c.startImporters(ctx, namespace, &w.running)
		}
	}
}

// unwanted are the watched namespaces that are not wanted.
func (c *cache) unwanted(wanted []string) map[string]*watched {
	c.mu.Lock()
	defer c.mu.Unlock()
	left := maps.Clone(c.watched)
	for _, namespace := range wanted {
		delete(left, namespace)
	}
	return left
}

// forget drops all that is known of a namespace, also that its watches failed.
func (c *cache) forget(namespace string) {
	s := c.backend.store
	for _, k := range s.keys(namespace, func(*machine) bool { return true }) {
		s.setVM(k, nil)
		s.setVMI(k, nil)
	}
	for _, k := range s.claimsOf(namespace) {
		s.setClaim(k, nil)
	}
	for _, k := range s.volumesOf(namespace) {
		s.setVolume(k, nil)
	}
	for _, k := range c.backend.events.keys(namespace, "") {
		c.backend.events.put(k, nil)
	}
	for _, k := range s.podsOf(namespace) {
		s.setPod(k, nil)
	}
	s.setReadable(namespace, false)
	s.setPodsReadable(namespace, false)
	s.setKnown(namespace, false)
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.watched, namespace)
	maps.DeleteFunc(c.failing, func(path string, _ outage) bool { return namespaceIn(path) == namespace })
	c.backend.notice(c.longestFailure(), c.wasUp)
}

func (c *cache) start(ctx context.Context, namespace string, running *sync.WaitGroup) {
	s := c.backend.store
	virt, core := c.backend.actor.raw, c.backend.actor.kube.CoreV1().RESTClient()
	instances := instancePath(namespace)
	claims := claimPath(namespace)
	hasVM := func(m *machine) bool { return m.vm != nil }
	hasVMI := func(m *machine) bool { return m.vmi != nil }
	watchKind[wireVM](ctx, c, virt, running, vmPath(namespace), &table[*vmRecord]{
		set: s.setVM, present: func() []key { return s.keys(namespace, hasVM) },
		read:   func() { c.synced(namespace, vmPath(namespace), true) },
		denied: func() { c.synced(namespace, vmPath(namespace), false) },
	})
	watchKind[wireVMI](ctx, c, virt, running, instances, &table[*vmiRecord]{
		set: s.setVMI, gone: s.dropVMI, present: func() []key { return s.keys(namespace, hasVMI) },
		read:   func() { s.resetDiskUse(namespace); c.synced(namespace, instances, true) },
		denied: func() { c.synced(namespace, instances, false) },
	})
	watchKind[wirePVC](ctx, c, core, running, claims, &table[*claimRecord]{
		set: s.setClaim, present: func() []key { return s.claimsOf(namespace) },
		read:   func() { c.synced(namespace, claims, true) },
		denied: func() { c.synced(namespace, claims, false) },
	})
	watchKind[wireDataVolume](ctx, c, virt, running, dataVolumePath(namespace), &table[*volumeRecord]{
		selector: markers.ManagedBy + "=" + markers.Product,
		set:      s.setVolume, present: func() []key { return s.volumesOf(namespace) },
		read:   func() { s.setReadable(namespace, true); c.synced(namespace, dataVolumePath(namespace), true) },
		denied: func() { s.setReadable(namespace, false); c.synced(namespace, dataVolumePath(namespace), false) },
	})
	c.startEvents(ctx, namespace, running)
}

// startEvents watches the Events about machines and about their instances. Nothing waits for them.
func (c *cache) startEvents(ctx context.Context, namespace string, running *sync.WaitGroup) {
	log, core := c.backend.events, c.backend.actor.kube.CoreV1().RESTClient()
	for _, kind := range []string{"VirtualMachine", "VirtualMachineInstance"} {
		watchKind[wireEvent](ctx, c, core, running, "/api/v1/namespaces/"+namespace+"/events", &table[*eventRecord]{
			fields: "involvedObject.kind=" + kind, pause: time.Minute, pages: c.eventPages,
			set: log.put, present: func() []key { return log.keys(namespace, kind) },
			read: func() { log.setReadable(namespace, true) }, denied: func() { log.setReadable(namespace, false) },
		})
	}
}

// startImporters watches the pods of our own importer, where it is configured.
func (c *cache) startImporters(ctx context.Context, namespace string, running *sync.WaitGroup) {
	s := c.backend.store
	if !c.backend.media.Load().Importer.enabled() {
		return
	}
	watchKind[wirePod](ctx, c, c.backend.actor.kube.CoreV1().RESTClient(), running, podPath(namespace), &table[*podRecord]{
		selector: markers.ManagedBy + "=" + markers.Product + "," + markers.Component + "=" + markers.Importer,
		pause:    denialRetry / 2, set: s.setPod, present: func() []key { return s.podsOf(namespace) },
		read:   func() { s.setPodsReadable(namespace, true) },
		denied: func() { s.setPodsReadable(namespace, false) },
	})
}

// watchKind runs one reflector.
func watchKind[W any, R record, P wire[W, R]](ctx context.Context, c *cache, client rest.Interface, running *sync.WaitGroup, path string, into *table[R]) {
	from := &source[W, R, P]{
		client: client, path: path, selector: into.selector, fields: into.fields, pages: cmp.Or(into.pages, c.pages),
		contact: func(err error) { c.contact(path, err, into.denied) },
	}
	reflector := clientcache.NewReflectorWithOptions(from.listWatch(), runtime.Object(R(nil)), into, clientcache.ReflectorOptions{
		Name: path, Backoff: &wait.Backoff{Duration: 500 * time.Millisecond, Factor: 2, Jitter: 0.5, Steps: 10, Cap: cmp.Or(into.pause, 5*time.Second)},
	})
	running.Go(func() { reflector.RunWithContext(ctx) })
}

// synced notes that a resource of a namespace has been read once, or that it may not be read. The machines of a
// namespace are known once both their parts are: from then on they are served, and worked on.
func (c *cache) synced(namespace, path string, readable bool) {
	c.mu.Lock()
	w := c.watched[namespace]
	if w == nil {
		c.mu.Unlock()
		return
	}
	w.synced[path] = readable
	known := w.known(namespace)
	c.backend.store.setKnown(namespace, known) // before anybody is told that all has been read
	c.mu.Unlock()
	if known {
		c.backend.worker.review(namespace)
	}
	if c.ready() {
		c.once.Do(c.backend.started)
	}
}

// ready reports whether all namespaces have been known at one time.
func (c *cache) ready() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.wasUp && !c.partial {
		c.wasUp = true
		for _, namespace := range c.wanted {
			if w := c.watched[namespace]; w == nil || len(w.synced) < machineKinds {
				c.wasUp = false
			}
		}
	}
	return c.wasUp
}

// contact notes whether the API server answers. A missing right is an answer, and so is a missing kind: there is
// nothing to read.
func (c *cache) contact(path string, err error, denied func()) {
	if r := right("list and watch " + resourceIn(path)); err == nil {
		c.backend.rights.gained(r, namespaceIn(path))
	} else if apierrors.IsForbidden(err) {
		c.backend.rights.lacks(r, namespaceIn(path))
		denied()
		err = nil
	}
	if err != nil && apierrors.IsNotFound(err) { // the cluster does not have the kind: likewise
		denied()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if err != nil && !c.told[path] && !errors.Is(err, context.Canceled) && !apierrors.IsResourceExpired(err) && !apierrors.IsGone(err) {
		c.backend.Logger.Warn("a watch on the cluster fails; it is tried again", "resource", resourceIn(path), "namespace", namespaceIn(path), "err", err)
	}
	c.told[path] = err != nil
	if !unanswered(err) {
		delete(c.failing, path)
	} else if _, known := c.failing[path]; !known {
		c.failing[path] = outage{c.backend.Now(), err}
	}
	c.backend.notice(c.longestFailure(), c.wasUp)
}

// longestFailure is the outage that began first, if it lasts long enough to matter.
func (c *cache) longestFailure() outage {
	var first outage
	for _, o := range c.failing {
		if first.since.IsZero() || o.since.Before(first.since) {
			first = o
		}
	}
	if first.since.IsZero() || c.backend.Now().Sub(first.since) < lostAfter {
		return outage{}
	}
	return first
}

// notice tells people and machines when the API server is lost and when it is back; read says that the machines have
// been read before.
func (b *Backend) notice(now outage, read bool) {
	if now.since.IsZero() {
		b.metrics.up.Set(1)
	}
	was := b.store.lostSince()
	if was.IsZero() == now.since.IsZero() {
		return
	}
	b.store.setLost(now.since)
	if now.since.IsZero() {
		b.Logger.Info("the cluster's API answers again", "away", b.Now().Sub(was).Round(time.Millisecond).String())
		return
	}
	b.metrics.up.Set(0)
	text := "the cluster's API does not answer; the machines have not been read yet"
	if read {
		text = "the cluster's API does not answer; reads go on from memory"
	}
	b.Logger.Error(text, "since", now.since, "err", now.err)
}

// unanswered tells errors of the connection and of an ailing server from its considered answers.
func unanswered(err error) bool {
	if err == nil || errors.Is(err, context.Canceled) {
		return false
	}
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return true
	}
	code := status.Status().Code
	return code == 429 || code >= 500
}

// table is where a reflector puts the objects of one resource of one namespace.
type table[R record] struct {
	selector string                      // of labels; empty for all objects
	fields   string                      // selector of fields; likewise
	pause    time.Duration               // the longest one before a failed list or watch is tried again; 0 for 5 s
	pages    chan struct{}               // see source; nil for those of the machines
	set      func(k key, object R)       // nil when it is gone
	gone     func(k key, version uint64) // in place of set with nil, if it matters of which version that is
	present  func() []key
	read     func() // all is there
	denied   func() // the service may not read it
}

func (t *table[R]) Add(object any) error    { return t.Update(object) }
func (t *table[R]) Resync() error           { return nil }
func (t *table[R]) Update(object any) error { r := object.(R); t.set(r.id().key, r); return nil }
func (t *table[R]) Delete(object any) error {
	id := object.(R).id()
	t.drop(id.key, id.version)
	return nil
}

func (t *table[R]) drop(k key, version uint64) {
	if t.gone != nil {
		t.gone(k, version)
		return
	}
	t.set(k, nil)
}

// Replace takes over a complete list: what is not in it is gone.
func (t *table[R]) Replace(objects []any, resourceVersion string) error {
	version, _ := strconv.ParseUint(resourceVersion, 10, 64) // the API server's own, always a number
	gone := map[key]bool{}
	for _, k := range t.present() {
		gone[k] = true
	}
	for _, object := range objects {
		r := object.(R)
		delete(gone, r.id().key)
		t.set(r.id().key, r)
	}
	for k := range gone {
		t.drop(k, version)
	}
	t.read()
	return nil
}
