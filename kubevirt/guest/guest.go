package guest

import (
	"fmt"
	"slices"
	"time"
)

// State is the externally visible state of a guest.
type State string

// Guest states. Off is a clean shutdown, Crashed a guest panic, and Killed a forced stop by the node.
const (
	Starting     State = "starting" // booting, or stuck in firmware
	Up           State = "up"
	ShuttingDown State = "shutting down"
	Off          State = "off"
	Crashed      State = "crashed"
	Killed       State = "killed"
)

// Final reports whether the guest has terminated.
func (s State) Final() bool { return s == Off || s == Crashed || s == Killed }

// Guest is one run of a VM, from power on to termination. It is not safe for concurrent use, and the times passed to
// its methods must not decrease. Each call first applies all overdue transitions. The guest still terminates at the
// right time, but an installer's reboot counts from the call.
type Guest struct {
	machine   Machine
	behaviour Behaviour

	boots        int
	boot         Boot
	bootedAt     time.Time // power on or the last reset
	pausedFor    time.Duration
	pausedAt     time.Time // zero while running
	pressedAt    time.Time // ACPI power button press, in guest time
	pendingReset string    // reason of a reset received while paused
	hanging      bool
	finalState   State

	installDone  bool     // the running installer has finished
	installed    string   // disk written by an installer with then=stay
	writtenDisks []string // disks written by any installer in this run
	events       []Event
	lastError    string
	output       output
}

// Start powers on a VM.
func Start(m Machine, b Behaviour, now time.Time) *Guest {
	g := &Guest{machine: m, behaviour: b}
	g.beginBoot(now, "start")
	return g
}

func (g *Guest) beginBoot(now time.Time, reason string) {
	if g.boots > 0 {
		g.printNow(now, "Rebooting.\n\n"+clearScreen)
	}
	g.boot = g.machine.Boot(g.behaviour.PXETimeout)
	g.boots++
	g.bootedAt, g.pausedFor, g.pressedAt = now, 0, time.Time{}
	g.pendingReset, g.hanging, g.installDone, g.installed = "", false, false, ""
	g.recordEvent(now, g.bootText(reason))
	g.beginOutput()
}

// Attach updates the VM's devices for the next boot. Disks that this guest has installed keep their OS.
func (g *Guest) Attach(m Machine) {
	for i, d := range m.Devices {
		if d.Kind == Disk && slices.Contains(g.writtenDisks, d.Name) {
			m.Devices[i].Content = Of(OS)
		}
	}
	g.machine = m
}

// Behave replaces the guest's behaviour, including for transitions in progress.
func (g *Guest) Behave(b Behaviour) { g.behaviour = b }

// State returns the guest's state.
func (g *Guest) State(now time.Time) State {
	g.advance(now)
	switch now := g.guestTime(now); {
	case g.finalState != "":
		return g.finalState
	case g.hanging:
		return Up
	case reached(g.shutdownAt(), now):
		return ShuttingDown
	case reached(g.upAt(), now):
		return Up
	}
	return Starting
}

// Agent reports whether the guest agent responds.
func (g *Guest) Agent(now time.Time) bool {
	return !g.State(now).Final() && reached(g.agentAt(), g.guestTime(now))
}

// Ready returns the result of a guest agent or network readiness probe. Only an installed OS passes a network probe.
func (g *Guest) Ready(now time.Time, throughAgent bool) bool {
	if g.behaviour.NotReady || g.hanging {
		return false
	}
	if throughAgent {
		return g.Agent(now)
	}
	return !g.State(now).Final() && g.boot.Device.Kind == Disk && reached(g.upAt(), g.guestTime(now))
}

// HoldsTray reports whether an eject blocks because the OS locks the tray, hangs or is paused. Firmware and a healthy
// OS release the tray within about a second.
func (g *Guest) HoldsTray(now time.Time) bool {
	up := g.State(now) == Up || g.State(now) == ShuttingDown
	return g.behaviour.TrayLocked || (up && (g.hanging || !g.pausedAt.IsZero()))
}

