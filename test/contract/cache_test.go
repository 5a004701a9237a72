package contract

import (
	"context"
	"fmt"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/dynamic/dynamicinformer"
	clientcache "k8s.io/client-go/tools/cache"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestRowsSeeEarlierWritesAlthoughTheWatchLags(t *testing.T) {
	t.Parallel()
	b, err := startSimulator(t.Context(), true, sim.Rule{WatchLag: 200 * time.Millisecond})
	require.NoError(t, err)
	s := newNamespace(t, b)
	require.Nil(t, s.cached(secrets, "a"))

	created := s.create(s.path(secrets, ""), object{"metadata": object{"name": "a"}})
	require.Equal(t, created.uid(), s.cached(secrets, "a").uid())

	changed := s.merge(secrets, "a", object{"metadata": object{"labels": object{"a": "b"}}})
	s.eventually("a wait starts from the present", "", func() string {
		require.Equal(t, changed.version(), s.cached(secrets, "a").version())
		return ""
	})

	s.remove(secrets, "a", nil)
	require.Nil(t, s.cached(secrets, "a"))
}

// cached returns an object from the cache, or nil. The object includes every write that was made before the call or, within a
// wait, before that wait began.
func (s *testNS) cached(k kind, name string) object {
	s.Helper()
	if !s.isRechecking {
		s.catchUp(k, name)
	}
	return s.lookUp(k, name)
}

// catchUp waits until the cache has an object at least as new as a live read.
func (s *testNS) catchUp(k kind, name string) {
	s.Helper()
	version := func(o object) int {
		n, _ := strconv.Atoi(o.version()) // 0 for a missing object
		return n
	}
	live := s.get(k, name)
	s.eventually("the cache has caught up with "+k.plural+"/"+name, "true", func() string {
		cached := s.lookUp(k, name)
		if cached.uid() != live.uid() { // the cache may be the newer of the two
			live = s.get(k, name)
		}
		return fmt.Sprint(cached.uid() == live.uid() && version(cached) >= version(live))
	})
}

// eventually waits until got returns want. It checks again whenever a cached object changes.
func (s *testNS) eventually(description, want string, got func() string) {
	s.Helper()
	timer := time.NewTimer(harness.Timeout)
	defer timer.Stop()
	defer func() { s.isRechecking = false }()
	for {
		changed := s.changed()
		last := got()
		if last == want {
			return
		}
		select {
		case <-changed:
			s.isRechecking = true
		case <-timer.C:
			require.Equal(s, want, last, description)
		}
	}
}

// consistently waits until got returns want, and then requires that for the backend's quiet period.
func (s *testNS) consistently(description, want string, got func() string) {
	s.Helper()
	s.eventually(description, want, got)
	timer := time.NewTimer(s.quietPeriod)
	defer timer.Stop()
	s.isRechecking = true
	for s.isRechecking {
		changed := s.changed()
		require.Equal(s, want, got(), description)
		select {
		case <-changed:
		case <-timer.C:
			s.isRechecking = false
		}
	}
}

// waitDeleted waits until the objects of these kinds with this name no longer exist.
func (s *testNS) waitDeleted(name string, kinds ...kind) {
	s.Helper()
	for _, k := range kinds {
		s.eventually(k.plural+"/"+name+" is deleted", "", func() string { return s.cached(k, name).uid() })
	}
}

// watchCache caches a namespace's objects, because polling would overload the backend.
type watchCache struct {
	factory dynamicinformer.DynamicSharedInformerFactory
	ctx     context.Context //nolint:containedctx // the watches outlive individual rows
	once    map[kind]*sync.Once
	ns      string

	mu       sync.Mutex
	changeCh chan struct{} // closed at the next change
}

func newWatchCache(t *testing.T, b *backend, namespace string) *watchCache {
	t.Helper()
	c, err := dynamic.NewForConfig(b.admin)
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(context.WithoutCancel(t.Context()))
	m := &watchCache{ns: namespace, ctx: ctx, changeCh: make(chan struct{}), once: map[kind]*sync.Once{}}
	m.factory = dynamicinformer.NewFilteredDynamicSharedInformerFactory(c, 0, namespace, nil)
	for _, k := range []kind{vms, vmis, dataVolumes, pvcs, pods, configMaps, secrets, events, pdbs, migrations, snapshots, restores, clones} {
		m.once[k] = &sync.Once{}
	}
	t.Cleanup(func() { cancel(); m.factory.Shutdown() })
	return m
}

// lookUp returns an object of any age, or nil. The first call for a kind starts its watch.
func (m *watchCache) lookUp(k kind, name string) object {
	informer := m.factory.ForResource(schema.GroupVersionResource{Group: k.group, Version: k.version, Resource: k.plural}).Informer()
	m.once[k].Do(func() {
		_, _ = informer.AddEventHandler(clientcache.ResourceEventHandlerFuncs{ // fails only after shutdown
			AddFunc: func(any) { m.notify() }, UpdateFunc: func(any, any) { m.notify() }, DeleteFunc: func(any) { m.notify() },
		})
		m.factory.Start(m.ctx.Done())
		clientcache.WaitForCacheSync(m.ctx.Done(), informer.HasSynced)
	})
	found, ok, _ := informer.GetStore().GetByKey(m.ns + "/" + name) // an in-memory store cannot fail
	if !ok {
		return nil
	}
	return found.(*unstructured.Unstructured).Object
}

// cachedList returns all cached objects of a kind.
func (m *watchCache) cachedList(k kind) []object {
	m.lookUp(k, "")
	var out []object
	informer := m.factory.ForResource(schema.GroupVersionResource{Group: k.group, Version: k.version, Resource: k.plural}).Informer()
	for _, o := range informer.GetStore().List() {
		out = append(out, o.(*unstructured.Unstructured).Object)
	}
	return out
}

func (m *watchCache) notify() {
	m.mu.Lock()
	defer m.mu.Unlock()
	close(m.changeCh)
	m.changeCh = make(chan struct{})
}

// changed returns a channel that is closed on the next change of any cached object.
func (m *watchCache) changed() <-chan struct{} {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.changeCh
}
