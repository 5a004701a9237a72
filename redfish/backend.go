package redfish

import (
	"context"
	"errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// SystemID is the Id of a ComputerSystem, of its Manager and of its Chassis: "<namespace>.<name>", or the
// bare name where the legacy convention is configured.
type SystemID string

// Errors that a [Backend] returns.
var (
	// ErrNotFound means absent or hidden from the caller.
	ErrNotFound = errors.New("not found")
	// ErrNotReady means that the cache has not synced yet.
	ErrNotReady = errors.New("VM cache has not synced yet")
	// ErrUnavailable marks a transient failure.
	ErrUnavailable = errors.New("cluster unavailable")
	// ErrConflict rejects an action in the VM's current state.
	ErrConflict = errors.New("not possible in the current state")
	// ErrInvalid rejects a value that the VM or the configuration does not allow.
	ErrInvalid = errors.New("value not allowed")
	// ErrDenied means that the caller may see the VM but lacks the RBAC permission to change it.
	ErrDenied = errors.New("RBAC permission denied to the caller")
	// ErrForbidden means that the service itself lacks an RBAC permission.
	ErrForbidden = errors.New("RBAC permission denied to the service")
)

// Backend is the protocol's view of the cluster. Its methods read from a cache, never block, and return ErrNotReady
// until the cache has synced.
type Backend interface {
	// Machine returns ErrNotFound if id is absent or hidden. It accepts aliases; Machine.ID is canonical.
	Machine(principal auth.Principal, id SystemID) (Machine, error)
	// Machines lists the visible VMs. It returns the same *Listing until something changes.
	Machines(principal auth.Principal) (*Listing, error)
	// Resolve returns the ID of the named VM in a configured chassis, or ErrNotFound if either is absent or hidden.
	Resolve(principal auth.Principal, chassis auth.ChassisName, name string) (SystemID, error)
	// Chassis lists the configured chassis that are granted to the caller, in configured order.
	Chassis(principal auth.Principal) ([]Chassis, error)
	// Tasks lists the tasks of the visible VMs, sorted by ID.
	Tasks(principal auth.Principal) ([]Task, error)
	// Follow calls report serially for each VM event until stop returns. report may block briefly. There is at most one
	// listener, and no cost without one.
	Follow(report func(VMEvent)) (stop func())
}

// TaskFinder is an optional interface of a [Backend] whose list of tasks can lag behind other replicas.
type TaskFinder interface {
	// Task returns ErrNotFound if the task is absent or hidden. It reads the task's VM from the API server first if the
	// cache does not have the task.
	Task(ctx context.Context, principal auth.Principal, id TaskID) (*Task, error)
}

// Machine is an immutable snapshot of a VM that the caller may see. Methods that change the VM first read its current
// state from the API server, with two calls that their comments do not count.
type Machine interface {
	ID() SystemID
	// Identity is stable for the VM's lifetime and, unlike ID, the same for all callers.
	Identity() string
	// Version changes whenever the result of Describe does.
	Version() Version
	// Describe builds the full description. It allocates, so responses are cached by Version.
	Describe() *System
	// Events returns the VM's Kubernetes Events, newest first, or ErrForbidden.
	Events() ([]PlatformEvent, error)
	// Reset makes one API call, or none if the state is already reached. It returns once reads reflect the change, or
	// with a task ID if the action is pending. Errors wrap ErrConflict, ErrUnavailable or ErrForbidden.
	Reset(ctx context.Context, resetType ResetType) (TaskID, error)
	// Configure makes one API call, or none if nothing changes, and returns once reads reflect it. Errors wrap
	// ErrInvalid, ErrConflict, ErrUnavailable or ErrForbidden.
	Configure(ctx context.Context, change Change) error
	// InsertMedia probes the URL, records the intent with one API call and returns the import's task ID, or "" if the
	// medium is already inserted. Errors wrap ErrConflict if another medium is inserted, or ErrInvalid if the URL is
	// not allowed or the image is definitely missing.
	InsertMedia(ctx context.Context, device MediaID, medium Medium) (TaskID, error)
	// EjectMedia empties a device and cancels its import. An empty device costs no API call.
	EjectMedia(ctx context.Context, device MediaID) error
	// VerifyMedia sets the device's default for [Medium].Verify with one API call.
	VerifyMedia(ctx context.Context, device MediaID, verify bool) error
}

// Refresher is an optional interface of a [Machine] that can lag behind other replicas.
type Refresher interface {
	// Refresh reads the VM from the API server, with two calls, and returns a snapshot whose changes do not repeat them.
	Refresh(ctx context.Context) (Machine, error)
}

// Version identifies a state. Different VMs never share a version, because one URI can name different VMs for different
// callers.
type Version struct {
	// Object is a global change counter's value at the VM's last change. For a list, it counts the list's changes.
	Object uint64
	// Service counts changes that affect everything, such as an API server outage or a new exposure.
	Service uint64
}

// Listing is an immutable list of VMs in canonical order.
type Listing struct {
	Version Version
	IDs     []SystemID
}

// Chassis is a configured chassis and its VMs.
type Chassis struct {
	Name        auth.ChassisName
	Description string
	Machines    *Listing
}