// NextChange returns the time of the next scheduled transition, or zero if there is none.
func (g *Guest) NextChange(now time.Time) time.Time {
	if g.State(now).Final() || !g.pausedAt.IsZero() {
		return time.Time{}
	}
	if reached(g.installedAt(), g.guestTime(now)) {
		return now // each call performs at most one reboot
	}
	var next time.Time
	for _, at := range []time.Time{g.foundAt(), g.upAt(), g.agentAt(), g.crashAt(), g.installedAt(), g.offAt()} {
		if at.After(g.guestTime(now)) && (next.IsZero() || at.Before(next)) {
			next = at
		}
	}
	if next.IsZero() {
		return next
	}
	return next.Add(g.pausedFor)
}

// PowerButton requests a shutdown through ACPI or the guest agent. It is idempotent. A booting guest reacts once it is
// up, because the node repeats the request. A paused guest reacts when it resumes.
func (g *Guest) PowerButton(now time.Time) {
	g.advance(now)
	if !g.pressedAt.IsZero() {
		return
	}
	g.pressedAt = g.guestTime(now)
	if !g.pausedAt.IsZero() {
		g.pressedAt = g.pressedAt.Add(1)
	}
}

// Reset models a hardware reset or a guest-initiated reboot. The guest boots again in the same process unless
// TerminateOnReboot is set. A paused guest boots when it resumes.
func (g *Guest) Reset(now time.Time, reason string) {
	if !g.State(now).Final() {
		g.restart(now, reason)
	}
}

func (g *Guest) restart(now time.Time, reason string) {
	switch {
	case g.machine.TerminateOnReboot:
		g.End(now, Off, reason+" reboot with rebootPolicy Terminate")
	case !g.pausedAt.IsZero():
		g.pendingReset = reason
	default:
		g.beginBoot(now, reason)
	}
}

// SoftReboot requests a graceful reboot. It has no effect unless the guest runs an agent or handles ACPI.
func (g *Guest) SoftReboot(now time.Time) {
	if g.Agent(now) || (g.State(now) == Up && !g.behaviour.IgnoreACPI && !g.hanging) {
		g.Reset(now, "softreboot")
	}
}

// Do performs a guest-initiated action: shutdown, reboot, crash or hang. It returns false if the guest is paused.
func (g *Guest) Do(now time.Time, action string) (bool, error) {
	if g.advance(now); !g.pausedAt.IsZero() {
		return false, nil
	}
	switch action {
	case "shutdown":
		g.End(now, Off, "guest shut itself down")
	case "reboot":
		g.Reset(now, "guest")
	case "crash":
		g.End(now, Crashed, "guest crashed")
	case "hang":
		g.printDue(now)
		g.hanging = true
	default:
		return true, unknownActionError(action)
	}
	return true, nil
}

var actions = []string{"shutdown", "reboot", "crash", "hang"}

func unknownActionError(action string) error {
	return fmt.Errorf("unknown guest action %q: must be shutdown, reboot, crash or hang", action)
}

// End terminates the guest as Off, Crashed or Killed. Only the first call has an effect.
func (g *Guest) End(now time.Time, state State, reason string) {
	if g.finalState == "" {
		g.printEnd(now, state)
		g.finalState = state
		g.recordEvent(now, fmt.Sprintf("end=%s why=%q", state, reason))
	}
}

// Pause stops the guest's clock.
func (g *Guest) Pause(now time.Time) {
	if g.advance(now); g.pausedAt.IsZero() {
		g.pausedAt = now
	}
}

// Resume restarts the guest's clock.
func (g *Guest) Resume(now time.Time) {
	if g.pausedAt.IsZero() {
		return
	}
	g.pausedFor += now.Sub(g.pausedAt)
	g.pausedAt = time.Time{}
	if g.pendingReset != "" && g.finalState == "" {
		g.beginBoot(now, g.pendingReset)
	}
}
