package kubevirt

import (
	"bytes"
	"log/slog"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestPowerOnIsHeldDuringAnImport(t *testing.T) {
	t.Parallel()
	on := func(b *Backend) (redfish.TaskID, error) {
		return b.machineNamed(t, "node-1").Reset(t.Context(), redfish.ResetOn)
	}
	isOnNow := func(m *model.Machine) bool { return m.IsActive() && m.VMI.Phase == model.PhaseRunning }
	t.Run("and done after it", func(t *testing.T) {
		images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
		release := images.holds("/slow.iso")
		b, _ := s.runWith(t, fromHere)
		b.insert(t, "node-1", images.URL+"/slow.iso")
		task, err := on(b)
		require.NoError(t, err)
		require.NotEmpty(t, task)
		description := b.machineNamed(t, "node-1").Describe()
		require.Equal(t, redfish.PowerPoweringOn, description.Power)
		require.Contains(t, description.Status.Conditions[0].Message, "has been imported")
		b.reaches(t, "node-1", hasVolume)
		require.False(t, b.store.Get(model.Key{Namespace: "cp1", Name: "node-1"}).IsActive())
		release()
		m := b.reaches(t, "node-1", isOnNow)
		require.True(t, m.Medium(redfish.MediaCd).Is(model.MediaReady))
		require.Equal(t, redfish.TaskCompleted, b.taskState(t, task))
	})
	t.Run("and fails with it", func(t *testing.T) {
		images, s, clock := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()}), &aheadClock{}
		images.holds("/slow.iso")
		var log bytes.Buffer
		b, stop := s.runWith(t, fromHere, clock.set, func(o *Options) { o.Logger = slog.New(slog.NewJSONHandler(&log, nil)) })
		b.insert(t, "node-1", images.URL+"/slow.iso")
		task, err := on(b)
		require.NoError(t, err)
		b.reaches(t, "node-1", hasVolume)
		clock.passes(b)
		m := b.reaches(t, "node-1", func(m *model.Machine) bool { return m.PendingStart != nil && !m.PendingStart.IsWaiting() })
		require.Equal(t, model.StartFailed, m.PendingStart.State)
		require.True(t, m.Medium(redfish.MediaCd).Is(model.MediaFailed), "in the same call")
		require.Equal(t, redfish.TaskException, b.taskState(t, task))
		description := b.machineNamed(t, "node-1").Describe()
		require.Equal(t, redfish.PowerOff, description.Power)
		require.Equal(t, redfish.HealthWarning, description.Status.Health)
		b.noVolumes(t)
		require.False(t, b.store.Get(model.Key{Namespace: "cp1", Name: "node-1"}).IsActive())
		stop()
		require.Contains(t, log.String(), `"msg":"pending start failed"`)
	})
	t.Run("and cancelled by ForceOff", func(t *testing.T) {
		images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
		release := images.holds("/slow.iso")
		b, _ := s.runWith(t, fromHere)
		b.insert(t, "node-1", images.URL+"/slow.iso")
		task, err := on(b)
		require.NoError(t, err)
		_, err = b.machineNamed(t, "node-1").Reset(t.Context(), redfish.ResetForceOff)
		require.NoError(t, err)
		require.Equal(t, redfish.TaskCancelled, b.taskState(t, task))
		release()
		m := b.reaches(t, "node-1", holds(model.MediaReady))
		require.True(t, m.WillBeOff())
	})
	t.Run("after an eject it is done without the medium", func(t *testing.T) {
		images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
		images.holds("/slow.iso")
		b, _ := s.runWith(t, fromHere)
		b.insert(t, "node-1", images.URL+"/slow.iso")
		_, err := on(b)
		require.NoError(t, err)
		b.eject(t, "node-1")
		b.reaches(t, "node-1", isOnNow)
	})
}

func TestARestartDuringAnImportStopsNowAndStartsWithTheMedium(t *testing.T) {
	t.Parallel()
	for _, resetType := range []redfish.ResetType{redfish.ResetForceRestart, redfish.ResetGracefulRestart} {
		t.Run(string(resetType), func(t *testing.T) {
			images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
			release := images.holds("/slow.iso")
			b, _ := s.runWith(t, fromHere)
			first := b.becomes(t, isOn).VMI.UID
			b.insert(t, "node-0", images.URL+"/slow.iso")
			require.NotEmpty(t, b.reset(t, resetType))
			require.Equal(t, redfish.PowerPoweringOn, b.handleOf(t).Describe().Power)
			b.becomes(t, func(m *model.Machine) bool { return m.VMI == nil })
			release()
			m := b.becomes(t, func(m *model.Machine) bool { return isOn(m) && m.VMI.UID != first })
			require.True(t, m.Medium(redfish.MediaCd).Is(model.MediaReady))
			require.Equal(t, model.Always, m.VM.RunStrategy)
		})
	}
}

func TestInsertIsRejectedIfTheDriveNameIsTaken(t *testing.T) {
	b, patches := scripted(t, modeltest.WithNameConflict(modeltest.MachineFor("off")))
	_, err := b.handleOf(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: "http://192.0.2.1/a.iso"})
	require.ErrorIs(t, err, redfish.ErrConflict)
	require.Empty(t, *patches)
}
