package redfish

import (
	"cmp"
	"context"
	"maps"
	"strings"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// SubscriptionID is the Id of an EventDestination.
type SubscriptionID string

// Subscription is a push subscription or an open SSE stream.
type Subscription struct {
	ID SubscriptionID `json:"-"`
	// User's current access decides which events are delivered.
	User auth.UserName `json:"user"`
	// Streamed is a stream's owner. User owns a push subscription.
	Streamed auth.Owner `json:"-"`
	// Destination is a URL, or a stream's client address.
	Destination string `json:"destination"`
	// Context is an opaque client string.
	Context string `json:"context,omitempty"`
	// Headers are sent with every delivery. They may hold credentials and are never shown.
	Headers map[string]string `json:"headers,omitempty"`
	// Verify enables TLS verification of the destination.
	Verify  bool        `json:"verify,omitempty"`
	Retry   RetryPolicy `json:"retry,omitempty"`
	Filter  EventFilter `json:"filter,omitzero"`
	Created time.Time   `json:"created"`
}

// RetryPolicy is EventDestination.DeliveryRetryPolicy: what happens to events that cannot be delivered.
type RetryPolicy string

// Supported policies.
const (
	// RetryTerminate removes the subscription after some failures.
	RetryTerminate RetryPolicy = "TerminateAfterRetries"
	// RetryForever uses a fixed interval, RetryBackoff a growing one.
	RetryForever RetryPolicy = "RetryForever"
	RetryBackoff RetryPolicy = "RetryForeverWithBackoff"
)

var retryPolicies = []RetryPolicy{RetryTerminate, RetryForever, RetryBackoff}

// streamScheme is defined by the EventDestination schema.
const streamScheme = "redfish-sse://"

func (s *Subscription) isStream() bool { return strings.HasPrefix(s.Destination, streamScheme) }

func (s *Subscription) owner() auth.Owner { return cmp.Or(s.Streamed, auth.Owner(s.User)) }

// SubscriptionStore persists push subscriptions.
type SubscriptionStore interface {
	auth.Refresher
	// Change applies edit and returns its error, or nil once the result has been reported. It makes one API call, and
	// calls edit again after a conflict.
	Change(ctx context.Context, edit func(map[SubscriptionID]Subscription) error) error
	// OnChange calls report now and after every change. report must not modify its argument or call the store.
	OnChange(report func(map[SubscriptionID]Subscription))
}

// MemorySubscriptions is an in-memory [SubscriptionStore]. The zero value is ready to use.
type MemorySubscriptions struct {
	mu     sync.Mutex
	stored map[SubscriptionID]Subscription
	report func(map[SubscriptionID]Subscription)
}

// Change implements [SubscriptionStore]. It fails only if edit does.
func (m *MemorySubscriptions) Change(_ context.Context, edit func(map[SubscriptionID]Subscription) error) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	next := map[SubscriptionID]Subscription{}
	maps.Copy(next, m.stored)
	if err := edit(next); err != nil {
		return err
	}
	m.stored = next
	m.report(next)
	return nil
}

// Refresh implements [SubscriptionStore]. No other replica shares the store.
func (*MemorySubscriptions) Refresh(context.Context) error { return nil }

// OnChange implements [SubscriptionStore].
func (m *MemorySubscriptions) OnChange(report func(map[SubscriptionID]Subscription)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.report = report
	report(m.stored)
}
