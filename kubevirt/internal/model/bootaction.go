package model

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// BootActionAnnotation holds a [BootAction].
const BootActionAnnotation = record.BootActionAnnotation

// BootAction is the progress or the outcome of the last KubeVirt.BootImage. It is immutable.
//
// The action keeps its medium here until the import has succeeded, so a failed import has nothing to undo. Each later
// change of the VM is in one patch with the change of State, so any replica can continue after a crash.
type BootAction struct {
	// Version is the format version. A value with a newer one is never modified.
	Version int         `json:"v"`
	VM      string      `json:"vm"` // UID
	ID      string      `json:"id"` // random; part of the task ID
	State   ActionState `json:"state"`
	// Medium is the insertion that the action makes. Once the action has ended, only its sequence number remains.
	Medium        *Medium           `json:"medium"`
	Reset         redfish.ResetType `json:"reset"`
	OverwriteData bool              `json:"overwriteData,omitempty"`
	// Accepted is nil if the request had no list of risks. With OverwriteData, a list has DataOverwritten.
	Accepted risk.Accepted `json:"acceptedRisks,omitzero"`
	// PVCs are those that the VM named at the request. The list is nil in a record of 0.6.0 or earlier.
	PVCs []string `json:"pvcs,omitzero"`
	// Blank is true if the disks were known to hold no data at the time of the request.
	Blank bool `json:"blank,omitempty"`
	// Previous is what undoing the action restores.
	Previous PreviousSettings `json:"previous,omitzero"`
	Since    time.Time        `json:"since"`
	// Applied is when the medium and the override went into the VM.
	Applied time.Time `json:"applied,omitzero"`
	Ended   time.Time `json:"ended,omitzero"`
	// Message and Remedy say why the action has failed or was cancelled. 0.6.0 and earlier put both into Message.
	Message string    `json:"message,omitempty"`
	Remedy  remedy.ID `json:"remedy,omitempty"`
}

// PreviousSettings describes a VM before a [BootAction]. The request sets On and Baseline, and the rest is
// set when the action is applied.
type PreviousSettings struct {
	On bool `json:"on,omitempty"`
	// Baseline is set for a VM that was off or shutting down.
	record.Baseline
	// CD is the value of [markers.MediaCd], and Override that of [markers.Boot].
	CD       string `json:"cd,omitempty"`
	Override string `json:"override,omitempty"`
}

const bootActionVersion = 1

// ActionState is the state of a [BootAction].
type ActionState string

const (
	// ActionImporting has not changed the VM.
	ActionImporting ActionState = "importing"
	// ActionStopping has been applied by 0.3.0, which cuts the power of the previous guest before it stores
	// the pending start.
	ActionStopping ActionState = "stopping"
	// ActionStarting has been applied, and waits for a guest that consumes the override.
	ActionStarting ActionState = "starting"
	// ActionCancelling has been applied, and a client has asked to undo it.
	ActionCancelling ActionState = "cancelling"
	ActionDone       ActionState = "done"
	ActionFailed     ActionState = "failed"
	ActionCancelled  ActionState = "cancelled"
)

// NewBootAction returns an action that is about to import the medium.
func NewBootAction(m *Machine, id string, medium *Medium) *BootAction {
	action := &BootAction{Version: bootActionVersion, VM: m.VM.UID, ID: id, State: ActionImporting, Medium: medium, Since: medium.Since}
	action.PVCs = append([]string{}, m.VM.Template.UserPVCs()...)
	switch m.Intent().Power {
	case record.On, record.Later:
		action.Previous.On = true
	case record.Off:
		action.Previous.Baseline = m.Baseline(medium.Since)
	case record.Held: // the request halts the VM
	}
	return action
}

// ParseBootAction returns nil if the annotation is absent, invalid, or copied from a VM with another UID.
func ParseBootAction(text, vmUID string) *BootAction {
	if text == "" {
		return nil
	}
	var a BootAction
	err := record.Decode(text, &a)
	switch {
	case a.VM != vmUID:
		return nil
	case a.IsNewerFormat():
		return &BootAction{Version: a.Version, Medium: &Medium{}}
	case err != nil, a.Version < 1, !record.ValidTaskID.MatchString(a.ID), a.Medium == nil:
		return nil
	}
	a.Medium = ParseMedium(a.Medium.String()) // the same checks as for any medium
	isNewImport := a.Medium.Is(MediaImporting) && a.Medium.LegacyPVC == ""
	if a.Medium == nil || a.IsRunning() && !isNewImport {
		return nil
	}
	return &a
}

