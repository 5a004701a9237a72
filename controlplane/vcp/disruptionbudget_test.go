package vcp

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	policyv1 "k8s.io/api/policy/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/protection"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func (s *testEnv) minAvailable() int {
	return fetch[policyv1.PodDisruptionBudget](s, "prod").Spec.MinAvailable.IntValue()
}

func TestPDBFollowsTheGuardAlsoWhilePaused(t *testing.T) {
	for _, paused := range []bool{false, true} {
		s := newTestEnv(t)
		s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Paused = paused })
		require.Equal(t, 2, s.minAvailable())

		s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.AcceptedRules = nil })
		require.Equal(t, 3, s.minAvailable())
		s.requireCondition(v1alpha1.Drainable, "False", v1alpha1.ReasonTargetClusterNotConnected)
		s.requireCondition(v1alpha1.Compliant, "True", v1alpha1.ReasonNoFindings)

		s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.AcceptedRules = []string{"etcd-health"} })
		require.Equal(t, 2, s.minAvailable())
		s.requireCondition(v1alpha1.Drainable, "True", v1alpha1.ReasonNoMemberBlocked)
	}
}

func TestRolloutWaitsForTheConnection(t *testing.T) {
	s := newTestEnv(t)
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.AcceptedRules, spec.CPU = nil, 9 })
	require.Empty(t, s.evicted)
	require.Empty(t, s.updated())
	require.Contains(t, s.requireCondition(v1alpha1.Progressing, "True", "RollingOut"), "kubevirt-redfish connect prod")
}

// A step would change the Progressing condition, whose reason also tells that a rollout is under way.
func TestOnlyAPDBThatKeepsTooFewIsARolloutStep(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.VMIs[0].Status.Conditions = nil
	g := quorum.Observe(o, fixture.Started.Add(time.Hour))
	require.Equal(t, 3, g.MinAvailable())
	for current, reason := range map[protection.Budget]string{
		{}: "Budgeting", {MinAvailable: 1}: "Budgeting", {MinAvailable: 2, EvictUnready: true}: "Budgeting",
		{MinAvailable: 2}: "", {MinAvailable: 3}: "",
	} {
		require.Equal(t, reason, (&rollout{group: g, budget: current}).next().reason, current)
	}
}

func TestRolloutOfASoundControlPlaneWaitsForTheLoweredPDBAndEvicts(t *testing.T) {
	s := newTestEnv(t)
	setDesiredHealthy := func(n int32) {
		pdb := fetch[policyv1.PodDisruptionBudget](s, "prod")
		pdb.Status.DesiredHealthy = n
		require.NoError(t, s.client.Status().Update(t.Context(), pdb))
	}
	setDesiredHealthy(3)
	s.changeSpec(moreCPUs)
	require.Empty(t, s.evicted)
	require.Equal(t, "prod-0 is restarting with the new template", s.requireCondition(v1alpha1.Progressing, "True", "RollingOut"))

	setDesiredHealthy(2)
	s.settle()
	require.Equal(t, "prod-0", s.evicted)
}

// The PDB still counts a deleted member until the reconcile that sees it gone.
func TestScaleUpThatIsTakenBackRaisesNoWarningAboutThePDB(t *testing.T) {
	s := newTestEnv(t)
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Replicas, spec.Start = 5, false })
	require.Equal(t, 4, s.minAvailable())
	s.warnings()
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Replicas = 3 })
	s.settle()
	require.Equal(t, 2, s.minAvailable())
	require.NotContains(t, s.warnings(), "PodDisruptionBudget")
}
