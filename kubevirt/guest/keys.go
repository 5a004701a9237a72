package guest

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Prefix is the prefix of all guest annotations.
const Prefix = "guest.kubevirt-redfish.io/"

// Annotations that configure Behaviour, on a VMI or a VM's template. Durations use Go syntax. Changes to a running VMI
// take effect immediately.
const (
	KeyBootDelay     = Prefix + "boot-delay"
	KeyAgentDelay    = Prefix + "agent-delay"
	KeyShutdownDelay = Prefix + "shutdown-delay"
	KeyPXETimeout    = Prefix + "pxe-timeout"
	KeyAgent         = Prefix + "agent"       // "false": never; "always": also after CD or network boot
	KeyIgnoreACPI    = Prefix + "ignore-acpi" // "true"
	KeyStartFail     = Prefix + "start-fail"  // "true": the hypervisor fails to start
	KeyTrayLocked    = Prefix + "tray-locked" // "true": an eject blocks while this is set
	KeyReady         = Prefix + "ready"       // "false": a readiness probe never succeeds
	KeyCrash         = Prefix + "crash"       // a delay after each boot, or "true" for none

	// KeyDo triggers Guest.Do on a running VMI and is then removed.
	KeyDo = Prefix + "do"
	// KeyContentOf, followed by the name of a disk, CD-ROM or interface, sets that device's Content. It overrides the
	// PVC's annotation.
	KeyContentOf = Prefix + "content."
)

// Status annotations on the VMI. See Guest.Results.
const (
	KeyBootedFrom = Prefix + "booted-from" // name of the device, or NothingBooted
	KeyProgram    = Prefix + "program"     // the content that runs
	KeyBoots      = Prefix + "boots"       // power on plus resets
	KeyBootedAt   = Prefix + "booted-at"   // time of the last boot, RFC 3339 with nanoseconds
	KeyInstalled  = Prefix + "installed"   // disk written by an installer with then=stay
	KeyHanging    = Prefix + "hanging"     // "true"
)

// PVC annotations. KeyContent may also be set on the PVC's DataVolume.
const (
	KeyContent       = Prefix + "content"        // see Content
	KeyInstalledFrom = Prefix + "installed-from" // name of the device that the installer was booted from
	KeyContentSHA256 = Prefix + "content-sha256" // digest of the imported image
	KeyContentSize   = Prefix + "content-size"   // size of the imported image in bytes
)

// DataVolume annotations.
const (
	KeyImportRate = Prefix + "import-rate" // bytes per second
	KeyImportHold = Prefix + "import-hold" // "true": stays in ImportScheduled
)

// KeyNodeDown set to "true" on a Node simulates a node failure.
const KeyNodeDown = Prefix + "node-down"

var keys = []string{
	KeyBootDelay, KeyAgentDelay, KeyShutdownDelay, KeyPXETimeout, KeyAgent, KeyIgnoreACPI, KeyStartFail, KeyTrayLocked, KeyReady, KeyCrash, KeyDo,
	KeyBootedFrom, KeyProgram, KeyBoots, KeyBootedAt, KeyInstalled, KeyHanging,
	KeyContent, KeyInstalledFrom, KeyContentSHA256, KeyContentSize, KeyImportRate, KeyImportHold, KeyNodeDown,
}

// Check returns an error for unknown or invalid annotations under Prefix.
func Check(annotations map[string]string) error {
	_, err := ParseBehaviour(annotations, Behaviour{})
	errs := []error{err}
	for key, value := range annotations {
		device, isContent := strings.CutPrefix(key, KeyContentOf)
		switch {
		case !strings.HasPrefix(key, Prefix):
		case key == KeyContent, isContent && device != "":
			if _, err := ParseContent(value); err != nil {
				errs = append(errs, fmt.Errorf("%s: %w", key, err))
			}
		case key == KeyDo && !slices.Contains(actions, value):
			errs = append(errs, unknownActionError(value))
		case !slices.Contains(keys, key):
			errs = append(errs, fmt.Errorf("unknown annotation %s", key))
		}
	}
	return errors.Join(errs...)
}
