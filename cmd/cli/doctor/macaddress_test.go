package doctor

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func vmWithNIC(nic string) string {
	return "spec: {template: {spec: {domain: {devices: {interfaces: [{name: a, " + nic + "}]}}}}}"
}

func TestAnExposedVMMustNotShareItsMACAddress(t *testing.T) {
	const bridged, behindNAT = `bridge: {}, macAddress: "02:00:00:c1:01:00"`, `masquerade: {}, macAddress: "02:00:00:c1:01:00"`
	chassis := objects{configKey: configWith("chassis: [{name: site, namespace: site}]")}
	for name, c := range map[string]struct {
		vms  objects
		want string
	}{
		"a copied pool": {
			objects{"VirtualMachine site/w": vmWithNIC(bridged), "VirtualMachine other/w": vmWithNIC(`bridge: {}, macAddress: "02-00-00-C1-01-00"`)},
			"MAC address 02:00:00:c1:01:00 belongs to several interfaces: other/w, site/w.",
		},
		"behind NAT":  {objects{"VirtualMachine site/w": vmWithNIC(bridged), "VirtualMachine other/w": vmWithNIC(behindNAT)}, ""},
		"not exposed": {objects{"VirtualMachine other/v": vmWithNIC(bridged), "VirtualMachine other/w": vmWithNIC(bridged)}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			var reasons string
			for _, r := range newCluster(chassis, c.vms).runAll(t).With(warning) {
				if r.Check == "mac-address" {
					reasons += r.Reason
				}
			}
			require.Equal(t, c.want, reasons)
		})
	}
}
