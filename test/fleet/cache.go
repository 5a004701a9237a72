package fleet

import (
	"reflect"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

// Cache returns the controller's cache, filled with the objects. It runs until the test ends, and makes no request.
func Cache(t testing.TB, objects []client.Object) cache.Cache {
	t.Helper()
	newInformer := func(
		_ toolscache.ListerWatcher, kind runtime.Object, resync time.Duration, indexers toolscache.Indexers,
	) toolscache.SharedIndexInformer {
		var source staticSource
		for _, o := range objects {
			if reflect.TypeOf(o) == reflect.TypeOf(kind) {
				source.list.Items = append(source.list.Items, runtime.RawExtension{Object: o})
			}
		}
		return toolscache.NewSharedIndexInformer(&source, kind, resync, indexers)
	}
	log.SetLogger(logr.Discard()) // without one, controller-runtime prints a stack trace after 30 seconds
	scheme := hosting.Scheme()
	options := cache.Options{Scheme: scheme, Mapper: testrestmapper.TestOnlyStaticRESTMapper(scheme), NewInformer: newInformer}
	cached, err := hosting.NewCache(&rest.Config{}, options)
	require.NoError(t, err)
	for _, kind := range hosting.Kinds() { // together, because each wait for a sync takes a tenth of a second
		_, err := cached.GetInformer(t.Context(), kind)
		require.NoError(t, err)
	}
	var running sync.WaitGroup
	running.Go(func() { _ = cached.Start(t.Context()) })
	t.Cleanup(running.Wait)
	require.True(t, cached.WaitForCacheSync(t.Context()))
	return cached
}

type staticSource struct{ list metav1.List }

func (s *staticSource) List(metav1.ListOptions) (runtime.Object, error) { return &s.list, nil }
func (*staticSource) Watch(metav1.ListOptions) (watch.Interface, error) { return watch.NewFake(), nil }
func (*staticSource) IsWatchListSemanticsUnSupported() bool             { return true }
