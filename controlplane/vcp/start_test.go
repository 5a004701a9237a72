package vcp

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

var allMembers = []string{"prod-0", "prod-1", "prod-2"}

func (s *testEnv) setRunStrategy(strategy kubevirtv1.VirtualMachineRunStrategy, members ...string) {
	s.Helper()
	for _, name := range members {
		modify(s, name, func(vm *kubevirtv1.VirtualMachine) { vm.Spec.RunStrategy = &strategy })
	}
	s.settle()
}

func (s *testEnv) deleteInstances() {
	s.Helper()
	for _, name := range allMembers {
		s.deleteAll(fetch[kubevirtv1.VirtualMachineInstance](s, name))
	}
	s.settle()
}

func newStoppedEnv(t *testing.T) *testEnv {
	t.Helper()
	s := newTestEnv(t)
	s.setRunStrategy(kubevirtv1.RunStrategyHalted, allMembers...)
	s.deleteInstances()
	s.requireCondition("Available", metav1.ConditionFalse, "Stopped")
	return s
}

func TestPlannedStartLosesQuorumOnlyAfterTheStartTimeout(t *testing.T) {
	s := newStoppedEnv(t)
	s.pass(24 * time.Hour)
	for _, name := range allMembers {
		s.setRunStrategy(kubevirtv1.RunStrategyAlways, name)
		s.requireCondition("Available", metav1.ConditionFalse, "Starting")
		s.pass(3 * time.Minute)
	}
	s.requireCondition("Available", metav1.ConditionFalse, "Starting")
	require.NotContains(t, s.warnings(), "QuorumLost")

	s.pass(time.Minute)
	s.requireCondition("Available", metav1.ConditionFalse, "QuorumLost")
	require.Contains(t, s.warnings(), "QuorumLost")
	require.Nil(t, s.plane().Status.StartingSince)
}

func TestPlannedStartEndsWithTheFirstQuorum(t *testing.T) {
	s := newStoppedEnv(t)
	s.setRunStrategy(kubevirtv1.RunStrategyAlways, allMembers...)
	for _, vmi := range fixture.ControlPlane("cp1").VMIs {
		require.NoError(t, s.client.Create(t.Context(), &vmi))
	}
	s.settle()
	s.requireCondition("Available", metav1.ConditionTrue, "Healthy")
	s.deleteInstances()
	s.requireCondition("Available", metav1.ConditionFalse, "QuorumLost")
}

func TestOnlyARecentPowerOnIsAPlannedStart(t *testing.T) {
	for name, c := range map[string]struct {
		after time.Duration
		edit  func(*quorum.Objects)
		want  quorum.State
	}{
		"a recent start":                      {time.Minute, func(*quorum.Objects) {}, quorum.Starting},
		"a start that no controller has seen": {time.Hour, func(*quorum.Objects) {}, quorum.Lost},
		"a node that is lost":                 {time.Minute, func(o *quorum.Objects) { o.Nodes["host-0"].Status.Conditions = nil }, quorum.Lost},
		"deleted VMs":                         {time.Minute, func(o *quorum.Objects) { o.VMs, o.VMIs = nil, nil }, quorum.Lost},
	} {
		o := fixture.ControlPlane("cp1")
		o.Plane.Status.Conditions = []metav1.Condition{{Type: "Available", Reason: "Stopped"}}
		o.VMs = o.VMs[:1]
		o.VMIs = o.VMIs[:1]
		o.VMIs[0].CreationTimestamp.Time = fixture.Started
		c.edit(o)
		g := quorum.Observe(o, fixture.Started.Add(c.after))
		require.Equal(t, c.want, g.State(), name)
		require.Equal(t, c.want == quorum.Starting, o.Nodes.Failed(g) == 0, name)
	}
}
