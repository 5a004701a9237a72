package kubevirt

import (
	"net/http"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// protected has prod-0 and prod-1 up. Off, and no siblings, are a member without the annotation and one of another cluster.
func protected(t *testing.T, how string, change ...func(*Options)) (*replicas, *Backend) {
	t.Helper()
	s, plane, other := simulatedWith(t, sim.Options{Delays: quick()}), planeIn("cp1"), planeIn("cp1")
	s.member(t, plane, 2)
	plane.Spec.Start, other.Name = true, "other"
	for _, name := range []string{s.member(t, plane, 0).Name, s.member(t, plane, 1).Name, s.member(t, other, 0).Name} {
		s.mark(t, name, markers.ResetProtection, how)
	}
	b, _ := s.runWith(t, fromHere, append(change, func(o *Options) { o.ShowTimeout = time.Minute })...)
	b.reaches(t, "prod-0", (*model.Machine).IsReady)
	b.reaches(t, "prod-1", (*model.Machine).IsReady)
	return s, b
}

func TestASecondMemberIsNotTakenDown(t *testing.T) {
	_, b := protected(t, "Refuse")
	for _, first := range []redfish.ResetType{redfish.ResetPause, redfish.ResetForceOff} {
		require.NoError(t, b.resetMember(t, "prod-0", first))
		for _, resetType := range []redfish.ResetType{"ForceOff", "GracefulShutdown", "GracefulRestart", "ForceRestart", "PowerCycle", "PushPowerButton", "Pause"} {
			err := b.resetMember(t, "prod-1", resetType)
			require.ErrorIs(t, err, redfish.ErrConflict, resetType)
			require.NotContains(t, err.Error(), "prod")
		}
		require.NoError(t, b.resetMember(t, "prod-1", redfish.ResetOn))
	}
	require.NoError(t, b.resetMember(t, "prod-0", redfish.ResetOn))
	b.reaches(t, "prod-0", (*model.Machine).IsReady)
	require.NoError(t, b.resetMember(t, "prod-1", redfish.ResetForceOff))
}

func TestAWarningIsForReadyMembersAndHindersNothing(t *testing.T) {
	_, b := protected(t, "Warn")
	require.NoError(t, b.resetMember(t, "prod-0", redfish.ResetForceOff))
	require.NoError(t, b.resetMember(t, "prod-1", redfish.ResetPause))
	require.NoError(t, b.resetMember(t, "prod-1", redfish.ResetForceOff))
	require.Equal(t, 1, int(testutil.ToFloat64(b.metrics.riskyResets.WithLabelValues(resultWarned))))
}

func TestOfTwoSimultaneousResetsOnePasses(t *testing.T) {
	s, b := protected(t, "Refuse")
	let := s.Faults().Add(sim.Rule{Resource: "virtualmachines/stop", Latency: time.Minute})
	results := make(chan error, 2)
	for _, s := range []*system{b.machineNamed(t, "prod-0"), b.machineNamed(t, "prod-1")} {
		go func() {
			_, err := s.Reset(t.Context(), redfish.ResetForceOff)
			results <- err
		}()
	}
	require.ErrorIs(t, <-results, redfish.ErrConflict)
	let()
	require.NoError(t, <-results)
}

func TestAResetThatMayHaveBeenDoneCountsForAWhile(t *testing.T) {
	clock := &aheadClock{}
	s, b := protected(t, "Refuse", clock.set)
	heal := s.Faults().Add(sim.Rule{Resource: "virtualmachines/stop", Status: http.StatusInternalServerError})
	require.ErrorIs(t, b.resetMember(t, "prod-0", redfish.ResetForceOff), redfish.ErrUnavailable)
	heal()
	require.ErrorIs(t, b.resetMember(t, "prod-1", redfish.ResetForceOff), redfish.ErrConflict)
	clock.passes(b)
	require.NoError(t, b.resetMember(t, "prod-1", redfish.ResetForceOff))
}
