package redfish

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// Delivery is one POST of events to a subscriber.
type Delivery struct {
	// URL was validated when the subscription was created.
	URL     string
	Headers map[string]string
	Verify  bool
	Body    []byte
}

// Sender delivers events over HTTP.
type Sender interface {
	// Check returns a [Refusal] for a disallowed URL. It does not block.
	Check(url string) error
	// Send makes one request, and returns nil when it was accepted. The error may be shown to the subscriber.
	Send(ctx context.Context, d Delivery) error
}

const (
	// deliveryAttempts is the limit for TerminateAfterRetries.
	deliveryAttempts = 3
	// deliveryTimeout applies per attempt.
	deliveryTimeout = 10 * time.Second
	// maxBackoffFactor caps the exponential backoff, in RetryIntervals.
	maxBackoffFactor = 32
	// reapAfter is the grace period, in RetryIntervals, before an unauthorized user's subscription is deleted. At
	// startup, accounts may sync later than subscriptions.
	reapAfter = 6
)

// Run delivers events to subscriptions until ctx ends. Streams do not need it.
func (s *Service) Run(ctx context.Context) {
	defer s.consoles.close()
	var wg sync.WaitGroup
	defer wg.Wait()
	var election candidacy
	defer election.withdraw()
	wg.Go(func() { s.reapOrphans(ctx) })
	for {
		for _, sub := range s.hub.claimNew() {
			wg.Go(func() { s.runWorker(ctx, sub) })
		}
		if s.hub.hasPushSubscribers() {
			election.start(ctx, func(ctx context.Context) { s.Lead(ctx, s.hub.setLeading) })
		} else {
			election.withdraw()
		}
		select {
		case <-ctx.Done():
			return
		case <-s.hub.changed:
		}
	}
}

// candidacy is this replica's part in the leader election for event delivery.
type candidacy struct {
	cancel context.CancelFunc // nil when not a candidate
	wg     sync.WaitGroup
}

func (c *candidacy) start(ctx context.Context, lead func(context.Context)) {
	if c.cancel == nil {
		ctx, c.cancel = context.WithCancel(ctx)
		c.wg.Go(func() { lead(ctx) })
	}
}

func (c *candidacy) withdraw() {
	if c.cancel != nil {
		c.cancel()
		c.wg.Wait()
		c.cancel = nil
	}
}

// leadAlone is the single-replica default for Options.Lead.
func leadAlone(ctx context.Context, notify func(leading bool)) {
	notify(true)
	<-ctx.Done()
	notify(false)
}

// runWorker delivers a subscription's events in order.
func (s *Service) runWorker(ctx context.Context, sub *subscriber) {
	sub.queue.worker <- struct{}{}
	defer func() { <-sub.queue.worker }()
	defer sub.queue.wake() // for the worker of the changed subscription, if there is one
	for {
		select {
		case <-ctx.Done():
			return
		case <-sub.done:
			return
		case <-sub.queue.ready:
			s.deliver(ctx, sub)
		}
	}
}

// deliver sends one batch with retries. Each attempt authorizes the subscriber, and takes the events that wait by then.
func (s *Service) deliver(ctx context.Context, sub *subscriber) {
	delay := s.RetryInterval
	for failures := 0; ; {
		principal, allowed := s.authorizeSubscriber(sub.User)
		if !allowed {
			sub.queue.discard()
			return
		}
		batch := sub.queue.peek(s.Now(), func(ev *queuedEvent) *eventRecord { return sub.recordOf(ev, principal) })
		if sub.isStopped() { // the events may be newer than a PATCH
			return
		}
		if s.send(ctx, sub, batch) == nil {
			sub.queue.acknowledge(batch)
			return
		}
		if failures++; failures == deliveryAttempts && sub.Retry == RetryTerminate {
			s.terminate(ctx, sub.ID, "delivery retries exhausted")
			return
		}
		if !s.waitForRetry(ctx, sub, delay) {
			return
		}
		if sub.Retry != RetryForever {
			delay = min(2*delay, maxBackoffFactor*s.RetryInterval)
		}
	}
}

