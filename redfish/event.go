package redfish

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// VMEvent is a change of a VM. One of the fields after Seen is set; Health may accompany Media.
type VMEvent struct {
	At time.Time
	// Seen returns the VM's current ID for a caller, or false if the event is not for that caller.
	Seen func(principal auth.Principal) (SystemID, bool)
	// Power and Health are the new values. Health is the device's if Media is set.
	Power  PowerState
	Health Health
	// Boot means that the override, order or firmware changed.
	Boot bool
	// Media is the device that has changed.
	Media MediaID
	// Task started or ended.
	Task *Task
	// Created and Removed mean that the VM has entered or left the caller's Systems collection.
	Created, Removed bool
	// Moved means that the VM is on another node or in another control plane.
	Moved bool
	// Member means that the VM's [Member] has changed, perhaps because of another VM.
	Member bool
	// Lost means that changes of any VMs may have gone unreported. It is for every caller, and needs no Seen.
	Lost bool
}

// EventType is deprecated in Redfish, but clients still filter by it.
type EventType string

const (
	eventAlert   EventType = "Alert"
	eventStatus  EventType = "StatusChange"
	eventUpdated EventType = "ResourceUpdated"
	eventOther   EventType = "Other"
)

var eventTypes = []EventType{eventAlert, eventStatus, eventUpdated, eventOther}

// The registries whose messages are sent as events.
const (
	resourceEvents = "ResourceEvent.1.4."
	taskEvents     = "TaskEvent.1.0."
)

// eventBody is an Event. It has no URI.
type eventBody struct {
	ODataType schema        `json:"@odata.type"`
	ID        string        `json:"Id"`
	Name      string        `json:"Name"`
	Context   string        `json:"Context,omitempty"`
	Events    []eventRecord `json:"Events"`
}

// eventRecord is one event. Severity repeats MessageSeverity because older clients read only that.
type eventRecord struct {
	Type       EventType `json:"EventType"`
	ID         string    `json:"EventId"`
	MemberID   string    `json:"MemberId"`
	Timestamp  string    `json:"EventTimestamp,omitempty"`
	GroupID    *int64    `json:"EventGroupId,omitempty"`
	MessageID  string    `json:"MessageId"`
	Message    string    `json:"Message,omitempty"`
	Args       []string  `json:"MessageArgs"`
	Health     Health    `json:"MessageSeverity"`
	Severity   Health    `json:"Severity"`
	Resolution string    `json:"Resolution,omitempty"`
	Origin     *link     `json:"OriginOfCondition,omitempty"`

	originType schema // empty for a test event and for the notice of a loss
}

// queuedEvent is a VM event or a test event.
type queuedEvent struct {
	id string
	VMEvent
	test *eventRecord
}

func newLossEvent(now time.Time) *queuedEvent {
	return &queuedEvent{id: newRequestID(), VMEvent: VMEvent{At: now, Lost: true}}
}

// powerEvents are the messages for a new power state.
var powerEvents = map[PowerState]struct{ message, text string }{
	PowerOn:          {"ResourcePoweredOn", "System %s is on."},
	PowerPoweringOn:  {"ResourcePoweringOn", "System %s is powering on."},
	PowerOff:         {"ResourcePoweredOff", "System %s is off."},
	PowerPoweringOff: {"ResourcePoweringOff", "System %s is powering off."},
	PowerPaused:      {"ResourcePaused", "System %s is paused."},
}

// recordFor renders the event for a caller, or returns nil if it is hidden.
func (e *queuedEvent) recordFor(principal auth.Principal) *eventRecord {
	if e.test != nil {
		if !needManager.allows(&principal, "") {
			return nil
		}
		return e.test
	}
	if e.Lost {
		m := newMessage(msgEventBufferExceeded, nil)
		return &eventRecord{
			Type: eventAlert, ID: e.id, Timestamp: timestamp(e.At), MessageID: m.MessageID, Message: m.Message, Args: m.MessageArgs,
			Health: m.MessageSeverity, Severity: m.Severity, Resolution: m.Resolution,
		}
	}
	id, visible := e.Seen(principal)
	if !visible {
		return nil
	}
	r := e.record(id)
	r.ID, r.Timestamp = e.id, timestamp(e.At)
	r.Severity = r.Health
	return &r
}

