package store

import (
	"cmp"
	"slices"
	"sync"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// EventLog caches the Kubernetes Events of all VMs for as long as the cluster keeps them.
type EventLog struct {
	mu  sync.RWMutex
	all map[model.Key]*model.Event
	// The slices of byMachine are replaced, never modified.
	byMachine map[model.Key][]*model.Event
	// order is the order of arrival. It may name deleted Events.
	order []model.Key
	// denied holds the namespaces whose Events cannot be read.
	denied map[string]bool
}

// maxEvents limits the cache to about 10 MiB.
const maxEvents = 20_000

func NewEventLog() *EventLog {
	return &EventLog{all: map[model.Key]*model.Event{}, byMachine: map[model.Key][]*model.Event{}, denied: map[string]bool{}}
}

// Put stores an Event, or deletes it for nil.
func (l *EventLog) Put(k model.Key, r *model.Event) {
	l.mu.Lock()
	defer l.mu.Unlock()
	old := l.all[k]
	l.drop(k)
	if r == nil {
		return
	}
	l.all[k] = r
	l.byMachine[r.Involved] = append(slices.Clone(l.byMachine[r.Involved]), r)
	if old == nil {
		l.order = append(l.order, k)
	}
	l.evict(r.Involved)
}

// evict drops the oldest Events beyond the limits per VM and in total.
func (l *EventLog) evict(involved model.Key) {
	if events := l.byMachine[involved]; len(events) > redfish.MaxPlatformEvents {
		l.drop(slices.MinFunc(events, compareEvents).Key)
	}
	for len(l.all) > maxEvents {
		l.drop(l.order[0])
		l.order = l.order[1:]
	}
	if len(l.order) > 2*maxEvents {
		l.order = slices.DeleteFunc(slices.Clone(l.order), func(k model.Key) bool { return l.all[k] == nil })
	}
}

// drop requires the lock.
func (l *EventLog) drop(k model.Key) {
	old := l.all[k]
	if old == nil {
		return
	}
	delete(l.all, k)
	remaining := slices.DeleteFunc(slices.Clone(l.byMachine[old.Involved]), func(r *model.Event) bool { return r == old })
	if l.byMachine[old.Involved] = remaining; len(remaining) == 0 {
		delete(l.byMachine, old.Involved)
	}
}

// compareEvents orders Events by their last occurrence.
func compareEvents(a, b *model.Event) int {
	return cmp.Or(a.Last.Compare(b.Last), cmp.Compare(a.ResourceVersion, b.ResourceVersion))
}

// Keys returns a namespace's Events about one kind of object, or about all for "".
func (l *EventLog) Keys(namespace, kind string) []model.Key {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return keysIn(l.all, namespace, func(e *model.Event) bool { return kind == "" || e.Kind == kind })
}

// SetReadable records whether the Events of a namespace can be read.
func (l *EventLog) SetReadable(namespace string, readable bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if readable {
		delete(l.denied, namespace)
	} else {
		l.denied[namespace] = true
	}
}

// ForMachine returns a VM's Events, newest first, and whether Events can be read. It omits those of a previous VM with
// the same name.
func (l *EventLog) ForMachine(m *model.Machine) ([]redfish.PlatformEvent, bool) {
	l.mu.RLock()
	all, readable := l.byMachine[m.Key], !l.denied[m.Namespace]
	l.mu.RUnlock()
	newest := slices.Clone(all)
	slices.SortFunc(newest, func(a, b *model.Event) int { return compareEvents(b, a) })
	events := make([]redfish.PlatformEvent, 0, len(newest))
	for _, r := range newest {
		if !r.Last.Before(m.VM.Created) {
			events = append(events, r.PlatformEvent())
		}
	}
	return events, readable
}
