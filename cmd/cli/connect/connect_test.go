package connect

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestReportNamesEveryProblemButTheWaitForALease(t *testing.T) {
	var out strings.Builder
	(&Options{Out: &out}).report(&controlPlane{group: &quorum.Group{Target: &v1alpha1.Target{}}}, []member{
		{"prod-0", quorum.Verdict{Problem: problem.FromText("its node is not ready")}},
		{"prod-1", quorum.Verdict{Problem: problem.FromText("its kubelet has stopped reporting"), Inconclusive: true}},
		{"prod-2", quorum.Verdict{Problem: problem.New(problem.TargetNotWatchedYet, "wait", ""), Inconclusive: true}},
	})
	require.Contains(t, out.String(), "prod-0: its node is not ready\nprod-1: its kubelet has stopped reporting\n")
	require.NotContains(t, out.String(), "prod-2")
}

func TestReportOffersToAcceptUnverifiedEtcdOnlyWhereDrainsWait(t *testing.T) {
	for name, c := range map[string]struct {
		nodesOnly, isOffered bool
		edit                 func(*quorum.Objects)
	}{
		"verified":      {false, false, func(*quorum.Objects) {}},
		"not verified":  {true, true, func(*quorum.Objects) {}},
		"accepted":      {true, false, func(o *quorum.Objects) { o.Plane.Spec.AcceptedRules = []string{"etcd-health"} }},
		"unmanaged":     {true, false, func(o *quorum.Objects) { o.Plane = nil }},
		"single member": {true, false, func(o *quorum.Objects) { o.Plane.Spec.Replicas, o.VMs, o.VMIs = 1, o.VMs[:1], nil }},
	} {
		o := fixture.ControlPlane("cp1")
		o.Plane.Spec.AcceptedRules = nil
		c.edit(o)
		var out strings.Builder
		p := &controlPlane{vcp: o.Plane, group: quorum.Observe(o, time.Time{})}
		p.group.Target = &v1alpha1.Target{}
		(&Options{Out: &out}).report(p, []member{{"prod-0", quorum.Verdict{NodesOnly: c.nodesOnly}}})
		require.Equal(t, c.nodesOnly, strings.Contains(out.String(), "etcd is not verified"), name)
		require.Equal(t, c.isOffered, strings.Contains(out.String(), "kubectl patch vcp prod -n cp1"), name)
	}
}