// recordOf returns nil if the event is hidden or filtered out.
func (s *subscriber) recordOf(ev *queuedEvent, principal auth.Principal) *eventRecord {
	record := ev.recordFor(principal)
	if record == nil || !s.Filter.matches(record) {
		return nil
	}
	return record
}

// send makes one attempt, unless the batch has no records.
func (s *Service) send(ctx context.Context, sub *subscriber, batch eventBatch) error {
	if len(batch.records) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, deliveryTimeout)
	defer cancel()
	err := s.Sender.Send(ctx, Delivery{URL: sub.Destination, Headers: sub.Headers, Verify: sub.Verify, Body: eventPayload(sub.Context, batch.records...)})
	s.recordDelivery(sub, err)
	return err
}

// recordDelivery updates the subscriber's status and logs transitions.
func (s *Service) recordDelivery(sub *subscriber, err error) {
	previous := sub.failure.Load()
	switch {
	case err == nil && previous != nil:
		s.Logger.Info("event delivery recovered", "subscription", sub.ID, "user", sub.User)
		sub.failure.Store(nil)
	case err != nil && previous == nil:
		s.Logger.Warn("failed to deliver event; retrying", "subscription", sub.ID, "user", sub.User, "err", err)
		sub.failure.Store(&Condition{Severity: HealthWarning, Message: "The last delivery failed: " + err.Error(), Since: s.Now()})
	}
}

// waitForRetry returns false if the subscription or ctx ends first.
func (s *Service) waitForRetry(ctx context.Context, sub *subscriber, delay time.Duration) bool {
	timer := time.NewTimer(delay)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-sub.done:
	case <-ctx.Done():
	}
	return false
}

// authorizeSubscriber returns the user's current principal and whether it may hold subscriptions.
func (s *Service) authorizeSubscriber(user auth.UserName) (auth.Principal, bool) {
	principal, usable := s.Accounts.Principal(user)
	return principal, usable && !principal.MustChangePassword && needManager.allows(&principal, "")
}

// terminate deletes a subscription.
func (s *Service) terminate(ctx context.Context, id SubscriptionID, reason string) {
	ctx, cancel := context.WithTimeout(ctx, deliveryTimeout)
	defer cancel()
	err := s.Subscriptions.Change(ctx, func(all map[SubscriptionID]Subscription) error { delete(all, id); return nil })
	s.Logger.Warn("deleting event subscription", "subscription", id, "reason", reason, "err", err)
}

// unsubscribe deletes a user's subscriptions with one read, for those made through other replicas, and at most one write.
func (s *Service) unsubscribe(ctx context.Context, user auth.UserName) error {
	if err := s.Subscriptions.Refresh(ctx); err != nil {
		return err
	}
	if !slices.ContainsFunc(s.hub.list(), func(sub Subscription) bool { return sub.User == user && !sub.isStream() }) {
		return nil
	}
	return s.Subscriptions.Change(ctx, func(all map[SubscriptionID]Subscription) error {
		maps.DeleteFunc(all, func(_ SubscriptionID, sub Subscription) bool { return sub.User == user })
		return nil
	})
}

// keepsSubscriptions is also true for a configured user of all chassis who lacks only the role. That may be a forgotten line
// in a file, so the subscriptions wait for it, without deliveries.
func (s *Service) keepsSubscriptions(user auth.UserName) bool {
	if _, allowed := s.authorizeSubscriber(user); allowed {
		return true
	}
	account, known := s.Accounts.Find(user)
	return known && account.Configured && account.Grants.All()
}

// reapOrphans deletes the subscriptions of users who are no longer authorized.
func (s *Service) reapOrphans(ctx context.Context) {
	ticker := time.NewTicker(reapAfter * s.RetryInterval)
	defer ticker.Stop()
	previous := map[SubscriptionID]bool{}
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		orphans := map[SubscriptionID]bool{}
		for _, sub := range s.hub.list() {
			if sub.isStream() || s.keepsSubscriptions(sub.User) {
				continue
			}
			if orphans[sub.ID] = true; previous[sub.ID] {
				s.terminate(ctx, sub.ID, "user is no longer authorized")
			}
		}
		previous = orphans
	}
}
