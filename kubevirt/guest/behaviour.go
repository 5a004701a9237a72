package guest

import (
	"errors"
	"fmt"
	"time"
)

// Presence says which of a guest's operating systems run a guest agent.
type Presence string

// Values of Presence. By default, only a system booted from disk runs an agent.
const (
	OnDisk     Presence = ""
	Nowhere    Presence = "false"
	Everywhere Presence = "always"
)

// Behaviour configures a guest. The zero value boots and shuts down immediately and runs a guest agent.
type Behaviour struct {
	// BootDelay is the time from the firmware finding the OS until the OS is up and handles ACPI events.
	BootDelay time.Duration
	// AgentDelay is the time from the OS being up until the guest agent responds.
	AgentDelay time.Duration
	// ShutdownDelay is the time from the ACPI power button press until power off.
	ShutdownDelay time.Duration
	// PXETimeout is how long the firmware waits for a PXE server. Zero selects the timeout of real firmware: 20 s for
	// BIOS, over a minute for UEFI.
	PXETimeout time.Duration
	Agent      Presence
	// IgnoreACPI makes the guest ignore the power button.
	IgnoreACPI bool
	// StartFail makes the hypervisor process fail before the guest runs.
	StartFail bool
	// TrayLocked makes the guest lock its CD-ROM tray.
	TrayLocked bool
	// NotReady makes all readiness probes fail.
	NotReady bool
	// Crash makes the guest crash on every boot, once the OS has been up for CrashAfter.
	Crash      bool
	CrashAfter time.Duration
}

// ParseBehaviour applies a VMI's annotations to defaults. An invalid value keeps its default and is reported in the
// error.
func ParseBehaviour(annotations map[string]string, defaults Behaviour) (Behaviour, error) {
	b := defaults
	p := parser{annotations: annotations}
	p.parseDuration(KeyBootDelay, &b.BootDelay)
	p.parseDuration(KeyAgentDelay, &b.AgentDelay)
	p.parseDuration(KeyShutdownDelay, &b.ShutdownDelay)
	p.parseDuration(KeyPXETimeout, &b.PXETimeout)
	p.parseBool(KeyIgnoreACPI, "true", &b.IgnoreACPI)
	p.parseBool(KeyStartFail, "true", &b.StartFail)
	p.parseBool(KeyTrayLocked, "true", &b.TrayLocked)
	p.parseBool(KeyReady, "false", &b.NotReady)
	switch agent := Presence(annotations[KeyAgent]); agent {
	case OnDisk:
	case "true":
		b.Agent = OnDisk
	case Nowhere, Everywhere:
		b.Agent = agent
	default:
		p.fail(KeyAgent, `"true", "false" or "always"`)
	}
	switch crash := annotations[KeyCrash]; crash {
	case "":
	case "true", "false":
		b.Crash, b.CrashAfter = crash == "true", 0
	default:
		b.Crash = p.parseDuration(KeyCrash, &b.CrashAfter)
	}
	return b, errors.Join(p.errs...)
}

type parser struct {
	annotations map[string]string
	errs        []error
}

func (p *parser) fail(key, want string) {
	p.errs = append(p.errs, fmt.Errorf("%s: invalid value %q: must be %s", key, p.annotations[key], want))
}

// parseDuration reports whether it set dst.
func (p *parser) parseDuration(key string, dst *time.Duration) bool {
	text := p.annotations[key]
	if text == "" {
		return false
	}
	d, err := time.ParseDuration(text)
	if err != nil || d < 0 {
		p.fail(key, "a non-negative duration")
		return false
	}
	*dst = d
	return true
}

// parseBool sets dst to whether the annotation equals trueValue. A missing annotation leaves dst unchanged.
func (p *parser) parseBool(key, trueValue string, dst *bool) {
	switch text := p.annotations[key]; text {
	case "":
	case "true", "false":
		*dst = text == trueValue
	default:
		p.fail(key, `"true" or "false"`)
	}
}
