package kubevirt

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Ironic disables Secure Boot at each teardown, reads the value back, and enables it at the end of the next deployment.
func TestDisablingAFixedSecureBootIsAcceptedWithoutHidingTheGuestsState(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	b, _ := s.startReplica(t)
	restart := func() {
		b.reset(t, redfish.ResetForceOff)
		b.waitForNode0(t, isStopped)
		b.reset(t, redfish.ResetOn)
		b.waitForNode0(t, isSettledOn) // the VM watch may be behind that of the VMI
	}
	b.patchVM(t, `{"spec":{"template":{"spec":{"domain":{"features":{"smm":{}},"firmware":{"bootloader":{"efi":{"persistent":true,"secureBoot":true}}}}}}}}`)
	restart()
	generation := b.node0(t).VM.Generation

	b.configure(t, redfish.Change{SecureBoot: new(false)})
	require.False(t, b.node0(t).Describe().Firmware.SecureBoot)
	require.Equal(t, generation, b.node0(t).VM.Generation, "the spec still says what the guest gets")
	restart()
	b.waitForNode0(t, func(m *model.Machine) bool { return m.RecordedEFIStore().PVC != "" })
	other, _ := s.startReplica(t)
	other.waitForNode0(t, func(m *model.Machine) bool { return m.StatePVC != nil })
	description := other.node0(t).Describe()
	require.Equal(t, redfish.Firmware{UEFI: true, SecureNow: true, StaysSecure: true, Version: "edk2"}, description.Firmware)
	require.Contains(t, fmt.Sprint(description.Status.Conditions), "persistent-state-for=node-0")

	other.configure(t, redfish.Change{SecureBoot: new(true)})
	description = other.node0(t).Describe()
	require.Equal(t, redfish.Firmware{UEFI: true, SecureBoot: true, SecureNow: true, Version: "edk2"}, description.Firmware)
	require.NotContains(t, fmt.Sprint(description.Status.Conditions), "persistent-state-for")

	other.patchVM(t, `{"spec":{"template":{"spec":{"domain":{"firmware":{"bootloader":{"efi":{"secureBoot":false}}}}}}}}`)
	err := other.node0(t).Configure(t.Context(), redfish.Change{SecureBoot: new(false)})
	require.ErrorIs(t, err, redfish.ErrConflict, "the owner of the VM wants it off, and has to delete the store")
}
