package plan

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestStalledImportIsReportedWithItsCause(t *testing.T) {
	unbound := modeltest.FalseCondition("Pending", "PVC Pending")
	for name, tc := range map[string]struct {
		bound, running *model.Condition
		cause          string
		immediate      bool
	}{
		"quota for scratch space": {
			modeltest.FalseCondition("Pending", "forbidden: exceeded quota: storage"), modeltest.FalseCondition("Scratch space required", ""),
			"exceeded quota", true,
		},
		"quota for the pod":      {unbound, modeltest.FalseCondition("ErrExceededQuota", "exceeded quota: pods"), "exceeded quota", true},
		"unschedulable importer": {unbound, modeltest.FalseCondition("Unschedulable", "Importer pod cannot be scheduled"), "cannot be scheduled", false},
		"importer image":         {nil, modeltest.FalseCondition("ImagePullFailed", ""), "ImagePullFailed", false},
		"no provisioner":         {modeltest.FalseCondition("Pending", "waiting for a volume to be created"), nil, "waiting for a volume", false},
		"CDI does nothing":       {nil, nil, "has not started", false},
	} {
		t.Run(name, func(t *testing.T) {
			v := modeltest.Volume("pending")
			v.Created, v.Bound, v.Running, v.Progress = modeltest.Noon, tc.bound, tc.running, ""
			m := modeltest.WithCD(modeltest.Machine(model.Halted, "pending"), modeltest.Medium("importing"), v)
			require.Equal(t, tc.immediate, renderSystemAfter(m, 5*time.Second).Media[0].Status.Health == redfish.HealthWarning)
			description := renderSystemAfter(m, 90*time.Second)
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
			in := defaultMediaInput
			in.Now = modeltest.Noon.Add(in.Timeout)
			require.Contains(t, firstMediaStep(m, in).Failure.String(), tc.cause)
		})
	}
}

func TestPermanentImporterErrorsEndTheImport(t *testing.T) {
	for message, hint := range map[string]string{
		"tls: failed to verify certificate: x509: certificate signed by unknown authority": "cert_config_map",
		"expected status code 200, got 403. Status: 403 Forbidden":                         "403",
		"expected HTTP status 200, got 401":                                                "401",
		"the source answers 401":                                                           "401", // from an importer pod of the first release
	} {
		v := modeltest.Volume("404")
		v.Running.Message = message
		step := firstMediaStep(stoppedWithCD(modeltest.Medium("importing"), v), defaultMediaInput)
		require.Equal(t, MediaFail, step.Verb, message)
		require.Contains(t, step.Failure.String(), hint)
	}
}

func TestImportThatAVMIWaitsForTimesOut(t *testing.T) {
	v := modeltest.Volume("wait")
	v.Phase, v.Progress, v.Bound = model.VolumePendingPopulation, "", modeltest.FalseCondition("Pending", "not enough free storage")
	m := modeltest.WithCD(modeltest.Machine(model.Always, "scheduling"), modeltest.Medium("ready"), v)
	m.VMI.Created, m.VMI.Hardware.Drives = modeltest.Noon, []model.Drive{{Device: redfish.MediaCd, PVC: v.Name}}
	require.Contains(t, fmt.Sprint(renderSystemAfter(m, 90*time.Second).Status), "not enough free storage")
	in := defaultMediaInput
	in.Now = modeltest.Noon.Add(in.Timeout)
	require.Contains(t, firstMediaStep(m, in).Failure.String(), "not enough free storage")
	m.VMI = nil
	require.Equal(t, MediaWait, firstMediaStep(m, in).Verb, "without a consumer there is nothing to wait for")
}

func TestDiscThatTheGuestKeepsIsReported(t *testing.T) {
	old := modeltest.Volume("old")
	vmi := modeltest.Decode[model.WireVMI, *model.VMI](t, `{"metadata":{"uid":"vmi-1","resourceVersion":"9"},"spec":{"domain":{"devices":{"disks":[{"name":"kubevirt-redfish-cd","cdrom":{}}]}}},
"status":{"phase":"Running","volumeStatus":[{"name":"kubevirt-redfish-cd","phase":"Ready","persistentVolumeClaimInfo":{"claimName":"`+old.Name+`"}}]}}`)
	inserted := modeltest.Medium("ready-hot")
	inserted.Ended = modeltest.Noon
	for _, m := range []*model.Machine{
		modeltest.WithCD(modeltest.MediaMachine("on"), modeltest.Medium("empty"), old),
		modeltest.WithCD(modeltest.MediaMachine("on"), inserted, old, modeltest.Volume("done")),
	} {
		m.VMI = vmi
		m.VM.Template.Drives = []model.Drive{{Device: redfish.MediaCd, PVC: m.DesiredVolume(redfish.MediaCd)}}
		early, late := renderSystemAfter(m, time.Second).Media[0].Status, renderSystemAfter(m, 90*time.Second).Media[0].Status
		require.Equal(t, redfish.HealthOK, early.Health)
		require.Len(t, early.Conditions, 1)
		require.NotContains(t, early.Conditions[0].Message, "next start")
		require.Equal(t, redfish.HealthWarning, late.Health)
		require.Contains(t, late.Conditions[0].Message, "ejected medium")
		require.Equal(t, MediaWait, firstMediaStep(m, defaultMediaInput).Verb, "its volume is in use")
	}
}

