package kubevirt

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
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

const (
	volatileEFI   = `"firmware":{"bootloader":{"efi":{"secureBoot":false}}},`
	persistentEFI = `"firmware":{"bootloader":{"efi":{"secureBoot":false,"persistent":true}}},`
)

var legacyMode = redfish.Change{UEFI: new(false)}

// createBlankVM creates the VM "new" with these members in its domain and its devices.
func (b *Backend) createBlankVM(t *testing.T, domain, devices string) {
	t.Helper()
	b.createObject(t, kubeapi.VMPath("cp1"), strings.Replace(blankVM, `"devices":{`, domain+`"devices":{`+devices, 1))
	b.waitFor(t, "new", isStopped)
}

func (b *Backend) runOnce(t *testing.T, name string) {
	t.Helper()
	b.resetVM(t, name, redfish.ResetOn)
	b.waitFor(t, name, isSettledOn)
	b.resetVM(t, name, redfish.ResetForceOff)
	b.waitFor(t, name, isStopped)
}

func hasStatePVC(m *model.Machine) bool { return m.StatePVC != nil }

func TestLegacyBesideATargetSwitchesOnlyABlankVM(t *testing.T) {
	t.Parallel()
	b, _ := startCluster(t).startReplica(t)
	b.createBlankVM(t, volatileEFI, "")
	poll.Until(t, func() bool { return b.store.IsPVCBound(model.Key{Namespace: "cp1", Name: "new-root"}) }, poll.Timeout, time.Millisecond)
	withMode := func(uefi bool) error {
		change := modeltest.BootOverride(redfish.BootOnce, redfish.BootHdd)
		change.UEFI = &uefi
		return b.systemNamed(t, "new").Configure(t.Context(), change)
	}
	require.NoError(t, withMode(false))
	b.runOnce(t, "new")
	require.NoError(t, withMode(false), "it has BIOS already")
	require.NoError(t, withMode(true))

	require.ErrorIs(t, withMode(false), redfish.ErrBootMode)
	require.True(t, b.systemNamed(t, "new").Describe().Firmware.UEFI)
	require.NoError(t, b.systemNamed(t, "new").Configure(t.Context(), legacyMode))
	require.False(t, b.systemNamed(t, "new").Describe().Firmware.UEFI)
}

func TestSwitchToBIOSKeepsStoredEFIVariablesOrIsRefused(t *testing.T) {
	for devices, want := range map[string]error{
		``:          redfish.ErrConflict,
		`"tpm":{},`: redfish.ErrConflict,
		`"tpm":{"persistent":true,"enabled":false},`: redfish.ErrConflict,
		`"tpm":{"persistent":true},`:                 nil,
	} {
		t.Run(devices, func(t *testing.T) {
			t.Parallel()
			b, _ := startCluster(t).startReplica(t)
			b.createBlankVM(t, persistentEFI, devices)
			b.runOnce(t, "new")
			store := b.waitFor(t, "new", hasStatePVC).StatePVC
			require.ErrorIs(t, b.systemNamed(t, "new").Configure(t.Context(), legacyMode), want)
			b.runOnce(t, "new")
			claims := b.kubeClient(t).CoreV1().PersistentVolumeClaims("cp1")
			pvc, err := claims.Get(t.Context(), store.Name, metav1.GetOptions{})
			require.NoError(t, err)
			require.EqualValues(t, store.UID, pvc.UID)

			require.NoError(t, claims.Delete(t.Context(), store.Name, metav1.DeleteOptions{}))
			b.waitFor(t, "new", func(m *model.Machine) bool { return !hasStatePVC(m) })
			require.NoError(t, b.systemNamed(t, "new").Configure(t.Context(), legacyMode))
		})
	}
}

func TestEFIVariablesThatCannotBeSeenCountAsStored(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	s.Faults().Add(sim.Rule{Resource: "persistentvolumeclaims", Deny: true})
	b, _ := s.startReplica(t)
	poll.Until(t, func() bool { return b.claims("cp1") == nil }, poll.Timeout, time.Millisecond)
	b.createBlankVM(t, persistentEFI, "")
	b.runOnce(t, "new")
	require.ErrorIs(t, b.systemNamed(t, "new").Configure(t.Context(), legacyMode), redfish.ErrConflict)
}