// String returns the annotation's value.
func (a *BootAction) String() string { return record.Encode(a) }

// IsNewerFormat reports whether a newer version of the service has written the annotation. a may be nil.
func (a *BootAction) IsNewerFormat() bool { return a != nil && a.Version > bootActionVersion }

// Is reports whether there is an action in the state.
func (a *BootAction) Is(state ActionState) bool { return a != nil && a.State == state }

// IsApplied reports whether there is an action that has changed the VM and has not ended.
func (a *BootAction) IsApplied() bool {
	return a.Is(ActionStopping) || a.Is(ActionStarting) || a.Is(ActionCancelling)
}

// IsRunning reports whether there is an action that has not ended.
func (a *BootAction) IsRunning() bool { return a.Is(ActionImporting) || a.IsApplied() }

// Failure returns why the action has failed or was cancelled.
func (a *BootAction) Failure() remedy.Failure { return a.Remedy.For(a.Message) }

// WithOutcome returns a finished copy. It keeps no image URL, which may be secret.
func (a *BootAction) WithOutcome(state ActionState, why remedy.Failure, now time.Time) *BootAction {
	next := *a
	next.State = state
	next.Message = TruncateMessage(why.Reason)
	next.Remedy = why.Remedy
	next.Ended = now.UTC()
	next.Medium = &Medium{Version: MediumVersion, ID: a.Medium.ID, Insertion: a.Medium.Insertion, State: MediaEmpty, Since: a.Since}
	next.Previous = PreviousSettings{}
	next.PVCs = nil
	return &next
}

// AsCancelled returns a copy of a running action that has ended or, if it has been applied, is to be undone.
func (a *BootAction) AsCancelled(message string, now time.Time) *BootAction {
	if !a.IsApplied() {
		return a.WithOutcome(ActionCancelled, remedy.Without(message), now)
	}
	next := *a
	next.State = ActionCancelling
	next.Message = message
	return &next
}

// BootAction returns the VM's last action, or nil.
func (m *Machine) BootAction() *BootAction {
	if m.Media == nil {
		return nil
	}
	return m.Media.action
}

// Staged returns the machine as if the medium that its action imports were in the CD, so that the rules for imports
// apply to that medium. It returns nil if no action imports.
func (m *Machine) Staged() *Machine {
	a := m.BootAction()
	if !a.Is(ActionImporting) {
		return nil
	}
	return m.WithStaged(a.Medium)
}

// WithStaged is Staged for the medium of an action that is not stored yet.
func (m *Machine) WithStaged(medium *Medium) *Machine {
	staged := m.WithMedium(redfish.MediaCd, medium)
	staged.Media.staged = true
	return staged
}

// IsStaged reports whether the machine comes from Staged. Its CD must then not be written to the VM.
func (m *Machine) IsStaged() bool { return m.Media != nil && m.Media.staged }

// IsKeptForBootAction reports whether the action imports into the volume, or would put it back into the CD.
func (m *Machine) IsKeptForBootAction(volume string) bool {
	a := m.BootAction()
	if !a.IsRunning() {
		return a.IsNewerFormat()
	}
	kept := a.Medium
	if a.IsApplied() {
		kept = ParseMedium(a.Previous.CD)
	}
	if !kept.IsInserted() {
		return false
	}
	return volume == VolumeName(m.VM.UID, redfish.MediaCd, kept) || kept.Shared > 0 && volume == kept.SharedName()
}

// LastInsertion returns the highest sequence number that the VM's annotations have for the device. A volume with a higher
// one is newer than the cached VM.
func (m *Machine) LastInsertion(device redfish.MediaID) int64 {
	var last int64
	if medium := m.Medium(device); medium != nil {
		last = medium.Insertion
	}
	if a := m.BootAction(); a != nil && device == redfish.MediaCd {
		last = max(last, a.Medium.Insertion)
	}
	return last
}
