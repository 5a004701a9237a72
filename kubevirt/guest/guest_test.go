package guest_test

import (
	"errors"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

var (
	installed = guest.Machine{Devices: []guest.Device{{Name: "root", Kind: guest.Disk, Content: guest.Of(guest.OS)}}}
	blank     = guest.Machine{Devices: []guest.Device{{Name: "root", Kind: guest.Disk, Content: guest.Of(guest.Blank)}}}
	slow      = guest.Behaviour{BootDelay: 10 * time.Second, AgentDelay: 5 * time.Second, ShutdownDelay: 3 * time.Second}
)

func bootCount(g *guest.Guest) int {
	n, _ := strconv.Atoi(g.Results(at(1_000_000))[guest.KeyBoots])
	return n
}

func at(seconds int) time.Time { return time.Unix(1000, 0).Add(time.Duration(seconds) * time.Second) }

func TestLifecycleFollowsDelays(t *testing.T) {
	g := guest.Start(installed, slow, at(0))
	require.Equal(t, guest.Starting, g.State(at(9)))
	require.Equal(t, at(10), g.NextChange(at(0)))
	require.Equal(t, guest.Up, g.State(at(10)))
	require.False(t, g.Agent(at(14)))
	require.True(t, g.Agent(at(15)))
	require.Zero(t, g.NextChange(at(15)))

	g.PowerButton(at(20))
	g.PowerButton(at(22)) // pressing again changes nothing
	require.Equal(t, guest.ShuttingDown, g.State(at(22)))
	require.Equal(t, at(23), g.NextChange(at(20)))
	require.Equal(t, guest.Off, g.State(at(23)))
	require.False(t, g.Agent(at(23)))
}

func TestPowerButton(t *testing.T) {
	noACPI, crashing := slow, slow
	noACPI.IgnoreACPI = true
	crashing.Crash, crashing.CrashAfter = true, time.Second
	for name, tc := range map[string]struct {
		machine   guest.Machine
		behaviour guest.Behaviour
		pressed   int
		checked   int
		want      guest.State
	}{
		"during boot, handled once up":  {installed, slow, 2, 12, guest.ShuttingDown},
		"during boot, then off":         {installed, slow, 2, 13, guest.Off},
		"ignored":                       {installed, noACPI, 20, 1000, guest.Up},
		"ignored by firmware":           {blank, slow, 20, 1000, guest.Starting},
		"crash comes first":             {installed, crashing, 10, 1000, guest.Crashed},
		"shutdown comes before a crash": {installed, guest.Behaviour{Crash: true, CrashAfter: 5 * time.Second}, 1, 1000, guest.Off},
	} {
		t.Run(name, func(t *testing.T) {
			g := guest.Start(tc.machine, tc.behaviour, at(0))
			g.PowerButton(at(tc.pressed))
			require.Equal(t, tc.want, g.State(at(tc.checked)))
		})
	}
}

func TestResetRebootsInPlace(t *testing.T) {
	g := guest.Start(installed, slow, at(0))
	g.PowerButton(at(1))
	g.Reset(at(5), "reset")
	require.Equal(t, 2, bootCount(g))
	require.Equal(t, guest.Starting, g.State(at(14)))
	require.Equal(t, guest.Up, g.State(at(100)), "a reset discards the button press")
}

func TestResetPowersOffWithTerminateOnReboot(t *testing.T) {
	m := installed
	m.TerminateOnReboot = true
	g := guest.Start(m, slow, at(0))
	g.Reset(at(5), "reset")
	require.Equal(t, guest.Off, g.State(at(5)))
	g.Reset(at(6), "reset")
	require.Equal(t, 1, bootCount(g))
}

func TestSoftRebootNeedsAgentOrACPI(t *testing.T) {
	unresponsive := slow
	unresponsive.Agent, unresponsive.IgnoreACPI = guest.Nowhere, true
	g := guest.Start(installed, unresponsive, at(0))
	g.SoftReboot(at(20))
	require.Equal(t, 1, bootCount(g))
	g = guest.Start(installed, slow, at(0))
	g.SoftReboot(at(20))
	require.Equal(t, 2, bootCount(g))
}

func TestPauseStopsTheGuestsClock(t *testing.T) {
	g := guest.Start(installed, slow, at(0))
	g.Pause(at(4))
	require.Zero(t, g.NextChange(at(5)))
	require.Equal(t, guest.Starting, g.State(at(100)))
	g.Resume(at(100))
	require.Equal(t, at(106), g.NextChange(at(100)))
	require.Equal(t, guest.Up, g.State(at(106)))
}

func TestPausedGuestDefersResetAndShutdown(t *testing.T) {
	g := guest.Start(installed, guest.Behaviour{}, at(0))
	g.Pause(at(1))
	g.PowerButton(at(2))
	g.Reset(at(3), "reset")
	require.Equal(t, guest.Up, g.State(at(50)))
	require.Equal(t, 1, bootCount(g))
	g.Resume(at(50))
	require.Equal(t, 2, bootCount(g))

	g = guest.Start(installed, guest.Behaviour{}, at(0))
	g.Pause(at(1))
	g.PowerButton(at(2))
	g.Resume(at(50))
	require.Equal(t, guest.Off, g.State(at(51)))
}

func TestEndIsFinal(t *testing.T) {
	g := guest.Start(installed, slow, at(0))
	g.End(at(0), guest.Crashed, "broken")
	g.End(at(0), guest.Off, "")
	require.Equal(t, guest.Crashed, g.State(at(1)))
	require.False(t, g.Agent(at(100)))
}

func TestHungGuestIsUnresponsiveUntilReset(t *testing.T) {
	g := guest.Start(installed, guest.Behaviour{}, at(0))
	require.True(t, g.Ready(at(1), true))
	done, err := g.Do(at(1), "hang")
	require.NoError(t, err)
	require.True(t, done)
	require.Equal(t, "true", g.Results(at(1))[guest.KeyHanging])
	require.False(t, g.Agent(at(1)))
	require.False(t, g.Ready(at(1), true))
	require.False(t, g.Ready(at(1), false))
	g.PowerButton(at(2))
	g.SoftReboot(at(2))
	require.Equal(t, guest.Up, g.State(at(1000)))
	require.Equal(t, 1, bootCount(g))
	require.Zero(t, g.NextChange(at(1000)))
	g.Reset(at(1001), "reset")
	require.True(t, g.Agent(at(1001)))
	require.Empty(t, g.Results(at(1001))[guest.KeyHanging])
}

func TestGuestActions(t *testing.T) {
	for name, tc := range map[string]struct {
		action string
		state  guest.State
		line   string
	}{
		"shutdown": {"shutdown", guest.Off, `end=off why="guest shut itself down"`},
		"crash":    {"crash", guest.Crashed, `end=crashed why="guest crashed"`},
		"reboot":   {"reboot", guest.Up, `boot=2 from=root program="os" why=guest`},
	} {
		t.Run(name, func(t *testing.T) {
			g := guest.Start(installed, guest.Behaviour{}, at(0))
			drainEvents(g)
			g.Pause(at(1))
			done, err := g.Do(at(2), tc.action)
			require.NoError(t, err)
			require.False(t, done, "a paused guest cannot act")
			g.Resume(at(3))
			done, err = g.Do(at(3), tc.action)
			require.NoError(t, err)
			require.True(t, done)
			require.Equal(t, tc.state, g.State(at(3)))
			require.Equal(t, []string{tc.line}, drainEvents(g))
		})
	}
	_, err := guest.Start(installed, guest.Behaviour{}, at(0)).Do(at(1), "dance")
	require.ErrorContains(t, err, `"dance"`)
}

func TestAgentPresence(t *testing.T) {
	live := guest.Machine{Devices: []guest.Device{{Name: "cd", Kind: guest.CDROM, Order: 1, Content: guest.Of(guest.Live)}}}
	for name, tc := range map[string]struct {
		machine guest.Machine
		agent   guest.Presence
		want    bool
	}{
		"an installed system":             {installed, guest.OnDisk, true},
		"a live system":                   {live, guest.OnDisk, false},
		"a live system with an agent":     {live, guest.Everywhere, true},
		"an installed system without one": {installed, guest.Nowhere, false},
		"nothing booted":                  {blank, guest.Everywhere, false},
	} {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, tc.want, guest.Start(tc.machine, guest.Behaviour{Agent: tc.agent}, at(0)).Agent(at(1)))
		})
	}
}

