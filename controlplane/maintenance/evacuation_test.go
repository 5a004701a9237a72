package maintenance

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

func TestDrainTaintEvictsMembersAsQuorumAllows(t *testing.T) {
	const fromEast, fromWest = "/namespaces/east/pods/launcher-prod-0/eviction", "/namespaces/west/pods/launcher-prod-0/eviction"
	tainted := corev1.NodeSpec{Taints: []corev1.Taint{{Key: "kubevirt.io/drain", Value: "draining", Effect: corev1.TaintEffectNoSchedule}}}
	for name, c := range map[string]struct {
		edit func(east *quorum.Objects)
		want []string
	}{
		"one node":             {func(*quorum.Objects) {}, []string{fromEast, fromWest}},
		"two nodes":            {func(o *quorum.Objects) { o.Nodes["host-1"].Spec = tainted }, []string{fromEast, fromWest}},
		"only a cordon":        {func(o *quorum.Objects) { o.Nodes["host-0"].Spec = corev1.NodeSpec{Unschedulable: true} }, nil},
		"a degraded neighbour": {func(o *quorum.Objects) { o.VMIs[1].Status.Conditions = nil }, nil},
		"a toleration": {func(o *quorum.Objects) {
			o.Launchers[0].Spec.Tolerations = []corev1.Toleration{{Key: "kubevirt.io/drain", Operator: corev1.TolerationOpExists}}
		}, []string{fromWest}},
	} {
		r := newStuckDrain(func(east, _ *quorum.Objects) {
			east.VMs[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyAlways)
			east.Nodes["host-0"].Spec = tainted
			c.edit(east)
		})
		require.ElementsMatch(t, c.want, evictionsOf(t, r), name)
	}
}
