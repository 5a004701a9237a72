package fleet

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// Client returns a client that stands in for both the controller's cache and the API server, and costs no more than [Cache].
// A list has one page, unstructured kinds do not exist, and a write of a status stores the whole object. Other writes panic.
func Client(t testing.TB, objects []client.Object) client.Client {
	t.Helper()
	cached := Cache(t, objects)
	require.NoError(t, cached.IndexField(t.Context(), &corev1.Pod{}, "spec.nodeName", nodeOf))
	return interceptor.NewClient(nil, interceptor.Funcs{
		Get: func(ctx context.Context, _ client.WithWatch, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
			if _, isUnstructured := o.(runtime.Unstructured); isUnstructured {
				return &meta.NoKindMatchError{}
			}
			return cached.Get(ctx, key, o, options...)
		},
		List: func(ctx context.Context, _ client.WithWatch, into client.ObjectList, options ...client.ListOption) error {
			return list(ctx, cached, into, options)
		},
		SubResourceUpdate: func(ctx context.Context, _ client.Client, _ string, o client.Object, _ ...client.SubResourceUpdateOption) error {
			return store(ctx, cached, o)
		},
		SubResourcePatch: func(
			ctx context.Context, _ client.Client, _ string, o client.Object, _ client.Patch, _ ...client.SubResourcePatchOption,
		) error {
			return store(ctx, cached, o)
		},
	})
}

func list(ctx context.Context, cached cache.Cache, into client.ObjectList, options []client.ListOption) error {
	if _, isUnstructured := into.(runtime.Unstructured); isUnstructured {
		return &meta.NoKindMatchError{}
	}
	err := cached.List(ctx, into, slices.Concat(options, []client.ListOption{client.Limit(0)})...)
	into.SetContinue("")
	return err
}

func store(ctx context.Context, cached cache.Cache, o client.Object) error {
	informer, err := cached.GetInformer(ctx, o)
	if err != nil {
		return err
	}
	return informer.(toolscache.SharedIndexInformer).GetStore().Update(o)
}

func nodeOf(pod client.Object) []string { return []string{pod.(*corev1.Pod).Spec.NodeName} }
