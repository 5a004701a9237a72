package maintenance

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestSingleMemberOutsideTheNamespacesIsRefusedBeforeTheCordon(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Plane.Spec.Replicas = 1
	o.VMs, o.VMIs, o.Launchers, o.PDBs = o.VMs[:1], o.VMIs[:1], o.Launchers[:1], nil
	check := func() []string {
		c := Cluster{Groups: []*quorum.Group{quorum.Observe(o, fixture.Started.Add(time.Hour))}, Nodes: o.Nodes}
		return c.Check([]string{"host-0"}, true)
	}
	require.Empty(t, check())
	o.OutOfScope = true
	require.Contains(t, fmt.Sprint(check()), "prod-0 of prod cannot be shut down")
	o.Plane.Spec.AllowDowntime = true
	require.Empty(t, check(), "an eviction is enough")
}

func TestControlPlaneOutsideTheNamespacesIsNamedEvenWithoutVMs(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.VMs, o.VMIs, o.Launchers, o.OutOfScope = nil, nil, nil, true
	c := Cluster{Groups: []*quorum.Group{quorum.Observe(o, fixture.Started)}, Nodes: o.Nodes}
	require.Contains(t, fmt.Sprint(c.Warnings([]string{"host-0"})), "cp1/prod: guarded but not managed")
}

func TestDeadlockIsEndedWithAMemberInsideTheNamespaces(t *testing.T) {
	r, _ := newDeadlock(func(quorum.Nodes) {})
	lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: "ours", Name: markers.TargetHealthLease}}
	hosting.Freshness{Namespaces: "west"}.StoreIn(lease)
	require.NoError(t, r.Client.Create(t.Context(), lease))
	resolveOnce(t, r)
	require.Equal(t, []string{"west/launcher-prod-1"}, resolveOnce(t, r))
}
