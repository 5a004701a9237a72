package redfish

import (
	"encoding/json"
	"regexp"
	"time"
)

// testEvent holds the parameters of SubmitTestEvent. Only MessageId is required.
type testEvent struct {
	messageID, id, at, message, origin *string
	kind                               *EventType
	health                             *Health
	args                               *[]string
	group                              *int64
}

// See DSP0266, section "MessageId format".
var messageIDPattern = regexp.MustCompile(`^[A-Za-z0-9]+\.\d+\.\d+\.[A-Za-z0-9.]+$`)

func isMessageID(text string) bool {
	return len(text) <= maxShownValue && messageIDPattern.MatchString(text)
}

func isTime(text string) bool {
	_, err := time.Parse(time.RFC3339, text)
	return err == nil
}

func stringSetter(isValid func(string) bool, dst **string) setter {
	return func(value json.RawMessage) MessageID {
		if msg := valueSetter(dst)(value); msg != "" {
			return msg
		}
		if !isValid(**dst) {
			return MsgPropertyValueFormat
		}
		return ""
	}
}

func (t *testEvent) writable() writable {
	return writable{
		"MessageId": stringSetter(isMessageID, &t.messageID), "EventId": nullableSetter(&t.id), "EventTimestamp": orNull(stringSetter(isTime, &t.at)),
		"EventType": orNull(enumSetter(&t.kind, eventTypes)), "Message": nullableSetter(&t.message), "MessageArgs": nullableSetter(&t.args),
		"MessageSeverity": orNull(enumSetter(&t.health, severities)), "Severity": nullableSetter(new(*string)), "OriginOfCondition": nullableSetter(&t.origin),
		"EventGroupId": nullableSetter(&t.group),
	}
}

var testEventParameters = []actionParameter{
	{Name: "MessageId", Required: true, DataType: typeString},
	{Name: "Message", DataType: typeString},
	{Name: "MessageArgs", DataType: typeStrings},
	{Name: "MessageSeverity", DataType: typeString, Allowed: toStrings(severities)},
	{Name: "Severity", DataType: typeString},
	{Name: "EventType", DataType: typeString, Allowed: toStrings(eventTypes)},
	{Name: "EventId", DataType: typeString},
	{Name: "EventTimestamp", DataType: typeString},
	{Name: "EventGroupId", DataType: typeNumber},
	{Name: "OriginOfCondition", DataType: typeString},
}

const testEventInfo = "/SubmitTestEventActionInfo"

func testEventActionInfo(*Service) resource {
	return newActionInfo(eventServiceURI+testEventInfo, "Parameters of SubmitTestEvent", testEventParameters)
}

// record builds the event, with id and now as defaults.
func (t *testEvent) record(id string, now time.Time) *eventRecord {
	r := &eventRecord{
		Type: valueOr(t.kind, eventOther), ID: valueOr(t.id, id), MemberID: "0", Timestamp: valueOr(t.at, timestamp(now)), GroupID: t.group,
		MessageID: *t.messageID, Message: valueOr(t.message, ""), Args: valueOr(t.args, []string{}), Health: valueOr(t.health, HealthOK),
	}
	r.Severity = r.Health
	if t.origin != nil {
		r.Origin = &link{*t.origin}
	}
	return r
}

func valueOr[T any](value *T, fallback T) T {
	if value == nil {
		return fallback
	}
	return *value
}

// submitTestEvent sends a client-defined event to this replica's subscribers.
func submitTestEvent(req *request) error {
	var t testEvent
	if err := req.parseCreate(t.writable()); err != nil {
		return err
	}
	if t.messageID == nil {
		return parameters{action: testEventAction}.missing("MessageId")
	}
	req.service.hub.publishTest(t.record(newRequestID(), req.service.Now()))
	req.sendNoContent()
	return nil
}
