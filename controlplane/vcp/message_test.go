package vcp

import (
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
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

func poweredOff(members ...string) func(*testEnv) {
	return func(s *testEnv) {
		for _, name := range members {
			powerOff(s, name)
		}
		s.settle()
	}
}

func changed(edit func(*v1alpha1.VirtualizedControlPlaneSpec)) func(*testEnv) {
	return func(s *testEnv) { s.changeSpec(edit) }
}

func loseNodes(hosts ...int) func(*testEnv) {
	return func(s *testEnv) {
		for _, host := range hosts {
			node := fixture.Node(host)
			node.Status.Conditions = nil
			require.NoError(s, s.client.Status().Update(s.Context(), node))
		}
		s.settle()
	}
}

func tooLarge(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Memory = "160Gi" }

func TestMessageRanksLostQuorumThenADrainThenAFailedMemberThenAChange(t *testing.T) {
	s := newReadyEnv(t)
	for _, c := range []struct {
		event func(*testEnv)
		want  string
	}{
		{changed(tooLarge), "^prod-0 is left as it is.* kubectl annotate"},
		{poweredOff("prod-1"), "^member prod-1 of prod is off; power it on$"},
		{func(s *testEnv) { s.cordon(0) }, "^the drain of host-0 waits"},
		{poweredOff("prod-2"), "^quorum is lost.* kubevirt-redfish power on vm/prod-1 -n cp1$"},
	} {
		c.event(s)
		require.Regexp(t, c.want, s.plane().Status.Message)
	}
}

func TestRestartOfAMemberDoesNotHideItsRolloutAndRaisesNoWarning(t *testing.T) {
	s := newReadyEnv(t)
	s.changeSpec(moreCPUs)
	s.warnings()
	modify(s, "prod-0", func(vm *kubevirtv1.VirtualMachine) {
		vm.Status.StateChangeRequests = []kubevirtv1.VirtualMachineStateChangeRequest{{Action: kubevirtv1.StopRequest}}
	})
	s.settle()
	s.requireCondition(v1alpha1.Degraded, "True", v1alpha1.ReasonMemberStopping)
	require.Equal(t, s.requireCondition(v1alpha1.Progressing, "True", v1alpha1.ReasonRollingOut), s.plane().Status.Message)
	require.Empty(t, s.events)
}

func TestFirstCheckOfTheTargetClusterWarnsOnlyIfItFails(t *testing.T) {
	s := newReadyEnv(t)
	s.warnings()
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) {
		spec.Health.Target = &v1alpha1.Target{SecretName: "target"}
	})
	s.report(quorum.Verdict{Inconclusive: true, Problem: problem.New(problem.TargetNotWatchedYet, "not watched yet", "")})
	require.Equal(t, v1alpha1.MemberUnknown, s.plane().Status.Members[0].Phase)
	require.Empty(t, s.warnings())

	s.report(quorum.Verdict{Unknown: true, Problem: problem.New(problem.TargetQueryFailed, "no answer", "")})
	require.Contains(t, s.warnings(), "MemberUnknown")
}

func TestMessageSaysOnceThatNoDiskCanGrow(t *testing.T) {
	s := newReadyEnv(t, withBoundClaims, func(o *quorum.Objects) { o.Plane.Spec.RootDisk.StorageClassName = "fast" })
	s.setRootSize("200Gi")
	message := s.plane().Status.Message
	require.Equal(t, s.requireCondition(v1alpha1.Progressing, "False", v1alpha1.ReasonDisksDiffer), message)
	require.Regexp(t, "prod-0-root.*prod-1-root.*prod-2-root", message)
	require.Equal(t, 1, strings.Count(message, "200Gi"))
}

