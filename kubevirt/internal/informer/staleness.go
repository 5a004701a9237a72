package informer

import (
	"sync"
	"time"
)

const (
	// staleAfter is how long a watch may be closed before its objects count as stale. It covers a routine renewal.
	staleAfter = 2 * time.Second
	// settleTime is how long a watch must stay open to count as current. By then it has replayed the missed events, or
	// the server has closed it because its resourceVersion has expired.
	settleTime = 250 * time.Millisecond
)

// staleness tracks whether a watch keeps the cache current. The methods of a nil staleness do nothing.
type staleness struct {
	now func() time.Time
	// report receives the time since which the cache is stale, or zero when it is current again.
	report func(since time.Time)

	mu       sync.Mutex
	closedAt time.Time // zero while the watch is current
	// timer reports the present state once it has lasted. Each change replaces it.
	timer *time.Timer
}

// opened is called when the server has accepted the watch.
func (s *staleness) opened() {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.schedule(settleTime, func() { s.closedAt = time.Time{}; s.report(s.closedAt) })
}

// closed is called when the watch has ended, and before it first opens.
func (s *staleness) closed() {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closedAt.IsZero() {
		s.closedAt = s.now()
	}
	s.schedule(staleAfter-s.now().Sub(s.closedAt), func() { s.report(s.closedAt) })
}

// stop ends all reports.
func (s *staleness) stop() {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.report(time.Time{})
	s.report = func(time.Time) {}
}

// schedule replaces the pending report. The caller holds the lock, and so does f.
func (s *staleness) schedule(delay time.Duration, f func()) {
	if s.timer != nil {
		s.timer.Stop()
	}
	var timer *time.Timer
	timer = time.AfterFunc(delay, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.timer == timer {
			f()
		}
	})
	s.timer = timer
}
