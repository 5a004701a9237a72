package vm

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// setMetadata sets one of a member's labels or annotations.
func (s *testEnv) setMetadata(t *testing.T, index int, field, key, value string) {
	t.Helper()
	patch := fmt.Appendf(nil, `{"metadata":{%q:{%q:%q}}}`, field, key, value)
	require.NoError(t, s.cluster.Patch(t.Context(), s.VMs[index].DeepCopy(), client.RawPatch(types.MergePatchType, patch)))
}

// newHealthyEnv has three healthy members, and has counted no write.
func newHealthyEnv(t *testing.T, protection string) *testEnv {
	t.Helper()
	s := newTestEnv(t, passThrough)
	s.makeHealthy(t, protection)
	return s
}

func (s *testEnv) makeHealthy(t *testing.T, protection string) {
	t.Helper()
	require.NotContains(t, s.run(t, "power on prod"), "error")
	for i := range s.VMs {
		s.setMetadata(t, i, "annotations", markers.ResetProtection, protection)
		s.report(t, i, func(r *record.MemberReport) {
			s.setMetadata(t, i, "annotations", markers.HealthyVMI, r.VMI)
			r.Phase = record.MemberHealthy
			r.Established = true
			r.Unused = nil
		})
	}
	canBeSpared := func(r risk.Risk) bool { return r.ID == risk.QuorumLoss && r.MinSystems == 2 }
	s.awaitSystem(t, "prod-0", func(r computerSystem) bool { return slices.ContainsFunc(r.Oem.KubeVirt.Risks, canBeSpared) })
	s.writes.Store(0)
}

func TestAllAcceptsTheLossOfQuorumOnlyForOneWholeControlPlane(t *testing.T) {
	s := newHealthyEnv(t, "Warn")
	s.addPlainVM(t, "plain", map[string]string{"redfish-enabled": "true", "rack": "a"})
	s.addPlainVM(t, "plain-clone", map[string]string{"redfish-enabled": "true", markers.Cluster: "prod"})
	s.setMetadata(t, 0, "labels", "rack", "a")
	s.setMetadata(t, 1, "labels", "rack", "a")
	for _, selection := range []string{
		"-l rack=a", "vm/prod-0 vm/prod-1", "vm/prod-0 vm/prod-1 vm/prod-2 vm/plain", "-l vcp-cluster=prod",
	} {
		require.Regexp(t, "prod-0, prod-1[^:]*: failed: .*no quorum.*use --accept-risk QuorumLoss", s.run(t, "power off --force --all "+selection))
	}
	require.Regexp(t, `3 VMs match rack=a \(plain, prod-0, prod-1\).*prod would lose quorum.*--accept-risk QuorumLoss`, s.run(t, "power restart -l rack=a"))

	s.addPlainVM(t, "plain-copy", map[string]string{"redfish-enabled": "true", markers.Cluster: "prod", "rack": "a"})
	require.Contains(t, s.run(t, "power off --all -l rack=a,vcp-cluster"), "use --accept-risk QuorumLoss", "a clone does not stand in for prod-2")
	const whole = "-l vcp-cluster,!redfish-enabled"
	require.Regexp(t, `\(prod-0, prod-1, prod-2\).*prod would lose quorum, which --all accepts`, s.run(t, "power off "+whole))
	require.Zero(t, s.writes.Load())

	out := s.run(t, "power off --force --all "+whole)
	require.Contains(t, out, "prod-0, prod-1, prod-2: warning: The control plane has no quorum without these members")
	require.Equal(t, 3, strings.Count(out, ": Off\n"))
}

func TestRefusalOfBootNamesAFlagThatAcceptsAllItsRisks(t *testing.T) {
	s := newHealthyEnv(t, "Warn")
	require.Regexp(t, "no quorum.*cuts the power.*use --accept-risk DataOverwritten,QuorumLoss,GuestRunning", s.boot(t, "prod"))
	require.Contains(t, s.boot(t, "prod --accept-risk DataOverwritten,QuorumLoss,GuestRunning --dry-run"), "no check has failed")
	require.NotContains(t, s.boot(t, "prod --member prod-0 --accept-risk DataOverwritten"), "quorum")
	require.Contains(t, s.boot(t, "prod --member prod-0,prod-1 --accept-risk DataOverwritten,GuestRunning"), "use --accept-risk QuorumLoss")
	require.Contains(t, s.boot(t, "prod --accept-risk DataOverwritten,GuestRunning"), "use --accept-risk QuorumLoss", "naming a control plane accepts nothing")
	require.Zero(t, s.writes.Load())
}

