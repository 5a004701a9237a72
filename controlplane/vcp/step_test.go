package vcp

import (
	"io"
	"log/slog"
	"net/http"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/types"
	restfake "k8s.io/client-go/rest/fake"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// site runs the reconciler on the fixture's control plane in a fake cluster.
type site struct {
	*testing.T
	reconciler *Reconciler
	client     client.Client
	events     chan string
	// evicted names the member whose eviction was last requested.
	evicted string
}

func newSite(t *testing.T, edits ...func(*quorum.Objects)) *site {
	t.Helper()
	o := fixture.ControlPlane("cp1")
	o.Plane.Finalizers = []string{markers.Finalizer}
	for i := range o.Machines {
		o.Machines[i].Generation = 1
	}
	for _, edit := range edits {
		edit(o)
	}
	objects := fixture.Namespaced(o)
	for i := range o.Machines {
		disk := vmpolicy.DataVolumes(o.Plane, i)[0]
		objects = append(objects, fixture.Host(i), disk, newClaim(disk.Name, "first"))
	}
	scheme := hosting.Scheme()
	s := &site{T: t, events: make(chan string, 1000), client: fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).WithStatusSubresource(o.Plane).Build()}
	core := &restfake.RESTClient{GroupVersion: corev1.SchemeGroupVersion, NegotiatedSerializer: serializer.NewCodecFactory(scheme).WithoutConversion()}
	core.Client = restfake.CreateHTTPClient(func(r *http.Request) (*http.Response, error) {
		s.evicted = strings.TrimPrefix(path.Base(path.Dir(r.URL.Path)), "launcher-")
		return &http.Response{StatusCode: http.StatusCreated, Body: io.NopCloser(strings.NewReader(""))}, nil
	})
	s.reconciler = &Reconciler{
		Client: s.client, Live: s.client, Core: core, ServerNamespace: "ours", Recorder: &events.FakeRecorder{Events: s.events},
		Logger: slog.New(slog.DiscardHandler), Now: func() time.Time { return fixture.Started.Add(30 * time.Minute) },
	}
	s.settle()
	return s
}

func newClaim(name string, uid types.UID) *corev1.PersistentVolumeClaim {
	return &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "cp1", Name: name, UID: uid}}
}

// settle reconciles until an eviction is requested, or often enough for every other step.
func (s *site) settle() {
	s.Helper()
	s.evicted = ""
	for i := 0; i < 5 && s.evicted == ""; i++ {
		_, err := s.reconciler.Reconcile(s.Context(), reconcile.Request{NamespacedName: client.ObjectKey{Namespace: "cp1", Name: "prod"}})
		require.NoError(s, err)
	}
}

func fetch[T any, P interface {
	*T
	client.Object
}](s *site, name string) P {
	s.Helper()
	o := P(new(T))
	require.NoError(s, s.client.Get(s.Context(), client.ObjectKey{Namespace: "cp1", Name: name}, o))
	return o
}

func modify[T any, P interface {
	*T
	client.Object
}](s *site, name string, edit func(P)) {
	s.Helper()
	o := fetch[T, P](s, name)
	edit(o)
	require.NoError(s, s.client.Update(s.Context(), o))
}

func (s *site) plane() *v1alpha1.VirtualizedControlPlane {
	return fetch[v1alpha1.VirtualizedControlPlane](s, "prod")
}

// requireCondition returns the condition's message.
func (s *site) requireCondition(kind string, status metav1.ConditionStatus, reason string) string {
	s.Helper()
	conditions := s.plane().Status.Conditions
	c := meta.FindStatusCondition(conditions, kind)
	require.NotNil(s, c, kind)
	require.Equal(s, string(status)+" "+reason, string(c.Status)+" "+c.Reason, "%+v", conditions)
	return c.Message
}
