package redfish

import (
	"context"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// Machine is an immutable snapshot of a VM that the caller may see.
//
// A method that changes the VM blocks. It first reads the VM from the API server, with two calls that its comment does
// not count, and returns ErrNotFound if the VM is gone or hidden by then. It returns ErrDenied if RBAC denies the caller
// the change. It calls [audit.NoteWrite] for each write; a request without one is not recorded as a change.
//
// A request with a list of accepted risks gets ErrConsent if the live state has another risk that needs consent. Only such
// a request makes the further reads for that.
type Machine interface {
	MachineReader
	MachineChanger
	MediaChanger
	MachineLog
	ConsoleProvider
}

// MachineReader describes a VM. Only the methods that take a context can block or make an API call.
type MachineReader interface {
	// ID returns the canonical ID, which can differ between callers.
	ID() SystemID
	// Identity is stable for the VM's lifetime and, unlike ID, the same for all callers.
	Identity() string
	// Version changes whenever the result of Describe does.
	Version() Version
	// Describe builds the full description. It allocates, so responses are cached by Version.
	Describe() *System
	// Refresh reads the VM from the API server, with two calls, and returns a snapshot whose changes do not repeat them.
	// It returns ErrNotFound if the VM is gone or hidden by then.
	Refresh(ctx context.Context) (Machine, error)
	// ConfirmPower returns a snapshot that says PowerOff only if a read of the API server has just confirmed it, because
	// a client that fences a system trusts Off. The snapshot says PowerUnknown if that read fails, or if the VM is gone
	// or hidden. Callers share one call a second. In any other state it makes no call and does not block.
	ConfirmPower(ctx context.Context) Machine
}

// MachineChanger changes a VM's power state and settings, as described at [Machine].
type MachineChanger interface {
	// Reset makes one API call, or none if the state is already reached. It returns once reads reflect the change, or
	// with a task ID if the action is pending. The warning is [oem.Member].DisruptionWarning just before the reset, or "" if
	// the reset disrupts nothing; for a member of a control plane, it takes further reads. Errors wrap ErrConflict,
	// ErrUnavailable or ErrForbidden.
	Reset(ctx context.Context, resetType ResetType, accepted risk.Accepted) (task TaskID, warning string, err error)
	// Configure makes one API call, or none if nothing changes, and returns once reads reflect it. Errors wrap
	// ErrInvalid, ErrConflict, ErrUnavailable or ErrForbidden.
	Configure(ctx context.Context, change Change) error
	// BootImage checks the image, records the action with a few API calls and returns its task, or "" for a dry run.
	// After an error nothing has changed. Errors wrap ErrInvalid if the image is unusable, ErrConflict, ErrUnavailable or
	// ErrForbidden.
	BootImage(ctx context.Context, medium Medium, resetType ResetType, options oem.BootImageOptions) (task TaskID, warnings oem.BootImageWarnings, err error)
	// CancelTask records the cancellation of a BootImage with one API call, and returns once the action has been undone.
	// It returns ErrConflict if the task is another one or has completed.
	CancelTask(ctx context.Context, id TaskID) error
}

// MediaChanger changes a VM's virtual media, as described at [Machine].
type MediaChanger interface {
	// AuthorizeMedia changes nothing, and returns ErrDenied if RBAC denies the caller InsertMedia. For a Kubernetes user,
	// it waits for an access review unless the decision is cached.
	AuthorizeMedia(ctx context.Context) error
	// InsertMedia probes the URL, records the intent with one API call and returns the import's task ID, or "" if the
	// medium is already inserted. Errors wrap ErrConflict if another medium is inserted, or ErrInvalid if the URL is
	// not allowed or the image is definitely missing.
	InsertMedia(ctx context.Context, device MediaID, medium Medium) (TaskID, error)
	// EjectMedia empties a device and cancels its import with one API call. An empty device costs none.
	EjectMedia(ctx context.Context, device MediaID, accepted risk.Accepted) error
	// VerifyMedia sets the device's default for [Medium].Verify with one API call. Nil leaves it to the configuration.
	VerifyMedia(ctx context.Context, device MediaID, verify *bool) error
}

// MachineLog reads and writes a VM's Kubernetes Events. No method blocks: reads use a cache, and each record costs one API
// call in the background.
type MachineLog interface {
	// Events returns the VM's Events, newest first, or ErrForbidden if the service may not read them. It leaves out the
	// records of changes and of consoles, which name their users.
	Events() ([]PlatformEvent, error)
	// LogChange records an accepted change, or access to a console, with its entry for the audit logs of all replicas.
	LogChange(record ChangeRecord, entry audit.Entry)
	// Changes returns the entries that any replica has passed to LogChange, in any order.
	Changes() []audit.Entry
}

// ChangeRecord describes an accepted change of a VM, or access to its console.
type ChangeRecord struct {
	Reason ChangeReason
	// Message is one line of about 1 KiB at most that names the user and the change. It contains no secret.
	Message string
	At      time.Time
	// Use is for [ConsoleProvider].ConsoleUses. It is nil unless the record is about a console that serves one client.
	Use *audit.ConsoleUse
}

// ChangeReason is the kind of a change. The values are the reasons of Kubernetes Events and must not change.
type ChangeReason string

// Kinds of changes.
const (
	ReasonReset           ChangeReason = "RedfishReset"
	ReasonSettingsChanged ChangeReason = "RedfishSettingsChanged"
	ReasonMediaInserted   ChangeReason = "RedfishMediaInserted"
	ReasonMediaEjected    ChangeReason = "RedfishMediaEjected"
	ReasonConsoleOpened   ChangeReason = "RedfishConsoleOpened"
)
