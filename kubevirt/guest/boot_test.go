package guest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

func disk(order uint, c guest.ContentKind) guest.Device {
	return guest.Device{Name: "disk", Kind: guest.Disk, Order: order, Content: guest.Of(c)}
}

func cd(order uint, c guest.ContentKind) guest.Device {
	return guest.Device{Name: "cd", Kind: guest.CDROM, Order: order, Content: guest.Of(c)}
}

func nic(order uint, c guest.ContentKind) guest.Device {
	return guest.Device{Name: "nic", Kind: guest.NIC, Order: order, Content: guest.Of(c)}
}

// The expectations follow measurements with SeaBIOS and OVMF.
func TestFirmwareBootsTheFirstBootableCandidate(t *testing.T) {
	for name, tc := range map[string]struct {
		firmware guest.Firmware
		devices  []guest.Device
		outcome  guest.Outcome
		device   string
		after    time.Duration
	}{
		"BIOS skips a blank disk":                {guest.BIOS, []guest.Device{disk(1, guest.Blank), cd(2, guest.Live)}, guest.Booted, "cd", 0},
		"UEFI skips a blank disk":                {guest.UEFI, []guest.Device{disk(1, guest.Blank), cd(2, guest.Installer)}, guest.Booted, "cd", 0},
		"NIC without a boot order is ignored":    {guest.UEFI, []guest.Device{nic(0, guest.Live), disk(1, guest.Blank), cd(2, guest.Live)}, guest.Booted, "cd", 0},
		"labelled disk hangs BIOS":               {guest.BIOS, []guest.Device{disk(1, guest.Labelled), cd(2, guest.Live)}, guest.Hung, "disk", 0},
		"labelled disk does not hang UEFI":       {guest.UEFI, []guest.Device{disk(1, guest.Labelled), cd(2, guest.Live)}, guest.Booted, "cd", 0},
		"bootable CD before a labelled disk":     {guest.BIOS, []guest.Device{disk(2, guest.Labelled), cd(1, guest.Live)}, guest.Booted, "cd", 0},
		"empty drive before a labelled disk":     {guest.BIOS, []guest.Device{disk(2, guest.Labelled), cd(1, guest.Empty)}, guest.Hung, "disk", 0},
		"installed disk first":                   {guest.UEFI, []guest.Device{disk(1, guest.OS), cd(2, guest.Live)}, guest.Booted, "disk", 0},
		"CD first, listed last":                  {guest.UEFI, []guest.Device{disk(2, guest.OS), cd(1, guest.Live)}, guest.Booted, "cd", 0},
		"empty drive is skipped":                 {guest.BIOS, []guest.Device{disk(2, guest.OS), cd(1, guest.Empty)}, guest.Booted, "disk", 0},
		"data CD is skipped":                     {guest.UEFI, []guest.Device{disk(2, guest.OS), cd(1, guest.Data)}, guest.Booted, "disk", 0},
		"installed OS does not boot from CD":     {guest.UEFI, []guest.Device{disk(2, guest.OS), cd(1, guest.OS)}, guest.Booted, "disk", 0},
		"nothing bootable":                       {guest.BIOS, []guest.Device{disk(1, guest.Blank), cd(2, guest.Data)}, guest.Nothing, "", 0},
		"BIOS ignores a CD without a boot order": {guest.BIOS, []guest.Device{disk(1, guest.Blank), cd(0, guest.Live)}, guest.Nothing, "", 0},
		"UEFI finds a CD without a boot order":   {guest.UEFI, []guest.Device{disk(1, guest.Blank), cd(0, guest.Live)}, guest.Booted, "cd", 0},
		"no boot order selects the first disk":   {guest.BIOS, []guest.Device{cd(0, guest.Live), disk(0, guest.OS)}, guest.Booted, "disk", 0},
		"no boot order, no fallback to CD":       {guest.BIOS, []guest.Device{disk(0, guest.Blank), cd(0, guest.Live)}, guest.Nothing, "", 0},
		"PXE server responds":                    {guest.UEFI, []guest.Device{nic(1, guest.Live), disk(2, guest.OS)}, guest.Booted, "nic", 0},
		"BIOS PXE timeout":                       {guest.BIOS, []guest.Device{nic(1, guest.Empty), cd(2, guest.Live)}, guest.Booted, "cd", 20 * time.Second},
		"UEFI PXE timeout":                       {guest.UEFI, []guest.Device{nic(1, guest.Empty), cd(2, guest.Live)}, guest.Booted, "cd", 75 * time.Second},
		"NIC after a bootable disk is not tried": {guest.UEFI, []guest.Device{nic(2, guest.Empty), disk(1, guest.OS)}, guest.Booted, "disk", 0},
		"no device":                              {guest.UEFI, nil, guest.Nothing, "", 0},
	} {
		t.Run(name, func(t *testing.T) {
			b := guest.Machine{Firmware: tc.firmware, Devices: tc.devices}.Boot(0)
			require.Equal(t, tc.outcome, b.Outcome)
			require.Equal(t, tc.device, b.Device.Name)
			require.Equal(t, tc.after, b.After)
		})
	}
}

func TestNetworkTimeoutCanBeShorter(t *testing.T) {
	m := guest.Machine{Devices: []guest.Device{nic(1, guest.Empty), nic(2, guest.Empty), disk(3, guest.OS)}}
	require.Equal(t, 2*time.Second, m.Boot(time.Second).After)
}

func TestNICsAreTriedInBootOrder(t *testing.T) {
	m := guest.Machine{Devices: []guest.Device{nic(3, guest.Live), nic(2, guest.Installer), nic(1, guest.Empty), disk(4, guest.OS)}}
	require.Equal(t, guest.Boot{Outcome: guest.Booted, Device: nic(2, guest.Installer), After: time.Second}, m.Boot(time.Second))
}
