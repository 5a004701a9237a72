package vcp

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"reflect"
	goruntime "runtime"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/apimachinery/pkg/watch"
	policyapply "k8s.io/client-go/applyconfigurations/policy/v1"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// memoryAPI is an API server that costs little beside the controller, also for thousands of objects. It is the controller's
// client, and reads through the controller's cache. A call that it does not know panics.
type memoryAPI struct {
	client.Client
	cache cache.Cache
	// calls counts the writes and the live reads.
	calls atomic.Int64

	mu       sync.Mutex
	version  int
	objects  map[reflect.Type]map[client.ObjectKey]client.Object
	watchers map[reflect.Type]chan watch.Event
}

func newMemoryAPI(t testing.TB, objects []client.Object) *memoryAPI {
	t.Helper()
	ctrllog.SetLogger(logr.Discard())
	api := &memoryAPI{objects: map[reflect.Type]map[client.ObjectKey]client.Object{}, watchers: map[reflect.Type]chan watch.Event{}}
	for _, o := range objects {
		api.store(o)
	}
	scheme := hosting.Scheme()
	options := cache.Options{Scheme: scheme, Mapper: testrestmapper.TestOnlyStaticRESTMapper(scheme), NewInformer: api.newInformer}
	var err error
	api.cache, err = hosting.NewCache(&rest.Config{}, options)
	require.NoError(t, err)
	others := []client.Object{&corev1.Secret{}, &cdiv1.DataVolume{}, &kubevirtv1.KubeVirt{}, &storagev1.StorageClass{}, &v1alpha1.HostMaintenance{}}
	for _, kind := range append(hosting.Kinds(), others...) { // together, because each wait for a sync takes a tenth of a second
		_, err := api.cache.GetInformer(t.Context(), kind)
		require.NoError(t, err)
	}
	var running sync.WaitGroup
	running.Go(func() { _ = api.cache.Start(t.Context()) })
	t.Cleanup(running.Wait)
	require.True(t, api.cache.WaitForCacheSync(t.Context()))
	return api
}

// isCached is false for the members' Secrets.
func isCached(o client.Object) bool {
	_, isSecret := o.(*corev1.Secret)
	return !isSecret || o.GetName() == markers.CredentialsSecret
}

type memorySource struct {
	list   metav1.List
	events chan watch.Event
}

func (s *memorySource) List(metav1.ListOptions) (runtime.Object, error) { return &s.list, nil }
func (*memorySource) IsWatchListSemanticsUnSupported() bool             { return true }
func (s *memorySource) Watch(metav1.ListOptions) (watch.Interface, error) {
	return watch.NewProxyWatcher(s.events), nil
}

func (api *memoryAPI) newInformer(
	_ toolscache.ListerWatcher, kind runtime.Object, resync time.Duration, indexers toolscache.Indexers,
) toolscache.SharedIndexInformer {
	api.mu.Lock()
	defer api.mu.Unlock()
	source := &memorySource{events: make(chan watch.Event, 100)}
	api.watchers[reflect.TypeOf(kind)] = source.events
	for _, o := range api.objects[reflect.TypeOf(kind)] {
		if isCached(o) {
			source.list.Items = append(source.list.Items, runtime.RawExtension{Object: o})
		}
	}
	return toolscache.NewSharedIndexInformer(source, kind, resync, indexers)
}

// store needs the lock, and keeps the object. It reports whether the cache will get that.
func (api *memoryAPI) store(o client.Object) bool {
	kind := reflect.TypeOf(o)
	if api.objects[kind] == nil {
		api.objects[kind] = map[client.ObjectKey]client.Object{}
	}
	api.version++
	o.SetResourceVersion(strconv.Itoa(api.version))
	api.objects[kind][client.ObjectKeyFromObject(o)] = o
	isWatched := api.watchers[kind] != nil && isCached(o)
	if isWatched {
		api.watchers[kind] <- watch.Event{Type: watch.Modified, Object: o}
	}
	return isWatched
}

// write stores what edit makes of the stored object, which may be nil. It returns once the cache has the result.
func (api *memoryAPI) write(ctx context.Context, o client.Object, edit func(stored client.Object) (client.Object, error)) error {
	api.calls.Add(1)
	key := client.ObjectKeyFromObject(o)
	api.mu.Lock()
	defer api.mu.Unlock()
	next, err := edit(api.objects[reflect.TypeOf(o)][key])
	if err != nil {
		return err
	}
	isWatched := api.store(next)
	o.SetResourceVersion(next.GetResourceVersion())
	for cached := emptyLike(o); isWatched && cached.GetResourceVersion() != next.GetResourceVersion() && ctx.Err() == nil; {
		goruntime.Gosched()
		_ = api.cache.Get(ctx, key, cached, client.UnsafeDisableDeepCopy) // a new object is not found at first
	}
	return nil
}

