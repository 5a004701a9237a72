package record

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// HoldAnnotation holds a [Hold].
const HoldAnnotation = markers.Prefix + "hold-off"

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

// HoldVersion is the format that this code writes.
const HoldVersion = 1

// ParseHold returns nil if the annotation is absent, invalid or of another format.
func ParseHold(text string) *Hold {
	if text == "" {
		return nil
	}
	var h Hold
	if Decode(text, &h) != nil || h.Version != HoldVersion || h.VMI == "" {
		return nil
	}
	return &h
}

// IsInForce reports whether Manual stands in for Always. Any change of the run strategy ends that. h may be nil.
func (h *Hold) IsInForce(current RunStrategy) bool { return h != nil && current == Manual }

// String returns the annotation's value.
func (h *Hold) String() string { return Encode(h) }
