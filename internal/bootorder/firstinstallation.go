package bootorder

import "github.com/kubevirt-redfish/kubevirt-redfish/internal/record"

// DiskBoot says whether a system may have run from a member's disks, which then hold its data. It does not depend on the
// member's health, because that is never known without a guest agent or a target cluster.
type DiskBoot uint8

const (
	// DiskNotBooted means that only installers and the firmware have run.
	DiskNotBooted DiskBoot = iota
	// DiskInDoubt counts as booted, but the serial console log may yet show that an installer runs.
	DiskInDoubt
	// DiskBooted is final. It includes a doubt that nothing can end any more.
	DiskBooted
)

// FirstInstallation describes a member that has had a VMI since its disks were created.
type FirstInstallation struct {
	// Record is zero unless it belongs to the member's VM.
	Record record.Installation
	// HasImage is true if the root disk had a system from the start.
	HasImage bool
	// VMI is zero if there is none.
	VMI VMI
}

// VMI is what [FirstInstallation] needs to know about one.
type VMI struct {
	UID      string
	Sequence Sequence
	HasRun   bool
	// IsFirst is true if no earlier VMI has had the disks.
	IsFirst bool
	// IsOneTimeBoot is true if the server will record it and follow its log, or has begun to.
	IsOneTimeBoot bool
	// WasEjected is true if it has lost a disc while it ran.
	WasEjected bool
}

// DiskBoot is the one rule for the end of a first installation, apart from its timeout and the member's health.
func (f *FirstInstallation) DiskBoot() DiskBoot {
	awaitsFirstGuest := f.VMI.IsFirst && !f.VMI.HasRun
	if f.HasImage && !awaitsFirstGuest {
		return DiskBooted
	}
	return max(f.recordedBoot(), f.presentBoot())
}

func (f *FirstInstallation) recordedBoot() DiskBoot {
	r := f.Record
	hasEnded := r.End != ""
	switch {
	case r.VMI == "", !r.MayHaveBootedDisk():
		return DiskNotBooted
	case hasEnded, r.Disk, r.DiskTried:
		return DiskBooted
	case r.Describes(f.VMI.UID) && f.VMI.HasRun: // its boot order may tell more than its log
		return DiskNotBooted
	default:
		return DiskInDoubt
	}
}

func (f *FirstInstallation) presentBoot() DiskBoot {
	vmi := &f.VMI
	if !vmi.HasRun {
		return DiskNotBooted
	}
	guest := vmi.Sequence.Guest(vmi.UID, f.Record)
	hadOnlyBlankDisks := vmi.IsFirst && !vmi.WasEjected
	logMayTell := vmi.IsOneTimeBoot || f.Record.VMI != ""
	switch {
	case guest == GuestInstaller, guest == GuestOnDisk && hadOnlyBlankDisks:
		return DiskNotBooted
	case guest == GuestUnknown && logMayTell:
		return DiskInDoubt
	default:
		return DiskBooted
	}
}
