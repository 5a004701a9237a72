package guest

import (
	"fmt"
	"strconv"
	"time"
)

// Event records an action of the guest.
type Event struct {
	At time.Time
	// Text is the line for the guest's log, see AppendLog.
	Text string
	// Disk and From are set for installations only. They name the target disk and the installer's boot device.
	Disk, From string
}

// PendingEvents returns the events not yet acknowledged with AckEvents, oldest first.
func (g *Guest) PendingEvents() []Event { return g.events }

// AckEvents acknowledges the oldest n events.
func (g *Guest) AckEvents(n int) { g.events = g.events[n:] }

func (g *Guest) recordEvent(at time.Time, text string) {
	g.events = append(g.events, Event{At: at, Text: text})
}

// RecordError records an event for invalid guest annotations, unless err is nil or repeats the previous error.
func (g *Guest) RecordError(at time.Time, err error) {
	text := ""
	if err != nil {
		text = fmt.Sprintf("not understood: %q", err)
	}
	if text != g.lastError && text != "" {
		g.recordEvent(at, text)
	}
	g.lastError = text
}

func (g *Guest) bootText(reason string) string {
	text := fmt.Sprintf("boot=%d from=%s", g.boots, g.boot.From())
	switch g.boot.Outcome {
	case Booted:
		text += fmt.Sprintf(" program=%q", g.boot.Device.Content)
	case Hung:
		text += " hangs-at=" + g.boot.Device.Name
	case Nothing:
	}
	return text + " why=" + reason
}

// Results returns the guest's status annotations. The caller removes those with an empty value. The boot device is
// empty while the firmware waits for PXE.
func (g *Guest) Results(now time.Time) map[string]string {
	r := map[string]string{
		KeyBoots: strconv.Itoa(g.boots), KeyBootedAt: g.bootedAt.UTC().Format(time.RFC3339Nano),
		KeyBootedFrom: "", KeyProgram: "", KeyInstalled: g.installed, KeyHanging: "",
	}
	if reached(g.foundAt(), g.guestTime(now)) {
		r[KeyBootedFrom] = g.boot.From()
	}
	if r[KeyBootedFrom] != "" && g.boot.Outcome == Booted {
		r[KeyProgram] = g.boot.Device.Content.String()
	}
	if g.hanging {
		r[KeyHanging] = "true"
	}
	return r
}

// Restore rebuilds a running guest from its VMI's status annotations after the node process restarts. It returns false
// if they are missing. A power button press, a pending reset and the time spent paused are not restored.
func Restore(m Machine, b Behaviour, annotations map[string]string) (*Guest, bool) {
	boots, err := strconv.Atoi(annotations[KeyBoots])
	bootedAt, timeErr := time.Parse(time.RFC3339Nano, annotations[KeyBootedAt])
	if err != nil || timeErr != nil || boots < 1 {
		return nil, false
	}
	g := &Guest{machine: m, behaviour: b, boots: boots, bootedAt: bootedAt}
	g.boot = m.Boot(b.PXETimeout)
	if from := annotations[KeyBootedFrom]; from != "" {
		g.boot = m.restoredBoot(from, annotations[KeyProgram])
	}
	g.hanging = annotations[KeyHanging] == "true"
	if g.installed = annotations[KeyInstalled]; g.installed != "" {
		g.installDone, g.writtenDisks = true, []string{g.installed}
	}
	g.beginOutput()
	return g, true
}

// restoredBoot rebuilds a Boot from status annotations. Boot.After is not stored and no longer needed.
func (m Machine) restoredBoot(from, program string) Boot {
	content, err := ParseContent(program)
	for _, d := range m.Devices {
		if d.Name == from && err == nil {
			d.Content = content
			return Boot{Outcome: Booted, Device: d}
		}
	}
	return Boot{Outcome: Nothing}
}

// Log returns the name of the ConfigMap, in the VM's namespace, that logs the events of all VMIs with this name.
func Log(vmi string) string { return "guest-log-" + vmi }

// LogField is the only key of the log ConfigMap.
const LogField = "log"

// maxLogSize bounds the log of a guest in a boot loop, in bytes.
const maxLogSize = 100_000

// AppendLog appends a line for the VMI with the given UID.
func AppendLog(log string, at time.Time, uid, text string) string {
	log += fmt.Sprintf("%s vmi=%s %s\n", at.UTC().Format("2006-01-02T15:04:05.000Z"), uid, text)
	return log[max(0, len(log)-maxLogSize):]
}