func TestControlPlaneSaysWhyItsDeletionWaits(t *testing.T) {
	protected := apierrors.NewForbidden(schema.GroupResource{}, "prod-0", errors.New("delete protection"))
	for want, c := range map[string]struct {
		err       error
		prepare   func(*testEnv)
		isWarning bool
	}{
		"delete protection": {err: protected, isWarning: true},
		errConflict.Error(): {err: errConflict},
		"prod-1$": {prepare: func(s *testEnv) {
			modify(s, "prod-1", func(vm *kubevirtv1.VirtualMachine) { vm.Finalizers = []string{"example.test/hold"} })
		}},
		"finalizer example.test/backup": {prepare: func(s *testEnv) {
			modify(s, "prod", func(p *v1alpha1.VirtualizedControlPlane) { p.Finalizers = append(p.Finalizers, "example.test/backup") })
		}},
	} {
		s := newReadyEnv(t)
		if c.prepare != nil {
			c.prepare(s)
		}
		s.warnings()
		s.reconciler.Live = withCRD{s.client}
		s.deleteAll(s.plane())
		s.client = failWrites[*kubevirtv1.VirtualMachine](s.client.(client.WithWatch), c.err)
		for range 4 {
			_ = s.reconcileOnce(interceptor.Funcs{}) // a denial is returned
		}
		require.Regexp(t, want, s.plane().Status.Message)
		s.requireReadiness(v1alpha1.Reconciling, v1alpha1.ReasonDeleting)
		require.Equal(t, c.isWarning, strings.Contains(s.warnings(), "DeletionFailed"), want)
	}
}

var updateGolden = flag.Bool("update", false, "rewrite the golden messages")

// The manual's tests give each command in the file to the program's parser.
func TestGoldenMessages(t *testing.T) {
	scaled := func(n int32) func(*testEnv) {
		return changed(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Replicas, spec.Start = n, false })
	}
	scenarios := map[string][]func(*testEnv){
		"too large":                    {changed(tooLarge)},
		"too large, and quorum lost":   {changed(tooLarge), poweredOff("prod-1", "prod-2")},
		"two nodes lost":               {loseNodes(0, 1)},
		"stopped":                      {poweredOff(allMembers...)},
		"another network":              {changed(renameNetwork)},
		"not connected":                {changed(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.AcceptedRules = nil })},
		"scaled down":                  {scaled(1)},
		"scaled up":                    {scaled(5), (*testEnv).finishDataVolumes},
		"lost disk":                    {poweredOff("prod-0"), func(s *testEnv) { s.deleteDisk(rootClaim); s.settle() }},
		"lost addresses":               {changed(moreCPUs), func(s *testEnv) { s.restart("prod-0", "198.51.100.7") }},
		"drain waits for another node": {func(s *testEnv) { s.cordon(0); s.makeUnschedulable("prod-0"); s.cordon(1) }},
		"hang": {func(s *testEnv) {
			modify(s, "prod-0", func(vmi *kubevirtv1.VirtualMachineInstance) { vmi.Status.Conditions = nil })
			s.settle()
		}},
		"more text than a line has": {changed(func(spec *v1alpha1.VirtualizedControlPlaneSpec) {
			spec.Networks[0].NetworkAttachmentDefinition = strings.Repeat("long", 120)
		})},
	}
	var got strings.Builder
	for _, name := range slices.Sorted(maps.Keys(scenarios)) {
		s := newReadyEnv(t, withAddresses)
		for _, event := range scenarios[name] {
			event(s)
		}
		status := s.plane().Status
		fmt.Fprintf(&got, "# %s\nmessage: %s\n", name, status.Message)
		for _, c := range status.Conditions {
			if strings.Contains(c.Message, "kubectl") || strings.Contains(c.Message, "kubevirt-redfish ") {
				fmt.Fprintf(&got, "%s: %s\n", c.Type, c.Message)
			}
		}
	}
	const path = "testdata/messages.golden"
	if *updateGolden {
		require.NoError(t, os.WriteFile(path, []byte(got.String()), 0o600))
	}
	want, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, string(want), got.String())
}
