package vm

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func TestEveryChangeListsTheAcceptedRisks(t *testing.T) {
	var lists sync.Map
	s := newTestEnv(t, func(r *http.Request) int {
		if isWrite(r) {
			body, _ := io.ReadAll(r.Body)
			r.Body = io.NopCloser(bytes.NewReader(body))
			var request struct{ Oem oem.Object[oem.Parameters] }
			_ = json.Unmarshal(body, &request) // the list is then missing
			lists.Store(path.Base(r.URL.Path), request.Oem.KubeVirt.AcceptedRisks)
		}
		return 0
	})
	requireList := func(request string, want ...risk.ID) {
		t.Helper()
		list, _ := lists.Load(request)
		require.Equal(t, append(risk.Accepted{}, want...), list, request)
	}
	const patch = "default.prod-0"
	s.armInstaller(t, "Cd")
	require.NotContains(t, s.run(t, "eject vm/prod-0"), "error")
	requireList(patch)
	requireList("VirtualMedia.EjectMedia")
	require.NotContains(t, s.boot(t, "vm/prod-0"), "error")
	requireList("KubeVirt.BootImage")
	require.NotContains(t, s.run(t, "power restart vm/prod-0 --force"), "error")
	requireList("ComputerSystem.Reset")

	s.sendAsScript(t, http.MethodPatch, "", `{"Boot":{"BootSourceOverrideEnabled":"Continuous","BootSourceOverrideTarget":"Cd"}}`)
	require.NotContains(t, s.run(t, "eject vm/prod-0 --accept-risk InstallerNeedsImage"), "error")
	requireList(patch, risk.InstallerNeedsImage)
	requireList("VirtualMedia.EjectMedia", risk.InstallerNeedsImage)
}

func TestAnswerCoversOnlyTheVMsThatHadTheRisk(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.markUsed(t, 0)
	questions := s.answerWith(func() string {
		s.markUsed(t, 1)
		return "y"
	})
	out := s.boot(t, "prod")
	require.Len(t, *questions, 1)
	require.Regexp(t, ":\n  prod-0: The disks may contain data", (*questions)[0])
	require.Regexp(t, "prod-1: failed: .*use --accept-risk DataOverwritten", out)
	require.Contains(t, out, "error: failed to boot prod-1")
	require.Equal(t, 2, strings.Count(out, ": started"))
}

func TestRiskThatArisesAfterTheChecksFailsTheChange(t *testing.T) {
	for line, c := range map[string]struct {
		arise func(*testEnv, *testing.T)
		want  risk.ID
	}{
		"power on vm/prod-0": {want: risk.DataOverwritten, arise: func(s *testEnv, t *testing.T) { s.armInstaller(t, "Cd") }},
		"eject vm/prod-0": {want: risk.InstallerNeedsImage, arise: func(s *testEnv, t *testing.T) {
			s.armInstaller(t, "Cd")
			s.resetAsScript(t, redfish.ResetOn)
		}},
	} {
		t.Run(line, func(t *testing.T) {
			var s *testEnv
			s = newTestEnv(t, func(r *http.Request) int {
				if isWrite(r) {
					c.arise(s, t)
				}
				return 0
			})
			s.markUsed(t, 0)
			require.Regexp(t, "prod-0: failed: .* To go ahead anyway, use --accept-risk "+string(c.want)+`\.\n`, s.run(t, line))
		})
	}
}

func TestRiskThatArisesDuringTheImportFailsTheBoot(t *testing.T) {
	var s *testEnv
	var isImporting sync.Once
	s = newTestEnv(t, func(r *http.Request) int {
		if strings.Contains(r.URL.Path, "/TaskMonitors/") {
			isImporting.Do(func() {
				s.markUsed(t, 0)
				close(s.slow)
			})
		}
		return 0
	})
	require.Regexp(t, "prod-0: failed: .*data.*--accept-risk", s.run(t, "boot vm/prod-0 --iso "+s.images+"/slow.iso"))
	require.Equal(t, redfish.PowerOff, s.currentSystem(t).PowerState)
}

// newStaggeredEnv has three healthy members. It holds a change of prod-2 back until the others have gone down.
func newStaggeredEnv(t *testing.T, protection string) *testEnv {
	t.Helper()
	var s *testEnv
	var isHealthy atomic.Bool
	s = newTestEnv(t, func(r *http.Request) int {
		if isHealthy.Load() && isWrite(r) && strings.Contains(r.URL.Path, "prod-2") {
			s.awaitSystem(t, "prod-2", func(r computerSystem) bool { return r.Oem.KubeVirt.Member.Quorum != oem.QuorumHeld })
		}
		return 0
	})
	s.makeHealthy(t, protection)
	isHealthy.Store(true)
	return s
}

func TestAcceptedLossOfQuorumCoversTheMemberThatGoesDownLast(t *testing.T) {
	for name, c := range map[string]struct {
		run            func(*testEnv, *testing.T, string) string
		line, lastLine string
	}{
		"off with --all":   {(*testEnv).run, "power off prod --all --force", ": Off\n"},
		"restart with yes": {(*testEnv).run, "power restart vm/prod-0 vm/prod-1 vm/prod-2 --force", ": On\n"},
		"boot with yes":    {(*testEnv).boot, "prod", ": started"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStaggeredEnv(t, "Warn")
			s.answerWith(func() string { return "y" })
			require.Equal(t, 3, strings.Count(c.run(s, t, c.line), c.lastLine))
		})
	}
}

