// Package installerboot defines what the server records on a VM about the VMI that has consumed a one-time boot from a
// CD or the network. The controller reads it too. It imports only kubevirt/markers.
package installerboot

import (
	"encoding/json"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Annotation holds a [Record] for as long as its VMI is active.
const Annotation = markers.Prefix + "installer-boot"

// HoldAnnotation is set while the run strategy Manual stands in for Always, which the server will restore.
const HoldAnnotation = markers.Prefix + "hold-off"

// TemplateAnnotation, on a VM's template, holds what undoes the server's changes of the boot settings. It belongs to the
// server alone.
const TemplateAnnotation = markers.Prefix + "boot-record"

// Version is the format that this code writes.
const Version = 1

// Record describes one VMI.
type Record struct {
	// Version is the format version. A value with a newer one is never modified.
	Version int    `json:"v"`
	VMI     string `json:"vmi"` // UID
	// Disk is true if the serial console log shows that the guest now runs from a disk.
	Disk bool `json:"disk,omitempty"`
	// Repeated is when the firmware last started the CD or the network again, on the node's clock. The replica that
	// writes it decides about the restart, so that no two do.
	Repeated time.Time `json:"repeated,omitzero"`
}

// Parse returns the zero value if the annotation is absent or invalid. Of a newer format it returns only the version.
func Parse(text string) Record {
	if text == "" {
		return Record{}
	}
	var r Record
	err := json.Unmarshal([]byte(text), &r)
	if err == nil {
		_, err = r.Repeated.MarshalJSON() // Go reads the zone +24:00, but cannot write it back
	}
	switch {
	case r.Version > Version:
		return Record{Version: r.Version}
	case err != nil, r.Version < 1:
		return Record{}
	default:
		return r
	}
}

// Describes reports whether the record is about the VMI with that UID.
func (r Record) Describes(uid string) bool { return r.VMI != "" && r.VMI == uid }
