package store

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
)

const (
	historyLimit  = 2048 // events kept per kind, at least
	snapshotLimit = 8    // list snapshots kept per kind for continued lists
)

// Store holds all objects. It is safe for concurrent use.
type Store struct {
	clock clock.PassiveClock

	mu         sync.RWMutex
	revision   uint64
	kinds      map[*resource.Type]*kind
	dependents map[types.UID]map[ref]struct{} // by owner
}

type kind struct {
	objects   map[Key]*Object
	history   *history
	snapshots []Snapshot // oldest first
	expired   uint64     // the revision at the last Expire
}

type ref struct {
	kind *resource.Type
	key  Key
}

// New returns an empty store for every kind of the resource table.
func New(c clock.PassiveClock) *Store {
	s := &Store{clock: c, revision: 1, kinds: map[*resource.Type]*kind{}, dependents: map[types.UID]map[ref]struct{}{}}
	for _, t := range resource.All {
		s.kinds[t] = &kind{objects: map[Key]*Object{}, history: newHistory(historyLimit)}
	}
	return s
}

// Get returns an object or the API server's NotFound.
func (s *Store) Get(t *resource.Type, key Key) (*Object, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	o := s.kinds[t].objects[key]
	if o == nil {
		return nil, apierrors.NewNotFound(t.GroupResource(), key.Name)
	}
	return o, nil
}

// Revision returns the revision of the latest write.
func (s *Store) Revision() uint64 {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.revision
}

// Snapshot holds all objects of one kind at one revision, sorted by namespace and name.
type Snapshot struct {
	Revision uint64
	Objects  []*Object
}

// List returns the current objects of a kind.
func (s *Store) List(t *resource.Type) Snapshot {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.snapshot(t)
}

// ListOne is List for a single object, which may be absent. Its cost does not depend on the number of objects.
func (s *Store) ListOne(t *resource.Type, k Key) Snapshot {
	s.mu.RLock()
	defer s.mu.RUnlock()
	snap := Snapshot{Revision: s.revision}
	if o := s.kinds[t].objects[k]; o != nil {
		snap.Objects = []*Object{o}
	}
	return snap
}

// ListAt returns the objects of a kind at a revision, or false if the history does not cover it.
func (s *Store) ListAt(t *resource.Type, revision uint64) (Snapshot, bool) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	k := s.kinds[t]
	for _, snap := range k.snapshots {
		if snap.Revision == revision {
			return snap, true
		}
	}
	events, ok := k.history.after(revision)
	if !ok || revision <= k.expired || revision > s.revision {
		return Snapshot{}, false
	}
	objects := maps.Clone(k.objects)
	for _, e := range slices.Backward(events) {
		if objects[e.Object.Key()] = e.Previous; e.Previous == nil {
			delete(objects, e.Object.Key())
		}
	}
	return Snapshot{Revision: revision, Objects: sorted(objects)}, true
}

func (s *Store) snapshot(t *resource.Type) Snapshot {
	k := s.kinds[t]
	if n := len(k.snapshots); n > 0 {
		last := k.snapshots[n-1]
		if last.Revision == s.revision {
			return last
		}
		if events, ok := k.history.after(last.Revision); ok && len(events) == 0 {
			return s.cacheSnapshot(k, last.Objects)
		}
	}
	return s.cacheSnapshot(k, sorted(k.objects))
}

func sorted(objects map[Key]*Object) []*Object {
	return slices.SortedFunc(maps.Values(objects), func(a, b *Object) int { return compareKeys(a.Key(), b.Key()) })
}

func (s *Store) cacheSnapshot(k *kind, objects []*Object) Snapshot {
	snap := Snapshot{Revision: s.revision, Objects: objects}
	if len(k.snapshots) >= snapshotLimit {
		k.snapshots = slices.Delete(k.snapshots, 0, 1)
	}
	k.snapshots = append(k.snapshots, snap)
	return snap
}

func compareKeys(a, b Key) int {
	return cmp.Or(strings.Compare(a.Namespace, b.Namespace), strings.Compare(a.Name, b.Name))
}

// Changes returns a kind's events after a revision, the current revision, and a channel that is closed on the next
// change. It fails with 410 if the revision has expired.
func (s *Store) Changes(t *resource.Type, after uint64) ([]Event, uint64, <-chan struct{}, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	h := s.kinds[t].history
	events, ok := h.after(after)
	if !ok {
		return nil, 0, nil, apierrors.NewResourceExpired(fmt.Sprintf("too old resource version: %d (%d)", after, s.revision))
	}
	return events, s.revision, h.changed, nil
}

// Expire discards a kind's watch history and list snapshots, like etcd compaction.
func (s *Store) Expire(t *resource.Type) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.kinds[t].history.expire()
	s.kinds[t].snapshots, s.kinds[t].expired = nil, s.revision
}

// Now returns the simulated time.
func (s *Store) Now() time.Time { return s.clock.Now() }
