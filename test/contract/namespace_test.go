package contract

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/dynamic/dynamicinformer"
	clientcache "k8s.io/client-go/tools/cache"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// kind identifies an API resource.
type kind struct{ group, version, plural string }

var (
	vms                 = kind{"kubevirt.io", "v1", "virtualmachines"}
	vmis                = kind{"kubevirt.io", "v1", "virtualmachineinstances"}
	dataVolumes         = kind{"cdi.kubevirt.io", "v1beta1", "datavolumes"}
	pvcs                = kind{"", "v1", "persistentvolumeclaims"}
	configMaps          = kind{"", "v1", "configmaps"}
	secrets             = kind{"", "v1", "secrets"}
	namespaces          = kind{"", "v1", "namespaces"}
	pods                = kind{"", "v1", "pods"}
	nodes               = kind{"", "v1", "nodes"}
	leases              = kind{"coordination.k8s.io", "v1", "leases"}
	events              = kind{"", "v1", "events"}
	controllerRevisions = kind{"apps", "v1", "controllerrevisions"}
	migrations          = kind{"kubevirt.io", "v1", "virtualmachineinstancemigrations"}
	snapshots           = kind{"snapshot.kubevirt.io", "v1beta1", "virtualmachinesnapshots"}
	restores            = kind{"snapshot.kubevirt.io", "v1beta1", "virtualmachinerestores"}
	clones              = kind{"clone.kubevirt.io", "v1beta1", "virtualmachineclones"}
	pdbs                = kind{"policy", "v1", "poddisruptionbudgets"}
)

func (k kind) root() string {
	if k.group == "" {
		return "/api/" + k.version
	}
	return "/apis/" + k.group + "/" + k.version
}

// clusterPath returns the path of a cluster-scoped object or, without a name, of a cluster-wide list.
func (k kind) clusterPath(name string) string {
	return strings.TrimSuffix(k.root()+"/"+k.plural+"/"+name, "/")
}

// testNS is the namespace that a test shares with its rows.
type testNS struct {
	*testing.T
	*backend
	*watchCache
	name          string
	singleBackend bool // its rows do not count as shared
}

// newNamespace creates a namespace for the duration of a test.
func newNamespace(t *testing.T, b *backend) *testNS {
	t.Helper()
	s := &testNS{T: t, backend: b}
	s.name = s.create(namespaces.clusterPath(""), object{"metadata": map[string]any{"generateName": "contract-"}}).name()
	if !b.ephemeral {
		t.Cleanup(func() { s.deleteOnCleanup(namespaces.clusterPath(s.name)) })
	}
	s.watchCache = newWatchCache(t, b, s.name)
	return s
}

// forSubtest reuses the namespace in a subtest, because deleting a namespace costs one request per kind.
func (s *testNS) forSubtest(t *testing.T) *testNS {
	c := *s
	c.T = t
	return &c
}

// path returns the path of an object or, without a name, of its collection.
func (s *testNS) path(k kind, name string) string {
	return strings.TrimSuffix(fmt.Sprintf("%s/namespaces/%s/%s/%s", k.root(), s.name, k.plural, name), "/")
}

func (s *testNS) request(method, path string, body any) response {
	s.Helper()
	resp, err := s.do(s.Context(), method, path, "", body)
	require.NoError(s, err)
	return resp
}

func (s *testNS) patch(contentType, path string, body any) response {
	s.Helper()
	resp, err := s.do(s.Context(), http.MethodPatch, path, contentType, body)
	require.NoError(s, err)
	return resp
}

// merge applies a merge patch and requires it to succeed.
func (s *testNS) merge(k kind, name string, body object) object {
	s.Helper()
	resp := s.patch(mergePatch, s.path(k, name), body)
	require.Equal(s, http.StatusOK, resp.code, resp)
	return resp.body
}

// create posts an object and requires it to be created.
func (s *testNS) create(path string, o object) object {
	s.Helper()
	resp := s.request(http.MethodPost, path, o)
	require.Equal(s, http.StatusCreated, resp.code, resp)
	return resp.body
}

// get does a live read. It returns nil if the object does not exist.
func (s *testNS) get(k kind, name string) object {
	s.Helper()
	resp := s.request(http.MethodGet, s.path(k, name), nil)
	if resp.code == http.StatusNotFound {
		return nil
	}
	require.Equal(s, http.StatusOK, resp.code, resp)
	return resp.body
}

// remove deletes an object with the given DeleteOptions.
func (s *testNS) remove(k kind, name string, options any) response {
	s.Helper()
	return s.request(http.MethodDelete, s.path(k, name), options)
}

var conflictPrefix = regexp.MustCompile(`Operation cannot be fulfilled on (\S+) "NAME": `)

// deleteOnCleanup deletes an object even though the test's context is already cancelled.
func (s *testNS) deleteOnCleanup(path string) {
	s.Helper()
	_, err := s.do(context.WithoutCancel(s.Context()), http.MethodDelete, path, "", nil)
	require.NoError(s, err)
}

// normalize formats a response with placeholders for names and without the standard conflict prefix.
func (s *testNS) normalize(resp response, name string) string {
	text := strings.NewReplacer(`"`+name+`"`, `"NAME"`, "("+name+")", "(NAME)", s.name, "NAMESPACE").Replace(resp.String())
	return conflictPrefix.ReplaceAllString(text, "$1: ")
}

// eventually waits until got returns want. It checks again whenever a cached object changes.
func (s *testNS) eventually(description, want string, got func() string) {
	s.Helper()
	timer := time.NewTimer(harness.Timeout)
	defer timer.Stop()
	for {
		changed := s.changed()
		last := got()
		if last == want {
			return
		}
		select {
		case <-changed:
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
	for done := false; !done; {
		changed := s.changed()
		require.Equal(s, want, got(), description)
		select {
		case <-changed:
		case <-timer.C:
			done = true
		}
	}
}

// waitDeleted waits until the objects of these kinds with this name no longer exist. A live read confirms each
// deletion, because a lagging cache may not have seen the object yet.
func (s *testNS) waitDeleted(name string, kinds ...kind) {
	s.Helper()
	for _, k := range kinds {
		s.eventually(k.plural+"/"+name+" is deleted", "", func() string {
			if uid := s.cached(k, name).uid(); uid != "" {
				return uid
			}
			return s.get(k, name).uid()
		})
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

// cached returns an object from the cache, or nil. The first call for a kind starts its watch.
func (m *watchCache) cached(k kind, name string) object {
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
	m.cached(k, "")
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
