package record

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// MemberAnnotation holds a [MemberReport]. It is not on the VM's template, so it restarts nothing.
const MemberAnnotation = markers.Prefix + "member-status"

const (
	memberReportVersion = 1
	// maxReportBytes limits what a VM's owner can make the server cache.
	maxReportBytes = 16 << 10
	// maxSentenceBytes leaves room for the names of a node and a HostMaintenance.
	maxSentenceBytes = 600
)

// MemberReport is how the controller tells the server about a member. The server may not read
// VirtualizedControlPlanes, so the report is an annotation of the member's VM.
//
// Annotations outlive a stopped controller, and clones and restores copy them. Every statement in a report therefore
// names the objects that it is about, and the server checks those. A report has no timestamp and, while a majority is
// healthy, nothing about the other members' health, so it is seldom rewritten.
type MemberReport struct {
	Version int `json:"v"`
	// VM is the UID of the VM that the whole report is about, and ControlPlane the value of its label.
	VM           string `json:"vm"`
	ControlPlane string `json:"controlPlane"`
	// Members names all that count towards quorum, including those without a VM.
	Members []string `json:"members"`
	// Established is true if a quorum of them has been installed.
	Established bool `json:"established,omitempty"`
	// OtherVoters counts the control plane Nodes of the target cluster that vote in etcd, but are none of Members.
	OtherVoters OtherVoters `json:"otherVoters,omitzero"`
	// DefaultProtection is true if spec.bmc.resetProtection is not set. The VM's annotation then says Warn, as 0.7.0
	// has stored it.
	DefaultProtection bool `json:"defaultProtection,omitempty"`
	// Installed is false from the start of an installer until the member has been healthy.
	Installed bool `json:"installed,omitempty"`
	// Replacing is true once the replacement of this VM has been recorded.
	Replacing bool `json:"replacing,omitempty"`
	// DrainedNodes names the drained nodes that the member has to leave, or waits for. They stay if it is then powered off, until
	// it has another node or one of them is back. So they are about the VM, and outlast its VMI.
	DrainedNodes []string `json:"drainedNodes,omitempty"`
	// VMI is the UID of the active VMI that Phase and Maintenance are about, or "" if there is none.
	VMI   string      `json:"vmi,omitempty"`
	Phase MemberPhase `json:"phase"`
	// Stabilizing is true if Phase is Starting, and the member passes every check.
	Stabilizing bool `json:"stabilizing,omitempty"`
	// Quorum is set while too few members are healthy, but a connected target cluster shows that quorum is not lost. It is
	// about the VMIs and phases in the reports of all members.
	Quorum TargetQuorum `json:"quorum,omitempty"`
	// Maintenance is a sentence, or "". It names no other VM.
	Maintenance string `json:"maintenance,omitempty"`
	// Unused is nil if the member's disks may contain data, unless the server can still rule that out.
	Unused *UnusedDisks `json:"unused,omitempty"`
	// DeletedClaim names a claim of the member's disks that is being deleted. LostDisk describes one that is missing or has
	// been replaced. Both are about VMI.
	DeletedClaim string `json:"deletedClaim,omitempty"`
	LostDisk     string `json:"lostDisk,omitempty"`
}

// OtherVoters counts voters by the result of their checks.
type OtherVoters struct {
	Working int `json:"working,omitempty"`
	Failing int `json:"failing,omitempty"`
	Unknown int `json:"unknown,omitempty"`
}

// TargetQuorum is what the controller concludes from the target cluster, which the server cannot see.
type TargetQuorum string

// The values of [MemberReport.Quorum].
const (
	TargetQuorumHeld    TargetQuorum = "Held"
	TargetQuorumUnknown TargetQuorum = "Unknown"
)

// UnusedDisks holds the conditions under which a member's disks hold no data.
type UnusedDisks struct {
	// Claims maps the name of each disk's claim to its UID, or to "" if the claim has yet to be created.
	Claims map[string]string `json:"claims"`
	// Since is when the member's first VMI was created. It is zero before that, and in the reports of 0.6.0.
	Since time.Time `json:"since,omitzero"`
	// Until is the deadline of the first installation. If it is zero, the VM must never have started.
	Until time.Time `json:"until,omitzero"`
	// Image is true if the root disk has an image instead of being blank, so that it can boot.
	Image bool `json:"image,omitempty"`
}

// MemberPhase repeats v1alpha1.MemberPhase, which the server must not import.
type MemberPhase string

// The phases of a member.
const (
	MemberMissing    MemberPhase = "Missing"
	MemberOff        MemberPhase = "Off"
	MemberPending    MemberPhase = "Pending"
	MemberInstalling MemberPhase = "Installing"
	MemberStalled    MemberPhase = "Stalled"
	MemberStarting   MemberPhase = "Starting"
	MemberHealthy    MemberPhase = "Healthy"
	MemberUnhealthy  MemberPhase = "Unhealthy"
	MemberUnknown    MemberPhase = "Unknown"
	MemberMigrating  MemberPhase = "Migrating"
	MemberStopping   MemberPhase = "Stopping"
	MemberLost       MemberPhase = "Lost"
	MemberLeaving    MemberPhase = "Leaving"
)

var memberPhases = []MemberPhase{
	MemberMissing, MemberOff, MemberPending, MemberInstalling, MemberStalled, MemberStarting, MemberHealthy,
	MemberUnhealthy, MemberUnknown, MemberMigrating, MemberStopping, MemberLost, MemberLeaving,
}

// String returns the value of the annotation.
func (r MemberReport) String() string {
	r.Version = memberReportVersion
	value, _ := json.Marshal(r) // fails only for a year beyond 9999
	return string(value)
}

// ParseMemberReport returns nil for an empty value. One that is malformed or of another version yields a report
// about no VM.
func ParseMemberReport(value string) *MemberReport {
	if value == "" {
		return nil
	}
	var r MemberReport
	if len(value) > maxReportBytes || json.Unmarshal([]byte(value), &r) != nil || r.Version != memberReportVersion {
		return &MemberReport{}
	}
	if !slices.Contains(memberPhases, r.Phase) {
		r.Phase = MemberUnknown
	}
	for _, shown := range []*string{&r.Maintenance, &r.DeletedClaim, &r.LostDisk} {
		*shown = text.Printable(text.Truncate(*shown, maxSentenceBytes))
	}
	return &r
}

// Describes reports whether r, which may be nil, is about this VM as a member of this control plane.
func (r *MemberReport) Describes(vm, controlPlane string) bool {
	return r != nil && r.VM != "" && r.VM == vm && r.ControlPlane == controlPlane
}
