package kubevirt

import (
	"errors"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// startDefaultMembers runs healthy members with the default protection, whose controller has since gone down.
func startDefaultMembers(t *testing.T, size int) (*testCluster, *Backend, []string) {
	t.Helper()
	s, plane := startCluster(t), newControlPlane("cp1")
	plane.Spec.Start = true
	plane.Spec.Replicas = int32(size)
	var names []string
	for i := range size {
		names = append(names, s.createMember(t, plane, i).Name)
	}
	b, _ := s.startReplicaWith(t, loopbackMedia)
	for _, name := range names {
		m := b.waitFor(t, name, (*model.Machine).IsReady)
		s.annotateVM(t, name, markers.ResetProtection, "Warn")
		s.setReport(t, b, name, record.MemberReport{
			VM: m.VM.UID, VMI: m.VMI.UID, ControlPlane: "prod", Members: names, Phase: record.MemberHealthy,
			Established: true, Installed: true, DefaultProtection: true,
		})
	}
	b.waitFor(t, names[0], func(m *model.Machine) bool { return int(m.Quorum.Healthy) == size })
	return s, b, names
}

// resetTogether sends the resets through two replicas, and returns how many reset protection has refused.
func (s *testCluster) resetTogether(t *testing.T, b *Backend, names []string, resetType redfish.ResetType) (refused int) {
	t.Helper()
	other, _ := s.startReplica(t)
	var systems []*system
	for i, name := range names {
		systems = append(systems, []*Backend{b, other}[i%2].systemNamed(t, name))
	}
	errs := make([]error, len(names))
	var running sync.WaitGroup
	for i, system := range systems {
		running.Go(func() { _, _, errs[i] = system.Reset(t.Context(), resetType, nil) })
	}
	running.Wait()
	for _, err := range errs {
		if errors.Is(err, redfish.ErrConflict) {
			require.ErrorContains(t, err, "Reset protection")
			refused++
		} else {
			require.NoError(t, err)
		}
	}
	return refused
}

func TestDefaultProtectionOrdersConcurrentResets(t *testing.T) {
	t.Parallel()
	for _, size := range []int{3, 5} {
		spare := size - record.Majority(size)
		t.Run("all of "+strconv.Itoa(size)+" are powered off", func(t *testing.T) {
			s, b, names := startDefaultMembers(t, size)
			require.Zero(t, s.resetTogether(t, b, names, redfish.ResetForceOff))
		})
		t.Run("a quorum of "+strconv.Itoa(size)+" is not paused", func(t *testing.T) {
			s, b, names := startDefaultMembers(t, size)
			require.Equal(t, size-spare, s.resetTogether(t, b, names, redfish.ResetPause))
		})
	}
	t.Run("a quorum is not powered off behind a failed member", func(t *testing.T) {
		s, b, names := startDefaultMembers(t, 5)
		b.resetVM(t, names[4], redfish.ResetPause)
		require.Equal(t, 3, s.resetTogether(t, b, names[:4], redfish.ResetForceOff))
	})
}

func TestBootImageKeepsTheAcceptedRisksUntilItsRestart(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		accepted risk.Accepted
		state    redfish.TaskState
		message  string
	}{
		"accepted":     {risk.Accepted{risk.GuestRunning, risk.QuorumLoss}, redfish.TaskCompleted, ""},
		"not accepted": {risk.Accepted{risk.GuestRunning}, redfish.TaskException, "has not accepted QuorumLoss"},
		"no list":      {nil, redfish.TaskException, "Reset protection"},
	} {
		t.Run(name, func(t *testing.T) {
			images := startImageServer(t)
			_, b, _ := startDefaultMembers(t, 3)
			release := images.blockDownload("/slow.iso")
			options := oem.BootImageOptions{OverwriteData: true, Accepted: c.accepted}
			task, _, err := b.systemNamed(t, "prod-0").BootImage(t.Context(), redfish.Medium{Image: images.URL + "/slow.iso"}, redfish.ResetForceRestart, options)
			require.NoError(t, err)
			b.resetVM(t, "prod-1", redfish.ResetPause)
			release()
			b.requireOutcome(t, task, c.state, c.message)
		})
	}
}

// tearingAPI answers its first list of VMs from before, and everything else from after.
type tearingAPI struct {
	before, after readOnlyAPI
	hasListedVMs  atomic.Bool
}

func (a *tearingAPI) RoundTrip(r *http.Request) (*http.Response, error) {
	if strings.HasSuffix(r.URL.Path, "/virtualmachines") && !a.hasListedVMs.Swap(true) {
		return a.before.RoundTrip(r)
	}
	return a.after.RoundTrip(r)
}

func TestPowerOffBetweenTwoReadsIsNotTakenForAnEviction(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		before := protectedMembers("", "healthy healthy healthy", record.OtherVoters{})
		after := protectedMembers("", "healthy halted+evicted healthy", record.OtherVoters{})
		after.VMs[1].Generation++
		after.VMs[1].ResourceVersion = "2"
		after.VMIs[1].ResourceVersion = "3"
		b := newBackendOn(t, &tearingAPI{before: newReadOnlyAPI(t, before), after: newReadOnlyAPI(t, after)}, before)
		require.ErrorIs(t, b.tryReset(t, "prod-0", redfish.ResetForceOff), redfish.ErrUnavailable, "the reset has got as far as a write")
	})
}
