package kubevirt

import (
	"bytes"
	"log/slog"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestPowerOnIsHeldDuringAnImport(t *testing.T) {
	t.Parallel()
	on := func(b *Backend) (redfish.TaskID, error) {
		return b.machineNamed(t, "node-1").Reset(t.Context(), redfish.ResetOn)
	}
	isOnNow := func(m *machine) bool { return m.live() && m.vmi.phase == phaseRunning }
	t.Run("and done after it", func(t *testing.T) {
		images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
		release := images.holds("/slow.iso")
		b, _ := s.runWith(t, fromHere)
		b.insert(t, "node-1", images.URL+"/slow.iso")
		task, err := on(b)
		require.NoError(t, err)
		require.NotEmpty(t, task)
		system := b.machineNamed(t, "node-1").Describe()
		require.Equal(t, redfish.PowerPoweringOn, system.Power)
		require.Contains(t, system.Status.Conditions[0].Message, "has been imported")
		b.reaches(t, "node-1", hasVolume)
		require.False(t, b.store.get(key{"cp1", "node-1"}).live())
		release()
		m := b.reaches(t, "node-1", isOnNow)
		require.True(t, m.medium(redfish.MediaCd).is(mediaReady))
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
		m := b.reaches(t, "node-1", func(m *machine) bool { return m.hold != nil && !m.hold.waiting() })
		require.Equal(t, holdFailed, m.hold.State)
		require.True(t, m.medium(redfish.MediaCd).is(mediaFailed), "in the same call")
		require.Equal(t, redfish.TaskException, b.taskState(t, task))
		system := b.machineNamed(t, "node-1").Describe()
		require.Equal(t, redfish.PowerOff, system.Power)
		require.Equal(t, redfish.HealthWarning, system.Status.Health)
		b.noVolumes(t)
		require.False(t, b.store.get(key{"cp1", "node-1"}).live())
		stop()
		require.Contains(t, log.String(), `"msg":"the held power-on failed"`)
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
		m := b.reaches(t, "node-1", holds(mediaReady))
		require.True(t, m.goesOff())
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
	for _, how := range []redfish.ResetType{redfish.ResetForceRestart, redfish.ResetGracefulRestart} {
		t.Run(string(how), func(t *testing.T) {
			images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
			release := images.holds("/slow.iso")
			b, _ := s.runWith(t, fromHere)
			first := b.becomes(t, isOn).vmi.uid
			b.insert(t, "node-0", images.URL+"/slow.iso")
			require.NotEmpty(t, b.reset(t, how))
			require.Equal(t, redfish.PowerPoweringOn, b.handleOf(t).Describe().Power)
			b.becomes(t, func(m *machine) bool { return m.vmi == nil })
			release()
			m := b.becomes(t, func(m *machine) bool { return isOn(m) && m.vmi.uid != first })
			require.True(t, m.medium(redfish.MediaCd).is(mediaReady))
			require.Equal(t, always, m.vm.strategy)
		})
	}
}

// The instance that is about to come would be without the medium that a restart is to bring.
func TestARestartDuringAnImportKeepsTheNextInstanceBack(t *testing.T) {
	for name, tc := range map[string]struct {
		run   strategy
		state string
		how   redfish.ResetType
		want  string
	}{
		"between two instances":       {always, "ended", redfish.ResetForceRestart, "~stop+hold"},
		"between two, graceful":       {always, "succeeded", redfish.ResetGracefulRestart, "~stop+hold"},
		"while it restarts":           {always, "stopping", redfish.ResetForceRestart, "~stop0+hold"},
		"while it restarts, graceful": {always, "stopping", redfish.ResetGracefulRestart, "~stop+hold"},
		"once":                        {once, "never", redfish.ResetForceRestart, "~Halted(Once)!"},
		"a start is requested":        {manual, "request", redfish.ResetForceRestart, "~unrequest+Halted(Manual)!"},
		"while it goes off":           {halted, "stopping", redfish.ResetForceRestart, "~stop0+hold"},
		"off":                         {halted, "ended", redfish.ResetForceRestart, "~hold"},
		"the start is held":           {halted, "hold", redfish.ResetForceRestart, "~"},
		"a power-on is another thing": {always, "ended", redfish.ResetOn, "-"},
		"running":                     {always, "running", redfish.ResetForceRestart, "~stop0+hold"},
	} {
		m := withDrive(machineIn(tc.run, tc.state), mediumIn("importing"))
		require.Equal(t, tc.want, brief(decide(m, tc.how, moment{may: allRights, now: noon, id: "new"})), name)
	}
}

func TestADeviceOfTheUserWithOurNameIsNotTouched(t *testing.T) {
	taken := func(m *machine) *machine {
		m.vm.template.disks = append(m.vm.template.disks, disk{name: "kubevirt-redfish-cd"})
		return m
	}
	m := taken(withDrive(machineFor("off"), mediumIn("importing"), volumeIn("done")))
	require.Equal(t, "wait", briefStep(mediaStep(m, atNoon)))
	require.Empty(t, m.withMedium(redfish.MediaCd, mediumIn("ready")).wantedDrives(canTray))
	require.Contains(t, mediaTask(m, redfish.MediaCd, noon).Message, "named kubevirt-redfish-cd")

	b, patches := scripted(t, taken(machineFor("off")), nil)
	_, err := b.handleOf(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: "http://192.0.2.1/a.iso"})
	require.ErrorIs(t, err, redfish.ErrConflict)
	require.Empty(t, *patches)
}

// An import may have failed before the third call of an installer comes (VMED-09).
func TestNoStartFromACDWhoseImportHasFailed(t *testing.T) {
	refused := func(m *machine, target redfish.BootSource, how redfish.ResetType) bool {
		m = withDrive(m, mediumIn("failed"))
		m.boot = &bootIntent{Version: bootIntentVersion, Enabled: redfish.BootOnce, Target: target}
		return decide(m, how, moment{may: allRights, now: noon, id: "new"}).refused != ""
	}
	require.True(t, refused(machineIn(halted, "ended"), redfish.BootCd, redfish.ResetOn))
	require.True(t, refused(machineIn(halted, "stopping"), redfish.BootCd, redfish.ResetOn))
	require.True(t, refused(machineIn(always, "running"), redfish.BootCd, redfish.ResetForceRestart))
	require.False(t, refused(machineIn(always, "running"), redfish.BootCd, redfish.ResetForceOff))
	require.False(t, refused(machineIn(always, "running"), redfish.BootCd, redfish.ResetOn), "it is on")
	require.False(t, refused(machineIn(halted, "ended"), redfish.BootHdd, redfish.ResetOn))
}
