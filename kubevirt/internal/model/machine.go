package model

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// Machine is a VM with its VMI and the state derived from them. It is immutable: the store replaces it on every change.
type Machine struct {
	Key
	VM  *VM  // nil while only a VMI of that name exists
	VMI *VMI // nil if there is none
	// Revision increases with every change, across all machines.
	Revision uint64
	// Chassis holds the ascending indexes of the chassis that expose the VM.
	Chassis []int
	// OlderNamesakes counts the older VMs of the same name in configured chassis. It is 0 unless system IDs are bare names.
	OlderNamesakes int

	// The parsed annotations, each nil if absent. While the VM has legacy markers, they reflect those.
	PendingStart *record.PendingStart
	Boot         *BootState
	Media        *MediaSet
	// LegacySince is when the current legacy markers were first seen, or zero if there are none.
	LegacySince  time.Time
	MediaFailure StepFailure
	// CleanupFailures is keyed by the name of the volume.
	CleanupFailures map[string]CleanupFailure
	// StatePVC holds the VM's persistent EFI variables and TPM state; nil if there is none.
	StatePVC *Meta
	// TerminatingClaim names a cached PVC of the guest's disks that is being deleted, or is nil. See [Machine.DeletedClaim].
	TerminatingClaim *string
	// Expanded is the template with instance type and preference applied; nil if unknown or not needed.
	Expanded    *Hardware
	ExpandedFor ExpansionKey

	watchOrder
	history
}

// HasVM reports whether the VM exists. m may be nil.
func (m *Machine) HasVM() bool { return m != nil && m.VM != nil }

// IsVM reports whether the VM exists and has not been recreated with another UID. m may be nil.
func (m *Machine) IsVM(uid string) bool { return m.HasVM() && m.VM.UID == uid }

// HasVersionsOf reports whether both machines hold the same resourceVersions of the VM and the VMI. Both must have a VM.
func (m *Machine) HasVersionsOf(other *Machine) bool {
	return m.VM.ResourceVersion == other.VM.ResourceVersion && m.VMI.Version() == other.VMI.Version()
}

// WithVMVersion returns a copy for a later resourceVersion of the VM that differs in no cached field.
func (m *Machine) WithVMVersion(resourceVersion uint64) *Machine {
	vm, next := *m.VM, *m
	vm.ResourceVersion = resourceVersion
	next.VM = &vm
	return &next
}

// WithVM returns a copy with a later version of the VM.
func (m *Machine) WithVM(vm *VM) *Machine {
	next := *m
	next.SetVM(vm)
	return &next
}

// Hardware returns what the guest sees, or would see after a start. It returns nil if that is not known yet.
func (m *Machine) Hardware() *Hardware {
	switch {
	case m.VMI != nil && !m.VMI.IsFinal():
		return &m.VMI.Hardware
	case m.VM.Instancetype == "" && m.VM.Preference == "":
		return &m.VM.Template
	case m.Expanded == nil && m.VMI != nil:
		return &m.VMI.Hardware // an approximation until the spec has been expanded
	default:
		return m.Expanded
	}
}

// ExpansionKey holds everything that the expanded spec of a VM depends on.
type ExpansionKey struct {
	uid        string
	generation int64
	revisions  string
}

func (r *VM) ExpansionKey() ExpansionKey { return ExpansionKey{r.UID, r.Generation, r.Revisions} }

// isExpanded reports whether Expanded stems from the VM's present spec.
func (m *Machine) isExpanded() bool {
	return m.Expanded != nil && m.VM != nil && m.ExpandedFor == m.VM.ExpansionKey()
}

// NeedsExpansion reports whether the hardware is unknown until the instance type and preference are applied.
func (m *Machine) NeedsExpansion() bool {
	if m.VM == nil || m.IsActive() {
		return false
	}
	isExpandable := m.VM.Instancetype != "" || m.VM.Preference != ""
	return isExpandable && m.ExpandedFor != m.VM.ExpansionKey()
}

// Ref identifies the VM in grants. m.VM must not be nil.
func (m *Machine) Ref() auth.MachineRef {
	return auth.MachineRef{Namespace: m.Namespace, Name: m.Name, UID: m.VM.UID}
}

// HasBootOrMedia reports whether this service manages any part of the template.
func (m *Machine) HasBootOrMedia() bool {
	return m.Boot != nil || m.HasMedia()
}
