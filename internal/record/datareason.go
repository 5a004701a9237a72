package record

// DataReason says why a VM's disks may contain data. It is zero if they are known to contain none.
type DataReason struct {
	Cause DataCause
	// Disk names the disk if the cause is about one. Unlike a PVC's name it is often the same for many VMs, which then
	// share one line of output.
	Disk string
}

// DataCause is the kind of a [DataReason]. It is not stored.
type DataCause uint8

// The causes, which [DataReason.String] explains.
const (
	DataStarted DataCause = iota + 1
	DataRestoring
	DataNoBlankTemplate
	DataReusedVolume
	DataUnrecorded
	DataClaimsDenied
	DataOutOfDate
)

// MayHoldData reports whether there is a reason.
func (r DataReason) MayHoldData() bool { return r.Cause != 0 }

// String returns a clause for a message, or "" if there is no reason.
func (r DataReason) String() string {
	switch r.Cause {
	case DataStarted:
		return "the VM has been started before, or is a copy"
	case DataRestoring:
		return "the VM is being restored"
	case DataNoBlankTemplate:
		return "disk " + r.Disk + " does not come from a blank dataVolumeTemplate"
	case DataReusedVolume:
		return "the volume of disk " + r.Disk + " is not known to have been created empty for this VM"
	case DataUnrecorded:
		return "the controller has no record that they are unused"
	case DataClaimsDenied:
		return "permission to read the PVCs was denied"
	case DataOutOfDate:
		return "the Kubernetes API server does not answer"
	default:
		return ""
	}
}

// MemberDataReason is the reason for a member whose disks the controller does not report as unused.
func MemberDataReason(hasStarted bool) DataReason {
	if hasStarted {
		return DataReason{Cause: DataStarted}
	}
	return DataReason{Cause: DataUnrecorded}
}
