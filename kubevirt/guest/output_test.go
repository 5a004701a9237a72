package guest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

const (
	firmware = "Simulated BIOS firmware, boot 1\n"
	fromRoot = "Booting from disk root...\n"
	loading  = "Loading the operating system...\n"
	login    = "\nguest login: "
)

func TestConsoleOutputFollowsTheBoot(t *testing.T) {
	device := func(name string, kind guest.DeviceKind, order uint, content guest.ContentKind) guest.Device {
		return guest.Device{Name: name, Kind: kind, Order: order, Content: guest.Of(content)}
	}
	machine := func(devices ...guest.Device) guest.Machine { return guest.Machine{Devices: devices} }
	const installing = "Booting from CD-ROM cd...\nLoading the installer...\n"
	for name, tc := range map[string]struct {
		machine guest.Machine
		want    map[int]string // by second
	}{
		"installed":        {installed, map[int]string{0: firmware + fromRoot + loading, 10: login}},
		"nothing bootable": {blank, map[int]string{0: firmware + fromRoot + "Boot failed: not bootable\nNo bootable device.\n"}},
		"no device":        {guest.Machine{Firmware: guest.UEFI}, map[int]string{0: "Simulated UEFI firmware, boot 1\nNo bootable device.\n"}},
		"firmware hangs":   {machine(device("root", guest.Disk, 0, guest.Labelled)), map[int]string{0: firmware + fromRoot}},
		"PXE times out": {machine(device("eth", guest.NIC, 1, guest.Empty), device("cd", guest.CDROM, 2, guest.Live)), map[int]string{
			0:  firmware + "Booting from network interface eth...\n",
			20: "Boot failed: no PXE response\nBooting from CD-ROM cd...\nLoading the live system...\n",
			30: "\nlive login: ",
		}},
		"installer": {machine(device("root", guest.Disk, 1, guest.Blank), device("cd", guest.CDROM, 2, guest.Installer)), map[int]string{
			0:  firmware + fromRoot + "Boot failed: not bootable\n" + installing,
			10: "Installing the operating system...\n",
			15: "Installed to disk root.\nRebooting.\n\n\fSimulated BIOS firmware, boot 2\n" + fromRoot + loading,
			25: login,
		}},
		"installer without a disk": {machine(device("other", guest.CDROM, 1, guest.Empty), device("cd", guest.CDROM, 2, guest.Installer)), map[int]string{
			0:  firmware + "Booting from CD-ROM other...\nBoot failed: no media\n" + installing,
			10: "Installing the operating system...\n",
			15: "Installation failed: no target disk.\n",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			g, got := guest.Start(tc.machine, slow, at(0)), map[int]string{}
			for second := range 60 {
				if text := g.ReadConsole(at(second)); text != "" {
					got[second] = text
				}
			}
			require.Equal(t, tc.want, got)
		})
	}
}

func TestConsoleShowsHowTheGuestStopped(t *testing.T) {
	do := func(action string) func(*guest.Guest, time.Time) {
		return func(g *guest.Guest, now time.Time) { _, _ = g.Do(now, action) }
	}
	for name, tc := range map[string]struct {
		act  func(*guest.Guest, time.Time)
		want string
	}{
		"power button": {(*guest.Guest).PowerButton, "\nPower button pressed. Shutting down...\nPower down.\n"},
		"crash":        {do("crash"), "\nKernel panic.\n"},
		"hang":         {do("hang"), ""},
		"pause":        {(*guest.Guest).Pause, ""},
		"killed":       {func(g *guest.Guest, now time.Time) { g.End(now, guest.Killed, "") }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := guest.Start(installed, slow, at(0))
			require.True(t, g.Responsive(at(20)))
			tc.act(g, at(20))
			require.Equal(t, firmware+fromRoot+loading+login+tc.want, g.ReadConsole(at(60)))
			require.False(t, g.Responsive(at(60)))
		})
	}
}
