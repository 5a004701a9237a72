package store

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/audit"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// ChangeLog caches the changes that any replica has accepted, for as long as the cluster keeps their Events. It is
// apart from the [EventLog], so that other Events cannot displace them.
type ChangeLog struct {
	mu          sync.RWMutex
	all         map[model.Key]*loggedChange // by Event
	byNamespace map[string]changeList
	byVM        map[vmIdentity]changeList
}

// vmIdentity includes the namespace, because an Event can name any UID.
type vmIdentity struct{ namespace, uid string }

type loggedChange struct {
	*model.AcceptedChange
	event model.Key
	// local is true until the watch reports the Event, which without the permissions for Events is never.
	local bool
}

func (c *loggedChange) vm() vmIdentity { return vmIdentity{c.event.Namespace, c.VMUID} }

// maxChanges limits the cache to about 10 MiB, or 40 MiB if every entry has the maximum size.
const maxChanges = 20_000

func NewChangeLog() *ChangeLog {
	return &ChangeLog{all: map[model.Key]*loggedChange{}, byNamespace: map[string]changeList{}, byVM: map[vmIdentity]changeList{}}
}

// Put stores the change of a watched Event, or deletes it for nil.
func (l *ChangeLog) Put(event model.Key, change *model.AcceptedChange) {
	l.put(&loggedChange{AcceptedChange: change, event: event})
}

// PutLocal stores a change of this replica. Call it before the Event is created.
func (l *ChangeLog) PutLocal(event model.Key, change *model.AcceptedChange) {
	l.put(&loggedChange{AcceptedChange: change, event: event, local: true})
}

func (l *ChangeLog) put(c *loggedChange) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if old := l.all[c.event]; old != nil {
		l.drop(old)
	}
	if c.AcceptedChange == nil {
		return
	}
	l.all[c.event] = c
	l.byNamespace[c.event.Namespace] = l.byNamespace[c.event.Namespace].with(c)
	l.byVM[c.vm()] = l.byVM[c.vm()].with(c)
	if ofVM := l.byVM[c.vm()]; len(ofVM) > audit.MaxEntries {
		l.drop(ofVM[0])
	}
	if len(l.all) > maxChanges {
		l.drop(l.longestList()[0])
	}
}

// longestList returns the changes of the namespace that has most, so that a busy tenant displaces only its own.
func (l *ChangeLog) longestList() changeList {
	var longest changeList
	for _, list := range l.byNamespace {
		if len(list) > len(longest) {
			longest = list
		}
	}
	return longest
}

// drop requires the lock.
func (l *ChangeLog) drop(c *loggedChange) {
	delete(l.all, c.event)
	removeChange(l.byNamespace, c.event.Namespace, c)
	removeChange(l.byVM, c.vm(), c)
}

// WatchedKeys returns the Events of a namespace that the watch has reported.
func (l *ChangeLog) WatchedKeys(namespace string) []model.Key {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return keysIn(l.all, namespace, func(c *loggedChange) bool { return !c.local })
}

// Forget deletes the changes of a namespace that is no longer served.
func (l *ChangeLog) Forget(namespace string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, c := range l.byNamespace[namespace] {
		delete(l.all, c.event)
		delete(l.byVM, c.vm())
	}
	delete(l.byNamespace, namespace)
}

// ForMachine returns a VM's changes, oldest first.
func (l *ChangeLog) ForMachine(m *model.Machine) []audit.Entry {
	l.mu.RLock()
	defer l.mu.RUnlock()
	var entries []audit.Entry
	for _, c := range l.byVM[vmIdentity{m.Namespace, m.VM.UID}] {
		entries = append(entries, c.Entry)
	}
	return entries
}

// changeList is sorted by time and not by arrival, so that every replica drops the same changes.
type changeList []*loggedChange

func (list changeList) search(c *loggedChange) int {
	i, _ := slices.BinarySearchFunc(list, c, func(a, b *loggedChange) int {
		return cmp.Or(a.At.Compare(b.At), strings.Compare(a.event.Name, b.event.Name))
	})
	return i
}

func (list changeList) with(c *loggedChange) changeList {
	return slices.Insert(list, list.search(c), c)
}

// removeChange requires that c is in the list of k.
func removeChange[K comparable](lists map[K]changeList, k K, c *loggedChange) {
	list := lists[k]
	if len(list) == 1 {
		delete(lists, k)
		return
	}
	i := list.search(c)
	lists[k] = slices.Delete(list, i, i+1)
}