func emptyLike(o client.Object) client.Object {
	return reflect.New(reflect.TypeOf(o).Elem()).Interface().(client.Object)
}

func (api *memoryAPI) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	return api.cache.Get(ctx, key, o, options...)
}

func (api *memoryAPI) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	return api.cache.List(ctx, list, options...)
}

func (api *memoryAPI) Create(ctx context.Context, o client.Object, _ ...client.CreateOption) error {
	o.SetUID(uuid.NewUUID())
	return api.write(ctx, o, func(stored client.Object) (client.Object, error) {
		if stored != nil {
			return nil, apierrors.NewAlreadyExists(schema.GroupResource{}, o.GetName())
		}
		return o.DeepCopyObject().(client.Object), nil
	})
}

func (api *memoryAPI) Update(ctx context.Context, o client.Object, _ ...client.UpdateOption) error {
	return api.write(ctx, o, func(stored client.Object) (client.Object, error) {
		if stored.GetResourceVersion() != o.GetResourceVersion() {
			return nil, errConflict
		}
		return o.DeepCopyObject().(client.Object), nil
	})
}

func (api *memoryAPI) Status() client.SubResourceWriter {
	update := func(ctx context.Context, _ client.Client, _ string, o client.Object, _ ...client.SubResourceUpdateOption) error {
		return api.Update(ctx, o)
	}
	return interceptor.NewClient(nil, interceptor.Funcs{SubResourceUpdate: update}).Status()
}

// Patch decodes a merge patch over a copy of the object, which does for all that adds or replaces values.
func (api *memoryAPI) Patch(ctx context.Context, o client.Object, patch client.Patch, _ ...client.PatchOption) error {
	text, err := patch.Data(o)
	if err != nil {
		return err
	}
	return api.write(ctx, o, func(stored client.Object) (client.Object, error) {
		if patch.Type() == types.JSONPatchType {
			return applyOperations(stored, text)
		}
		next := stored.DeepCopyObject().(client.Object)
		return next, json.Unmarshal(text, next)
	})
}

func applyOperations(stored client.Object, text []byte) (client.Object, error) {
	operations, patchErr := jsonpatch.DecodePatch(text)
	document, encodeErr := json.Marshal(stored)
	document, applyErr := operations.Apply(document)
	next := emptyLike(stored)
	return next, errors.Join(patchErr, encodeErr, applyErr, json.Unmarshal(document, next))
}

// Apply is for PDBs.
func (api *memoryAPI) Apply(ctx context.Context, configuration runtime.ApplyConfiguration, _ ...client.ApplyOption) error {
	var pdb policyv1.PodDisruptionBudget
	text, err := json.Marshal(configuration.(*policyapply.PodDisruptionBudgetApplyConfiguration))
	if err := errors.Join(err, json.Unmarshal(text, &pdb)); err != nil {
		return err
	}
	return api.Patch(ctx, &pdb, client.RawPatch(types.MergePatchType, text))
}

// live returns a reader that bypasses the cache. It ignores the options of a list.
func (api *memoryAPI) live() client.WithWatch {
	get := func(_ context.Context, _ client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
		api.calls.Add(1)
		api.mu.Lock()
		defer api.mu.Unlock()
		stored := api.objects[reflect.TypeOf(o)][key]
		if stored == nil {
			return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
		}
		reflect.ValueOf(o).Elem().Set(reflect.ValueOf(stored.DeepCopyObject()).Elem())
		return nil
	}
	list := func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
		api.calls.Add(1)
		kind := reflect.PointerTo(reflect.ValueOf(list).Elem().FieldByName("Items").Type().Elem())
		api.mu.Lock()
		stored := slices.Collect(maps.Values(api.objects[kind]))
		api.mu.Unlock()
		items := make([]runtime.Object, len(stored))
		for i, o := range stored {
			items[i] = o.DeepCopyObject()
		}
		return meta.SetList(list, items)
	}
	return interceptor.NewClient(nil, interceptor.Funcs{Get: get, List: list})
}
