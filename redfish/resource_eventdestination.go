package redfish

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

type eventDestination struct {
	head
	Destination string              `json:"Destination"`
	Context     string              `json:"Context"`
	Protocol    string              `json:"Protocol"`
	Kind        string              `json:"SubscriptionType"`
	Format      string              `json:"EventFormatType"`
	Headers     []map[string]string `json:"HttpHeaders"` // write-only: always empty
	Status      statusBody          `json:"Status"`
	Verify      *bool               `json:"VerifyCertificate,omitempty"`
	Retry       RetryPolicy         `json:"DeliveryRetryPolicy,omitempty"`
	Types       []EventType         `json:"EventTypes,omitempty"` // deprecated; shown only if set
	Registries  []string            `json:"RegistryPrefixes,omitempty"`
	Resources   []string            `json:"ResourceTypes,omitempty"`
	Messages    []string            `json:"MessageIds,omitempty"`
	Severities  []Health            `json:"Severities,omitempty"`
	Origins     []link              `json:"OriginResources,omitempty"`
	Subordinate bool                `json:"SubordinateResources,omitempty"`
	Writeable   []string            `json:"@Redfish.WriteableProperties,omitempty"`
}

const (
	protocolRedfish  = "Redfish"
	kindRedfishEvent = "RedfishEvent"
	kindStream       = "SSE"
	formatEvent      = "Event"
)

func subscriptionURI(id SubscriptionID) string { return subscriptionsURI + "/" + string(id) }

// eventDestinationResource renders a subscription and its last failure, if any.
func eventDestinationResource(s *Subscription, failure *Condition) eventDestination {
	uri := subscriptionURI(s.ID)
	body := eventDestination{
		head: newHead(uri, schemaEventDestination, "Subscription of "+string(s.User)), Destination: s.Destination, Context: s.Context,
		Protocol: protocolRedfish, Kind: kindStream, Format: formatEvent, Headers: []map[string]string{}, Status: statusOK,
	}
	if s.isStream() {
		return body
	}
	f := &s.Filter
	body.Kind, body.Verify, body.Retry = kindRedfishEvent, new(s.Verify), s.Retry
	body.Types, body.Registries, body.Resources, body.Messages, body.Severities = f.Types, f.Registries, f.Resources, f.Messages, f.Severities
	body.Origins, body.Subordinate = toLinks(f.Origins), f.Subordinates
	body.Writeable = new(subscriptionChange).writable().names("")
	if failure != nil {
		body.Status = newStatusBody(uri, Status{State: StateEnabled, Health: HealthWarning, Conditions: []Condition{*failure}})
	}
	return body
}

func toLinks(uris []string) []link {
	links := make([]link, len(uris))
	for i, uri := range uris {
		links[i].ODataID = uri
	}
	return links
}

// subscriptionCollection lists the subscriptions that the caller may read.
func subscriptionCollection(req *request) (content, error) {
	return content{build: func() (resource, error) {
		var ids []SubscriptionID
		for _, s := range req.service.hub.list() {
			if ownerOrManager.allows(&req.principal, s.owner()) {
				ids = append(ids, s.ID)
			}
		}
		slices.Sort(ids)
		return newCollection(subscriptionsURI, schemaEventDestinationCollection, "Event Subscriptions", linksTo(subscriptionsURI, ids)), nil
	}}, nil
}

func subscriptionByID(req *request) (content, error) {
	found := req.subscriber()
	if found == nil {
		return content{}, ErrNotFound
	}
	return content{build: func() (resource, error) {
		return eventDestinationResource(&found.Subscription, found.failure.Load()), nil
	}}, nil
}

// subscriber returns the subscriber in the URI, or nil.
func (req *request) subscriber() *subscriber {
	return req.service.hub.find(SubscriptionID(req.vars["EventDestinationId"]))
}

func subscriptionOwner(req *request) auth.Owner {
	if found := req.subscriber(); found != nil {
		return found.owner()
	}
	return ""
}

// deleteSubscription deletes a subscription or closes a stream.
func deleteSubscription(req *request) error {
	found := req.subscriber()
	switch {
	case found == nil:
		return ErrNotFound
	case found.isStream():
		req.service.hub.remove(found.ID)
	default:
		remove := func(all map[SubscriptionID]Subscription) error { delete(all, found.ID); return nil }
		if err := req.service.Subscriptions.Change(req.r.Context(), remove); err != nil {
			return err
		}
	}
	req.sendNoContent()
	return nil
}

// subscriptionChange is a parsed PATCH body.
type subscriptionChange struct {
	context *string
	retry   *RetryPolicy
}

func (s *subscriptionChange) writable() writable {
	return writable{"Context": stringSetter(isShort, &s.context), "DeliveryRetryPolicy": enumSetter(&s.retry, retryPolicies)}
}

// patchSubscription updates a subscription. Streams are read-only.
func patchSubscription(req *request) error {
	found := req.subscriber()
	if found == nil {
		return ErrNotFound
	}
	var change subscriptionChange
	w := change.writable()
	if found.isStream() {
		w = writable{}
	}
	return req.servePatch(w, func() error {
		return req.service.Subscriptions.Change(req.r.Context(), func(all map[SubscriptionID]Subscription) error {
			s, ok := all[found.ID]
			if !ok {
				return ErrNotFound
			}
			s.Context, s.Retry = valueOr(change.context, s.Context), valueOr(change.retry, s.Retry)
			all[s.ID] = s
			return nil
		})
	})
}
