package guest

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// clearScreen is a form feed. Firmware starts with an empty screen.
const clearScreen = "\f"

// line is console output that is due at a guest time. Zero means never.
type line struct {
	at   time.Time
	text string
}

// output is the state of the guest's console output.
type output struct {
	firmware     []line // of the current boot
	printed      int    // lines of the current boot
	shuttingDown bool   // the shutdown of the current boot has been announced
	midLine      bool   // the last text was a prompt
	unread       string

	serial   []line // the firmware's serial output of the current boot
	logged   int    // serial lines of the current boot
	unlogged string
}

// ReadConsole returns the text that the guest has printed since the last call. Lines end with "\n", a prompt does not.
// A form feed before each reboot's output clears the screen.
func (g *Guest) ReadConsole(now time.Time) string {
	g.advance(now)
	g.printDue(now)
	text := g.output.unread
	g.output.unread = ""
	return text
}

// Responsive reports whether the guest reacts to keyboard input. It does not while it is paused or hangs.
func (g *Guest) Responsive(now time.Time) bool {
	return !g.State(now).Final() && !g.hanging && g.pausedAt.IsZero()
}

// beginOutput schedules the firmware's messages for the current boot.
func (g *Guest) beginOutput() {
	name := "BIOS"
	if g.machine.Firmware == UEFI {
		name = "UEFI"
	}
	at := g.bootedAt
	lines := []line{{at, fmt.Sprintf("Simulated %s firmware, boot %d\n", name, g.boots)}}
	for _, d := range g.machine.bootCandidates() {
		if d.Name == g.boot.Device.Name {
			break
		}
		lines = append(lines, line{at, bootingFrom(d)})
		if d.Kind == NIC {
			at = at.Add(g.machine.pxeTimeout(g.behaviour.PXETimeout))
		}
		lines = append(lines, line{at, "Boot failed: " + bootFailure(d) + "\n"})
	}
	last := line{at, bootingFrom(g.boot.Device)}
	if g.boot.Outcome == Nothing {
		last.text = "No bootable device.\n"
	}
	g.output.firmware, g.output.printed, g.output.shuttingDown = append(lines, last), 0, false
	g.output.serial, g.output.logged = g.firmwareLog(), 0
}

func bootingFrom(d Device) string {
	kind := map[DeviceKind]string{Disk: "disk", CDROM: "CD-ROM", NIC: "network interface"}[d.Kind]
	return fmt.Sprintf("Booting from %s %s...\n", kind, d.Name)
}

func bootFailure(d Device) string {
	switch {
	case d.Kind == NIC:
		return "no PXE response"
	case d.Content.Kind == Empty:
		return "no media"
	}
	return "not bootable"
}

// programLines returns the messages of the booted program.
func (g *Guest) programLines() []line {
	switch {
	case g.boot.Outcome != Booted:
		return nil
	case g.boot.Device.Content.Kind == Installer:
		return []line{{g.foundAt(), "Loading the installer...\n"}, {g.afterUp(0), "Installing the operating system...\n"}}
	case g.boot.Device.Content.Kind == Live:
		return []line{{g.foundAt(), "Loading the live system...\n"}, {g.afterUp(0), "\nlive login: "}}
	}
	return []line{{g.foundAt(), "Loading the operating system...\n"}, {g.afterUp(0), "\nguest login: "}}
}

// printDue prints the scheduled messages whose time has come.
func (g *Guest) printDue(now time.Time) {
	if g.finalState != "" {
		return
	}
	o, now := &g.output, g.guestTime(now)
	g.logDue(now)
	for _, l := range slices.Concat(o.firmware, g.programLines())[o.printed:] {
		if !reached(l.at, now) {
			return
		}
		o.add(l.text)
		o.printed++
	}
	if !o.shuttingDown && reached(g.shutdownAt(), now) {
		o.shuttingDown = true
		o.add("Power button pressed. Shutting down...\n")
	}
}

// printEnd prints the guest's last message. A killed guest has no time for one.
func (g *Guest) printEnd(now time.Time, state State) {
	g.printDue(now)
	if text, ok := map[State]string{Off: "Power down.\n", Crashed: "Kernel panic.\n"}[state]; ok {
		g.output.add(text)
	}
}

// printNow prints text after all messages that are due.
func (g *Guest) printNow(now time.Time, text string) {
	g.printDue(now)
	g.output.add(text)
}

func (o *output) add(text string) {
	if o.midLine {
		text = "\n" + text
	}
	o.midLine = !strings.HasSuffix(strings.TrimSuffix(text, clearScreen), "\n")
	o.unread += text
	o.unread = o.unread[max(0, len(o.unread)-maxLogSize):]
}
