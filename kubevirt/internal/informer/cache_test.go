package informer

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
)

func TestMachinesAreKnownOnceAllTheirPartsAre(t *testing.T) {
	const readable, denied = true, false
	vms, vmis, volumes, pvcs := kubeapi.VMPath("cp1"), kubeapi.VMIPath("cp1"), kubeapi.DataVolumePath("cp1"), kubeapi.PVCPath("cp1")
	tests := map[string]struct {
		synced map[string]bool
		want   bool
	}{
		"nothing yet":                       {map[string]bool{}, false},
		"machines alone":                    {map[string]bool{vms: readable}, false},
		"instances alone":                   {map[string]bool{vmis: readable}, false},
		"no right to machines, so far":      {map[string]bool{vms: denied}, false},
		"volumes are not known yet":         {map[string]bool{vms: readable, vmis: readable}, false},
		"claims are not known yet":          {map[string]bool{vms: readable, vmis: readable, volumes: readable}, false},
		"all":                               {map[string]bool{vms: readable, vmis: readable, volumes: readable, pvcs: readable}, true},
		"no volumes, or no right to them":   {map[string]bool{vms: readable, vmis: readable, volumes: denied, pvcs: denied}, true},
		"no right to instances":             {map[string]bool{vms: readable, vmis: denied, volumes: readable, pvcs: readable}, false},
		"no right to machines: none":        {map[string]bool{vms: denied, vmis: readable, volumes: readable, pvcs: readable}, true},
		"no right to either: nothing there": {map[string]bool{vms: denied, vmis: denied, volumes: denied, pvcs: denied}, true},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			w := &namespaceWatch{synced: tc.synced}
			require.Equal(t, tc.want, w.isSynced("cp1"))
		})
	}
}