func TestOnlyTheUsersConsentPassesResetProtection(t *testing.T) {
	for name, c := range map[string]struct {
		run      func(*testEnv, *testing.T, string) string
		line     string
		answer   string
		lastLine string
	}{
		"off with --all":   {run: (*testEnv).run, line: "power off prod --all --force", lastLine: ": Off\n"},
		"restart with yes": {run: (*testEnv).run, line: "power restart vm/prod-0 vm/prod-1 vm/prod-2 --force", answer: "y", lastLine: ": On\n"},
		"boot with a flag": {run: (*testEnv).boot, line: "prod --accept-risk DataOverwritten,GuestRunning,QuorumLoss", lastLine: ": started"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHealthyEnv(t, "Refuse")
			require.Contains(t, s.run(t, "power off vm/prod-0 vm/prod-1"), "use --accept-risk QuorumLoss")
			require.Zero(t, s.writes.Load())
			if c.answer != "" {
				s.ask = func(context.Context, string) (string, error) { return c.answer, nil }
			}
			out := c.run(s, t, c.line)
			require.Equal(t, 3, strings.Count(out, c.lastLine), out)
		})
	}
}

func TestBootAsksForTheConsentThatResetProtectionNeeds(t *testing.T) {
	s := newHealthyEnv(t, "Refuse")
	require.Contains(t, s.run(t, "power off vm/prod-1 --force"), "prod-1: Off\n")
	s.awaitSystem(t, "prod-0", func(r computerSystem) bool {
		return slices.ContainsFunc(r.Oem.KubeVirt.Risks, func(r risk.Risk) bool { return r.ID == risk.QuorumLoss && r.MinSystems == 0 })
	})
	s.ask = func(_ context.Context, question string) (string, error) {
		require.Contains(t, question, "no quorum without this member")
		return "y", nil
	}
	require.Contains(t, s.boot(t, "prod --member prod-0"), "prod-0: started")
}

func TestMemberThatGoesDownAfterTheChecksIsNotAccepted(t *testing.T) {
	var s *testEnv
	var isHealthy atomic.Bool
	s = newTestEnv(t, func(r *http.Request) int {
		if isHealthy.Load() && isWrite(r) {
			s.setMetadata(t, 1, "labels", markers.Cluster, "other")
		}
		return 0
	})
	s.makeHealthy(t, "Refuse")
	isHealthy.Store(true)
	require.Regexp(t, "no quorum.*use --accept-risk QuorumLoss", s.run(t, "power off vm/prod-0 --force"))
}

func TestRestartsInALoopTakeDownOnlyOneUnmanagedMember(t *testing.T) {
	for protection, refusal := range map[string]string{"Refuse": "use --accept-risk QuorumLoss", "Warn": "use --accept-risk QuorumLoss"} {
		t.Run(protection, func(t *testing.T) {
			s := newTestEnv(t, passThrough)
			patch := func(name, format string, args ...any) {
				vm := &kubevirtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
				require.NoError(t, s.cluster.Patch(t.Context(), vm, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, format, args...))))
			}
			const annotateGuest = `{"spec":{"template":{"metadata":{"annotations":{%q:%q}}}}}`
			for _, name := range []string{"plain-0", "plain-1", "plain-2"} {
				s.addPlainVM(t, name, map[string]string{"redfish-enabled": "true", markers.Cluster: "own"})
				patch(name, `{"metadata":{"annotations":{%q:%q}}}`, markers.ResetProtection, protection)
				patch(name, annotateGuest, guest.KeyContentOf+"root", "os")
				patch(name, `{"spec":{"runStrategy":"Always","template":{"spec":{"readinessProbe":null}}}}`)
			}
			canBeSpared := func(r risk.Risk) bool { return r.ID == risk.QuorumLoss && r.MinSystems == 2 }
			s.awaitSystem(t, "plain-0", func(r computerSystem) bool { return slices.ContainsFunc(r.Oem.KubeVirt.Risks, canBeSpared) })
			patch("plain-0", annotateGuest, guest.KeyAgentDelay, "1h") // from its next start

			require.Contains(t, s.run(t, "power restart vm/plain-0"), "plain-0: On\n")
			require.Contains(t, s.run(t, "power restart vm/plain-1"), refusal)
			require.Contains(t, s.run(t, "power restart vm/plain-2"), refusal)
			require.Contains(t, s.run(t, "power off vm/plain-0 --force"), "plain-0: Off\n")
		})
	}
}
