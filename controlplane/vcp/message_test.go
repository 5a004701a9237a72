package vcp

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

func (s *testEnv) finishDataVolumes() {
	s.Helper()
	for _, m := range s.plane().Status.Members {
		modify(s, m.Name+"-root", func(v *cdiv1.DataVolume) { v.Status.Phase = cdiv1.Succeeded })
	}
	s.settle()
}

func TestMessageSaysWhatTheControlPlaneWaitsFor(t *testing.T) {
	nonVoter := quorum.Verdict{OtherNodes: quorum.OtherNodes{Warning: problem.FromText("Node old does not vote")}}
	for want, edit := range map[string]func(*quorum.Objects){
		"^3 of 3 members are healthy$":        reports(quorum.Verdict{}, quorum.Verdict{}),
		"^Node old does not vote$":            reports(nonVoter, nonVoter),
		"^etcd is not verified":               func(*quorum.Objects) {},
		"^member prod-0 of prod is unhealthy": hangs(0),
	} {
		s := newTestEnv(t, edit)
		s.finishDataVolumes()
		require.Regexp(t, want, s.plane().Status.Message)
	}
}

func TestMessageNamesTheDrainThatWaitsAndTheNodeThatItWaitsFor(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) {
		o.Launchers[0].Spec.NodeName = ""
		o.VMIs[0].Status = kubevirtv1.VirtualMachineInstanceStatus{
			Conditions: []kubevirtv1.VirtualMachineInstanceCondition{{Type: "PodScheduled", Reason: corev1.PodReasonUnschedulable}},
		}
	})
	s.cordon(0)
	s.cordon(1)
	require.Contains(t, s.plane().Status.Message, "the drain of host-1 waits: member prod-0 of prod is pending: it needs host-0, which is cordoned")
	require.EqualValues(t, problem.NodeUnderMaintenance, s.plane().Status.Members[0].Cause)
}

func TestStartTimeoutDoesNotRunDuringAnImport(t *testing.T) {
	s := newImportEnv(t)
	requireCause := func(after time.Duration, want problem.Cause) {
		t.Helper()
		s.pass(after)
		require.EqualValues(t, want, s.plane().Status.Members[0].Cause)
	}
	modify(s, "prod-0", func(vm *kubevirtv1.VirtualMachine) { vm.Spec.RunStrategy = new(kubevirtv1.RunStrategyAlways) })
	requireCause(0, problem.DiskImporting)
	requireCause(time.Hour, problem.DiskImporting)

	modify(s, rootClaim, func(v *cdiv1.DataVolume) { v.Status.RestartCount = 1 })
	requireCause(0, problem.DiskImportFailed)
	require.Contains(t, s.plane().Status.Message, "failed to populate DataVolume")

	s.finishImport()
	requireCause(0, problem.Pending)
	requireCause(9*time.Minute, problem.Pending)
	requireCause(time.Minute, problem.StartTimeout)
}
