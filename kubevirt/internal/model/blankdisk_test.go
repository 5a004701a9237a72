package model

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestDiskOfANewMemberIsBlank(t *testing.T) {
	m := &Machine{VM: decoded[WireVM, *VM](t, `{"metadata":{"resourceVersion":"1","labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish"}},
"spec":{"template":{"spec":{"volumes":[{"name":"root","dataVolume":{"name":"prod-0-root"}}]}}}}`)}
	require.True(t, m.ShouldBootAfterDisk(&BootState{Enabled: redfish.BootOnce, Target: redfish.BootCd}, Capabilities{}, false))
}