func TestAcceptedLossOfQuorumCoversAMemberThatCouldBeSparedAtTheQuestion(t *testing.T) {
	s := newStaggeredEnv(t, "Warn")
	s.report(t, 2, func(r *record.MemberReport) {
		r.Phase = record.MemberUnhealthy
		r.Established = true
		r.Unused = nil
	})
	s.awaitSystem(t, "prod-2", func(r computerSystem) bool { return !r.hasRisk(risk.QuorumLoss) })
	questions := s.answerWith(func() string { return "y" })
	require.Equal(t, 3, strings.Count(s.run(t, "power off vm/prod-0 vm/prod-1 vm/prod-2 --force"), ": Off\n"))
	require.Len(t, *questions, 1)
}

func TestBootOfAnInstalledControlPlaneSucceedsIfItsImportsEndAtDifferentTimes(t *testing.T) {
	for _, protection := range []string{"Warn", "Refuse"} {
		t.Run(protection, func(t *testing.T) {
			s := newHealthyEnv(t, protection)
			s.answerWith(func() string { return "y" })
			output := make(chan string)
			go func() { output <- s.run(t, "boot prod --iso "+s.images+"/slow.iso") }()
			for _, vm := range s.VMs {
				s.awaitSystem(t, vm.Name, func(r computerSystem) bool { return r.Oem.KubeVirt.Has(risk.BootPending) })
			}
			for ended := 1; ended <= len(s.VMs); ended++ {
				s.slow <- struct{}{} // lets one import proceed
				s.awaitBoots(t, ended)
			}
			require.Equal(t, 3, strings.Count(<-output, ": started"))
		})
	}
}

// awaitBoots waits until so many members have booted the image.
func (s *testEnv) awaitBoots(t *testing.T, count int) {
	t.Helper()
	poll.Until(t, func() bool {
		var vmis kubevirtv1.VirtualMachineInstanceList
		require.NoError(t, s.cluster.List(t.Context(), &vmis))
		booted := slices.DeleteFunc(vmis.Items, func(vmi kubevirtv1.VirtualMachineInstance) bool {
			return vmi.Annotations[guest.KeyBootedFrom] != markers.CdDisk
		})
		return len(booted) == count
	}, poll.Timeout, pollInterval)
}

func TestReplaceGetsTheServersVerdictOnTheImageWhateverTheOldVMRisks(t *testing.T) {
	var s *testEnv
	var status atomic.Int64
	s = newTestEnv(t, func(r *http.Request) int {
		if r.Method == http.MethodPost && !isWrite(r) {
			response := httptest.NewRecorder()
			s.service.ServeHTTP(response, r)
			status.Store(int64(response.Code))
			return http.StatusConflict // the request's body is spent
		}
		return 0
	})
	s.makeHealthy(t, "Refuse")
	require.Contains(t, s.run(t, "power off vm/prod-1 --force"), "prod-1: Off\n")
	require.Empty(t, s.run(t, "check --iso "+s.iso))
	require.Equal(t, int64(http.StatusOK), status.Load(), "the dry run passes, with a warning about quorum")
}

func TestReplaceBootsUnattendedEvenIfTheInstallerMayRepeat(t *testing.T) {
	t.Parallel()
	s := secondAttempt(t, noLogs)
	require.Contains(t, s.run(t, "power off vm/prod-0 --force --accept-risk QuorumLoss"), "prod-0: Off\n")
	s.markUsed(t, 0)
	require.Regexp(t, "(?s)prod-0: warning: "+loopWarning+".*prod-0: started", s.run(t, "install --iso "+s.iso))
}

func TestChangeThatCancelsAPendingBootSaysSoFirst(t *testing.T) {
	for line, change := range map[string]string{
		"power on vm/prod-0":      "sending reset",
		"power off vm/prod-0":     "sending reset",
		"power restart vm/prod-0": "sending reset",
		"eject vm/prod-0":         "cancelled the pending boot",
	} {
		t.Run(line, func(t *testing.T) {
			s := newTestEnv(t, passThrough)
			s.beginSlowBoot(t)
			require.Regexp(t, "^prod-0: warning: A boot from an ISO is pending, and this cancels it.*\nprod-0: "+change, s.run(t, line))
		})
	}
}

func TestMisspelledRiskIsNamed(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.markUsed(t, 0)
	require.Contains(t, s.boot(t, "prod --accept-risk DataOverwriten"), `no risk has the ID "DataOverwriten"; did you mean DataOverwritten?`)
	require.Zero(t, s.writes.Load())
	require.Contains(t, s.run(t, "check --iso "+s.iso+" --accept-risk ImageUncheked"), "did you mean ImageUnchecked?")
	require.NotContains(t, s.boot(t, "prod --dry-run --accept-risk DataOverwritten,QuorumLoss"), "no risk has")

	out := s.run(t, "power on vm/prod-1 --accept-risk RiskOfALaterRelease")
	require.Contains(t, out, `no risk has the ID "RiskOfALaterRelease"`)
	require.NotContains(t, out, "error")
}
