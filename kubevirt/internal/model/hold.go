package model

import (
	"cmp"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

const (
	// MaxHoldRunning ends the hold for a client that selects the disk long before its installer ends.
	MaxHoldRunning = 10 * time.Minute
	// MaxHoldOff is how long a client has to power on. Ironic needs up to 30 s. It delays an installer that has rebooted.
	MaxHoldOff = 45 * time.Second
)

// Hold returns nil if the annotation is absent, invalid or of another format.
func (m *Machine) Hold() *record.Hold { return record.ParseHold(m.VM.Annotations.Hold) }

// IsHeld reports whether the VM has a hold that is in force.
func (m *Machine) IsHeld() bool { return m.Hold().IsInForce(m.VM.RunStrategy) }

// ShouldHold reports whether a client that sets the override b announces the end of the running installer.
func (m *Machine) ShouldHold(b *BootState, now time.Time) bool {
	canHold := m.VM.RunStrategy == Always && m.VM.Annotations.Hold == "" && m.HasRunningGuest()
	selectsDisk := b.IsArmed() && b.TargetsDisk()
	if !canHold || !selectsDisk {
		return false
	}
	// An installer need not have had a one-time boot: after a drain, the firmware falls through a blank disk to the ISO.
	guest := m.Guest()
	if guest != bootorder.GuestUnknown {
		return guest == bootorder.GuestInstaller
	}
	hasDoubtExpired := now.Sub(cmp.Or(m.VMI.RunningSince, m.VMI.Created)) >= record.MaxInstallerRun
	return !hasDoubtExpired && m.healthyMemberVMI() != m.VMI.UID
}
