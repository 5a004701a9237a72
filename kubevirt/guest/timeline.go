package guest

import (
	"fmt"
	"time"
)

// guestTime converts now to the guest's clock, which stops while the guest is paused.
func (g *Guest) guestTime(now time.Time) time.Time {
	if !g.pausedAt.IsZero() {
		now = g.pausedAt
	}
	return now.Add(-g.pausedFor)
}

// advance applies all due transitions in order.
func (g *Guest) advance(now time.Time) {
	for g.finalState == "" && g.pausedAt.IsZero() && g.step(now) {
	}
}

// step applies the earliest due transition. It returns false if none is due or the guest reboots, because an installer
// that takes no time would otherwise loop forever.
func (g *Guest) step(now time.Time) bool {
	var due time.Time
	var act func() bool
	for _, change := range []struct {
		at  time.Time
		act func() bool
	}{
		{g.crashAt(), func() bool { return g.endStep(now, Crashed, "guest crashed") }},
		{g.offAt(), func() bool { return g.endStep(now, Off, "guest shut down") }},
		{g.installedAt(), func() bool { return g.install(now) }},
	} {
		if reached(change.at, g.guestTime(now)) && (act == nil || change.at.Before(due)) {
			due, act = change.at, change.act
		}
	}
	return act != nil && act()
}

func (g *Guest) endStep(now time.Time, state State, reason string) bool {
	g.End(now, state, reason)
	return true
}

// install writes the disk and runs the installer's final action. It returns false on a reboot.
func (g *Guest) install(now time.Time) bool {
	installer := g.boot.Device.Content
	g.installDone = true
	i := g.machine.installTarget(installer.Disk)
	if i < 0 {
		g.recordEvent(now, fmt.Sprintf("installer found no disk %q", installer.Disk))
		g.printNow(now, "Installation failed: no target disk.\n")
		return true
	}
	disk := &g.machine.Devices[i]
	disk.Content = Of(OS)
	g.writtenDisks = append(g.writtenDisks, disk.Name)
	g.events = append(g.events, Event{At: now, Text: "installed=" + disk.Name + " from=" + g.boot.Device.Name, Disk: disk.Name, From: g.boot.Device.Name})
	g.printNow(now, "Installed to disk "+disk.Name+".\n")
	switch installer.Then {
	case ThenPowerOff:
		g.End(now, Off, "installer powered off")
	case ThenStay:
		g.installed = disk.Name
	case ThenReboot:
		g.restart(now, "installer")
		return false
	}
	return true
}

func reached(at, now time.Time) bool { return !at.IsZero() && !at.After(now) }

// The following methods return when a transition is due, in guest time. Zero means never.

func (g *Guest) foundAt() time.Time { return g.bootedAt.Add(g.boot.After) }

func (g *Guest) upAt() time.Time {
	if g.boot.Outcome != Booted {
		return time.Time{}
	}
	return g.foundAt().Add(g.behaviour.BootDelay)
}

// afterUp returns the time the OS is up plus a delay. It is zero for a hung guest.
func (g *Guest) afterUp(after time.Duration) time.Time {
	if up := g.upAt(); !up.IsZero() && !g.hanging {
		return up.Add(after)
	}
	return time.Time{}
}

func (g *Guest) agentAt() time.Time {
	b := g.behaviour
	if b.Agent == Nowhere || (b.Agent == OnDisk && g.boot.Device.Kind != Disk) {
		return time.Time{}
	}
	return g.afterUp(b.AgentDelay)
}

func (g *Guest) crashAt() time.Time {
	if !g.behaviour.Crash {
		return time.Time{}
	}
	return g.afterUp(g.behaviour.CrashAfter)
}

func (g *Guest) installedAt() time.Time {
	if g.boot.Device.Content.Kind != Installer || g.installDone {
		return time.Time{}
	}
	return g.afterUp(g.boot.Device.Content.After)
}

func (g *Guest) shutdownAt() time.Time {
	up := g.afterUp(0)
	if g.pressedAt.IsZero() || up.IsZero() || g.behaviour.IgnoreACPI {
		return time.Time{}
	}
	if g.pressedAt.After(up) {
		return g.pressedAt
	}
	return up
}

func (g *Guest) offAt() time.Time {
	if start := g.shutdownAt(); !start.IsZero() {
		return start.Add(g.behaviour.ShutdownDelay)
	}
	return time.Time{}
}
