package media

import (
	"fmt"
	"net/http"
	"path"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// vmWithLostVolume returns a VM whose virtual CD has a volume that does not exist.
func vmWithLostVolume(strategy model.RunStrategy, target redfish.BootSource) string {
	override := model.BootState{Version: 1, Enabled: redfish.BootContinuous, Target: target}
	return fmt.Sprintf(`{
		"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"10","annotations":{%q:%q}},
		"spec":{"runStrategy":%q,"template":{"spec":{
			"domain":{"devices":{"disks":[{"name":"kubevirt-redfish-cd","cdrom":{"bus":"sata"}}]}},
			"volumes":[{"name":"kubevirt-redfish-cd","dataVolume":{"name":"gone"}}]}}}}`,
		markers.Boot, override.String(), strategy)
}

// A slow virt-controller would otherwise create the VMI with an empty drive, and the guest would boot from its disk.
func TestLostBootVolumeStaysUntilTheExpectedVMIExists(t *testing.T) {
	for name, tc := range map[string]struct {
		strategy model.RunStrategy
		target   redfish.BootSource
		dropped  bool
	}{
		"about to boot the CD":   {model.Always, redfish.BootCd, false},
		"about to boot the disk": {model.Always, redfish.BootHdd, true},
		"stopped":                {model.Halted, redfish.BootCd, true},
	} {
		t.Run(name, func(t *testing.T) {
			vm := vmWithLostVolume(tc.strategy, tc.target)
			server := apitest.NewServer(t, func(r *http.Request, _ string) (int, any) {
				const list = `{"metadata":{"resourceVersion":"10"},"items":[%s]}`
				switch path.Base(r.URL.Path) {
				case "node-0":
					return http.StatusOK, vm
				case "virtualmachines":
					return http.StatusOK, fmt.Sprintf(list, vm)
				default:
					return http.StatusOK, fmt.Sprintf(list, "")
				}
			})
			r := newTestReconciler(t, server.URL, &model.Machine{Key: modeltest.Node0, VM: modeltest.Decode[model.WireVM, *model.VM](t, vm)})
			require.NoError(t, r.CheckAttachedVolumes(t.Context(), r.Store.Get(modeltest.Node0)))
			require.Equal(t, tc.dropped, slices.Contains(server.Requests(), "PATCH virtualmachines/node-0"), server.Requests())
		})
	}
}
