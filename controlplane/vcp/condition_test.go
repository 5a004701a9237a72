package vcp

import (
	"encoding/json"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func withTarget(o *quorum.Objects) {
	o.Plane.Spec.Health.Target = &v1alpha1.Target{SecretName: "target", Interval: "10s"}
}

// report records the target cluster's verdict on the members' current VMIs.
func (s *testEnv) report(v quorum.Verdict) {
	s.Helper()
	for _, m := range s.plane().Status.Members {
		v.Version, v.VMIUID = quorum.VerdictVersion, fetch[kubevirtv1.VirtualMachineInstance](s, m.Name).UID
		text, err := json.Marshal(v)
		require.NoError(s, err)
		modify(s, m.Name, func(vm *kubevirtv1.VirtualMachine) { vm.Annotations[markers.TargetHealth] = string(text) })
	}
	s.settle()
}

func TestUnverifiedEtcdIsAWarningOnceInstalled(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) { o.Plane.Status.Members, o.Plane.Spec.Health.Stabilization = nil, "40m" })
	s.requireCondition(v1alpha1.EtcdVerified, "False", "AwaitingInstallation")
	require.NotContains(t, s.warnings(), "EtcdVerified")
	s.reconciler.Now = func() time.Time { return fixture.Started.Add(time.Hour) }
	s.settle()
	require.Contains(t, s.requireCondition(v1alpha1.EtcdVerified, "False", "EtcdNotVerified"), "connect")
	require.Contains(t, s.warnings(), "EtcdNotVerified")
}

func TestAvailabilityIsUnknownWhileTheTargetCannotBeQueried(t *testing.T) {
	s := newTestEnv(t, withTarget)
	s.report(quorum.Verdict{})
	s.requireCondition(v1alpha1.EtcdVerified, "True", "EtcdVerified")
	s.warnings()
	s.report(quorum.Verdict{Unknown: true, Problem: problem.FromText("the token has expired")})
	require.Contains(t, s.requireCondition(v1alpha1.Available, "Unknown", "Unknown"), "the token has expired")
	require.Contains(t, s.warnings(), "MemberUnknown member prod-0")
}

func TestMigratingMembersAreAvailable(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) {
		for i := range o.VMIs {
			o.VMIs[i].Status.MigrationState = &kubevirtv1.VirtualMachineInstanceMigrationState{TargetNode: "host-3", StartTimestamp: new(metav1.NewTime(fixture.Started))}
		}
	})
	require.Equal(t, "0 of 3 members are healthy", s.requireCondition(v1alpha1.Available, "True", "QuorumHeld"))
}

func TestConditionsSayWhyAMemberCannotStart(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) {
		o.VMIs[1].Status = kubevirtv1.VirtualMachineInstanceStatus{Phase: kubevirtv1.Pending, Conditions: []kubevirtv1.VirtualMachineInstanceCondition{
			{Type: kubevirtv1.VirtualMachineInstanceSynchronized, Status: corev1.ConditionFalse, Message: "exceeded quota"},
		}}
	})
	require.Equal(t, "prod-1 is not running: exceeded quota", s.requireCondition(v1alpha1.Placed, "False", "NotRunning"))
	require.Contains(t, s.requireCondition(v1alpha1.Degraded, "True", "MemberPending"), "exceeded quota")
}

// No object has the time of such a request, so the status keeps it.
func TestRequestThatKubeVirtIgnoresIsOnItsWayOnlyForALimitedTime(t *testing.T) {
	for message, edit := range map[string]func(*quorum.Objects){
		"has not started": func(o *quorum.Objects) { o.VMIs[0].Status.Phase = kubevirtv1.Succeeded },
		"has not stopped": func(o *quorum.Objects) { o.VMs[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted) },
	} {
		s := newTestEnv(t, edit)
		s.pass(9 * time.Minute)
		s.requireCondition(v1alpha1.Drainable, "False", "MemberRestarting")
		s.pass(9 * time.Minute)
		require.Contains(t, s.requireCondition(v1alpha1.Drainable, "False", "MemberUnavailable"), message)
	}
}

func TestOrdinaryChangeOfAConditionIsLoggedButIsNoEvent(t *testing.T) {
	s := newTestEnv(t)
	s.warnings()
	var log strings.Builder
	s.reconciler.Logger = slog.New(slog.NewTextHandler(&log, nil))
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Paused = true })
	require.Contains(t, log.String(), "Progressing is False")
	require.Empty(t, s.events)
}
