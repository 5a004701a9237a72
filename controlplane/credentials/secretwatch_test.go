package credentials

import (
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
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

var errSecretsDenied = apierrors.NewForbidden(corev1.Resource("secrets"), "", errors.New("denied"))

func secretMetadata(namespace, name, version string) *metav1.PartialObjectMetadata {
	return &metav1.PartialObjectMetadata{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"},
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, ResourceVersion: version, Labels: vmpolicy.Labels("prod")},
	}
}

// runningWatch is a [SecretWatch] on a fake API server.
type runningWatch struct {
	*SecretWatch
	server *metadatafake.FakeMetadataClient
	queue  managed.Queue
}

func startWatch(t testing.TB, namespaces hosting.Namespaces, secrets ...runtime.Object) *runningWatch {
	scheme := metadatafake.NewTestScheme()
	require.NoError(t, metav1.AddMetaToScheme(scheme))
	w := &runningWatch{server: metadatafake.NewSimpleMetadataClient(scheme, secrets...)}
	w.SecretWatch = NewSecretWatch(w.server, namespaces)
	var running sync.WaitGroup
	running.Go(func() { _ = w.Start(t.Context()) })
	w.queue = workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]())
	require.NoError(t, w.changed.Start(t.Context(), w.queue))
	t.Cleanup(w.queue.ShutDown)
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

		for w.queue.Len() > 0 {
			request, _ := w.queue.Get()
			w.queue.Done(request)
		}
		require.NoError(t, w.server.Tracker().Delete(corev1.SchemeGroupVersion.WithResource("secrets"), "cp1", "a-bmc"))
		require.Equal(t, secretsChanged, w.state("cp1"))
		require.Equal(t, 1, w.queue.Len())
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
