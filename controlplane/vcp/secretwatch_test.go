package vcp

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	metadatafake "k8s.io/client-go/metadata/fake"
	clienttesting "k8s.io/client-go/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

var errSecretsDenied = apierrors.NewForbidden(corev1.Resource("secrets"), "", errors.New("denied"))

// idleWatch is never started, so the reconciler polls.
func idleWatch() *secretWatch { return newSecretWatch(nil, "") }

func secretMetadata(namespace, name, version string) *metav1.PartialObjectMetadata {
	return &metav1.PartialObjectMetadata{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"},
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, ResourceVersion: version, Labels: vmpolicy.Labels("prod")},
	}
}

// runningWatch is a [secretWatch] on a fake API server.
type runningWatch struct {
	*secretWatch
	server *metadatafake.FakeMetadataClient
	// notifications counts the requests to reconcile.
	notifications atomic.Int32
}

func startWatch(t testing.TB, namespaces hosting.Namespaces, secrets ...runtime.Object) *runningWatch {
	scheme := metadatafake.NewTestScheme()
	require.NoError(t, metav1.AddMetaToScheme(scheme))
	w := &runningWatch{server: metadatafake.NewSimpleMetadataClient(scheme, secrets...)}
	w.secretWatch = newSecretWatch(w.server, namespaces)
	var running sync.WaitGroup
	running.Go(func() { _ = w.Start(t.Context()) })
	running.Go(func() {
		for {
			select {
			case <-w.changed:
				w.notifications.Add(1)
			case <-t.Context().Done():
				return
			}
		}
	})
	t.Cleanup(running.Wait)
	return w
}

// state lets the watch settle, and compares version 1 of the Secret a-bmc. It needs a synctest bubble.
func (w *runningWatch) state(namespace string) secretState {
	compare := func() secretState { return w.compare(namespace, map[string]string{"a-bmc": "1"}) }
	compare()
	time.Sleep(5 * time.Second) // outlasts an informer's first backoff
	return compare()
}

func TestWatchReportsADeletionAndKeepsNoPassword(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		applied := secretMetadata("cp1", "a-bmc", "1")
		applied.Annotations = map[string]string{corev1.LastAppliedConfigAnnotation: "walnut-42"}
		w := startWatch(t, "", applied, secretMetadata("cp2", "a-bmc", "2"))
		require.Equal(t, secretsUnchanged, w.state("cp1"))
		require.Equal(t, secretsChanged, w.state("cp2"))
		for _, cached := range w.storeFor("cp1").List() {
			require.Empty(t, cached.(client.Object).GetAnnotations())
		}

		w.notifications.Store(0)
		require.NoError(t, w.server.Tracker().Delete(corev1.SchemeGroupVersion.WithResource("secrets"), "cp1", "a-bmc"))
		require.Equal(t, secretsChanged, w.state("cp1"))
		require.EqualValues(t, 1, w.notifications.Load())
	})
}

func TestNamespaceWithoutItsRoleBindingDelaysNoOther(t *testing.T) {
	w := startWatch(t, "absent,cp1,cp2", secretMetadata("cp1", "a-bmc", "1"), secretMetadata("cp2", "a-bmc", "1"))
	var isBound, wasDenied atomic.Bool
	w.server.PrependReactor("list", "secrets", func(a clienttesting.Action) (bool, runtime.Object, error) {
		isDenied := a.GetNamespace() == "cp2" && !isBound.Load()
		wasDenied.CompareAndSwap(false, isDenied)
		return isDenied, nil, errSecretsDenied
	})
	isWatched := func(namespace string) bool { return w.storeFor(namespace) != nil }
	poll.Until(t, func() bool { return !isWatched("cp2") && wasDenied.Load() }, poll.Timeout, time.Millisecond, "cp2 is denied")
	poll.Until(t, func() bool { return isWatched("cp1") }, poll.Timeout, time.Millisecond, "cp1 is watched")
	require.False(t, isWatched("cp2"))

	isBound.Store(true)
	poll.Until(t, func() bool { return isWatched("cp2") }, poll.Timeout, time.Millisecond, "cp2 is watched")
	for _, request := range w.server.Actions() {
		require.Contains(t, []string{"cp1", "cp2"}, request.GetNamespace())
	}
}

func TestLoginEndsWithItsSecretBeforeTheWatchHasStarted(t *testing.T) {
	remove := func(p *ownedPlane, secret *corev1.Secret) {
		require.NoError(p.t, p.cluster.Delete(p.t.Context(), secret))
	}
	for name, tc := range map[string]struct {
		change     func(*ownedPlane, *corev1.Secret)
		isReplaced bool
	}{
		"deleted": {remove, true},
		"replaced": {func(p *ownedPlane, secret *corev1.Secret) {
			remove(p, secret)
			require.NoError(p.t, p.cluster.Create(p.t.Context(), (&scope{Objects: &quorum.Objects{Plane: p.plane}}).generateSecret("prod-0", secret.Name)))
		}, true},
		"deleted, and no new one is admitted": {change: func(p *ownedPlane, secret *corev1.Secret) {
			remove(p, secret)
			p.Client = interceptor.NewClient(p.cluster, interceptor.Funcs{
				Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
					return errSecretsDenied
				},
			})
		}},
		"deleted, but held by a finalizer": {change: func(p *ownedPlane, secret *corev1.Secret) {
			secret.Finalizers = []string{"example.com/hold"}
			require.NoError(p.t, p.cluster.Update(p.t.Context(), secret))
			remove(p, secret)
		}},
		"without its label": {change: func(p *ownedPlane, secret *corev1.Secret) {
			delete(secret.Labels, markers.ManagedBy)
			require.NoError(p.t, p.cluster.Update(p.t.Context(), secret))
		}},
	} {
		t.Run(name, func(t *testing.T) {
			p := newOwnedPlane(t, func(*v1alpha1.VirtualizedControlPlaneSpec) {})
			hashes := (&scope{Reconciler: p.Reconciler}).hashesSecret()
			entry := func() []byte {
				require.True(t, p.exists(hashes))
				return hashes.Data[string(p.dependents[0].GetUID())]
			}
			require.NoError(t, p.reconcile())
			result, err := p.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(p.plane)})
			require.NoError(t, err)
			require.Equal(t, rereadAfter, result.RequeueAfter)
			old := entry()
			require.NotEmpty(t, old)

			secret := p.dependents[2].(*corev1.Secret)
			require.True(t, p.exists(secret))
			tc.change(p, secret)
			later := p.Now().Add(rereadAfter)
			p.Now = func() time.Time { return later }
			_ = p.reconcile() // a denial is returned
			require.NotEqual(t, old, entry())
			require.Equal(t, tc.isReplaced, entry() != nil)
		})
	}
}
