package preflight

import (
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fleet"
)

// BenchmarkPreflightOfTenTimesTheSpecs changes the spec of all control planes in a namespace at once, and checks each.
func BenchmarkPreflightOfTenTimesTheSpecs(b *testing.B) {
	for _, shape := range []string{"healthy", "PDBs with expressions on other labels"} {
		b.Run(shape, func(b *testing.B) {
			fleet.CheckGrowth(b, 100, func(planes int) func() {
				c := fleet.Client(b, fleet.Objects(planes, fleet.Shapes[shape]))
				return func() { changeAndCheckAll(b, c) }
			})
		})
	}
}

func changeAndCheckAll(b *testing.B, c client.Client) {
	b.Helper()
	var planes v1alpha1.VirtualizedControlPlaneList
	require.NoError(b, c.List(b.Context(), &planes))
	for i := range planes.Items {
		planes.Items[i].Generation++
		planes.Items[i].Spec.Memory = "20Gi"
		require.NoError(b, c.Status().Update(b.Context(), &planes.Items[i]))
	}
	r := &reconciler{cached: c, live: c, recorder: &events.FakeRecorder{}, resolve: resolve, now: stoppedClock}
	for i := range planes.Items {
		key := client.ObjectKeyFromObject(&planes.Items[i])
		_, err := r.Reconcile(b.Context(), reconcile.Request{NamespacedName: key})
		require.NoError(b, err)
		var checked v1alpha1.VirtualizedControlPlane
		require.NoError(b, c.Get(b.Context(), key, &checked))
		require.Contains(b, currentCondition(&checked).Message, "host-", "the room was checked")
	}
}
