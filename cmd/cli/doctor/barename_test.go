package doctor

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestBareNamesThatMayMeanAnotherVMAreListed(t *testing.T) {
	const chassis = "chassis: [{name: a, namespace: a}, {name: b, namespace: b}]"
	const outlived = `metadata: {uid: u, annotations: {kubevirt-redfish.io/namesakes: '{"v":1,"vm":"u","older":1}'}}`
	for name, c := range map[string]struct {
		config string
		vms    objects
		want   string
	}{
		"two VMs":      {chassis, objects{"VirtualMachine a/m": "{}", "VirtualMachine b/m": "{}"}, "The name m belongs to several VMs: a.m, b.m."},
		"one is gone":  {chassis, objects{"VirtualMachine b/m": outlived}, "The name m has belonged to another VM, so it does not mean b.m to a user who sees several namespaces."},
		"not exposed":  {chassis, objects{"VirtualMachine a/m": "{}", "VirtualMachine c/m": "{}"}, ""},
		"enhanced IDs": {chassis + "\nsystem_id_convention: enhanced", objects{"VirtualMachine a/m": "{}", "VirtualMachine b/m": "{}"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			var reasons string
			for _, r := range newCluster(objects{configKey: configWith(c.config)}, c.vms).runAll(t).With(warning) {
				if r.Check == "system-ids" {
					reasons += r.Reason
				}
			}
			require.Equal(t, c.want, reasons)
		})
	}
}
