package redfish

import (
	"cmp"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"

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

// subscriptionRequest is a parsed POST body.
type subscriptionRequest struct {
	subscriptionChange
	destination, protocol, kind, format *string
	verify, subordinate                 *bool
	headers                             map[string]string
	types                               []EventType
	registries, resources, messages     []string
	severities                          []Health
	origins                             []string
}

func (n *subscriptionRequest) writable() writable {
	w := writable{
		"Destination": valueSetter(&n.destination), "Protocol": enumSetter(&n.protocol, []string{protocolRedfish}),
		"SubscriptionType": enumSetter(&n.kind, []string{kindRedfishEvent}), "EventFormatType": enumSetter(&n.format, []string{formatEvent}),
		"VerifyCertificate": valueSetter(&n.verify), "SubordinateResources": valueSetter(&n.subordinate),
		"HttpHeaders": n.setHeaders, "EventTypes": listSetter(&n.types, func(t EventType) bool { return slices.Contains(filterTypes, t) }),
		"RegistryPrefixes": listSetter(&n.registries, isShort), "ResourceTypes": listSetter(&n.resources, isShort), "MessageIds": listSetter(&n.messages, isShort),
		"Severities": listSetter(&n.severities, func(h Health) bool { return slices.Contains(severities, h) }), "OriginResources": n.setOrigins,
		"SendHeartbeat": falseSetter(new(*bool)), "IncludeOriginOfCondition": falseSetter(new(*bool)),
	}
	maps.Copy(w, n.subscriptionChange.writable())
	return w
}

// filterTypes lists the accepted EventTypes. The last three are never sent.
var filterTypes = append(slices.Clone(eventTypes), "ResourceAdded", "ResourceRemoved", "MetricReport")

const (
	maxListLength   = 64
	maxStringLength = 512
	maxHeaderLength = 4096
)

func isShort(text string) bool { return len(text) <= maxStringLength }

func listSetter[T ~string](dst *[]T, isValid func(T) bool) setter {
	return func(value json.RawMessage) MessageID {
		var list []T
		switch err := json.Unmarshal(value, &list); {
		case err != nil:
			return MsgPropertyValueTypeError
		case len(list) > maxListLength || slices.ContainsFunc(list, func(item T) bool { return !isValid(item) }):
			return MsgPropertyValueNotInList
		}
		*dst = list
		return ""
	}
}

// setOrigins accepts links to resources, which need not exist yet.
func (n *subscriptionRequest) setOrigins(value json.RawMessage) MessageID {
	var links []linkValue
	if json.Unmarshal(value, &links) != nil {
		return MsgPropertyValueTypeError
	}
	for _, l := range links {
		uri := cleanPath(string(l))
		if !strings.HasPrefix(uri+"/", rootURI+"/") || !isShort(uri) || len(n.origins) >= maxListLength {
			return MsgPropertyValueFormat
		}
		n.origins = append(n.origins, uri)
	}
	return ""
}

var (
	headerName  = regexp.MustCompile("^[A-Za-z0-9!#$%&'*+.^_`|~-]{1,128}$")
	headerValue = regexp.MustCompile(`^[\t\x20-\x7e\x80-\xff]*$`)
	// reservedHeaders are controlled by the sender.
	reservedHeaders = []string{"Host", "Content-Length", "Content-Type", "Transfer-Encoding", "Connection", "Upgrade", "Trailer", "Te", "Keep-Alive", "Proxy-Authorization", "Proxy-Connection"}
)

// setHeaders parses HttpHeaders, which are never echoed. Some clients send one object instead of a list.
func (n *subscriptionRequest) setHeaders(value json.RawMessage) MessageID {
	list := []map[string]string{nil}
	if json.Unmarshal(value, &list[0]) != nil && json.Unmarshal(value, &list) != nil {
		return MsgPropertyValueTypeError
	}
	n.headers = map[string]string{}
	for _, headers := range list {
		for name, text := range headers {
			name = http.CanonicalHeaderKey(name)
			if name == "Content-Type" && isJSON(text) {
				continue // what the sender sets anyway
			}
			invalid := !headerName.MatchString(name) || !headerValue.MatchString(text) || len(text) > maxHeaderLength || slices.Contains(reservedHeaders, name)
			if invalid || len(n.headers) >= maxListLength {
				return MsgPropertyValueFormat
			}
			n.headers[name] = text
		}
	}
	return ""
}

// maxSubscriptions bounds storage and the work per event.
const maxSubscriptions = 50

func createSubscription(req *request) error {
	if req.service.Sender == nil {
		return &Error{Status: http.StatusNotImplemented, Message: MsgGeneralError, Detail: "Push subscriptions are not available. Use the SSE stream."}
	}
	var n subscriptionRequest
	if err := req.parseCreate(n.writable(), "Destination", "Protocol"); err != nil {
		return err
	}
	if err := req.service.Sender.Check(*n.destination); err != nil {
		apiErr := propertyError(MsgPropertyValueFormat, "Destination", json.RawMessage(redacted))
		apiErr.Err = err
		return apiErr
	}
	sub := n.build(req)
	if target, err := url.Parse(sub.Destination); err == nil {
		req.auditAttrs = append(req.auditAttrs, slog.String("subscription", string(sub.ID)), slog.String("destination", target.Scheme+"://"+target.Host))
	}
	if _, allowed := req.service.authorizeSubscriber(req.principal.User); !allowed {
		return &Error{Status: http.StatusForbidden, Message: MsgInsufficientPrivilege, Detail: "A subscription requires an Administrator account with access to all chassis."}
	}
	err := req.service.Subscriptions.Change(req.r.Context(), func(all map[SubscriptionID]Subscription) error {
		if len(all) >= maxSubscriptions {
			return &Error{Status: http.StatusServiceUnavailable, Message: MsgEventSubscriptionLimit, Detail: fmt.Sprintf("The limit is %d subscriptions.", maxSubscriptions)}
		}
		all[sub.ID] = sub
		return nil
	})
	if err != nil {
		return err
	}
	return req.sendCreated(subscriptionURI(sub.ID), eventDestinationResource(&sub, nil), nil)
}

func (n *subscriptionRequest) build(req *request) Subscription {
	return Subscription{
		ID: SubscriptionID(newRequestID()), User: req.principal.User, Destination: *n.destination, Context: valueOr(n.context, ""), Headers: n.headers,
		Verify: valueOr(n.verify, false), Retry: cmp.Or(valueOr(n.retry, ""), RetryBackoff), Created: req.service.Now(),
		Filter: EventFilter{
			Types: n.types, Registries: n.registries, Resources: n.resources, Messages: n.messages, Severities: n.severities,
			Origins: n.origins, Subordinates: valueOr(n.subordinate, false),
		},
	}
}
