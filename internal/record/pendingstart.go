package record

import (
	"regexp"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
)

// PendingStart is the value of the annotation [markers.PowerOn]: a start that was accepted but must wait, or the outcome
// of the last one. It is the one way in which the server starts a VM later. It is immutable.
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
	// Remedy follows Message. In a record of 0.6.0 or earlier, its text is part of Message.
	Remedy remedy.ID `json:"remedy,omitempty"`

	// Records of 0.3.0 and earlier lack the other fields.

	// Baseline is that of the server's last write.
	Baseline
	// Forced is when the server was asked to cut the power of the previous guest, or zero.
	Forced time.Time `json:"forced,omitzero"`
	// NotBefore is set while the writer makes further calls, and expires if it dies. KubeVirt's stop names no VMI, so
	// nobody may start the next one while that call can be in flight.
	NotBefore time.Time `json:"notBefore,omitzero"`
	// LastRun identifies the VM's last VMI before a start request. The request and the outcome cannot be one write, and
	// another value then shows that the request was made, even if its guest has ended since.
	LastRun string `json:"lastRun,omitempty"`
}

// PendingStartVersion is the format that this code writes.
const PendingStartVersion = 1

// StartState is the state of a [PendingStart].
type StartState string

// The states of a [PendingStart].
const (
	StartWaiting   StartState = "waiting"
	StartDone      StartState = "done"
	StartCancelled StartState = "cancelled"
	StartFailed    StartState = "failed"
)

// ValidTaskID restricts IDs, because they become part of URIs and anyone who can edit the VM can write them.
var ValidTaskID = regexp.MustCompile(`^[a-z0-9]{1,32}$`)

// ParsePendingStart returns nil if the annotation is absent, invalid, or copied from a VM with another UID. The oldest
// records name no VM.
func ParsePendingStart(text, vmUID string) *PendingStart {
	if text == "" {
		return nil
	}
	var p PendingStart
	isValid := Decode(text, &p) == nil && p.Version >= 1 && ValidTaskID.MatchString(p.ID)
	isCopied := p.VM != "" && p.VM != vmUID
	if !isValid || isCopied {
		return nil
	}
	return &p
}

// String returns the annotation's value.
func (p *PendingStart) String() string { return Encode(p) }

// IsWaiting reports whether there is a waiting start, in any format version. p may be nil.
func (p *PendingStart) IsWaiting() bool { return p != nil && p.State == StartWaiting }

// IsNewerFormat reports whether a newer version of the service has written the annotation. p may be nil.
func (p *PendingStart) IsNewerFormat() bool { return p != nil && p.Version > PendingStartVersion }

// IsStopInFlight reports whether the writer's stop may yet reach the cluster. p may be nil.
func (p *PendingStart) IsStopInFlight(now time.Time) bool {
	return p != nil && now.Before(p.NotBefore) && p.NotBefore.Sub(now) <= maxLock
}

// maxLock keeps a writer with a wrong clock from blocking every start.
const maxLock = time.Minute

// WithOutcome returns a finished copy of p. It keeps Forced and NotBefore, since a stop in flight concerns the next start too.
func (p *PendingStart) WithOutcome(state StartState, why remedy.Failure, now time.Time) *PendingStart {
	return &PendingStart{
		Version: p.Version, VM: p.VM, ID: p.ID, Reset: p.Reset, Since: p.Since, Forced: p.Forced, NotBefore: p.NotBefore,
		State: state, Message: why.Reason, Remedy: why.Remedy, Ended: now.UTC().Truncate(time.Second),
	}
}

// Failure returns why the start has failed or was cancelled.
func (p *PendingStart) Failure() remedy.Failure { return p.Remedy.For(p.Message) }
