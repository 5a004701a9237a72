package kubevirt

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// prepareUnselectedImage leaves node-0 off, with UEFI, a disk that does not boot, and a bootable image in the device.
func prepareUnselectedImage(t *testing.T, device redfish.MediaID, patches ...string) *bootFixture {
	t.Helper()
	f := prepareLiveISO(t, "1.9", patches...)
	_, err := f.node0(t).InsertMedia(t.Context(), device, redfish.Medium{Image: f.images.URL + "/live.iso"})
	require.NoError(t, err)
	f.waitForNode0(t, func(m *model.Machine) bool { return m.Medium(device).Is(model.MediaReady) })
	return f
}

func TestImageThatUEFIFindsUnaskedIsEjected(t *testing.T) {
	t.Parallel()
	for _, device := range model.MediaDevices {
		t.Run(string(device), func(t *testing.T) {
			t.Parallel()
			f := prepareUnselectedImage(t, device)
			f.reset(t, redfish.ResetOn)
			f.waitForBoots(t, guest.NothingBooted)
			require.False(t, f.virtualMedia(t, "node-0", device).Inserted)
		})
	}
}

// The firmware is silent for longer than the server waits, at each of the interface's four entries.
func TestNetworkBootIsNotTakenForTheSearch(t *testing.T) {
	t.Parallel()
	f := prepareUnselectedImage(t, redfish.MediaCd, fmt.Sprintf(`{"spec":{"template":{"metadata":{"annotations":{%q:"14s"}},"spec":{
		"networks":[{"name":"pod","pod":{}}],"domain":{"devices":{"disks":[{"name":"root","bootOrder":1}],
		"interfaces":[{"name":"pod","masquerade":{},"bootOrder":2}]}}}}}}`, guest.KeyPXETimeout))
	first := f.powerOn(t)
	m := f.waitForNode0(t, func(m *model.Machine) bool { return !m.Medium(redfish.MediaCd).IsInserted() })
	require.GreaterOrEqual(t, m.Medium(redfish.MediaCd).Ejected.Sub(first.VMI.RunningSince).Seconds(), 14.0, "the search follows the last entry")
}

func TestInsertionIntoTheUSBStickOfAUsedUEFIVMNeedsConsent(t *testing.T) {
	t.Parallel()
	f := prepareLiveISO(t, "1.9")
	insert := func(accepted risk.Accepted) error {
		_, err := f.node0(t).InsertMedia(t.Context(), redfish.MediaUSB, redfish.Medium{Image: f.images.URL + "/live.iso", Accepted: accepted})
		return err
	}
	require.ErrorIs(t, insert(risk.Accepted{}), redfish.ErrConsent)
	require.NoError(t, insert(risk.Accepted{risk.DataOverwritten}))
	require.NoError(t, f.node0(t).EjectMedia(t.Context(), redfish.MediaUSB, nil))
	f.patchVM(t, toBIOS)
	require.NoError(t, insert(risk.Accepted{}))
}