func TestTrayLocking(t *testing.T) {
	for name, tc := range map[string]struct {
		machine guest.Machine
		b       guest.Behaviour
		setup   func(*guest.Guest)
		want    bool
	}{
		"running OS":        {installed, guest.Behaviour{}, func(*guest.Guest) {}, false},
		"paused firmware":   {blank, guest.Behaviour{}, func(g *guest.Guest) { g.Pause(at(1)) }, false},
		"OS locks the tray": {installed, guest.Behaviour{TrayLocked: true}, func(*guest.Guest) {}, true},
		"paused OS":         {installed, guest.Behaviour{}, func(g *guest.Guest) { g.Pause(at(1)) }, true},
		"hung OS": {installed, guest.Behaviour{}, func(g *guest.Guest) {
			_, _ = g.Do(at(1), "hang")
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			g := guest.Start(tc.machine, tc.b, at(0))
			tc.setup(g)
			require.Equal(t, tc.want, g.HoldsTray(at(2)))
		})
	}
}

func TestPXETimeoutDelaysBoot(t *testing.T) {
	m := guest.Machine{Firmware: guest.UEFI, Devices: []guest.Device{nic(1, guest.Empty), disk(2, guest.OS)}}
	g := guest.Start(m, guest.Behaviour{}, at(0))
	require.Equal(t, guest.Starting, g.State(at(60)))
	require.Empty(t, g.Results(at(60))[guest.KeyBootedFrom])
	require.Equal(t, at(75), g.NextChange(at(60)))
	require.Equal(t, guest.Up, g.State(at(75)))
	require.Equal(t, "disk", g.Results(at(75))[guest.KeyBootedFrom])
}

