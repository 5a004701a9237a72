package kubevirt

import (
	"slices"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// transition is a machine in two states that followed each other.
type transition struct{ before, after *machine }

// transitionsAtOnce is how many may wait to be looked at, which takes microseconds each.
const transitionsAtOnce = 8192

// turnTick is how often is looked for machines whose status has changed by time alone.
const turnTick = 10 * time.Second

// Follow is part of [redfish.Backend]. Nobody is told of machines that are read for the first time.
func (b *Backend) Follow(report func(redfish.Occurrence)) (stop func()) {
	moves, over := make(chan transition, transitionsAtOnce), make(chan struct{})
	var running sync.WaitGroup
	running.Go(func() {
		tick, last := time.NewTicker(turnTick), b.Now()
		defer tick.Stop()
		for {
			select {
			case t := <-moves:
				for _, o := range b.occurrences(t) {
					report(o)
				}
			case <-tick.C:
				now := b.Now()
				for _, o := range b.turned(last, now) {
					report(o)
				}
				last = now
			case <-over:
				return
			}
		}
	})
	b.store.tell(moves)
	return func() {
		b.store.tell(nil)
		close(over)
		running.Wait()
	}
}

// turned is what has happened to machines by time alone, after one time until another.
func (b *Backend) turned(after, until time.Time) []redfish.Occurrence {
	var list []redfish.Occurrence
	for _, m := range b.store.turning(after, until) {
		list = append(list, b.changes(transition{m, m}, after, until)...)
	}
	return list
}

// turning are the machines whose status has changed between two times, as far as it is known.
func (s *store) turning(after, until time.Time) []*machine {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var list []*machine
	for _, m := range s.machines {
		if m.vm == nil || !s.known[m.namespace] {
			continue
		}
		if m.deadlinesPassed(after) != m.deadlinesPassed(until) {
			list = append(list, m)
		}
	}
	return list
}

// tell says who is told of transitions; nil for nobody.
func (s *store) tell(moves chan<- transition) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.moves = moves
}

// moved tells of a transition. It never waits: where far too much happens at once some of it is not told. The caller
// holds the lock.
func (s *store) moved(before, after *machine) {
	if s.moves == nil || before == nil || before.vm == nil || after.vm == nil || before.vm.uid != after.vm.uid || !s.known[after.namespace] {
		return
	}
	select {
	case s.moves <- transition{before, after}:
	default:
	}
}

// occurrences are what subscribers are told of a transition: what clients would read otherwise.
func (b *Backend) occurrences(t transition) []redfish.Occurrence {
	now := b.Now()
	return b.changes(t, now, now)
}

// changes compares the first state of a transition at one time with the second at another.
func (b *Backend) changes(t transition, then, now time.Time) []redfish.Occurrence {
	var list []redfish.Occurrence
	add := func(o redfish.Occurrence) {
		o.At, o.Seen = now, b.sees(t.after)
		list = append(list, o)
	}
	for _, task := range tasksSince(t, now) {
		add(redfish.Occurrence{Task: &task})
	}
	wasPower, wasStatus := powerOf(t.before, then)
	power, status := powerOf(t.after, now)
	if power != wasPower {
		add(redfish.Occurrence{Power: power})
	}
	if status.Health != wasStatus.Health {
		add(redfish.Occurrence{Health: status.Health})
	}
	if bootChanged(t) {
		add(redfish.Occurrence{Boot: true})
	}
	for _, device := range mediaDevices {
		was, is := mediaView(t.before, device, false, then), mediaView(t.after, device, false, now)
		if was.Status.Health != is.Status.Health {
			add(redfish.Occurrence{Media: device, Health: is.Status.Health})
		}
		if was.Image != is.Image || was.Inserted != is.Inserted || was.Status.State != is.Status.State {
			add(redfish.Occurrence{Media: device})
		}
	}
	return list
}

// sees makes what says under which id a caller sees the machine, as it is then.
func (b *Backend) sees(m *machine) func(auth.Principal) (redfish.SystemID, bool) {
	k, uid := m.key, m.vm.uid
	return func(who auth.Principal) (redfish.SystemID, bool) {
		f := b.store.find(who, k.enhanced(), b.Convention)
		if f.machine == nil || f.vm == nil || f.vm.uid != uid {
			return "", false
		}
		return f.id, true
	}
}

// bootChanged reports whether clients read another override, order or firmware than before.
func bootChanged(t transition) bool {
	was, is := bootOf(t.before), bootOf(t.after)
	wasEFI, wasSecure := t.before.firmware()
	efi, secure := t.after.firmware()
	return was.Enabled != is.Enabled || was.Target != is.Target || was.Next != is.Next || wasEFI != efi || wasSecure != secure || !slices.Equal(was.Devices, is.Devices)
}

// tasksSince are the tasks that have begun or ended.
func tasksSince(t transition, now time.Time) []redfish.Task {
	if t.before.hold == t.after.hold && t.before.media == t.after.media {
		return nil
	}
	was := tasksOf(t.before, now)
	return slices.DeleteFunc(tasksOf(t.after, now), func(task redfish.Task) bool {
		return slices.ContainsFunc(was, func(old redfish.Task) bool { return old.ID == task.ID && old.State == task.State })
	})
}