func (o *VMEvent) record(id SystemID) eventRecord {
	uri, typ := systemURI(id), schemaComputerSystem
	if o.Media != "" {
		uri, typ = uri+"/VirtualMedia/"+string(o.Media), schemaVirtualMedia
	}
	r := eventRecord{Type: eventUpdated, Health: HealthOK, Args: []string{}, Origin: &link{uri}, originType: typ, Resolution: "Read the resource for its current state."}
	switch {
	case o.Task != nil:
		m := o.Task.message()
		r.Type, r.MessageID, r.Message, r.Args, r.Health = eventStatus, m.MessageID, m.Message, m.MessageArgs, m.MessageSeverity
		r.Origin, r.originType = &link{tasksURI + "/" + string(o.Task.ID)}, schemaTask
	case o.Power != "":
		e := powerEvents[o.Power]
		r.Type, r.MessageID, r.Message, r.Args = eventStatus, resourceEvents+e.message, fmt.Sprintf(e.text, id), []string{uri}
	case o.Health != "":
		r.Type, r.MessageID, r.Args, r.Health = eventAlert, resourceEvents+"ResourceStatusChanged"+string(o.Health), []string{uri, string(o.Health)}, o.Health
		r.Message = fmt.Sprintf("The health of %s is now %s.", cmp.Or(string(o.Media), string(id)), o.Health)
	case o.Created:
		r.Type, r.MessageID, r.Message = eventOther, resourceEvents+"ResourceCreated", "System "+string(id)+" has been added."
	case o.Removed:
		r.Type, r.MessageID, r.Message, r.Resolution = eventOther, resourceEvents+"ResourceRemoved", "System "+string(id)+" has been removed.", "None."
	case o.Member:
		r.MessageID, r.Message = resourceEvents+"ResourceChanged", "The state of "+string(id)+" in its control plane has changed."
	case o.Moved:
		r.MessageID, r.Message = resourceEvents+"ResourceChanged", "The node or control plane of "+string(id)+" has changed."
	default:
		r.MessageID, r.Message = resourceEvents+"ResourceChanged", "The boot configuration of "+string(id)+" has changed."
		if o.Media != "" {
			r.Message = "The media in device " + string(o.Media) + " of " + string(id) + " has changed."
		}
	}
	return r
}

// eventPayload numbers the records and encodes them as one Event. That has the ID of its last record, because a retry may
// have more records than the attempt before it.
func eventPayload(context string, records ...eventRecord) []byte {
	for i := range records {
		records[i].MemberID = strconv.Itoa(i)
	}
	return mustMarshalEvent(eventBody{ODataType: schemaEvent, ID: records[len(records)-1].ID, Name: "Event", Context: context, Events: records})
}

func mustMarshalEvent(value any) []byte {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err) // our own type
	}
	return text
}

// EventFilter selects the events that match all of its non-empty lists.
type EventFilter struct {
	Types        []EventType `json:"types,omitempty"`
	Registries   []string    `json:"registries,omitempty"`
	Resources    []string    `json:"resources,omitempty"` // such as "ComputerSystem"
	Messages     []string    `json:"messages,omitempty"`  // ids, with or without their registry and its version
	Severities   []Health    `json:"severities,omitempty"`
	Origins      []string    `json:"origins,omitempty"` // URIs
	Subordinates bool        `json:"subordinates,omitempty"`
}

// matches is always true for a test event and for the notice of a loss.
func (f *EventFilter) matches(r *eventRecord) bool {
	if r.originType == "" {
		return true
	}
	registry, _, _ := strings.Cut(r.MessageID, ".")
	return allows(f.Types, func(t EventType) bool { return t == r.Type }) &&
		allows(f.Registries, func(name string) bool { return name == registry }) &&
		allows(f.Resources, func(kind string) bool { return kind == r.originType.kind() }) &&
		allows(f.Messages, func(id string) bool { return isSameMessage(id, r.MessageID) }) &&
		allows(f.Severities, func(health Health) bool { return health == r.Health }) &&
		allows(f.Origins, func(uri string) bool {
			return uri == r.Origin.ODataID || f.Subordinates && strings.HasPrefix(r.Origin.ODataID, uri+"/")
		})
}

// allows reports whether a list is empty or has a member that matches.
func allows[T any](list []T, matches func(T) bool) bool {
	return len(list) == 0 || slices.ContainsFunc(list, matches)
}

// isSameMessage compares message IDs, ignoring versions. wanted may omit the registry.
func isSameMessage(wanted, id string) bool {
	registry, _, _ := strings.Cut(id, ".")
	key := id[strings.LastIndexByte(id, '.')+1:]
	wantedKey := wanted[strings.LastIndexByte(wanted, '.')+1:]
	wantedRegistry, _, qualified := strings.Cut(wanted, ".")
	return wantedKey == key && (!qualified || wantedRegistry == registry)
}
