package apply

import (
	"hash/maphash"
	"log/slog"
	"strconv"
	"time"

	"k8s.io/client-go/util/flowcontrol"
	"k8s.io/utils/clock"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// Backoff delays a background write that keeps failing, or that another controller, such as a GitOps tool, keeps
// reverting. The first write is never delayed, and a quiet period resets the delay.
type Backoff struct {
	delays, failures *flowcontrol.Backoff
	logger           *slog.Logger
}

// Write identifies a background write. One that follows from other input is a different write.
type Write struct {
	model.Key
	Kind, Input string
}

// id is a hash, because the input can be a whole annotation and is remembered for ten minutes.
func (w Write) id() string { return strconv.FormatUint(maphash.Comparable(writeSeed, w), 36) }

var writeSeed = maphash.MakeSeed()

const (
	minDelay, maxDelay = time.Second, 5 * time.Minute
	// warnDelay is reached with the third write.
	warnDelay = 4 * minDelay
	// MinRetryDelay and MaxRetryDelay apply after a failure.
	MinRetryDelay, MaxRetryDelay = 200 * time.Millisecond, 30 * time.Second
)

type injectedClock struct {
	clock.RealClock
	now func() time.Time
}

func (c injectedClock) Now() time.Time { return c.now() }

func NewBackoff(now func() time.Time, logger *slog.Logger) *Backoff {
	delays := flowcontrol.NewBackOff(minDelay, maxDelay)
	delays.Clock = injectedClock{now: now}
	return &Backoff{delays, flowcontrol.NewBackOff(MinRetryDelay, MaxRetryDelay), logger}
}

// Delay returns 0 if the write may be made now, and otherwise a time after which it may.
func (b *Backoff) Delay(w Write) time.Duration {
	for _, backoff := range []*flowcontrol.Backoff{b.delays, b.failures} {
		if backoff.IsInBackOffSinceUpdate(w.id(), backoff.Clock.Now()) {
			return backoff.Get(w.id())
		}
	}
	return 0
}

// Prune forgets the writes whose delay has been reset. It visits all writes, so call it periodically.
func (b *Backoff) Prune() {
	b.delays.GC()
	b.failures.GC()
}

// RecordFailure doubles the delay before the write is tried again. That stays short, so that an outage has no lasting
// effect.
func (b *Backoff) RecordFailure(w Write) { b.failures.Next(w.id(), b.failures.Clock.Now()) }

// Record doubles the delay before the next equal write.
func (b *Backoff) Record(w Write) {
	b.delays.Next(w.id(), b.delays.Clock.Now())
	if b.delays.Get(w.id()) == warnDelay {
		b.logger.Warn("another controller keeps reverting a change to the VM; backing off",
			"namespace", w.Namespace, "system", w.EnhancedID(), "step", w.Kind)
	}
}
