package render

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

func TestTaskFollowsTheAnnotation(t *testing.T) {
	m := modeltest.Machine(model.Halted, "pending")
	require.Equal(t, &redfish.Task{
		Work: risk.Work{Action: risk.Start},
		ID:   "cp1.node-0.old", Name: "Reset On", State: redfish.TaskRunning, Started: modeltest.Noon, Message: "The power-on waits until the VM has shut down.",
	}, startTask(m, modeltest.Noon.Add(24*taskRetention)), "a waiting task never expires")
	tests := map[record.StartState]struct {
		state  redfish.TaskState
		failed bool
	}{
		record.StartDone:      {redfish.TaskCompleted, false},
		record.StartCancelled: {redfish.TaskCancelled, false},
		record.StartFailed:    {redfish.TaskException, true},
		"exploded":            {redfish.TaskException, true},
	}
	for state, tc := range tests {
		m.PendingStart = modeltest.PendingStart("old").WithOutcome(state, remedy.Without("reason"), modeltest.Noon)
		require.Equal(t, &redfish.Task{
			Work: risk.Work{Action: risk.Start},
			ID:   "cp1.node-0.old", Name: "Reset On", State: tc.state, Failed: tc.failed, Started: modeltest.Noon, Ended: modeltest.Noon, Message: "reason",
		}, startTask(m, modeltest.Noon.Add(taskRetention)), string(state))
		require.Nil(t, startTask(m, modeltest.Noon.Add(taskRetention+1)), string(state))
	}
	require.Nil(t, startTask(modeltest.Machine(model.Halted, "ended"), modeltest.Noon))
}

func TestImportTaskReportsProgress(t *testing.T) {
	unknown := -1
	for progress, want := range map[string]int{
		"12.34%": 12, "0.99%": 0, "100.00%": 100, "": unknown, "soon": unknown, "-3%": unknown, "101%": unknown, "1e3%": unknown,
		"NaN%": unknown,
	} {
		v := modeltest.Volume("running")
		v.Progress = progress
		task := mediaTask(modeltest.WithCD(modeltest.MediaMachine("off"), modeltest.Medium("importing"), v), redfish.MediaCd, modeltest.Noon)
		require.Equal(t, "The image is being imported.", task.Message)
		if want == unknown {
			require.Nil(t, task.Percent, progress)
		} else {
			require.Equal(t, want, *task.Percent, progress)
		}
	}
	require.Zero(t,
		*mediaTask(modeltest.WithCD(modeltest.MediaMachine("off"), modeltest.Medium("importing")), redfish.MediaCd, modeltest.Noon).Percent,
		"the import has not started")
}

func TestPendingStartIsATaskOfTheSystem(t *testing.T) {
	s := renderSystem(modeltest.Machine(model.Halted, "pending"), nil)
	require.Len(t, s.Tasks, 1)
	require.EqualValues(t, "cp1.node-0.old", s.Tasks[0].ID)
	require.EqualValues(t, "cp1.node-0", s.Tasks[0].System)
}

// Both the import's task and the pending start's task report it immediately.
func TestStalledTasksReportTheCause(t *testing.T) {
	restarted := func(times int) *model.Volume { v := modeltest.Volume("running"); v.Restarts = times; return v }
	for name, tc := range map[string]struct {
		volume    *model.Volume
		wantCause string // empty if not stalled
	}{
		"running":                {modeltest.Volume("running"), ""},
		"after one failure":      {restarted(1), ""},
		"after several failures": {restarted(4), "failed 4 times"},
		"between retries":        {modeltest.Volume("error"), "connection refused"},
		"permanent failure":      {modeltest.Volume("404"), "404 Not Found"},
	} {
		t.Run(name, func(t *testing.T) {
			m := modeltest.WithCD(modeltest.Machine(model.Halted, "ended"), modeltest.Medium("importing"), tc.volume)
			m.PendingStart = modeltest.PendingStart("c0ffee")
			tasks := Tasks(m, modeltest.Noon)
			require.Len(t, tasks, 2)
			for _, task := range tasks {
				require.Equal(t, redfish.TaskRunning, task.State)
				require.Equal(t, tc.wantCause != "", task.Hindered, task.Name)
				require.Contains(t, task.Message, tc.wantCause)
			}
		})
	}
}

func TestTaskSaysWhatItDoes(t *testing.T) {
	m := modeltest.Machine(model.Halted, "pending")
	for reset, want := range map[string]risk.Action{
		"ForceOn": risk.Start, "PushPowerButton": risk.Start,
		"GracefulRestart": risk.Restart, "ForceRestart": risk.Restart, "PowerCycle": risk.Restart,
	} {
		m.PendingStart.Reset = reset
		require.Equal(t, risk.Work{Action: want}, startTask(m, modeltest.Noon).Work, reset)
	}
	importing := modeltest.WithCD(modeltest.MediaMachine("off"), modeltest.Medium("importing"))
	require.Equal(t, risk.Work{Action: risk.Insert, Drive: "Cd"}, mediaTask(importing, redfish.MediaCd, modeltest.Noon).Work)
}
