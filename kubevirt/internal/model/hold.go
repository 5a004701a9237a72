package model

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// HoldAnnotation holds a [Hold].
const HoldAnnotation = record.HoldAnnotation

// HarvesterStrategyAnnotation is where Harvester keeps the last run strategy other than Halted. It gives that to the VM
// at the next start.
const HarvesterStrategyAnnotation = "harvesterhci.io/vmRunStrategy"

// Hold records that the run strategy Always has been replaced with Manual for the end of an installer.
//
// Ironic selects the disk, has its agent power off, waits for Off and powers on. Under Always it never sees Off, so it
// cuts the power while the new system boots for the first time. RerunOnFailure would do the same now and then:
// virt-handler reports a clean power-off as Failed if its update of the VMI's status conflicts.
type Hold struct {
	// Version is the format version. A value with a newer one is never modified.
	Version int       `json:"v"`
	VMI     string    `json:"vmi"` // UID of the installer's VMI
	Since   time.Time `json:"since"`
	// Off is when the VMI was found to have ended.
	Off time.Time `json:"off,omitzero"`
	// SpecRunning is true if the VM had spec.running instead of spec.runStrategy.
	SpecRunning bool `json:"running,omitempty"`
}

const holdVersion = 1

const (
	// MaxHoldRunning ends the hold for a client that selects the disk long before its installer ends.
	MaxHoldRunning = 10 * time.Minute
	// MaxHoldOff is how long a client has to power on. Ironic needs up to 30 s. It delays an installer that has rebooted.
	MaxHoldOff = 45 * time.Second
)

// NewHold returns a hold for the active VMI.
func NewHold(m *Machine, now time.Time) *Hold {
	return &Hold{Version: holdVersion, VMI: m.VMI.UID, Since: now.UTC(), SpecRunning: m.VM.UsesSpecRunning}
}

// String returns the annotation's value.
func (h *Hold) String() string { return annotationValue(h) }

// Hold returns nil if the annotation is absent, invalid or of another format.
func (m *Machine) Hold() *Hold {
	if m.VM.Annotations.Hold == "" {
		return nil
	}
	var h Hold
	if parseAnnotation(m.VM.Annotations.Hold, &h) != nil || h.Version != holdVersion || h.VMI == "" {
		return nil
	}
	return &h
}

// IsHeld reports whether Manual stands in for Always. Any change of the run strategy ends that.
func (m *Machine) IsHeld() bool { return m.VM.RunStrategy == Manual && m.Hold() != nil }

// OwnStrategy returns the run strategy that the VM would have without a hold.
func (m *Machine) OwnStrategy() RunStrategy {
	if m.IsHeld() {
		return Always
	}
	return m.VM.RunStrategy
}

// ShouldHold reports whether a client that sets the override b announces the end of the running installer.
func (m *Machine) ShouldHold(b *BootState) bool {
	return m.VM.RunStrategy == Always && m.VM.Annotations.Hold == "" && b.IsArmed() && b.TargetsDisk() &&
		m.IsInstallerVMI() && !m.IsStopping() && !m.InstallerBoot().Disk
}
