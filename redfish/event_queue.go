package redfish

import (
	"sync"
	"time"
)

const (
	// queueLength is per subscriber, and holds the events of booting 400 VMs. Subscribers share the events themselves.
	queueLength = 4096
	// maxBatchBytes bounds the records of one POST, or of one write to a stream. Common web frameworks accept 100 kB.
	maxBatchBytes = 64 << 10
)

// eventQueue holds a subscriber's events until their delivery is acknowledged, and knows whether any was lost. Events are
// numbered in the order of their arrival. There is one reader at a time.
type eventQueue struct {
	// ready signals that there may be something to deliver.
	ready chan struct{}
	// worker is a lock that a subscription's worker holds. After a PATCH, the next one waits for the delivery in progress.
	worker chan struct{}

	mu sync.Mutex
	// events are never overwritten, so a copy of the slice can be read without the lock.
	events []*queuedEvent
	// first is the number of events[0], and expected that of the first event that is not acknowledged. The events from
	// expected up to first are lost.
	first, expected uint64
}

func newEventQueue() *eventQueue {
	return &eventQueue{ready: make(chan struct{}, 1), worker: make(chan struct{}, 1)}
}

func (q *eventQueue) wake() {
	select {
	case q.ready <- struct{}{}:
	default: // a signal is already pending
	}
}

// push never blocks. It reports whether it has dropped the oldest event to make room.
func (q *eventQueue) push(ev *queuedEvent) (dropped bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.events = append(q.events, ev)
	dropped = len(q.events) > queueLength
	if dropped {
		q.removeBefore(q.first + 1)
	}
	q.wake()
	return dropped
}

// discard drops all events, so the next batch reports a loss.
func (q *eventQueue) discard() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.removeBefore(q.first + uint64(len(q.events)))
}

// acknowledge removes the events of a batch that has been delivered.
func (q *eventQueue) acknowledge(b eventBatch) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.expected = b.end
	q.removeBefore(max(q.first, b.end))
	if len(q.events) > 0 {
		q.wake()
	}
}

// removeBefore requires the lock.
func (q *eventQueue) removeBefore(number uint64) {
	q.events = q.events[number-q.first:]
	q.first = number
	if len(q.events) == 0 {
		q.events = nil // frees the array and the events in it
	}
}

// eventBatch is the head of a queue, as one subscriber sees it.
type eventBatch struct {
	// events are those that have a record, in the order of records.
	events  []*queuedEvent
	records []eventRecord
	bytes   int
	// end is the number of the first event after the batch.
	end uint64
}

// peek returns the oldest events, after a notice if earlier ones were lost. render returns nil for an event to leave out.
func (q *eventQueue) peek(now time.Time, render func(*queuedEvent) *eventRecord) eventBatch {
	q.mu.Lock()
	events := q.events
	b := eventBatch{end: q.first}
	hasGap := q.expected < q.first
	q.mu.Unlock()

	if hasGap {
		notice := newLossEvent(now)
		b.add(notice, render(notice))
	}
	for _, ev := range events {
		if record := render(ev); record != nil && !b.add(ev, record) {
			break
		}
		b.end++
	}
	return b
}

// add returns false if the batch has no room. The first record always fits.
func (b *eventBatch) add(ev *queuedEvent, record *eventRecord) bool {
	size := len(mustMarshalEvent(record))
	if len(b.records) > 0 && b.bytes+size > maxBatchBytes {
		return false
	}
	b.events = append(b.events, ev)
	b.records = append(b.records, *record)
	b.bytes += size
	return true
}
