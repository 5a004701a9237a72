// Package memberreport is the format in which the controller tells the server about a member of a control plane. The
// server may not read VirtualizedControlPlanes, so the report is an annotation of the member's VM.
//
// Annotations outlive a stopped controller, and clones and restores copy them. Every statement in a report therefore
// names the objects that it is about, and the server checks those. The package does no I/O.
package memberreport

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Annotation holds a [Report]. It is not on the VM's template, so it restarts nothing.
const Annotation = markers.Prefix + "member-status"

const (
	version = 1
	// maxBytes limits what a VM's owner can make the server cache.
	maxBytes = 16 << 10
	// maxSentenceBytes leaves room for the names of a node and a HostMaintenance.
	maxSentenceBytes = 600
)

// Report has no timestamp and nothing about the other members' health, so it is rewritten only when its content changes.
type Report struct {
	Version int `json:"v"`
	// VM is the UID of the VM that the whole report is about, and ControlPlane the value of its label.
	VM           string `json:"vm"`
	ControlPlane string `json:"controlPlane"`
	// Members names all that count towards quorum, including those without a VM.
	Members []string `json:"members"`
	// Established is true if a quorum of them has been installed.
	Established bool `json:"established,omitempty"`
	// VMI is the UID of the active VMI that Phase and Maintenance are about, or "" if there is none.
	VMI   string `json:"vmi,omitempty"`
	Phase Phase  `json:"phase"`
	// Maintenance is a sentence, or "". It names no other VM.
	Maintenance string `json:"maintenance,omitempty"`
	// Unused is nil if the member's disks may hold data.
	Unused *Unused `json:"unused,omitempty"`
}

// Unused holds the conditions under which a member's disks hold no data.
type Unused struct {
	// Claims maps the name of each disk's claim to its UID, or to "" if the claim has yet to be created.
	Claims map[string]string `json:"claims"`
	// Until is the deadline of the first installation. If it is zero, the VM must never have started.
	Until time.Time `json:"until,omitzero"`
}

// Phase repeats v1alpha1.MemberPhase, which the server must not import.
type Phase string

// The phases of a member.
const (
	Missing    Phase = "Missing"
	Off        Phase = "Off"
	Pending    Phase = "Pending"
	Installing Phase = "Installing"
	Stalled    Phase = "Stalled"
	Starting   Phase = "Starting"
	Healthy    Phase = "Healthy"
	Unhealthy  Phase = "Unhealthy"
	Unknown    Phase = "Unknown"
	Migrating  Phase = "Migrating"
	Stopping   Phase = "Stopping"
	Lost       Phase = "Lost"
	Leaving    Phase = "Leaving"
)

var phases = []Phase{Missing, Off, Pending, Installing, Stalled, Starting, Healthy, Unhealthy, Unknown, Migrating, Stopping, Lost, Leaving}

// String returns the value of the annotation.
func (r Report) String() string {
	r.Version = version
	value, _ := json.Marshal(r) // fails only for a year beyond 9999
	return string(value)
}

// Parse returns nil for an empty value. One that is malformed or of another version yields a report about no VM.
func Parse(value string) *Report {
	if value == "" {
		return nil
	}
	var r Report
	if len(value) > maxBytes || json.Unmarshal([]byte(value), &r) != nil || r.Version != version {
		return &Report{}
	}
	if !slices.Contains(phases, r.Phase) {
		r.Phase = Unknown
	}
	r.Maintenance = text.Printable(text.Truncate(r.Maintenance, maxSentenceBytes))
	return &r
}

// Describes reports whether r, which may be nil, is about this VM as a member of this control plane.
func (r *Report) Describes(vm, controlPlane string) bool {
	return r != nil && r.VM != "" && r.VM == vm && r.ControlPlane == controlPlane
}
