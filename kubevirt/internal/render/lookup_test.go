package render

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestTaskFollowsTheAnnotation(t *testing.T) {
	m := modeltest.Machine(model.Halted, "hold")
	require.Equal(t, &redfish.Task{
		ID: "cp1.node-0.old", Name: "Reset On", State: redfish.TaskRunning, Started: modeltest.Noon, Message: "The power-on waits until the VM has shut down.",
	}, startTask(m, modeltest.Noon.Add(24*taskRetention)), "a waiting one stays however old it is")
	tests := map[model.StartState]struct {
		state  redfish.TaskState
		failed bool
	}{
		model.StartDone:      {redfish.TaskCompleted, false},
		model.StartCancelled: {redfish.TaskCancelled, false},
		model.StartFailed:    {redfish.TaskException, true},
		"exploded":           {redfish.TaskException, true},
	}
	for state, tc := range tests {
		m.PendingStart = modeltest.PendingStart("old").WithOutcome(state, "why", modeltest.Noon)
		require.Equal(t, &redfish.Task{
			ID: "cp1.node-0.old", Name: "Reset On", State: tc.state, Failed: tc.failed, Started: modeltest.Noon, Ended: modeltest.Noon, Message: "why",
		}, startTask(m, modeltest.Noon.Add(taskRetention)), string(state))
		require.Nil(t, startTask(m, modeltest.Noon.Add(taskRetention+1)), string(state))
	}
	require.Nil(t, startTask(modeltest.Machine(model.Halted, "ended"), modeltest.Noon))
}

func TestTheTaskOfAnImportSaysHowFarItIs(t *testing.T) {
	unknown := -1
	for progress, want := range map[string]int{"12.34%": 12, "0.99%": 0, "100.00%": 100, "": unknown, "soon": unknown, "-3%": unknown, "101%": unknown, "1e3%": unknown, "NaN%": unknown} {
		v := modeltest.Volume("run")
		v.Progress = progress
		task := mediaTask(modeltest.WithCD(modeltest.MachineFor("off"), modeltest.Medium("importing"), v), redfish.MediaCd, modeltest.Noon)
		require.Equal(t, "The image is being imported.", task.Message)
		if want == unknown {
			require.Nil(t, task.Percent, progress)
		} else {
			require.Equal(t, want, *task.Percent, progress)
		}
	}
	require.Zero(t, *mediaTask(modeltest.WithCD(modeltest.MachineFor("off"), modeltest.Medium("importing")), redfish.MediaCd, modeltest.Noon).Percent, "it has not begun")
}
