package vcp

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func withRestartAfter(o *quorum.Objects) { o.Plane.Spec.Health.RestartAfter = "5m" }

func hangs(index int) func(*quorum.Objects) {
	return func(o *quorum.Objects) { o.VMIs[index].Status.Conditions = nil }
}

func reports(first, others quorum.Verdict) func(*quorum.Objects) {
	return func(o *quorum.Objects) {
		withTarget(o)
		for i, verdict := range []quorum.Verdict{first, others, others} {
			verdict.Version, verdict.VMIUID = quorum.VerdictVersion, o.VMIs[i].UID
			text, _ := json.Marshal(verdict)
			o.VMs[i].Annotations[markers.TargetHealth] = string(text)
		}
	}
}

// pass lets time pass and gives the work to a new leader, which knows only what is stored.
func (s *testEnv) pass(d time.Duration) {
	s.Helper()
	now := s.reconciler.Now().Add(d)
	s.reconciler.Now = func() time.Time { return now }
	s.reconciler.caches.Clear()
	s.settle()
}

func TestHungMemberIsRestartedAfterItsTimeAndOnlyOnce(t *testing.T) {
	s := newTestEnv(t, withRestartAfter, hangs(0))
	s.pass(5*time.Minute - time.Second)
	require.Empty(t, s.evicted)
	s.pass(time.Second)
	require.Equal(t, "prod-0", s.evicted)
	require.EqualValues(t, "cp1-prod-0-instance", s.plane().Status.Members[0].RestartedInstance, "it is stored before the eviction")
	require.Contains(t, s.warnings(), "RestartHungMember")

	s.restart("prod-0")
	s.pass(time.Hour)
	s.pass(time.Hour)
	require.Empty(t, s.evicted)
}

func TestTimeWithWorkingEtcdDoesNotCountAsAHang(t *testing.T) {
	s := newTestEnv(t, withRestartAfter, hangs(0), reports(quorum.Verdict{}, quorum.Verdict{}))
	s.pass(2 * time.Hour)
	modify(s, "prod-0", func(vm *kubevirtv1.VirtualMachine) {
		verdict := quorum.VerdictOf(vm)
		verdict.Problem = problem.FromText("down")
		text, _ := json.Marshal(verdict)
		vm.Annotations[markers.TargetHealth] = string(text)
	})
	s.settle()
	require.Empty(t, s.evicted)
	s.pass(5 * time.Minute)
	require.Equal(t, "prod-0", s.evicted)
}

func TestUnattendedRestartNeedsAllItsConditions(t *testing.T) {
	down, unreachable := quorum.Verdict{Problem: problem.FromText("down")}, quorum.Verdict{Problem: problem.FromText("unreachable"), Unknown: true}
	for name, c := range map[string]struct {
		edit    func(*quorum.Objects)
		evicted string
	}{
		"not asked for":          {func(o *quorum.Objects) { o.Plane.Spec.Health.RestartAfter = "" }, ""},
		"paused control plane":   {func(o *quorum.Objects) { o.Plane.Spec.Paused = true }, ""},
		"not installed":          {func(o *quorum.Objects) { o.Plane.Status.Members[0].Installed = false }, ""},
		"a peer hangs too":       {hangs(1), ""},
		"would stay off":         {func(o *quorum.Objects) { o.VMs[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyManual) }, ""},
		"would lose its disk":    {func(o *quorum.Objects) { delete(o.Claims, "prod-0-root") }, ""},
		"etcd works":             {reports(quorum.Verdict{}, quorum.Verdict{}), ""},
		"target unreachable":     {reports(unreachable, quorum.Verdict{}), ""},
		"inconclusive":           {reports(quorum.Verdict{Problem: problem.FromText("down"), Inconclusive: true}, quorum.Verdict{}), ""},
		"down in the target":     {reports(down, quorum.Verdict{}), "prod-0"},
		"down during its update": {reports(down, quorum.Verdict{Updating: "a revision is rolled out"}), "prod-0"},
		"only the target says so": {func(o *quorum.Objects) {
			reports(down, quorum.Verdict{})(o)
			o.VMIs[0].Status.Conditions = o.VMIs[1].Status.Conditions
		}, ""},
		"paused VM": {func(o *quorum.Objects) {
			o.VMIs[0].Status.Conditions = []kubevirtv1.VirtualMachineInstanceCondition{{Type: "Paused", Status: corev1.ConditionTrue}}
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t, withRestartAfter, hangs(0), c.edit)
			s.pass(2 * time.Hour)
			require.Equal(t, c.evicted, s.evicted)
		})
	}
}

