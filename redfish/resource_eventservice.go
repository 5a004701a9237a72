package redfish

import (
	"regexp"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

const (
	eventServiceURI  = rootURI + "/EventService"
	subscriptionsURI = eventServiceURI + "/Subscriptions"
	streamURI        = eventServiceURI + "/SSE"

	testEventAction = "EventService.SubmitTestEvent"
)

type eventService struct {
	head
	Enabled     bool              `json:"ServiceEnabled"`
	Status      statusBody        `json:"Status"`
	Attempts    int               `json:"DeliveryRetryAttempts"`
	Interval    int               `json:"DeliveryRetryIntervalSeconds"`
	Formats     []string          `json:"EventFormatTypes"`
	Registries  []string          `json:"RegistryPrefixes"`
	Resources   []string          `json:"ResourceTypes"`
	Severities  []Health          `json:"Severities"`
	Origins     bool              `json:"OriginResourcesSupported"`
	Subordinate bool              `json:"SubordinateResourcesSupported"`
	StreamURI   string            `json:"ServerSentEventUri"`
	List        link              `json:"Subscriptions"`
	Actions     map[string]action `json:"Actions"`
}

// Filter values that EventService advertises.
var (
	eventRegistries = []string{"ResourceEvent", "TaskEvent"}
	eventResources  = []string{schemaComputerSystem.kind(), schemaVirtualMedia.kind(), schemaTask.kind()}
	severities      = []Health{HealthOK, HealthWarning, HealthCritical}
)

func eventServiceResource(s *Service) resource {
	return eventService{
		head: newHead(eventServiceURI, schemaEventService, "Event Service"), Enabled: true, Status: statusOK,
		Attempts: deliveryAttempts, Interval: int(s.RetryInterval / time.Second),
		Formats: []string{formatEvent}, Registries: eventRegistries, Resources: eventResources, Severities: severities,
		Origins: true, Subordinate: true, StreamURI: streamURI, List: link{subscriptionsURI},
		Actions: map[string]action{"#" + testEventAction: {Target: eventServiceURI + "/Actions/" + testEventAction, Info: eventServiceURI + testEventInfo}},
	}
}

// testEvent holds the parameters of SubmitTestEvent. Only MessageId is required.
type testEvent struct {
	messageID, id, at, message *string
	origin                     *linkValue
	kind                       *EventType
	health, severity           *Health
	args                       *[]string
	group                      *int64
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

func (t *testEvent) writable() writable {
	return writable{
		"MessageId": stringSetter(isMessageID, &t.messageID), "EventId": valueSetter(&t.id), "EventTimestamp": stringSetter(isTime, &t.at),
		"EventType": enumSetter(&t.kind, filterTypes), "Message": valueSetter(&t.message), "MessageArgs": valueSetter(&t.args),
		"MessageSeverity": enumSetter(&t.health, severities), "Severity": valueSetter(&t.severity), "OriginOfCondition": valueSetter(&t.origin),
		"EventGroupId": valueSetter(&t.group),
	}
}

var testEventParameters = []actionParameter{
	{Name: "MessageId", Required: true, DataType: typeString},
	{Name: "Message", DataType: typeString},
	{Name: "MessageArgs", DataType: typeStrings},
	{Name: "MessageSeverity", DataType: typeString, Allowed: text.Strings(severities)},
	{Name: "Severity", DataType: typeString},
	{Name: "EventType", DataType: typeString, Allowed: text.Strings(filterTypes)},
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
		Type: valueOr(t.kind, eventOther), ID: valueOr(t.id, id), Timestamp: valueOr(t.at, timestamp(now)), GroupID: t.group,
		MessageID: *t.messageID, Message: valueOr(t.message, ""), Args: valueOr(t.args, []string{}), Health: valueOr(t.health, HealthOK),
	}
	if t.health == nil && slices.Contains(severities, valueOr(t.severity, "")) { // the deprecated parameter is free text
		r.Health = *t.severity
	}
	r.Severity = r.Health
	if t.origin != nil {
		r.Origin = &link{string(*t.origin)}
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
		return parameters{action: testEventAction}.missing("MessageId", valueHints["MessageId"])
	}
	req.service.hub.publishTest(t.record(newRequestID(), req.service.Now()))
	req.sendNoContent()
	return nil
}
