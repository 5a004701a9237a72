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
)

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
