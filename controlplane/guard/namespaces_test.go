package guard

import (
	"testing"

	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestGuardTrustsNothingStaleAndDeletesNoPodOutsideItsNamespaces(t *testing.T) {
	for name, c := range map[string]struct {
		edit    func(*quorum.Objects)
		refusal string
	}{
		"healthy":                {func(*quorum.Objects) {}, ""},
		"another member is down": {func(o *quorum.Objects) { o.VMIs[2].Status.Conditions = nil }, "prod-2 of prod is unhealthy"},
		"a verdict from before the limit": {func(o *quorum.Objects) {
			o.Plane.Spec.Health.Target = &v1alpha1.Target{SecretName: "reader"}
			for i := range o.VMs {
				o.VMs[i].Annotations[markers.TargetHealth] = `{"v": 1, "instance": "` + string(o.VMIs[i].UID) + `"}`
			}
		}, "its target cluster is not checked: the controller is limited to other namespaces"},
		"a status from before the installation": {func(o *quorum.Objects) {
			o.Plane.Status.Members = nil
			for i := range o.VMIs {
				o.VMIs[i].Status.Conditions = nil
			}
		}, "its installation may have finished unrecorded"},
		"an override": {func(o *quorum.Objects) {
			o.VMIs[2].Status.Conditions = nil
			o.Nodes["host-0"].Annotations = map[string]string{markers.Override: `{"controlPlanes": ["cp1/prod"], "until": "2026-01-01T03:00:00Z"}`}
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			o := fixture.ControlPlane("cp1")
			o.Nodes["host-0"].Spec.Unschedulable = true
			c.edit(o)
			cluster := newCluster(t, o)
			lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: "ours", Name: markers.TargetHealthLease}}
			hosting.Freshness{Renewed: cluster.now, Duration: quorum.EvictionTime, Namespaces: "other"}.StoreIn(lease)
			require.NoError(t, cluster.Create(t.Context(), lease))

			refusal := cluster.review("cp1/prod-0", "{}")
			require.Equal(t, c.refusal == "", refusal == "", refusal)
			require.Contains(t, refusal, c.refusal)
			require.True(t, cluster.hasPod("prod-0"))
		})
	}
}
