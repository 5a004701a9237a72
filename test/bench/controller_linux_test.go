package bench

import (
	"fmt"
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/eviction"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	planes "github.com/kubevirt-redfish/kubevirt-redfish/test/fleet"
)

func afterStart() time.Time { return fixture.Started.Add(time.Hour) }

func planeKey(n int) client.ObjectKey {
	return client.ObjectKey{Namespace: planes.Namespace, Name: planes.Name(n)}
}

// BenchmarkObservingControlPlanes reads each control plane by itself, as a resync does, and then all together.
func BenchmarkObservingControlPlanes(b *testing.B) {
	for name, shape := range planes.Shapes {
		b.Run(name, func(b *testing.B) {
			planes.CheckGrowth(b, 100, func(count int) func() {
				cached := planes.Cache(b, planes.Objects(count, shape))
				return func() {
					for n := range count {
						objects, err := hosting.Read(b.Context(), cached, planeKey(n))
						require.NoError(b, err)
						quorum.Observe(objects, afterStart())
					}
					groups, _, err := hosting.Groups(b.Context(), cached, afterStart())
					require.NoError(b, err)
					require.Len(b, groups, count)
				}
			})
		})
	}
}

// BenchmarkGuardOnACordonedNode decides on one eviction from a node that has a member of every tenth control plane.
func BenchmarkGuardOnACordonedNode(b *testing.B) {
	for name, shape := range planes.Shapes {
		first := planes.ControlPlane(0)
		if shape(0, first); len(first.Launchers) == 0 {
			continue
		}
		b.Run(name, func(b *testing.B) {
			planes.CheckGrowth(b, 100, func(count int) func() {
				objects := planes.Objects(count, shape)
				for _, o := range objects {
					if node, isNode := o.(*corev1.Node); isNode {
						node.Spec.Unschedulable = node.Name == first.Launchers[0].Spec.NodeName
					}
				}
				gate := eviction.Gate{Client: planes.Client(b, objects), Now: afterStart}
				request := eviction.Request{Plane: planeKey(0), Pod: &first.Launchers[0], Removal: quorum.Eviction}
				return func() {
					d, err := gate.Check(b.Context(), request)
					require.NoError(b, err)
					require.NotNil(b, d.Member)
				}
			})
		})
	}
}

// BenchmarkWaitingMaintenances reconciles each of them once, while a member that is down blocks their nodes.
func BenchmarkWaitingMaintenances(b *testing.B) {
	b.Run("ten times the maintenances", func(b *testing.B) {
		planes.CheckGrowth(b, 10, func(maintenances int) func() { return waitingRound(b, maintenances, 100) })
	})
	b.Run("ten times the control planes", func(b *testing.B) {
		planes.CheckGrowth(b, 100, func(count int) func() { return waitingRound(b, 20, count) })
	})
}

func waitingRound(b *testing.B, maintenances, controlPlanes int) func() {
	b.Helper()
	objects := planes.Objects(controlPlanes, planes.Shapes["one member down"])
	name := func(n int) string { return fmt.Sprint("maintenance-", n) }
	for n := range maintenances {
		node := fixture.Node(3 * n % planes.Nodes).Name
		objects = append(objects, &v1alpha1.HostMaintenance{
			Name: name(n), UID: types.UID(name(n)), Finalizers: []string{markers.Finalizer},
			Annotations: map[string]string{markers.MaintenanceUID: name(n)},
			Spec:        v1alpha1.HostMaintenanceSpec{Hosts: []string{node}},
			Status: v1alpha1.HostMaintenanceStatus{
				Phase: v1alpha1.MaintenanceRunning, Hosts: []v1alpha1.HostStatus{{Name: node, Step: v1alpha1.HostChecking}},
			},
		})
	}
	c := planes.Client(b, objects)
	r := &maintenance.Reconciler{
		Client: c, Live: c, Namespace: "ours", Recorder: &events.FakeRecorder{}, Logger: slog.New(slog.DiscardHandler), Now: afterStart,
	}
	return func() {
		for n := range maintenances {
			next, err := r.Reconcile(b.Context(), reconcile.Request{NamespacedName: client.ObjectKey{Name: name(n)}})
			require.NoError(b, err)
			require.GreaterOrEqual(b, next.RequeueAfter, time.Second, "it waits")
		}
	}
}
