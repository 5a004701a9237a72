package oem

// Member describes a VM's part in its control plane. Callers with different grants share it, so it names no other VM.
type Member struct {
	// Phase has the values of a member's phase in the status of a VirtualizedControlPlane.
	Phase   string
	Healthy bool
	// Members and HealthyMembers count the whole control plane. Members includes those whose VM is missing.
	Members, HealthyMembers int
	Quorum                  Quorum
	// Maintenance is a sentence about planned work that affects the member, or "".
	Maintenance NullableString
	// MayHoldData is false only if the disks are known to be blank, or in their first installation.
	MayHoldData bool
	// DisruptionWarning says why the member should not be stopped, restarted or paused now, or is "".
	DisruptionWarning NullableString
}

// Quorum says whether a majority of a control plane's members works.
type Quorum string

// The states of a quorum.
const (
	QuorumHeld Quorum = "Held"
	QuorumLost Quorum = "Lost"
	// QuorumNotEstablished means that a majority has yet to be installed.
	QuorumNotEstablished Quorum = "NotEstablished"
	QuorumUnknown        Quorum = "Unknown"
)
