package plan

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// The instance that is about to come would be without the medium that a restart is to bring.
func TestARestartDuringAnImportKeepsTheNextInstanceBack(t *testing.T) {
	for name, tc := range map[string]struct {
		run   model.RunStrategy
		state string
		how   redfish.ResetType
		want  string
	}{
		"between two instances":       {model.Always, "ended", redfish.ResetForceRestart, "~stop+hold"},
		"between two, graceful":       {model.Always, "succeeded", redfish.ResetGracefulRestart, "~stop+hold"},
		"while it restarts":           {model.Always, "stopping", redfish.ResetForceRestart, "~stop0+hold"},
		"while it restarts, graceful": {model.Always, "stopping", redfish.ResetGracefulRestart, "~stop+hold"},
		"once":                        {model.Once, "never", redfish.ResetForceRestart, "~Halted(Once)!"},
		"a start is requested":        {model.Manual, "request", redfish.ResetForceRestart, "~unrequest+Halted(Manual)!"},
		"while it goes off":           {model.Halted, "stopping", redfish.ResetForceRestart, "~stop0+hold"},
		"off":                         {model.Halted, "ended", redfish.ResetForceRestart, "~hold"},
		"the start is held":           {model.Halted, "hold", redfish.ResetForceRestart, "~"},
		"a power-on is another thing": {model.Always, "ended", redfish.ResetOn, "-"},
		"running":                     {model.Always, "running", redfish.ResetForceRestart, "~stop0+hold"},
	} {
		m := modeltest.WithCD(modeltest.Machine(tc.run, tc.state), modeltest.Medium("importing"))
		require.Equal(t, tc.want, brief(Reset(m, tc.how, ResetInput{Allowed: allRights, Now: modeltest.Noon, TaskID: "new"})), name)
	}
}

func TestADeviceOfTheUserWithOurNameIsNotTouched(t *testing.T) {
	m := modeltest.WithNameConflict(modeltest.WithCD(modeltest.MachineFor("off"), modeltest.Medium("importing"), modeltest.Volume("done")))
	require.Equal(t, "wait", briefStep(NextMediaStep(m, atNoon)))
	require.Empty(t, m.WithMedium(redfish.MediaCd, modeltest.Medium("ready")).DesiredDrives(canTray))
	require.Contains(t, render.Tasks(m, modeltest.Noon)[0].Message, "named kubevirt-redfish-cd")
}

// An import may have failed before the third call of an installer comes (VMED-09).
func TestNoStartFromACDWhoseImportHasFailed(t *testing.T) {
	refused := func(m *model.Machine, target redfish.BootSource, resetType redfish.ResetType) bool {
		m = modeltest.WithCD(m, modeltest.Medium("failed"))
		m.Boot = &model.BootState{Version: model.BootStateVersion, Enabled: redfish.BootOnce, Target: target}
		return Reset(m, resetType, ResetInput{Allowed: allRights, Now: modeltest.Noon, TaskID: "new"}).Rejection != ""
	}
	require.True(t, refused(modeltest.Machine(model.Halted, "ended"), redfish.BootCd, redfish.ResetOn))
	require.True(t, refused(modeltest.Machine(model.Halted, "stopping"), redfish.BootCd, redfish.ResetOn))
	require.True(t, refused(modeltest.Machine(model.Always, "running"), redfish.BootCd, redfish.ResetForceRestart))
	require.False(t, refused(modeltest.Machine(model.Always, "running"), redfish.BootCd, redfish.ResetForceOff))
	require.False(t, refused(modeltest.Machine(model.Always, "running"), redfish.BootCd, redfish.ResetOn), "it is on")
	require.False(t, refused(modeltest.Machine(model.Halted, "ended"), redfish.BootHdd, redfish.ResetOn))
}
