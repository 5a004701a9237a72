package kubevirt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestNodeLocalVolumeDoesNotBlockAStart(t *testing.T) {
	conflict := onVMI("PodScheduled", "False", "Unschedulable", "0/3 nodes are available: 2 node(s) didn't match PersistentVolume's node affinity")
	bootCD := func(m *machine) { m.boot = &bootIntent{Enabled: redfish.BootOnce, Target: redfish.BootCd} }
	hotOn := func(node string) func(*machine) {
		return func(m *machine) { m.media.cd.Hot, m.vmi.hardware.slots[0].hotpluggable, m.vmi.node = true, true, node }
	}
	type changes []func(*machine)
	for name, tc := range map[string]struct {
		changes changes
		want    mediaVerb
	}{
		"not needed for the boot":     {changes{conflict}, mediaGiveUp},
		"boot medium":                 {changes{conflict, bootCD}, mediaMove},
		"moved before":                {changes{conflict, bootCD, func(m *machine) { m.media.cd.AvoidNode = "host-2" }}, mediaGiveUp},
		"only just created":           {changes{conflict, func(m *machine) { m.vmi.created = noon }}, mediaWait},
		"a disk is on the same node":  {changes{conflict, func(m *machine) { m.vm.template.disks = []disk{{claim: "root"}} }}, mediaWait},
		"unschedulable anyway":        {changes{unschedulableFor(stallAfter)}, mediaWait},
		"hotplugged, on another node": {changes{hotOn("host-1")}, mediaAttach},
		"hotplugged, on its node":     {changes{hotOn("host-0")}, mediaWait},
	} {
		t.Run(name, func(t *testing.T) {
			v, at := volumeIn("done"), atNoon
			at.nodeOf = func(string) string { return "host-0" }
			m := withDrive(machineIn(always, "scheduling"), mediumIn("ready"), v)
			m.vmi.created, m.vmi.node, m.vmi.hardware.slots = noon.Add(-stallAfter), "", []slot{{device: redfish.MediaCd, claim: v.name}}
			for _, change := range tc.changes {
				change(m)
			}
			a := mediaStep(m, at)
			require.Equal(t, tc.want, a.do)
			require.False(t, m.stranded())
			if a.do == mediaAttach {
				require.True(t, m.withMedium(redfish.MediaCd, m.media.cd.attached(a.hot, noon)).stranded(), "the VMI is replaced")
			}
		})
	}
}
