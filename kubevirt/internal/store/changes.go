package store

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
)

// ChangeLog caches the changes and the access to consoles that any replica has accepted, for as long as the cluster keeps
// their Events. It is apart from the [EventLog], so that other Events cannot displace them.
type ChangeLog struct {
	mu sync.RWMutex
	// Each set has its own limits, so that consoles cannot displace changes.
	changes, consoles changeSet
}

type changeSet struct {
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

// maxChanges limits each set to about 10 MiB, or 40 MiB if every entry has the maximum size.
const maxChanges = 20_000

func NewChangeLog() *ChangeLog { return &ChangeLog{changes: newChangeSet(), consoles: newChangeSet()} }

func newChangeSet() changeSet {
	return changeSet{all: map[model.Key]*loggedChange{}, byNamespace: map[string]changeList{}, byVM: map[vmIdentity]changeList{}}
}

func (l *ChangeLog) sets() []changeSet { return []changeSet{l.changes, l.consoles} }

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
	for _, set := range l.sets() {
		if old := set.all[c.event]; old != nil {
			set.drop(old)
		}
	}
	switch {
	case c.AcceptedChange == nil:
	case c.Console == "":
		l.changes.add(c, audit.MaxEntries, changeList.oldest)
	default:
		l.consoles.add(c, audit.MaxConsoleEntries, changeList.oldestOfBusiestViewer)
	}
}

// add drops the entry that expendable chooses if the VM then has more than maxPerVM.
func (s changeSet) add(c *loggedChange, maxPerVM int, expendable func(changeList) *loggedChange) {
	s.all[c.event] = c
	s.byNamespace[c.event.Namespace] = s.byNamespace[c.event.Namespace].with(c)
	s.byVM[c.vm()] = s.byVM[c.vm()].with(c)
	if ofVM := s.byVM[c.vm()]; len(ofVM) > maxPerVM {
		s.drop(expendable(ofVM))
	}
	if len(s.all) > maxChanges {
		s.drop(s.longestList().oldest())
	}
}

// longestList returns the changes of the namespace that has most, so that a busy tenant displaces only its own.
func (s changeSet) longestList() changeList {
	var longest changeList
	for _, list := range s.byNamespace {
		if len(list) > len(longest) {
			longest = list
		}
	}
	return longest
}

func (s changeSet) drop(c *loggedChange) {
	delete(s.all, c.event)
	removeChange(s.byNamespace, c.event.Namespace, c)
	removeChange(s.byVM, c.vm(), c)
}

// WatchedKeys returns the Events of a namespace that the watch has reported.
func (l *ChangeLog) WatchedKeys(namespace string) []model.Key {
	l.mu.RLock()
	defer l.mu.RUnlock()
	var keys []model.Key
	for _, set := range l.sets() {
		keys = append(keys, keysIn(set.all, namespace, func(c *loggedChange) bool { return !c.local })...)
	}
	return keys
}

// Forget deletes the changes of a namespace that is no longer served.
func (l *ChangeLog) Forget(namespace string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, set := range l.sets() {
		for _, c := range set.byNamespace[namespace] {
			delete(set.all, c.event)
			delete(set.byVM, c.vm())
		}
		delete(set.byNamespace, namespace)
	}
}

// ForMachine returns a VM's changes and then the entries about its consoles, each oldest first.
func (l *ChangeLog) ForMachine(m *model.Machine) []audit.Entry {
	l.mu.RLock()
	defer l.mu.RUnlock()
	var entries []audit.Entry
	for _, set := range l.sets() {
		for _, c := range set.byVM[vmIdentity{m.Namespace, m.VM.UID}] {
			entries = append(entries, c.Entry)
		}
	}
	return entries
}

// changeList is sorted by time and not by arrival, so that every replica drops the same changes.
type changeList []*loggedChange

func (list changeList) oldest() *loggedChange { return list[0] }

// oldestOfBusiestViewer returns the oldest entry of the user and console that have most. A client that connects over and
// over then displaces only its own entries, and cannot hide who else has looked.
func (list changeList) oldestOfBusiestViewer() *loggedChange {
	type viewer struct{ user, console string }
	counts := map[viewer]int{}
	for _, c := range list {
		counts[viewer{c.User, c.Console}]++
	}
	return slices.MaxFunc(list, func(a, b *loggedChange) int { // returns the first of equals
		return cmp.Compare(counts[viewer{a.User, a.Console}], counts[viewer{b.User, b.Console}])
	})
}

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
