package redfish

import "time"

// ChangeRecorder is an optional interface of a [Machine] that records changes on the platform. The records name their
// users, so [Machine].Events must not return them.
type ChangeRecorder interface {
	// RecordChange is called once for each request whose change the Machine has accepted. It must not block.
	RecordChange(record ChangeRecord)
}

// ChangeRecord describes an accepted change of a VM.
type ChangeRecord struct {
	Reason ChangeReason
	// Message is one line of about 1 KiB at most that names the user and the change. It contains no secret.
	Message string
	At      time.Time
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
