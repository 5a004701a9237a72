package render

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestStateThatARebootLosesIsReported(t *testing.T) {
	m := equipped(modeltest.Machine(model.Halted, "ended"))
	m.Boot = &model.BootState{Version: 1, Enabled: redfish.BootOnce, Target: redfish.BootCd}
	m.VM.Template.RebootPolicy, m.VM.Template.Disks[0].VolumeKind = model.RebootPolicyTerminate, "emptyDisk"
	conditions := fmt.Sprint(described(m, nil).Status.Conditions)
	require.Contains(t, conditions, "disk root (emptyDisk)")
	require.Contains(t, conditions, "interface pod")
}