func TestImportTimesOutWhileDataVolumesAreUnreadable(t *testing.T) {
	for _, state := range []string{"importing", "ready-hot"} {
		m := modeltest.WithCD(modeltest.Machine(model.Halted, "pending"), modeltest.Medium(state), modeltest.Volume("pending"))
		require.Equal(t, MediaWait, UnreadableStep(m, modeltest.Noon, time.Hour).Verb)
		require.Equal(t, MediaFail, UnreadableStep(m, modeltest.Noon.Add(time.Hour), time.Hour).Verb, state)
	}
}

func TestNodeLocalVolumeDoesNotBlockAStart(t *testing.T) {
	conflict := modeltest.WithVMICondition("PodScheduled", "False", "Unschedulable",
		"0/3 nodes are available: 2 node(s) didn't match PersistentVolume's node affinity")
	bootCD := func(m *model.Machine) { m.Boot = &model.BootState{Enabled: redfish.BootOnce, Target: redfish.BootCd} }
	hotpluggedOn := func(node string) func(*model.Machine) {
		return func(m *model.Machine) {
			m.Media.CD.Hotpluggable, m.VMI.Hardware.Drives[0].Hotpluggable, m.VMI.Node = true, true, node
		}
	}
	type changes []func(*model.Machine)
	for name, tc := range map[string]struct {
		changes changes
		want    MediaVerb
	}{
		"not needed for the boot":     {changes{conflict}, MediaFail},
		"boot medium":                 {changes{conflict, bootCD}, MediaMove},
		"moved before":                {changes{conflict, bootCD, func(m *model.Machine) { m.Media.CD.AvoidNode = "host-2" }}, MediaFail},
		"only just created":           {changes{conflict, func(m *model.Machine) { m.VMI.Created = modeltest.Noon }}, MediaWait},
		"a disk is on the same node":  {changes{conflict, func(m *model.Machine) { m.VM.Template.Disks = []model.Disk{{PVC: "root"}} }}, MediaWait},
		"unschedulable anyway":        {changes{modeltest.UnschedulableFor(model.StallAfter)}, MediaWait},
		"hotplugged, on another node": {changes{hotpluggedOn("host-1")}, MediaAttach},
		"hotplugged, on its node":     {changes{hotpluggedOn("host-0")}, MediaWait},
	} {
		t.Run(name, func(t *testing.T) {
			v, in := modeltest.Volume("done"), defaultMediaInput
			in.NodeOf = func(string) string { return "host-0" }
			m := modeltest.WithCD(modeltest.Machine(model.Always, "scheduling"), modeltest.Medium("ready"), v)
			m.VMI.Created, m.VMI.Node, m.VMI.Hardware.Drives = modeltest.Noon.Add(-model.StallAfter), "", []model.Drive{{Device: redfish.MediaCd, PVC: v.Name}}
			for _, change := range tc.changes {
				change(m)
			}
			step := firstMediaStep(m, in)
			require.Equal(t, tc.want, step.Verb)
			require.False(t, m.IsStuckOnVolume())
			if step.Verb == MediaAttach {
				require.True(t, m.WithMedium(redfish.MediaCd, m.Media.CD.AsAttached(step.Hotpluggable, modeltest.Noon)).IsStuckOnVolume(), "the VMI is replaced")
			}
		})
	}
}

// The VMI may be much older: it may have waited for a node, or run without a volume that another VM only now starts to
// import.
func TestImportTimeoutCountsFromPVCBinding(t *testing.T) {
	v := modeltest.Volume("done")
	v.Phase, v.Created, v.Bound = "ImportInProgress", modeltest.Noon.Add(-24*time.Hour), &model.Condition{Status: "True", Since: modeltest.Noon}
	m := modeltest.WithCD(modeltest.Machine(model.Always, "running"), modeltest.Medium("ready"), v)
	m.VMI.Created = v.Created
	require.Equal(t, MediaStep{Verb: MediaWait, RequeueAt: modeltest.Noon.Add(defaultMediaInput.Timeout)}, readyStep(m, redfish.MediaCd, defaultMediaInput))
}