func (s *testEnv) cordon(host int) {
	s.Helper()
	node := fixture.Node(host)
	node.Spec.Unschedulable = true
	require.NoError(s, s.client.Update(s.Context(), node))
	s.settle()
}

func TestHangOnACordonedNodeHasARemedyThatWorksThere(t *testing.T) {
	s := newTestEnv(t, withRestartAfter, hangs(0))
	s.cordon(0)
	s.pass(time.Hour)
	require.Empty(t, s.evicted)
	require.Contains(t, s.requireCondition(v1alpha1.Progressing, "True", "RollingOut"), "drain host-0")
	require.Contains(t, s.requireCondition(v1alpha1.Drainable, "False", "MemberUnavailable"), "power restart --force")
}

func TestFailingVoterHoldsARolloutBackButNotTheRestartOfAHungMember(t *testing.T) {
	up := quorum.Verdict{OtherNodes: quorum.OtherNodes{Blocker: problem.Problem{Cause: problem.OtherVoterFailing, Detail: "Node old fails"}}}
	s := newTestEnv(t, reports(up, up))
	s.annotate(markers.Restart, "cp1-prod-0-instance")
	require.Empty(t, s.evicted)
	require.Contains(t, s.requireCondition(v1alpha1.Progressing, "True", "RollingOut"), "Node old fails")
	s.requireCondition(v1alpha1.Degraded, "True", "EtcdVoterFailing")
	s.requireCondition(v1alpha1.Available, "True", "QuorumHeld")

	s = newTestEnv(t, withRestartAfter, hangs(0), reports(quorum.Verdict{Problem: problem.FromText("down")}, up))
	s.pass(time.Hour)
	require.Equal(t, "prod-0", s.evicted)
}

func TestStoppedAgentsBesideAWorkingEtcdAreReportedToTheServerAsQuorum(t *testing.T) {
	s := newTestEnv(t, hangs(0), hangs(1), reports(quorum.Verdict{}, quorum.Verdict{}))
	require.Equal(t, "1 of 3 members are healthy, and etcd works on 2 more", s.requireCondition(v1alpha1.Available, "True", "QuorumHeld"))
	report := record.ParseMemberReport(fetch[kubevirtv1.VirtualMachine](s, "prod-0").Annotations[record.MemberAnnotation])
	require.Equal(t, record.TargetQuorumHeld, report.Quorum)
	require.Equal(t, record.MemberUnhealthy, report.Phase)
}

func TestRemedyForAHangNamesTheRolloutOnlyIfThatWouldRestartTheMember(t *testing.T) {
	for name, c := range map[string]struct {
		edit    func(*v1alpha1.VirtualizedControlPlaneSpec)
		command string
	}{
		"nothing to roll out":  {func(*v1alpha1.VirtualizedControlPlaneSpec) {}, "rolling-restart"},
		"paused":               {func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Paused = true }, "power restart --force"},
		"needs a confirmation": {renameNetwork, "power restart --force"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t, hangs(0))
			s.changeSpec(c.edit)
			require.Contains(t, s.requireCondition(v1alpha1.Drainable, "False", "MemberUnavailable"), c.command)
			s.annotate(markers.Restart, "cp1-prod-0-instance")
			require.Equal(t, c.command == "rolling-restart", s.evicted == "prod-0")
		})
	}
}
