// Package risk is the vocabulary in which the server tells its clients what an action on a system would lose or fail to
// do. The rules are in kubevirt/internal/render. A client only shows the risks of its action and asks for consent.
//
// The package imports only internal/iso.
//
// Read first: [Risk], [Report].
package risk

import (
	"maps"
	"slices"
)

// ID identifies a risk. The values are part of the API and must not change.
type ID string

// Risks that need the user's consent, unless a system lists one without [Risk.Consent].
const (
	DiskDeleted         ID = "DiskDeleted"
	QuorumLoss          ID = "QuorumLoss"
	DataOverwritten     ID = "DataOverwritten"
	GuestRunning        ID = "GuestRunning"
	InstallerNeedsImage ID = "InstallerNeedsImage"
	InstallerRepeats    ID = "InstallerRepeats"
)

// Risks that are only shown, because they often do no harm, and destroy nothing that was meant to last.
const (
	QuorumReduced         ID = "QuorumReduced"
	InstallerInterrupted  ID = "InstallerInterrupted"
	WritesDiscarded       ID = "WritesDiscarded"
	InstallationDiscarded ID = "InstallationDiscarded"
	MACAddressChanges     ID = "MACAddressChanges"
	BootEntriesLost       ID = "BootEntriesLost"
	BootsOtherDevice      ID = "BootsOtherDevice"
	LiveMigrationBlocked  ID = "LiveMigrationBlocked"
	BootImageCancelled    ID = "BootImageCancelled"
	// ShutdownSkipped is no news to a user who has asked to cut the power.
	ShutdownSkipped ID = "ShutdownSkipped"
)

// Action is something that a client can do to a system.
type Action string

// The actions that have risks.
const (
	Start   Action = "Start"
	Stop    Action = "Stop"
	Restart Action = "Restart"
	Pause   Action = "Pause"
	// The risks of Insert and Eject are about the virtual CD.
	Insert    Action = "Insert"
	Eject     Action = "Eject"
	BootImage Action = "BootImage"
	// InsertUSB is an insertion into the virtual USB stick.
	InsertUSB Action = "InsertUSB"
)

var (
	endingTheVMI = []Action{Stop, Restart, BootImage}
	disrupting   = []Action{Stop, Restart, Pause, BootImage}
	booting      = []Action{BootImage}
)

// catalog holds the parts of each risk that are the same for all systems.
var catalog = map[ID]Risk{
	DiskDeleted:         {Actions: endingTheVMI, Consent: "Lose the disk that is being deleted"},
	QuorumLoss:          {Actions: disrupting, Consent: "Break quorum"},
	DataOverwritten:     {Actions: booting, Consent: "Overwrite any data on the disks"},
	GuestRunning:        {Actions: booting, Consent: "Restart the guest"},
	InstallerNeedsImage: {Actions: []Action{Insert, Eject}, Consent: "Take the image from the installer"},
	InstallerRepeats:    {Actions: booting, Consent: "Run the installer again at every reboot"},

	QuorumReduced:         {Actions: disrupting},
	InstallerInterrupted:  {Actions: endingTheVMI},
	ShutdownSkipped:       {Actions: endingTheVMI},
	WritesDiscarded:       {Actions: []Action{Stop, Restart}},
	InstallationDiscarded: {Actions: booting},
	MACAddressChanges:     {Actions: booting},
	BootEntriesLost:       {Actions: booting},
	BootsOtherDevice:      {Actions: booting},
	LiveMigrationBlocked:  {Actions: []Action{Insert, BootImage}},
	BootImageCancelled:    {Actions: []Action{Stop, Insert, Eject}},
}

// All returns the ID of every risk, sorted.
func All() []ID { return slices.Sorted(maps.Keys(catalog)) }

// Risk is an item of Oem.KubeVirt.Risks. Callers with different grants share it, so it names no other VM.
type Risk struct {
	ID ID `json:"Id"`
	// Actions are those that have the risk. The slice is shared.
	Actions []Action
	// OverrideTargets are the values of BootSourceOverrideTarget with which setting a boot override has the risk.
	OverrideTargets []string `json:",omitempty"`
	// Message says what would happen, and Resolution how to avoid that.
	Message    string
	Resolution string `json:",omitempty"`
	// Consent is what the user must agree to before the action is sent, or "" if showing the risk is enough.
	Consent string `json:",omitempty"`
	// MinSystems limits the risk to an action on at least so many systems of one control plane that all have it.
	MinSystems int `json:",omitempty"`
}

// New returns the risk with that ID for one system.
func New(id ID, message, resolution string) Risk {
	r := catalog[id]
	r.ID = id
	r.Message = message
	r.Resolution = resolution
	return r
}

// String returns the message and the resolution.
func (r Risk) String() string {
	if r.Resolution == "" {
		return r.Message
	}
	return r.Message + " " + r.Resolution
}
