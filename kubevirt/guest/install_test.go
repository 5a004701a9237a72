package guest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

// machineWithCD returns a VM with blank disks and a CD with the given content.
func machineWithCD(content string, diskFirst bool) guest.Machine {
	c, err := guest.ParseContent(content)
	if err != nil {
		panic(err)
	}
	diskOrder, cdOrder := uint(2), uint(1)
	if diskFirst {
		diskOrder, cdOrder = 1, 2
	}
	return guest.Machine{Firmware: guest.UEFI, Devices: []guest.Device{
		{Name: "seed", Kind: guest.Disk, Content: guest.Of(guest.Data)},
		{Name: "root", Kind: guest.Disk, Order: diskOrder, Content: guest.Of(guest.Blank)},
		{Name: "more", Kind: guest.Disk, Content: guest.Of(guest.Blank)},
		{Name: "cd", Kind: guest.CDROM, Order: cdOrder, Content: c},
	}}
}

// drainEvents returns and acknowledges the pending events.
func drainEvents(g *guest.Guest) []string {
	var lines []string
	for _, e := range g.PendingEvents() {
		lines = append(lines, e.Text)
	}
	g.AckEvents(len(lines))
	return lines
}

func TestInstallerWritesDiskAndRunsFinalAction(t *testing.T) {
	const firstBoot = `boot=1 from=cd program="installer after=4s then=`
	for name, tc := range map[string]struct {
		content   string
		diskFirst bool
		terminate bool
		state     guest.State
		lines     []string
	}{
		"disk first, reboots from disk": {"installer after=4s", true, false, guest.Up,
			[]string{firstBoot + `reboot" why=start`, "installed=root from=cd", `boot=2 from=root program="os" why=installer`}},
		"CD first, reboots into the installer": {"installer after=4s", false, false, guest.Up,
			[]string{firstBoot + `reboot" why=start`, "installed=root from=cd", `boot=2 from=cd program="installer after=4s then=reboot" why=installer`}},
		"reboot with TerminateOnReboot": {"installer after=4s", false, true, guest.Off,
			[]string{firstBoot + `reboot" why=start`, "installed=root from=cd", `end=off why="installer reboot with rebootPolicy Terminate"`}},
		"power off": {"installer after=4s then=poweroff", false, false, guest.Off,
			[]string{firstBoot + `poweroff" why=start`, "installed=root from=cd", `end=off why="installer powered off"`}},
		"stay": {"installer after=4s then=stay", false, false, guest.Up,
			[]string{firstBoot + `stay" why=start`, "installed=root from=cd"}},
		"another disk": {"installer after=4s then=stay disk=more", false, false, guest.Up,
			[]string{firstBoot + `stay disk=more" why=start`, "installed=more from=cd"}},
		"no such disk": {"installer after=4s disk=none", false, false, guest.Up,
			[]string{firstBoot + `reboot disk=none" why=start`, `installer found no disk "none"`}},
	} {
		t.Run(name, func(t *testing.T) {
			m := machineWithCD(tc.content, tc.diskFirst)
			m.TerminateOnReboot = tc.terminate
			g := guest.Start(m, guest.Behaviour{BootDelay: time.Second}, at(0))
			require.Equal(t, at(1), g.NextChange(at(0)), "up")
			require.Equal(t, at(5), g.NextChange(at(1)), "installed")
			require.Equal(t, guest.Up, g.State(at(4)))
			g.State(at(5))
			require.Equal(t, tc.state, g.State(at(6)))
			require.Equal(t, tc.lines, drainEvents(g))
		})
	}
}

func TestInstallationIsReportedOnce(t *testing.T) {
	g := guest.Start(machineWithCD("installer after=1s then=stay", false), guest.Behaviour{}, at(0))
	require.Empty(t, g.Results(at(0))[guest.KeyInstalled])
	require.False(t, g.Agent(at(9)), "an installer has no agent")
	require.Equal(t, "root", g.Results(at(9))[guest.KeyInstalled])
	require.Equal(t, guest.Event{At: at(9), Text: "installed=root from=cd", Disk: "root", From: "cd"}, g.PendingEvents()[1])
	require.Len(t, g.PendingEvents(), 2)
	g.AckEvents(2)
	g.Attach(machineWithCD("installer after=1s then=stay", true)) // the PVC does not record the installation yet
	g.Reset(at(10), "reset")
	require.Equal(t, []string{`boot=2 from=root program="os" why=reset`}, drainEvents(g))
	require.Empty(t, g.Results(at(10))[guest.KeyInstalled])
}

func TestInstantInstallerRebootsOncePerCall(t *testing.T) {
	g := guest.Start(machineWithCD("installer after=0s", false), guest.Behaviour{}, at(0))
	for boot := 2; boot < 5; boot++ {
		require.Equal(t, at(0), g.NextChange(at(0)))
		require.Equal(t, boot, bootCount(g))
	}
}

func TestEjectedMediaIsNotBootedAgain(t *testing.T) {
	g := guest.Start(machineWithCD("live", false), guest.Behaviour{}, at(0))
	g.Attach(machineWithCD("empty", false))
	require.Equal(t, "live", g.Results(at(1))[guest.KeyProgram], "a live system survives the eject")
	g.Reset(at(2), "reset")
	require.Equal(t, guest.NothingBooted, g.Results(at(2))[guest.KeyBootedFrom])
	require.Empty(t, g.Results(at(2))[guest.KeyProgram])
	g.Attach(machineWithCD("live", false))
	g.Reset(at(3), "reset")
	require.Equal(t, "cd", g.Results(at(3))[guest.KeyBootedFrom])
}
