package kubevirt

import (
	"net/http"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// startProtectedMembers runs three members, of which prod-2 lacks the annotation of reset protection. It adds a stopped
// member of another control plane, which must not count as their sibling.
func startProtectedMembers(t *testing.T, mode string, change ...func(*Options)) (*testCluster, *Backend) {
	t.Helper()
	s, plane, other := startCluster(t), newControlPlane("cp1"), newControlPlane("cp1")
	plane.Spec.Start, other.Name = true, "other"
	s.createMember(t, plane, 2)
	for _, name := range []string{s.createMember(t, plane, 0).Name, s.createMember(t, plane, 1).Name, s.createMember(t, other, 0).Name} {
		s.annotateVM(t, name, markers.ResetProtection, mode)
	}
	b, _ := s.startReplicaWith(t, loopbackMedia, change...)
	b.waitFor(t, "prod-0", func(m *model.Machine) bool { return m.Quorum.Healthy == 3 })
	return s, b
}

func TestProtectionRejectsStoppingASecondMember(t *testing.T) {
	_, b := startProtectedMembers(t, "Refuse")
	for _, first := range []redfish.ResetType{redfish.ResetPause, redfish.ResetForceOff} {
		require.NoError(t, b.tryReset(t, "prod-0", first))
		for _, resetType := range []redfish.ResetType{
			"ForceOff", "GracefulShutdown", "GracefulRestart", "ForceRestart", "PowerCycle", "PushPowerButton", "Pause",
		} {
			err := b.tryReset(t, "prod-1", resetType)
			require.ErrorIs(t, err, redfish.ErrConflict, resetType)
			require.ErrorContains(t, err, "(prod-0)")
		}
		own, err := b.Machine(modeltest.MachinePrincipal(b.systemNamed(t, "prod-1").Ref()), "cp1.prod-1")
		require.NoError(t, err)
		_, _, err = own.Reset(t.Context(), redfish.ResetForceOff, nil)
		require.ErrorIs(t, err, redfish.ErrConflict)
		require.NotContains(t, err.Error(), "prod", "a client learns no name of a VM that it may not see")
		require.NoError(t, b.tryReset(t, "prod-1", redfish.ResetOn))
	}
	require.NoError(t, b.tryReset(t, "prod-0", redfish.ResetOn))
	b.waitFor(t, "prod-0", (*model.Machine).IsReady)
	require.NoError(t, b.tryReset(t, "prod-1", redfish.ResetForceOff))
}

func TestProtectionCoversHealthyMembersWithoutAnAgent(t *testing.T) {
	s, plane := startCluster(t), newControlPlane("cp1")
	plane.Spec.Start = true
	plane.Spec.Template = &runtime.RawExtension{Raw: []byte(`{"metadata": {"annotations": {"` + guest.KeyAgent + `": "false"}}}`)}
	b, _ := s.startReplicaWith(t, loopbackMedia)
	for i := range 2 {
		name := s.createMember(t, plane, i).Name
		b.waitFor(t, name, func(m *model.Machine) bool { return m.IsActive() && m.VMI.Phase == model.PhaseRunning })
		require.False(t, b.systemNamed(t, name).IsReady())
		s.annotateVM(t, name, markers.ResetProtection, "Refuse")
		s.annotateVM(t, name, markers.HealthyVMI, b.systemNamed(t, name).VMI.UID)
	}
	require.NoError(t, b.tryReset(t, "prod-0", redfish.ResetForceOff))
	require.ErrorIs(t, b.tryReset(t, "prod-1", redfish.ResetForceOff), redfish.ErrConflict)
}

func TestWarnModeAllowsResetsAndCountsOnlyReadyMembers(t *testing.T) {
	_, b := startProtectedMembers(t, "Warn")
	require.NoError(t, b.tryReset(t, "prod-0", redfish.ResetForceOff))
	require.NoError(t, b.tryReset(t, "prod-1", redfish.ResetPause))
	require.NoError(t, b.tryReset(t, "prod-1", redfish.ResetForceOff))
	require.Equal(t, 1, int(testutil.ToFloat64(b.metrics.riskyResets.WithLabelValues(resultWarned))))
}

func TestOnlyOneOfTwoConcurrentResetsSucceeds(t *testing.T) {
	s, b := startProtectedMembers(t, "Refuse")
	other, _ := s.startReplica(t)
	removeFault := s.Faults().Add(sim.Rule{Resource: "virtualmachines/stop", Latency: time.Hour})
	results := make(chan error, 2)
	for _, s := range []*system{b.systemNamed(t, "prod-0"), other.systemNamed(t, "prod-1")} {
		go func() {
			_, _, err := s.Reset(t.Context(), redfish.ResetForceOff, nil)
			results <- err
		}()
	}
	require.ErrorIs(t, <-results, redfish.ErrConflict)
	removeFault()
	require.NoError(t, <-results)
}

func TestResetWithUnknownOutcomeBlocksOthersTemporarily(t *testing.T) {
	clock := &offsetClock{}
	s, b := startProtectedMembers(t, "Refuse", clock.install)
	removeFault := s.Faults().Add(sim.Rule{Resource: "virtualmachines/stop", Status: http.StatusInternalServerError})
	require.ErrorIs(t, b.tryReset(t, "prod-0", redfish.ResetForceOff), redfish.ErrUnavailable)
	removeFault()
	require.ErrorIs(t, b.tryReset(t, "prod-1", redfish.ResetForceOff), redfish.ErrConflict)
	clock.expireTimeouts(b)
	require.NoError(t, b.tryReset(t, "prod-1", redfish.ResetForceOff))
}
