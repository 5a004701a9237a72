package redfish

import (
	"context"
	"errors"
	"fmt"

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
	// ErrConsent is the ErrConflict of a request that has a risk which its client has not accepted.
	ErrConsent = fmt.Errorf("%w without consent", ErrConflict)
	// ErrInvalid rejects a value that the VM or the configuration does not allow.
	ErrInvalid = errors.New("value not allowed")
	// ErrDenied means that the caller may see the VM but lacks the RBAC permission to change it.
	ErrDenied = errors.New("RBAC permission denied to the caller")
	// ErrForbidden means that the service itself lacks an RBAC permission.
	ErrForbidden = errors.New("RBAC permission denied to the service")
)

// Backend is the protocol's view of the cluster. Its methods return ErrNotReady until the cache has synced.
type Backend interface {
	Inventory
	TaskFinder
}

// Inventory finds the VMs that a caller may see. Its methods read from a cache, so they make no API call and do not block.
type Inventory interface {
	// Machine returns ErrNotFound if id is absent or hidden, and ErrConflict if it is a bare name that may mean several VMs.
	// It accepts aliases; Machine.ID is canonical.
	Machine(principal auth.Principal, id SystemID) (Machine, error)
	// Machines lists the visible VMs. It returns the same *Listing until something changes.
	Machines(principal auth.Principal) (*Listing, error)
	// Resolve returns the ID of the named VM in a configured chassis, or ErrNotFound if either is absent or hidden.
	Resolve(principal auth.Principal, chassis auth.ChassisName, name string) (SystemID, error)
	// Chassis lists the configured chassis that are granted to the caller, in configured order.
	Chassis(principal auth.Principal) ([]Chassis, error)
	// Follow calls report serially for each VM event until stop returns. report may block briefly. There is at most one
	// listener, and no cost without one.
	Follow(report func(VMEvent)) (stop func())
}

// TaskFinder finds the tasks of the VMs that a caller may see.
type TaskFinder interface {
	// Tasks lists the tasks of the visible VMs, sorted by ID. It reads from a cache and does not block.
	Tasks(principal auth.Principal) ([]Task, error)
	// Task returns ErrNotFound if the task is absent or hidden. If the cache has the VM but not the task, which another
	// replica may have just created, it waits for two API calls that read the VM.
	Task(ctx context.Context, principal auth.Principal, id TaskID) (*Task, error)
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