func TestRestoreFromStatusAnnotations(t *testing.T) {
	for name, setup := range map[string]func() (*guest.Guest, guest.Machine){
		"booted": func() (*guest.Guest, guest.Machine) {
			g := guest.Start(installed, slow, at(0))
			g.Reset(at(3), "reset")
			return g, installed
		},
		"nothing to boot": func() (*guest.Guest, guest.Machine) { return guest.Start(blank, slow, at(0)), blank },
		"hanging": func() (*guest.Guest, guest.Machine) {
			g := guest.Start(installed, slow, at(0))
			_, _ = g.Do(at(2), "hang")
			return g, installed
		},
		"installer running": func() (*guest.Guest, guest.Machine) {
			m := machineWithCD("installer after=30s", false)
			return guest.Start(m, slow, at(0)), m
		},
		"installer finished": func() (*guest.Guest, guest.Machine) {
			m := machineWithCD("installer after=1s then=stay", false)
			return guest.Start(m, guest.Behaviour{}, at(0)), m
		},
		"media ejected": func() (*guest.Guest, guest.Machine) {
			return guest.Start(machineWithCD("live", false), slow, at(0)), machineWithCD("empty", false)
		},
	} {
		t.Run(name, func(t *testing.T) {
			before, machine := setup()
			before.State(at(5))
			restored, ok := guest.Restore(machine, slow, before.Results(at(5)))
			require.True(t, ok)
			require.Equal(t, before.Results(at(5)), restored.Results(at(5)))
			require.Equal(t, before.State(at(20)), restored.State(at(20)))
			require.Empty(t, restored.PendingEvents())
		})
	}
	_, ok := guest.Restore(installed, slow, map[string]string{guest.KeyBoots: "1"})
	require.False(t, ok)
}

func TestRepeatedErrorIsLoggedOnce(t *testing.T) {
	g := guest.Start(installed, guest.Behaviour{}, at(0))
	drainEvents(g)
	invalid := errors.New("what?")
	g.RecordError(at(1), invalid)
	g.RecordError(at(2), invalid)
	require.Equal(t, []string{`not understood: "what?"`}, drainEvents(g))
	g.RecordError(at(3), nil)
	require.Empty(t, drainEvents(g))
	g.RecordError(at(4), invalid)
	require.Len(t, drainEvents(g), 1)
}

func TestLogKeepsNewestLines(t *testing.T) {
	log := guest.AppendLog("", at(0), "uid", "boot=1")
	require.Equal(t, "1970-01-01T00:16:40.000Z vmi=uid boot=1\n", log)
	log = guest.AppendLog(strings.Repeat("x", 200_000), at(0), "uid", "boot=2")
	require.LessOrEqual(t, len(log), 100_000)
	require.True(t, strings.HasSuffix(log, "boot=2\n"))
}
