package bootorder

import "github.com/kubevirt-redfish/kubevirt-redfish/internal/record"

// Guest is what a running guest has booted.
type Guest uint8

const (
	// GuestUnknown means that the firmware may have passed over the disk, and the serial console log has shown nothing.
	GuestUnknown Guest = iota
	// GuestInstaller is whatever runs from a CD or the network.
	GuestInstaller
	// GuestOnDisk is the system on a disk.
	GuestOnDisk
)

// Guest returns what the VMI with this sequence and that UID has booted. installation is the record on its VM.
//
// The log outweighs the sequence: the firmware can pass over any device, and a live system survives the eject of its disc.
func (s Sequence) Guest(vmi string, installation record.Installation) Guest {
	isOneTimeBoot := installation.Describes(vmi)
	logShowsDisk := isOneTimeBoot && installation.Disk
	logShowsInstaller := isOneTimeBoot && installation.HasStartedInstaller()
	switch {
	case logShowsDisk:
		return GuestOnDisk
	case logShowsInstaller, s.BootsInstallerFirst():
		return GuestInstaller
	case isOneTimeBoot, s.HasDisc():
		return GuestUnknown
	default:
		return GuestOnDisk
	}
}
