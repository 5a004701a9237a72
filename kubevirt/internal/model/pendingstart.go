package model

import (
	"regexp"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// PendingStart is the value of the annotation [markers.PowerOn]: a power-on that was accepted but must wait, or the
// outcome of the last one.
type PendingStart struct {
	// Version is the format version. A value with a newer one is never modified.
	Version int        `json:"v"`
	VM      string     `json:"vm,omitempty"` // UID
	ID      string     `json:"id"`           // random; part of the task ID
	Reset   string     `json:"reset"`
	State   StartState `json:"state"`
	Since   time.Time  `json:"since"`
	Ended   time.Time  `json:"ended,omitzero"`
	Message string     `json:"message,omitempty"`
}

// NewPendingStart returns a waiting start for the machine.
func NewPendingStart(m *Machine, id string, resetType redfish.ResetType, now time.Time) *PendingStart {
	return &PendingStart{Version: PendingStartVersion, VM: m.VM.UID, ID: id, Reset: string(resetType), State: StartWaiting, Since: now.UTC().Truncate(time.Second)}
}

// PendingStartVersion is the format that this code writes.
const PendingStartVersion = 1

type StartState string

const (
	StartWaiting   StartState = "waiting"
	StartDone      StartState = "done"
	StartCancelled StartState = "cancelled"
	StartFailed    StartState = "failed"
)

// validTaskID restricts IDs, because they become part of URIs and anyone who can edit the VM can write them.
var validTaskID = regexp.MustCompile(`^[a-z0-9]{1,32}$`)

// ParsePendingStart returns nil if the annotation is absent or invalid.
func ParsePendingStart(text string) *PendingStart {
	if text == "" {
		return nil
	}
	var p PendingStart
	if parseAnnotation(text, &p) != nil || p.Version < 1 || !validTaskID.MatchString(p.ID) {
		return nil
	}
	return &p
}

// pendingStart returns nil also if the annotation was copied from another VM.
func (r *VM) pendingStart() *PendingStart {
	p := ParsePendingStart(r.Annotations.PowerOn)
	if p == nil || !r.matchesUID(p.VM) {
		return nil
	}
	return p
}

// matchesUID reports whether an annotation that names uid belongs to this VM. Annotations are copied when a VM is
// cloned or recreated. Older annotations name no UID.
func (r *VM) matchesUID(uid string) bool { return uid == "" || uid == r.UID }

// String returns the annotation's value.
func (p *PendingStart) String() string { return annotationValue(p) }

// IsWaiting reports whether there is a waiting start, in any format version.
func (p *PendingStart) IsWaiting() bool { return p != nil && p.State == StartWaiting }

// WithOutcome returns a finished copy of p.
func (p *PendingStart) WithOutcome(state StartState, message string, now time.Time) *PendingStart {
	next := *p
	next.State, next.Message, next.Ended = state, message, now.UTC().Truncate(time.Second)
	return &next
}
