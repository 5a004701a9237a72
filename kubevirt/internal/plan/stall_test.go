package plan

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// describedAfter returns the system as a client reads it some time after noon.
func describedAfter(m *model.Machine, d time.Duration) *redfish.System {
	return described(m, nil, func(in *render.Input) { in.Now = modeltest.Noon.Add(d) })
}

func TestStalledImportIsReportedWithItsCause(t *testing.T) {
	unbound := modeltest.FalseSinceNoon("Pending", "PVC Pending")
	for name, tc := range map[string]struct {
		bound, running *model.Condition
		cause          string
		atOnce         bool
	}{
		"quota for scratch space": {modeltest.FalseSinceNoon("Pending", "forbidden: exceeded quota: storage"), modeltest.FalseSinceNoon("Scratch space required", ""), "exceeded quota", true},
		"quota for the pod":       {unbound, modeltest.FalseSinceNoon("ErrExceededQuota", "exceeded quota: pods"), "exceeded quota", true},
		"unschedulable importer":  {unbound, modeltest.FalseSinceNoon("Unschedulable", "Importer pod cannot be scheduled"), "cannot be scheduled", false},
		"importer image":          {nil, modeltest.FalseSinceNoon("ImagePullFailed", ""), "ImagePullFailed", false},
		"no provisioner":          {modeltest.FalseSinceNoon("Pending", "waiting for a volume to be created"), nil, "waiting for a volume", false},
		"CDI does nothing":        {nil, nil, "has not started", false},
	} {
		t.Run(name, func(t *testing.T) {
			v := modeltest.Volume("pending")
			v.Created, v.Bound, v.Running, v.Progress = modeltest.Noon, tc.bound, tc.running, ""
			m := modeltest.WithCD(modeltest.Machine(model.Halted, "hold"), modeltest.Medium("importing"), v)
			require.Equal(t, tc.atOnce, describedAfter(m, 5*time.Second).Media[0].Status.Health == redfish.HealthWarning)
			description := describedAfter(m, 90*time.Second)
			for _, status := range []redfish.Status{description.Status, description.Media[0].Status} {
				require.Equal(t, redfish.HealthWarning, status.Health)
				require.Contains(t, fmt.Sprint(status.Conditions), tc.cause)
			}
			require.Len(t, description.Tasks, 2)
			for _, task := range description.Tasks {
				require.Contains(t, task.Message, tc.cause)
			}
			snapshot := store.Snapshot{Machine: m}
			require.NotEqual(t, snapshot.VersionAt(modeltest.Noon), snapshot.VersionAt(modeltest.Noon.Add(90*time.Second)), "cached responses expire")
			in := atNoon
			in.Now = modeltest.Noon.Add(in.Timeout)
			require.Contains(t, NextMediaStep(m, in).Reason, tc.cause)
		})
	}
}

func TestPermanentImporterErrorsEndTheImport(t *testing.T) {
	for message, hint := range map[string]string{
		"tls: failed to verify certificate: x509: certificate signed by unknown authority": "cert_config_map",
		"expected status code 200, got 403. Status: 403 Forbidden":                         "403",
		"the source answers 401": "401",
	} {
		v := modeltest.Volume("404")
		v.Running.Message = message
		step := NextMediaStep(modeltest.WithCD(modeltest.MachineFor("off"), modeltest.Medium("importing"), v), atNoon)
		require.Equal(t, MediaFail, step.Verb, message)
		require.Contains(t, step.Reason, hint)
	}
}

func TestImportThatAVMIWaitsForTimesOut(t *testing.T) {
	v := modeltest.Volume("wait")
	v.Phase, v.Progress, v.Bound = model.VolumePendingPopulation, "", modeltest.FalseSinceNoon("Pending", "not enough free storage")
	m := modeltest.WithCD(modeltest.Machine(model.Always, "scheduling"), modeltest.Medium("ready"), v)
	m.VMI.Created, m.VMI.Hardware.Drives = modeltest.Noon, []model.Drive{{Device: redfish.MediaCd, PVC: v.Name}}
	require.Contains(t, fmt.Sprint(describedAfter(m, 90*time.Second).Status), "not enough free storage")
	in := atNoon
	in.Now = modeltest.Noon.Add(in.Timeout)
	require.Contains(t, NextMediaStep(m, in).Reason, "not enough free storage")
	m.VMI = nil
	require.Equal(t, MediaWait, NextMediaStep(m, in).Verb, "without a consumer there is nothing to wait for")
}

func TestDiscThatTheGuestKeepsIsReported(t *testing.T) {
	old := modeltest.Volume("old")
	vmi := modeltest.Decode[model.WireVMI, *model.VMI](t, `{"metadata":{"uid":"vmi-1","resourceVersion":"9"},"spec":{"domain":{"devices":{"disks":[{"name":"kubevirt-redfish-cd","cdrom":{}}]}}},
"status":{"phase":"Running","volumeStatus":[{"name":"kubevirt-redfish-cd","phase":"Ready","persistentVolumeClaimInfo":{"claimName":"`+old.Name+`"}}]}}`)
	inserted := modeltest.Medium("ready-hot")
	inserted.Ended = modeltest.Noon
	for _, m := range []*model.Machine{modeltest.WithCD(modeltest.MachineFor("on"), modeltest.Medium("empty"), old), modeltest.WithCD(modeltest.MachineFor("on"), inserted, old, modeltest.Volume("done"))} {
		m.VMI = vmi
		early, late := describedAfter(m, time.Second).Media[0].Status, describedAfter(m, 90*time.Second).Media[0].Status
		require.Equal(t, redfish.HealthOK, early.Health)
		require.Len(t, early.Conditions, 1)
		require.NotContains(t, early.Conditions[0].Message, "next start")
		require.Equal(t, redfish.HealthWarning, late.Health)
		require.Contains(t, late.Conditions[0].Message, "ejected medium")
		require.Equal(t, MediaWait, NextMediaStep(m, atNoon).Verb, "its volume is in use")
	}
}

func TestImportTimesOutWhileDataVolumesAreUnreadable(t *testing.T) {
	for _, state := range []string{"importing", "ready-hot"} {
		m := modeltest.WithCD(modeltest.Machine(model.Halted, "hold"), modeltest.Medium(state), modeltest.Volume("pending"))
		require.Equal(t, MediaWait, UnreadableStep(m, modeltest.Noon, time.Hour).Verb)
		require.Equal(t, MediaFail, UnreadableStep(m, modeltest.Noon.Add(time.Hour), time.Hour).Verb, state)
	}
}
