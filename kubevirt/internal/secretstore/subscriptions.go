package secretstore

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"sync/atomic"

	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// subscriptionSecret holds the event subscriptions, including their HTTP headers.
const subscriptionSecret = "kubevirt-redfish-subscriptions" //nolint:gosec // a name, not a secret

// Subscriptions stores event subscriptions in a Secret, so that all replicas share them and they survive a restart. If
// RBAC denies writing the Secret, each replica keeps its own in memory. It implements [redfish.SubscriptionStore].
type Subscriptions struct {
	secret *Secret
	memory atomic.Pointer[redfish.MemorySubscriptions] // nil until a write is denied
	notify func(map[redfish.SubscriptionID]redfish.Subscription)
	logger *slog.Logger
}

var _ redfish.SubscriptionStore = (*Subscriptions)(nil)

func NewSubscriptions(client kubernetes.Interface, namespace string, logger *slog.Logger) *Subscriptions {
	return &Subscriptions{secret: NewSecret(client, namespace, subscriptionSecret, logger), logger: logger}
}

// Run watches the Secret until ctx ends.
func (s *Subscriptions) Run(ctx context.Context) { s.secret.Run(ctx) }

// HasSynced reports whether the Secret has been listed once, or permission was denied.
func (s *Subscriptions) HasSynced() bool { return s.secret.synced.Load() }

// OnChange implements [redfish.SubscriptionStore].
func (s *Subscriptions) OnChange(notify func(map[redfish.SubscriptionID]redfish.Subscription)) {
	s.notify = notify
	s.secret.OnChange(func(data map[string][]byte) {
		if s.memory.Load() == nil {
			notify(decodeSubscriptions(data))
		}
	})
}

// Refresh implements [auth.Refresher].
func (s *Subscriptions) Refresh(ctx context.Context) error { return s.secret.refresh(ctx) }

// Change implements [redfish.SubscriptionStore].
func (s *Subscriptions) Change(ctx context.Context, edit func(map[redfish.SubscriptionID]redfish.Subscription) error) error {
	if memory := s.memory.Load(); memory != nil {
		return memory.Change(ctx, edit)
	}
	err := s.secret.Update(ctx, func(data map[string][]byte) error {
		subscriptions := decodeSubscriptions(data)
		if err := edit(subscriptions); err != nil {
			return err
		}
		return encodeSubscriptions(data, subscriptions)
	})
	if !errors.Is(err, errDenied) {
		return err
	}
	s.logger.Warn("permission to write Secret denied; event subscriptions exist on this replica only", "err", err)
	memory := &redfish.MemorySubscriptions{}
	if s.memory.CompareAndSwap(nil, memory) {
		memory.OnChange(s.notify)
	}
	return s.memory.Load().Change(ctx, edit)
}

// storedSubscription is a value in the Secret. Its key is the subscription's ID.
type storedSubscription struct {
	Version int `json:"v"`
	redfish.Subscription
}

func decodeSubscription(id redfish.SubscriptionID, value []byte) (redfish.Subscription, bool) {
	var r storedSubscription
	err := json.Unmarshal(value, &r)
	if err == nil {
		_, err = r.Created.MarshalJSON() // Go reads the zone +24:00, but would fail each later write of the Secret
	}
	r.ID = id
	return r.Subscription, err == nil && r.Version == formatVersion
}

func decodeSubscriptions(data map[string][]byte) map[redfish.SubscriptionID]redfish.Subscription {
	return decodeEntries(data, decodeSubscription)
}

func encodeSubscriptions(data map[string][]byte, subscriptions map[redfish.SubscriptionID]redfish.Subscription) error {
	return encodeEntries(data, subscriptions, decodeSubscription, func(s redfish.Subscription) any { return storedSubscription{formatVersion, s} })
}
