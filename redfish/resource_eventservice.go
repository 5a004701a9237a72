package redfish

import "time"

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
