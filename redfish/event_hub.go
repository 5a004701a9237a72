package redfish

import (
	"errors"
	"net/http"
	"sync"
	"sync/atomic"
	"time"
)

// hub fans events out to subscribers. It watches the backend only while it has recipients.
type hub struct {
	backend Backend
	// changed signals added or removed subscriptions.
	changed chan struct{}
	dropped func(events int)
	now     func() time.Time
	// recipients is copy-on-write.
	recipients atomic.Pointer[[]*subscriber]

	mu          sync.Mutex
	subscribers map[SubscriptionID]*subscriber
	leading     bool   // this replica delivers to push subscriptions
	stop        func() // stops the backend watch; nil without recipients
	closed      bool
}

// subscriber is a subscription and its event queue.
type subscriber struct {
	Subscription
	queue  *eventQueue
	done   chan struct{}
	stop   func() // closes done
	holder holder // of a stream
	// hasWorker is never set for streams, whose handlers deliver.
	hasWorker bool
	// failure is nil if the last delivery succeeded.
	failure atomic.Pointer[Condition]
}

const (
	// Stream limits per replica.
	maxStreamsPerUser = 10
	maxStreams        = 100
	// electionTime is how long the first subscription may wait for a leader. An older one has had another leader before, or
	// none for too long.
	electionTime = 5 * time.Second
)

func newHub(o *Options, dropped func(int)) *hub {
	h := &hub{
		backend: o.Backend, dropped: dropped, now: o.Now,
		subscribers: map[SubscriptionID]*subscriber{}, changed: make(chan struct{}, 1),
	}
	h.recipients.Store(&[]*subscriber{})
	return h
}

func newSubscriber(s Subscription) *subscriber {
	done := make(chan struct{})
	return &subscriber{Subscription: s, queue: newEventQueue(), done: done, stop: sync.OnceFunc(func() { close(done) })}
}

func (s *subscriber) isStopped() bool {
	select {
	case <-s.done:
		return true
	default:
		return false
	}
}

var errShuttingDown = errors.New("service is shutting down")

func (h *hub) addStream(s *subscriber) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return unavailableError(errShuttingDown)
	}
	var used usage
	for _, other := range h.subscribers {
		if other.isStream() {
			used.count(s.holder, other.holder)
		}
	}
	if !(quota{total: maxStreams, perUser: maxStreamsPerUser}).hasRoom(used) {
		return &Error{
			Status: http.StatusServiceUnavailable, Message: MsgEventSubscriptionLimit, RetryAfter: retrySeconds,
			Detail: "Too many event streams are open for this user or tenant.",
		}
	}
	h.subscribers[s.ID] = s
	h.updateRecipients()
	return nil
}

func (h *hub) remove(id SubscriptionID) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if s := h.subscribers[id]; s != nil {
		s.stop()
		delete(h.subscribers, id)
		h.updateRecipients()
	}
}

// close ends all streams and rejects new ones.
func (h *hub) close() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.closed = true
	for _, s := range h.subscribers {
		if s.isStream() {
			s.stop()
		}
	}
}

// syncSubscriptions makes the push subscribers match the store.
func (h *hub) syncSubscriptions(stored map[SubscriptionID]Subscription) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for id, s := range h.subscribers {
		if _, exists := stored[id]; !exists && !s.isStream() {
			s.stop()
			delete(h.subscribers, id)
		}
	}
	for id, sub := range stored {
		sub.ID = id
		old := h.subscribers[id]
		if old != nil && old.Context == sub.Context && old.Retry == sub.Retry { // the only mutable fields
			continue
		}
		next := newSubscriber(sub)
		if old != nil {
			old.stop()
			next.queue = old.queue
		}
		h.subscribers[id] = next
	}
	h.updateRecipients()
	select {
	case h.changed <- struct{}{}:
	default: // a signal is already pending
	}
}

// claimNew returns the push subscribers for which the caller must start a worker.
func (h *hub) claimNew() []*subscriber {
	h.mu.Lock()
	defer h.mu.Unlock()
	var list []*subscriber
	for _, s := range h.subscribers {
		if !s.isStream() && !s.hasWorker {
			s.hasWorker = true
			list = append(list, s)
		}
	}
	return list
}

func (h *hub) hasPushSubscribers() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, s := range h.subscribers {
		if !s.isStream() {
			return true
		}
	}
	return false
}

// setLeading reports a loss when this replica takes over, because nobody has queued events since the last leader stopped.
func (h *hub) setLeading(leading bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.leading = leading
	h.updateRecipients() // first, so that a subscriber that reads the state after the notice misses nothing
	if !leading {
		return
	}
	now := h.now()
	for _, s := range h.subscribers {
		if !s.isStream() && now.Sub(s.Created) > electionTime {
			h.enqueue(s, newLossEvent(now))
		}
	}
}

// updateRecipients also starts or stops the backend watch. The caller holds mu.
func (h *hub) updateRecipients() {
	recipients := make([]*subscriber, 0, len(h.subscribers))
	for _, s := range h.subscribers {
		if s.isStream() || h.leading {
			recipients = append(recipients, s)
		}
	}
	h.recipients.Store(&recipients)
	switch {
	case len(recipients) > 0 && h.stop == nil:
		h.stop = h.backend.Follow(h.publish)
	case len(recipients) == 0 && h.stop != nil:
		h.stop()
		h.stop = nil
	}
}

// publish must not lock mu, which is held while stop waits for it.
func (h *hub) publish(o VMEvent) {
	ev := &queuedEvent{id: newRequestID(), VMEvent: o}
	for _, s := range *h.recipients.Load() {
		h.enqueue(s, ev)
	}
}

// publishTest queues a test event for every subscriber on this replica.
func (h *hub) publishTest(r *eventRecord) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, s := range h.subscribers {
		h.enqueue(s, &queuedEvent{id: newRequestID(), test: r})
	}
}

// enqueue never blocks.
func (h *hub) enqueue(s *subscriber, ev *queuedEvent) {
	if s.queue.push(ev) {
		h.dropped(1)
	}
}

// list returns all push subscriptions and this replica's streams.
func (h *hub) list() []Subscription {
	h.mu.Lock()
	defer h.mu.Unlock()
	all := make([]Subscription, 0, len(h.subscribers))
	for _, s := range h.subscribers {
		all = append(all, s.Subscription)
	}
	return all
}

func (h *hub) find(id SubscriptionID) *subscriber {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.subscribers[id]
}
