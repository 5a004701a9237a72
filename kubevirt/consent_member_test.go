package kubevirt

import (
	"net/http"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

var reinstallation = oem.BootImageOptions{Accepted: risk.Accepted{risk.DataOverwritten, risk.GuestRunning}}

func TestConcurrentResetsWithoutConsentKeepQuorum(t *testing.T) {
	t.Parallel()
	for _, size := range []int{3, 5} {
		for _, protection := range []string{"Warn", "Off"} {
			t.Run(strconv.Itoa(size)+" "+protection, func(t *testing.T) {
				s, b, names := startDefaultMembers(t, size)
				other, _ := s.startReplica(t)
				var systems []*system
				for i, name := range names {
					s.annotateVM(t, name, markers.ResetProtection, protection)
					systems = append(systems, []*Backend{b, other}[i%2].systemNamed(t, name))
				}
				errs := make([]error, size)
				var running sync.WaitGroup
				for i, system := range systems {
					running.Go(func() { _, _, errs[i] = system.Reset(t.Context(), redfish.ResetForceOff, acceptNothing) })
				}
				running.Wait()
				var refused int
				for _, err := range errs {
					if err != nil {
						requireUnaccepted(t, err, risk.QuorumLoss)
						refused++
					}
				}
				require.Equal(t, record.Majority(size), refused)
			})
		}
	}
}

func TestQuorumIsCountedLiveForAList(t *testing.T) {
	t.Parallel()
	s, b := startProtectedMembers(t, "Off")
	b.waitForCapabilities(t)
	s.Faults().Add(sim.Rule{WatchLag: time.Hour})
	s.patchNamed(t, "prod-1", `{"spec":{"runStrategy":"Halted"}}`)
	for _, resetType := range []redfish.ResetType{"ForceOff", "GracefulShutdown", "GracefulRestart", "ForceRestart", "PowerCycle", "PushPowerButton", "Pause"} {
		requireUnaccepted(t, b.resetAccepting(t, "prod-0", resetType, acceptNothing), risk.QuorumLoss)
	}
	require.NoError(t, b.resetAccepting(t, "prod-0", redfish.ResetForceOff, risk.Accepted{risk.QuorumLoss}))
}

func TestPendingBootImageKeepsAMemberRunningAfterAnotherWasPoweredOff(t *testing.T) {
	t.Parallel()
	images := startImageServer(t)
	_, b, _ := startDefaultMembers(t, 3)
	release := images.blockDownload("/slow.iso")
	task, err := b.bootWith(t, "prod-0", images.URL+"/slow.iso", reinstallation)
	require.NoError(t, err)
	guest := b.systemNamed(t, "prod-0").VMI.UID
	b.resetVM(t, "prod-1", redfish.ResetForceOff)
	release()
	b.requireOutcome(t, task, redfish.TaskException, "has not accepted QuorumLoss")
	member := b.systemNamed(t, "prod-0")
	require.Equal(t, guest, member.VMI.UID)
	require.True(t, member.IsVoting())
	require.False(t, member.Override().IsArmed())
}

func TestWholeControlPlaneIsBootedWhenItsImportsEndAtDifferentTimes(t *testing.T) {
	t.Parallel()
	images := startImageServer(t)
	_, b, names := startDefaultMembers(t, 3)
	options := oem.BootImageOptions{Accepted: reinstallation.Accepted.With(risk.QuorumLoss)}
	var tasks []redfish.TaskID
	var releases []func()
	for _, name := range names {
		releases = append(releases, images.blockDownload("/"+name+".iso"))
		task, err := b.bootWith(t, name, images.URL+"/"+name+".iso", options)
		require.NoError(t, err)
		tasks = append(tasks, task)
	}
	for i, task := range tasks {
		releases[i]()
		b.requireOutcome(t, task, redfish.TaskCompleted, "")
	}
}

func TestBlankMembersAreInstalledWithEmptyLists(t *testing.T) {
	t.Parallel()
	images, s, plane := startImageServer(t), startCluster(t), newControlPlane("cp1")
	var names []string
	for i := range 3 {
		names = append(names, s.createMember(t, plane, i).Name)
	}
	b, _ := s.startReplicaWith(t, loopbackMedia)
	var tasks []redfish.TaskID
	var releases []func()
	for _, name := range names {
		report := b.reportOf(t, name)
		report.Members = names
		s.setReport(t, b, name, report)
		releases = append(releases, images.blockDownload("/"+name+".iso"))
		task, err := b.bootWith(t, name, images.URL+"/"+name+".iso", oem.BootImageOptions{Accepted: acceptNothing})
		require.NoError(t, err)
		tasks = append(tasks, task)
	}
	for i, task := range tasks {
		releases[i]()
		b.requireOutcome(t, task, redfish.TaskCompleted, "")
	}
}

func TestReplacedClaimOfABlankMemberNeedsConsent(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	s.createMember(t, newControlPlane("cp1"), 0)
	b, _ := s.startReplicaWith(t, loopbackMedia)
	report := b.reportOf(t, "prod-0")
	s.setReport(t, b, "prod-0", report)
	require.NoError(t, b.configureAccepting(t, "prod-0", modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe), acceptNothing))
	report.Unused.Claims["prod-0-root"] = "previous"
	s.setReport(t, b, "prod-0", report)
	requireUnaccepted(t, b.resetAccepting(t, "prod-0", redfish.ResetOn, acceptNothing), risk.DataOverwritten)
	err := b.configureAccepting(t, "prod-0", modeltest.BootOverride(redfish.BootOnce, redfish.BootCd), acceptNothing)
	requireUnaccepted(t, err, risk.DataOverwritten)
}

func TestPendingBootImageWaitsWhileTheStateIsUnknown(t *testing.T) {
	t.Parallel()
	for name, obscure := range map[string]func(*testing.T, *testCluster, *Backend) (reveal func()){
		"the PVCs cannot be read": func(_ *testing.T, s *testCluster, _ *Backend) func() {
			return s.Faults().Add(sim.Rule{Resource: "persistentvolumeclaims", Verb: "list", Status: http.StatusInternalServerError})
		},
		"another member is unknown": func(t *testing.T, s *testCluster, b *Backend) func() {
			healthy := *b.systemNamed(t, "prod-1").VM.Optional.Member
			outdated := healthy
			outdated.VMI = "previous"
			require.Equal(t, record.MemberUnknown, s.setReport(t, b, "prod-1", outdated).MemberPhase())
			return func() { s.setReport(t, b, "prod-1", healthy) }
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			images := startImageServer(t)
			s, b, _ := startDefaultMembers(t, 3)
			release := images.blockDownload("/slow.iso")
			task, err := b.bootWith(t, "prod-0", images.URL+"/slow.iso", reinstallation)
			require.NoError(t, err)
			b.waitFor(t, "prod-0", hasStagedVolume)
			reveal := obscure(t, s, b)
			release()
			poll.Until(t, func() bool { return b.isBootDelayed(t, "prod-0") }, poll.Timeout, time.Millisecond)
			require.True(t, b.systemNamed(t, "prod-0").BootAction().Is(model.ActionImporting))
			reveal()
			b.requireOutcome(t, task, redfish.TaskCompleted, "")
		})
	}
}

// isBootDelayed reports whether the reconciler has tried to apply the VM's BootImage, and will try again.
func (b *Backend) isBootDelayed(t *testing.T, name string) bool {
	t.Helper()
	m := b.systemNamed(t, name).Machine
	step := plan.Again(plan.BootActionRule, m, b.lifeCycleInput(t.Context(), m))
	return step.BootsImage && b.client.Backoff.Delay(writeOf(m, step)) > 0
}
