package plan

import (
	_ "embed"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

//go:embed testdata/reset-obstacles.txt
var resetObstacleTable string

func duringSnapshot(m *model.Machine) { m.VM.Optional = &model.OptionalFields{Snapshot: "nightly"} }

func duringRestore(m *model.Machine) { m.VM.Optional = &model.OptionalFields{Restore: "rollback"} }

func withVMCondition(kind string) func(*model.Machine) {
	return func(m *model.Machine) {
		m.VM.Conditions = model.PackConditions(model.Condition{Kind: kind, Status: "True"})
	}
}

// obstacles are the first words of the sections of reset-obstacles.txt.
var obstacles = map[string]func(*model.Machine){
	"snapshot":  duringSnapshot,
	"restore":   duringRestore,
	"migration": withVMCondition("VolumesChange"),
	"recovery":  withVMCondition("ManualRecoveryRequired"),
	"filling": func(m *model.Machine) {
		m.VM.Template.Disks = []model.Disk{{Name: "data", VolumeKind: "dataVolume", PVC: "new"}}
	},
	"withheld": func(m *model.Machine) {
		m.VM.Optional = &model.OptionalFields{MigratesVolumes: true}
		m.VMI.Hardware.Drives = []model.Drive{{Device: redfish.MediaCd, PVC: "ejected"}}
		m.VMI.RunningSince = modeltest.Noon
		modeltest.WithCD(m, modeltest.Medium("ready"))
	},
	"launcher": func(m *model.Machine) {
		m.VMI.RunningSince = modeltest.Noon
		modeltest.WithVMICondition("Ready", "False", "GuestNotRunning", "")(m)
	},
}

func TestResetAroundObstaclesMatchesTheTable(t *testing.T) {
	permissions := map[string]PowerPermissions{"all": allPermissions, "kill": {DeletePods: true}}
	for _, r := range parseResetTable(t, resetObstacleTable) {
		words := strings.Fields(r.section)
		t.Run(r.section+" "+r.state, func(t *testing.T) {
			r.requirePlans(t, modeltest.Machine(model.RunStrategy(words[2]), r.state, obstacles[words[0]]), permissions[words[1]])
		})
	}
}

func TestForcedResetTriesEveryWay(t *testing.T) {
	for name, tc := range map[string]struct {
		run       model.RunStrategy
		resetType redfish.ResetType
		want      []string // each plan after the first call of the previous one was refused
	}{
		"stop Always":    {model.Always, redfish.ResetForceOff, []string{"stop0", "Halted+kill"}},
		"stop Manual":    {model.Manual, redfish.ResetForceOff, []string{"stop0", "Halted(Manual)+kill", "requeststop+kill", "kill"}},
		"stop Rerun":     {model.RerunOnFailure, redfish.ResetForceOff, []string{"stop0", "Halted(RerunOnFailure)+kill", "requeststop+kill"}},
		"stop Once":      {model.Once, redfish.ResetForceOff, []string{"Halted(Once)+stop0", "stop0", "kill"}},
		"restart Always": {model.Always, redfish.ResetForceRestart, []string{"restart0", "~Halted!+stop0+release", "request+kill", "kill"}},
		"restart Manual": {model.Manual, redfish.ResetForceRestart, []string{"restart0", "~Halted(Manual)!+stop0+release", "request+kill"}},
	} {
		m, in := modeltest.Machine(tc.run, "running"), defaultResetInput
		var got []string
		for p := Reset(m, tc.resetType, in); !p.Uses(in.Refused...); p = Reset(m, tc.resetType, in) {
			got = append(got, formatPlan(p))
			in.Refused = append(in.Refused, p.Calls[0].Verb)
		}
		require.Equal(t, tc.want, got, name)
	}
}

func TestForceOffReachesThePodOfAFailedVMI(t *testing.T) {
	forceOff := func(change func(*model.Machine)) string {
		return formatPlan(Reset(modeltest.Machine(model.Manual, "failed", obstacles["launcher"], change), redfish.ResetForceOff, defaultResetInput))
	}
	require.Equal(t, "kill", forceOff(duringSnapshot))
	require.Equal(t, "Halted(Manual)+kill", forceOff(func(m *model.Machine) { m.VM.Deleted = modeltest.Noon }))
}

func TestBackgroundStepsWaitForSnapshotsAndRestores(t *testing.T) {
	for _, operation := range []func(*model.Machine){duringSnapshot, duringRestore} {
		require.Empty(t, pendingStartStep(modeltest.Machine(model.Halted, "pending", operation), inputAt(0)).Calls)

		held := modeltest.Machine(model.RerunOnFailure, "running")
		held.VM.Annotations.Hold = newHold(held, modeltest.Noon).String()
		require.NotEmpty(t, installerEndStep(held, inputAt(time.Hour)).Calls)
		operation(held)
		require.Empty(t, installerEndStep(held, inputAt(time.Hour)).Calls)
	}
}

func TestPendingStartWaitsUntilAWithheldMediumFits(t *testing.T) {
	waiting := func(m *model.Machine) { m.PendingStart = modeltest.PendingStart("x") }
	next := func(strategy model.RunStrategy) string {
		return formatCalls(pendingStartStep(modeltest.Machine(strategy, "succeeded", obstacles["withheld"], waiting), inputAt(0)))
	}
	require.Equal(t, "Halted(Manual)!", next(model.Manual))
	require.Equal(t, "-", next(model.Halted))
}

func TestPendingStartFailsIfTheVMNeedsRecovery(t *testing.T) {
	require.Equal(t, "fail", formatCalls(pendingStartStep(modeltest.Machine(model.Halted, "pending", obstacles["recovery"]), inputAt(0))))
}
