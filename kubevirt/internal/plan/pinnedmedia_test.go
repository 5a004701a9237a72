package plan

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestNodeLocalVolumeDoesNotBlockAStart(t *testing.T) {
	conflict := modeltest.WithVMICondition("PodScheduled", "False", "Unschedulable", "0/3 nodes are available: 2 node(s) didn't match PersistentVolume's node affinity")
	bootCD := func(m *model.Machine) { m.Boot = &model.BootState{Enabled: redfish.BootOnce, Target: redfish.BootCd} }
	hotOn := func(node string) func(*model.Machine) {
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
		"hotplugged, on another node": {changes{hotOn("host-1")}, MediaAttach},
		"hotplugged, on its node":     {changes{hotOn("host-0")}, MediaWait},
	} {
		t.Run(name, func(t *testing.T) {
			v, in := modeltest.Volume("done"), atNoon
			in.NodeOf = func(string) string { return "host-0" }
			m := modeltest.WithCD(modeltest.Machine(model.Always, "scheduling"), modeltest.Medium("ready"), v)
			m.VMI.Created, m.VMI.Node, m.VMI.Hardware.Drives = modeltest.Noon.Add(-model.StallAfter), "", []model.Drive{{Device: redfish.MediaCd, PVC: v.Name}}
			for _, change := range tc.changes {
				change(m)
			}
			step := NextMediaStep(m, in)
			require.Equal(t, tc.want, step.Verb)
			require.False(t, m.IsStuckOnVolume())
			if step.Verb == MediaAttach {
				require.True(t, m.WithMedium(redfish.MediaCd, m.Media.CD.AsAttached(step.Hotpluggable, modeltest.Noon)).IsStuckOnVolume(), "the VMI is replaced")
			}
		})
	}
}
