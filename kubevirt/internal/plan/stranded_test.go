package plan

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// The stop subresource has no precondition: the power-on that a rescue has just begun to hold would outlive it.
func TestAPowerOffOfAnInstanceThatWaitsForItsMediumTestsTheRunStrategy(t *testing.T) {
	for run, want := range map[model.RunStrategy]string{model.Always: "Halted+stop0", model.Manual: "unrequest+Halted(Manual)+stop0"} {
		m := modeltest.Machine(run, "running")
		m.VMI.Phase, m.VMI.RunningSince, m.VMI.Node = model.PhasePending, time.Time{}, ""
		m.VMI.Hardware.Drives = []model.Drive{{Device: redfish.MediaCd, PVC: "image"}}
		if run == model.Manual {
			m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStart}}
		}
		require.Equal(t, want, brief(Reset(m, redfish.ResetForceOff, ResetInput{Allowed: allRights, Now: modeltest.Noon, TaskID: "new"})))
	}
}

// An instance may have waited for a host, or run without the volume that another machine now begins to fill.
func TestTheTimeOfAnImportCountsFromWhenItHasStorage(t *testing.T) {
	v := modeltest.Volume("done")
	v.Phase, v.Created, v.Bound = "ImportInProgress", modeltest.Noon.Add(-24*time.Hour), &model.Condition{Status: "True", Since: modeltest.Noon}
	m := modeltest.WithCD(modeltest.Machine(model.Always, "running"), modeltest.Medium("ready"), v)
	m.VMI.Created = v.Created
	require.Equal(t, MediaStep{Verb: MediaWait, RequeueAt: modeltest.Noon.Add(atNoon.Timeout)}, readyStep(m, redfish.MediaCd, atNoon))
}
