package quorum_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

func TestInstalledControlPlaneThatIsNotConnectedHoldsDrainsAndRolloutsBack(t *testing.T) {
	execProbe := func(o *quorum.Objects) {
		for i := range o.VMIs {
			o.VMIs[i].Spec.ReadinessProbe = &kubevirtv1.Probe{Handler: kubevirtv1.Handler{Exec: &corev1.ExecAction{Command: []string{"etcdctl"}}}}
		}
	}
	stalled := func(o *quorum.Objects) {
		o.Plane.Status.Members, o.Plane.Spec.Health.InstallTimeout = nil, "20m"
		for i := range o.VMIs {
			o.VMIs[i].Status.Conditions = nil
		}
	}
	paused := func(o *quorum.Objects) {
		o.VMIs[0].Status.Conditions = append(o.VMIs[0].Status.Conditions, kubevirtv1.VirtualMachineInstanceCondition{Type: "Paused", Status: "True"})
	}
	const held = problem.TargetNotConnected
	for name, c := range map[string]struct {
		want  problem.Cause
		edits []edit
	}{
		"no target":                   {held, nil},
		"the Secret has never been":   {held, []edit{withVerdict(`,"notConnected":true,"problem":"no Secret"`)}},
		"exec probe":                  {held, []edit{execProbe}},
		"paused":                      {held, []edit{paused}},
		"outside the list":            {held, []edit{outOfScope}},
		"two members on the node":     {held, []edit{func(o *quorum.Objects) { o.VMIs[1].Status.NodeName = "host-0" }}},
		"another rule is accepted":    {held, []edit{func(o *quorum.Objects) { o.Plane.Spec.AcceptedRules = []string{"pinned-disk"} }}},
		"the rule is accepted":        {"", []edit{func(o *quorum.Objects) { o.Plane.Spec.AcceptedRules = []string{"etcd-health"} }}},
		"connected":                   {"", []edit{withVerdict("")}},
		"the target shows only nodes": {"", []edit{withVerdict(`,"nodesOnly":true`)}},
		"the member hangs":            {"", []edit{withoutAgent}},
		"stalled":                     {"", []edit{stalled}},
		"single member":               {"", []edit{asSingleMember}},
		"shutting down":               {"", []edit{withStrategy(kubevirtv1.RunStrategyHalted, 0, 1, 2)}},
		"unmanaged":                   {"", []edit{func(o *quorum.Objects) { o.Plane = nil }}},
	} {
		g := observeEdited(append([]edit{withoutConsent}, c.edits...)...)
		require.Equal(t, c.want, g.CheckRestart(g.Members[0]).Cause, name)
		require.Equal(t, c.want, g.CheckNode("host-0").Cause, name)
	}
}

func TestMissingConnectionNamesTheRemediesThatWork(t *testing.T) {
	reason, p := observeEdited(withoutConsent).CheckNodes()
	require.Equal(t, v1alpha1.ReasonTargetClusterNotConnected, reason)
	require.Contains(t, p.Remedy, "kubevirt-redfish connect prod -n cp1")
	require.Contains(t, p.Remedy, "etcd-health to its spec.acceptedRules")
	require.NotContains(t, p.Remedy, "managedNamespaces")

	_, p = observeEdited(withoutConsent, outOfScope).CheckNodes()
	require.Contains(t, p.Remedy, "cp1 to the chart value managedNamespaces")
	require.Contains(t, p.Remedy, "etcd-health to its spec.acceptedRules")
}
