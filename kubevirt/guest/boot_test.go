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

// Names begin with the row of the table of measurements that they come from, where there is one.
func TestFirmwareBootsTheFirstBootableCandidate(t *testing.T) {
	for name, tc := range map[string]struct {
		firmware guest.Firmware
		devices  []guest.Device
		outcome  guest.Outcome
		device   string
		after    time.Duration
	}{
		"1 blank disk falls through to the CD":            {guest.BIOS, []guest.Device{disk(1, guest.Blank), cd(2, guest.Live)}, guest.Booted, "cd", 0},
		"1 the same with UEFI":                            {guest.UEFI, []guest.Device{disk(1, guest.Blank), cd(2, guest.Installer)}, guest.Booted, "cd", 0},
		"1b a NIC without an order costs nothing":         {guest.UEFI, []guest.Device{nic(0, guest.Live), disk(1, guest.Blank), cd(2, guest.Live)}, guest.Booted, "cd", 0},
		"1c labelled disk hangs BIOS":                     {guest.BIOS, []guest.Device{disk(1, guest.Labelled), cd(2, guest.Live)}, guest.Hung, "disk", 0},
		"1c labelled disk does not hang UEFI":             {guest.UEFI, []guest.Device{disk(1, guest.Labelled), cd(2, guest.Live)}, guest.Booted, "cd", 0},
		"1c BIOS does not look so far behind a CD":        {guest.BIOS, []guest.Device{disk(2, guest.Labelled), cd(1, guest.Live)}, guest.Booted, "cd", 0},
		"1c an empty tray does not help":                  {guest.BIOS, []guest.Device{disk(2, guest.Labelled), cd(1, guest.Empty)}, guest.Hung, "disk", 0},
		"2a installed disk first":                         {guest.UEFI, []guest.Device{disk(1, guest.OS), cd(2, guest.Live)}, guest.Booted, "disk", 0},
		"2b CD first, listed last":                        {guest.UEFI, []guest.Device{disk(2, guest.OS), cd(1, guest.Live)}, guest.Booted, "cd", 0},
		"4 empty tray is skipped":                         {guest.BIOS, []guest.Device{disk(2, guest.OS), cd(1, guest.Empty)}, guest.Booted, "disk", 0},
		"4b data CD is skipped":                           {guest.UEFI, []guest.Device{disk(2, guest.OS), cd(1, guest.Data)}, guest.Booted, "disk", 0},
		"4b an installed system is no bootable CD":        {guest.UEFI, []guest.Device{disk(2, guest.OS), cd(1, guest.OS)}, guest.Booted, "disk", 0},
		"4c nothing bootable":                             {guest.BIOS, []guest.Device{disk(1, guest.Blank), cd(2, guest.Data)}, guest.Nothing, "", 0},
		"5a CD without an order is never tried":           {guest.UEFI, []guest.Device{disk(1, guest.Blank), cd(0, guest.Live)}, guest.Nothing, "", 0},
		"no order at all means the first disk only":       {guest.BIOS, []guest.Device{cd(0, guest.Live), disk(0, guest.OS)}, guest.Booted, "disk", 0},
		"no order, blank disk, never the CD":              {guest.BIOS, []guest.Device{disk(0, guest.Blank), cd(0, guest.Live)}, guest.Nothing, "", 0},
		"P the network answers":                           {guest.UEFI, []guest.Device{nic(1, guest.Live), disk(2, guest.OS)}, guest.Booted, "nic", 0},
		"P2 BIOS gives a silent network up after 20 s":    {guest.BIOS, []guest.Device{nic(1, guest.Empty), cd(2, guest.Live)}, guest.Booted, "cd", 20 * time.Second},
		"P2 UEFI needs more than a minute":                {guest.UEFI, []guest.Device{nic(1, guest.Empty), cd(2, guest.Live)}, guest.Booted, "cd", 75 * time.Second},
		"P behind a disk that boots the NIC is not tried": {guest.UEFI, []guest.Device{nic(2, guest.Empty), disk(1, guest.OS)}, guest.Booted, "disk", 0},
		"no device": {guest.UEFI, nil, guest.Nothing, "", 0},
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
