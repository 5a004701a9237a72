package store

import (
	"context"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// wakeWaiters signals the callers of Await. The caller holds the lock.
func (s *Store) wakeWaiters(k model.Key) {
	for _, waiter := range s.waiters[k] {
		select {
		case waiter <- struct{}{}:
		default: // a signal is already pending
		}
	}
}

// Await blocks until the machine, which may be nil, meets the condition. It returns false if ctx ends first.
func (s *Store) Await(ctx context.Context, k model.Key, condition func(*model.Machine) bool) bool {
	changed := make(chan struct{}, 1)
	s.mu.Lock()
	s.waiters[k] = append(s.waiters[k], changed)
	s.mu.Unlock()
	defer s.removeWaiter(k, changed)
	for {
		if condition(s.Get(k)) {
			return true
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return condition(s.Get(k))
		}
	}
}

func (s *Store) removeWaiter(k model.Key, changed chan struct{}) {
	s.mu.Lock()
	defer s.mu.Unlock()
	remaining := slices.DeleteFunc(s.waiters[k], func(c chan struct{}) bool { return c == changed })
	if len(remaining) == 0 {
		delete(s.waiters, k)
	} else {
		s.waiters[k] = remaining
	}
}

// Transition is a machine before and after a change. Before is nil for a new machine, and either may lack a VM.
type Transition struct {
	Before, After *model.Machine
	// Outage is true if a member of a control plane is unchanged, but an outage of its watches has begun or ended.
	Outage bool
	// exposure is what the machines' chassis indexes refer to.
	exposure *auth.Exposure
}

// IsSameVM reports whether one VM exists before and after.
func (t Transition) IsSameVM() bool { return t.After.HasVM() && t.Before.IsVM(t.After.VM.UID) }

// Visibility reports whether the principal could see the VM before and after.
func (t Transition) Visibility(principal auth.Principal) (before, after bool) {
	return t.Before.HasVM() && isVisibleIn(t.exposure, principal, t.Before), t.After.HasVM() && isVisibleIn(t.exposure, principal, t.After)
}

// WithDeadlineBetween returns the synced machines whose status may have changed between two times without a watch
// event.
func (s *Store) WithDeadlineBetween(after, until time.Time) []*model.Machine {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var list []*model.Machine
	for _, m := range s.machines {
		if m.VM == nil || !s.synced[m.Namespace] {
			continue
		}
		if m.DeadlinesPassed(after) != m.DeadlinesPassed(until) {
			list = append(list, m)
		}
	}
	return list
}

// Subscribe sets the channel that receives transitions, or none for nil.
func (s *Store) Subscribe(transitions chan<- Transition) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.transitions = transitions
}

// TakeDropped reports whether a transition has been dropped since the last call.
func (s *Store) TakeDropped() bool { return s.hasDropped.Swap(false) }

// publishTransition never blocks: it drops the transition if the channel is full. The caller holds the lock.
func (s *Store) publishTransition(t Transition) {
	if s.transitions == nil || !t.Before.HasVM() && !t.After.HasVM() || !s.synced[t.After.Namespace] {
		return
	}
	t.exposure = s.exposure
	select {
	case s.transitions <- t:
	default:
		s.unannounced++
		s.hasDropped.Store(true)
	}
}
