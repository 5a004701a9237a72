package prefetch

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// cluster has the Secrets s0 to s19 in the namespace a, of which s0 lacks the label, and counts its requests.
type cluster struct {
	client.Client
	lists, gets atomic.Int32
}

func newCluster(listErr error) *cluster {
	c := &cluster{}
	builder := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
		List: func(ctx context.Context, next client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if c.lists.Add(1); listErr != nil {
				return listErr
			}
			return next.List(ctx, list, options...)
		},
		Get: func(ctx context.Context, next client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
			c.gets.Add(1)
			return next.Get(ctx, key, o)
		},
	})
	for i, key := range secretKeys(0, 20) {
		secret := &corev1.Secret{Namespace: key.Namespace, Name: key.Name, Data: map[string][]byte{"name": []byte(key.Name)}}
		if i > 0 {
			secret.Labels = map[string]string{markers.Credentials: "true"}
		}
		builder.WithObjects(secret)
	}
	c.Client = builder.Build()
	return c
}

func secretKeys(from, to int) (keys []client.ObjectKey) {
	for i := from; i < to; i++ {
		keys = append(keys, client.ObjectKey{Namespace: "a", Name: fmt.Sprint("s", i)})
	}
	return keys
}

func TestLoadedObjectsAreThoseThatAGetReturns(t *testing.T) {
	denied := apierrors.NewForbidden(schema.GroupResource{Resource: "secrets"}, "", errors.New("no role"))
	for name, tc := range map[string]struct {
		keys        []client.ObjectKey
		listErr     error
		lists, gets int32
	}{
		"a few are read by their names":        {keys: secretKeys(1, 4), gets: 3},
		"repeated names are one":               {keys: slices.Repeat(secretKeys(1, 2), 30), gets: 1},
		"many are listed":                      {keys: secretKeys(1, 20), lists: 1},
		"one lacks the label, and one is gone": {keys: secretKeys(0, 21), lists: 1, gets: 2},
		"the user may get but not list":        {keys: secretKeys(1, 20), listErr: denied, lists: 1, gets: 19},
	} {
		t.Run(name, func(t *testing.T) {
			c, direct := newCluster(tc.listErr), newCluster(nil)
			r := New(c)
			r.Load(t.Context(), BMCSecrets, tc.keys)
			New(r).Load(t.Context(), BMCSecrets, tc.keys)
			for _, key := range tc.keys {
				var want, got corev1.Secret
				require.Equal(t, direct.Get(t.Context(), key, &want), r.Get(t.Context(), key, &got))
				require.Equal(t, want.Data, got.Data)
				clear(got.Data) // a caller's change must not reach the next one
			}
			require.Equal(t, []int32{tc.lists, tc.gets}, []int32{c.lists.Load(), c.gets.Load()})
		})
	}
}

func TestKindThatTheClusterLacksIsAskedForOnce(t *testing.T) {
	c := newCluster(&meta.NoKindMatchError{})
	r, keys := New(c), secretKeys(0, 20)
	r.Load(t.Context(), BMCSecrets, keys)
	require.True(t, meta.IsNoMatchError(r.Get(t.Context(), keys[7], &corev1.Secret{})))
	require.Zero(t, c.gets.Load())
}

func TestOtherKindWithTheSameNameIsNotAnsweredFromMemory(t *testing.T) {
	r, keys := New(newCluster(nil)), secretKeys(1, 2)
	r.Load(t.Context(), BMCSecrets, keys)
	require.True(t, apierrors.IsNotFound(r.Get(t.Context(), keys[0], &corev1.ConfigMap{})))
}
