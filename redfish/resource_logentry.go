package redfish

import (
	"cmp"
	"fmt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

type logEntry struct {
	head
	EntryType      string         `json:"EntryType"`
	Format         string         `json:"OemRecordFormat"`
	Created        string         `json:"Created"`
	Modified       string         `json:"Modified,omitempty"`
	Severity       Health         `json:"Severity"`
	Message        string         `json:"Message"`
	MessageID      string         `json:"MessageId,omitempty"`
	MessageArgs    []string       `json:"MessageArgs,omitempty"`
	Originator     string         `json:"Originator,omitempty"`
	OriginatorType string         `json:"OriginatorType"`
	Username       *auth.UserName `json:"Username,omitempty"`
	OriginAddress  *string        `json:"OriginAddress,omitempty"`
	Links          logEntryLinks  `json:"Links"`
}

type logEntryLinks struct {
	Origin link `json:"OriginOfCondition"`
}

// newLogEntry returns an entry in an OEM format.
func newLogEntry(entries, id, format string, system SystemID) logEntry {
	return logEntry{
		head: newHead(entries+"/"+id, schemaLogEntry, "Log Entry "+id), EntryType: "Oem", Format: format,
		Severity: HealthOK, Links: logEntryLinks{link{systemURI(system)}},
	}
}

func (p *PlatformEvent) toLogEntry(entries string, system SystemID) logEntry {
	e := newLogEntry(entries, p.ID, "Kubernetes Event", system)
	e.Created, e.MessageID, e.Originator, e.OriginatorType = timestamp(p.First), p.Reason, p.Component, "SupportingService"
	e.Message = cmp.Or(p.Message, p.Reason)
	if p.Count > 1 {
		e.Message = fmt.Sprintf("%s (%d times)", e.Message, p.Count)
	}
	if p.Last.After(p.First) {
		e.Modified = timestamp(p.Last)
	}
	if p.Warning {
		e.Severity = HealthWarning
	}
	return e
}
