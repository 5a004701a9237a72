package consent

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestOnlyARecordWithoutPVCsAllowsAnyDisk(t *testing.T) {
	for name, tc := range map[string]struct {
		pvcs []string
		want error
	}{
		"stored by 0.6.0":    {nil, nil},
		"the VM had no disk": {[]string{}, redfish.ErrConflict},
		"another disk":       {[]string{"old"}, redfish.ErrConflict},
		"a disk was removed": {[]string{"old", "root"}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			m := modeltest.MediaMachine("off")
			action := model.NewBootAction(m, "a1", modeltest.Medium("importing"))
			action.PVCs = tc.pvcs
			vm := *m.VM
			vm.Annotations.BootAction = action.String()
			vm.Template.Disks = []model.Disk{{Name: "root", PVC: "root"}}
			require.ErrorIs(t, Check{}.PendingBoot(m.WithVM(&vm)), tc.want)
		})
	}
}
