package render

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Who watches a task sees at once that it does not get on, and who waits for a power-on why.
func TestATaskThatDoesNotGetOnSaysSo(t *testing.T) {
	again := func(times int) *model.Volume { v := modeltest.Volume("run"); v.Restarts = times; return v }
	for name, tc := range map[string]struct {
		volume *model.Volume
		tells  string // empty when all is well
	}{
		"it runs":                {modeltest.Volume("run"), ""},
		"after one failure":      {again(1), ""},
		"after several failures": {again(4), "failed 4 times"},
		"between two tries":      {modeltest.Volume("error"), "connection refused"},
		"without hope":           {modeltest.Volume("404"), "404 Not Found"},
	} {
		t.Run(name, func(t *testing.T) {
			m := modeltest.WithCD(modeltest.Machine(model.Halted, "ended"), modeltest.Medium("importing"), tc.volume)
			m.PendingStart = modeltest.PendingStart("c0ffee")
			tasks := Tasks(m, modeltest.Noon)
			require.Len(t, tasks, 2)
			for _, task := range tasks {
				require.Equal(t, redfish.TaskRunning, task.State)
				require.Equal(t, tc.tells != "", task.Hindered, task.Name)
				require.Contains(t, task.Message, tc.tells)
			}
		})
	}
}

func TestWhatAFailedDeviceSaysOfCertificates(t *testing.T) {
	for name, tc := range map[string]struct {
		told *bool
		want bool
	}{
		"as the failed image had it": {nil, false},
		"as it was told since":       {new(true), true},
	} {
		medium := modeltest.Medium("failed")
		medium.Unverified, medium.Verify = true, tc.told
		require.Equal(t, tc.want, VirtualMedia(modeltest.WithCD(modeltest.MachineFor("off"), medium), redfish.MediaCd, false, modeltest.Noon).Verify, name)
	}
}

func TestAnEjectedMediumThatStaysInTheGuestIsToldWithTheTimeOfTheEject(t *testing.T) {
	medium := modeltest.Medium("ready")
	medium.Ended = modeltest.Noon.Add(-time.Hour)
	m := modeltest.WithCD(modeltest.MachineFor("on"), medium.AsEjected(modeltest.Noon), modeltest.Volume("done"))
	m.VMI.Hardware.Drives = []model.Drive{{Device: redfish.MediaCd, PVC: modeltest.Volume("done").Name}}
	require.Equal(t, []redfish.Condition{newCondition(redfish.HealthWarning, "The running guest has the ejected medium until its next start.", modeltest.Noon)},
		VirtualMedia(m, redfish.MediaCd, false, modeltest.Noon).Status.Conditions)
	require.Nil(t, mediaTask(m, redfish.MediaCd, modeltest.Noon.Add(time.Second)), "its task ended with the import")
}
