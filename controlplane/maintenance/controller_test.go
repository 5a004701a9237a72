package maintenance

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// holdNode runs a maintenance of an empty node until it is held. settle reconciles it further and refreshes m and node.
func holdNode(t *testing.T, node *corev1.Node) (cluster client.Client, m *v1alpha1.HostMaintenance, settle func()) {
	m = &v1alpha1.HostMaintenance{ObjectMeta: metav1.ObjectMeta{Name: "m", UID: "original"}, Spec: v1alpha1.HostMaintenanceSpec{Hosts: []string{node.Name}}}
	cluster = fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(m, node).WithStatusSubresource(m).
		WithIndex(&corev1.Pod{}, "spec.nodeName", func(client.Object) []string { return nil }).Build()
	r := &Reconciler{Client: cluster, Live: cluster, Namespace: "ours", Recorder: &events.FakeRecorder{}, Logger: slog.New(slog.DiscardHandler), Now: time.Now}
	settle = func() {
		for range 12 {
			_, err := r.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(m)})
			require.NoError(t, err)
			require.NoError(t, cluster.Get(t.Context(), client.ObjectKeyFromObject(node), node))
			if node.Annotations[markers.CordonedBy] != "" {
				require.Contains(t, node.Labels, RemediationLabel, "the label must change with the cordon")
			}
		}
		require.NoError(t, cluster.Get(t.Context(), client.ObjectKeyFromObject(m), m))
	}
	settle()
	require.Equal(t, v1alpha1.HostHolding, Current(m).Step)
	return cluster, m, settle
}

func TestHeldNodeIsExcludedFromRemediationAndRestored(t *testing.T) {
	for name, prepare := range map[string]func(*corev1.Node){
		"in service":       func(*corev1.Node) {},
		"already cordoned": func(n *corev1.Node) { n.Spec.Unschedulable = true },
		"already excluded": func(n *corev1.Node) { n.Labels[RemediationLabel] = "true" },
	} {
		for _, abort := range []bool{false, true} {
			node := fixture.Node(0)
			prepare(node)
			before := node.DeepCopy()
			cluster, m, settle := holdNode(t, node)
			require.Equal(t, "true", node.Labels[RemediationLabel], name)

			if m.Spec.Abort = abort; !abort {
				m.Annotations = map[string]string{markers.Release: node.Name}
			}
			require.NoError(t, cluster.Update(t.Context(), m))
			settle()
			require.Equal(t, before.Labels, node.Labels, name)
			require.Equal(t, before.Spec, node.Spec, name)
			require.Empty(t, node.Annotations, name)
		}
	}
}

func TestFinalizerLastsAsLongAsTheCordon(t *testing.T) {
	node := fixture.Node(0)
	cluster, m, settle := holdNode(t, node)
	m.Spec.Timeouts.Hold = "1ns"
	require.NoError(t, cluster.Update(t.Context(), m))
	settle()
	require.Equal(t, v1alpha1.MaintenanceFailed, m.Status.Phase)
	require.NotEmpty(t, m.Finalizers)

	node.Spec.Unschedulable = false
	require.NoError(t, cluster.Update(t.Context(), node))
	settle()
	require.Empty(t, m.Finalizers)

	m.Spec.Abort = true
	require.NoError(t, cluster.Update(t.Context(), m))
	settle()
	require.Equal(t, v1alpha1.MaintenanceAborted, m.Status.Phase)
	require.Empty(t, m.Finalizers)
}

func TestCopyOfAMaintenanceTouchesNoNode(t *testing.T) {
	for name, prepare := range map[string]func(*v1alpha1.HostMaintenance){
		"exported or restored": func(*v1alpha1.HostMaintenance) {},
		"from an older backup": func(m *v1alpha1.HostMaintenance) {
			m.Annotations, m.Labels = nil, map[string]string{"velero.io/restore-name": "all"}
		},
	} {
		node := fixture.Node(0)
		cluster, m, settle := holdNode(t, node)
		m.Spec.Hold.Until = v1alpha1.UntilElapsed
		require.NoError(t, cluster.Update(t.Context(), m))
		settle()
		require.Equal(t, v1alpha1.MaintenanceSucceeded, m.Status.Phase)
		require.NoError(t, cluster.Delete(t.Context(), m))
		untouched := node.ResourceVersion

		m.UID, m.ResourceVersion, m.Status = "copy", "", v1alpha1.HostMaintenanceStatus{}
		prepare(m)
		require.NoError(t, cluster.Create(t.Context(), m))
		settle()
		require.Equal(t, untouched, node.ResourceVersion, name)
		require.Equal(t, v1alpha1.MaintenanceAborted, m.Status.Phase, name)
		require.Empty(t, m.Finalizers, name)
	}
}

func TestReconcileReturnsErrors(t *testing.T) {
	outage := errors.New("outage")
	r := &Reconciler{Logger: slog.New(slog.DiscardHandler), Live: interceptor.NewClient(nil, interceptor.Funcs{
		Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
			return outage
		},
	})}
	_, err := r.Reconcile(t.Context(), reconcile.Request{})
	require.ErrorIs(t, err, outage)
}
