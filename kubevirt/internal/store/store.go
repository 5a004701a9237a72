package store

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// Store caches the current machine for each VM. Machines are immutable, so the lock guards only the maps.
type Store struct {
	mu        sync.RWMutex
	machines  map[model.Key]*model.Machine
	pvcs      map[model.Key]PVCState
	statePVCs map[model.Key]*model.Meta // by VM
	volumes   volumeIndex
	exposure  *auth.Exposure
	members   []members       // by chassis index
	synced    map[string]bool // namespaces whose VMs and VMIs have been listed
	waiters   map[model.Key][]chan struct{}
	revision  uint64
	// controlPlanes holds the names of the VMs that have each control plane's label, whether exposed or not.
	controlPlanes map[model.Key]map[string]struct{}
	// epoch counts changes that affect many machines: of the exposure, PVCs and stale namespaces.
	epoch uint64
	// unannounced counts the changes of visibility or health that no transition reports. It is part of each listing's
	// version.
	unannounced uint64
	// stale holds the namespaces whose VM or VMI watch is down: since when, by resource.
	stale map[string]map[string]time.Time
	// CountsNamesakes must be set before the first VM is stored, if the convention is [Legacy].
	CountsNamesakes bool
	// OnChange is called under the lock for each changed machine. It must not block or call the store.
	OnChange func(k model.Key, m *model.Machine)
	Now      func() time.Time
	// transitions is nil without a subscriber.
	transitions chan<- Transition
	// hasDropped is set when transitions is full.
	hasDropped atomic.Bool
}

func New(exposure *auth.Exposure) *Store {
	s := &Store{
		machines: map[model.Key]*model.Machine{}, pvcs: map[model.Key]PVCState{}, volumes: newVolumeIndex(),
		synced: map[string]bool{}, stale: map[string]map[string]time.Time{}, waiters: map[model.Key][]chan struct{}{},
		statePVCs: map[model.Key]*model.Meta{}, OnChange: func(model.Key, *model.Machine) {}, Now: time.Now,
		controlPlanes: map[model.Key]map[string]struct{}{},
	}
	s.Expose(exposure)
	return s
}

// Get returns the current machine, or nil.
func (s *Store) Get(k model.Key) *model.Machine {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.machines[k]
}

// update replaces the machine with a changed copy. The caller holds the lock.
func (s *Store) update(k model.Key, change func(*model.Machine)) {
	old := s.machines[k]
	next := model.Machine{Key: k}
	if old != nil {
		next = *old
	}
	change(&next)
	next.Media, next.StatePVC = next.Media.WithVolumes(s.volumes.byOwner[k]), s.statePVCs[k]
	next.TerminatingClaim = next.FindGuestClaim(s.isTerminating)
	s.revision++
	next.Revision = s.revision
	next.TrackHistory()
	if next.VM == nil && next.VMI == nil {
		delete(s.machines, k)
	} else {
		s.machines[k] = &next
	}
	s.assignChassis(&next, old)
	next.ApplyLegacyState(old, s.Now)
	next.TrackStart(old, s.Now)
	next.TrackWarmUp(s.Now)
	s.updateQuorum(&next, old)
	s.updateNamesakes(&next, old)
	s.wakeWaiters(k)
	s.OnChange(k, &next)
	s.publishTransition(Transition{Before: old, After: &next})
}

// amend replaces an existing machine with a copy that differs only in bookkeeping, and notifies nobody. The caller holds
// the lock.
func (s *Store) amend(k model.Key, change func(*model.Machine)) {
	next := *s.machines[k]
	change(&next)
	s.machines[k] = &next
}

// SetSynced records whether the VMs and VMIs of a namespace have been listed.
func (s *Store) SetSynced(namespace string, synced bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.synced[namespace] == synced {
		return
	}
	s.synced[namespace] = synced
	s.unannounced++
}

// IsSynced reports whether a namespace has been listed. Until then, a missing VMI does not mean that a VM is off.
func (s *Store) IsSynced(namespace string) bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.synced[namespace]
}

func (s *Store) SyncedNamespaces() []string {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var list []string
	for namespace, synced := range s.synced {
		if synced {
			list = append(list, namespace)
		}
	}
	return list
}

// SetStale records since when the watch of a resource has been down, or for the zero time that it works.
func (s *Store) SetStale(namespace, resource string, since time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	resources, wasStale := s.stale[namespace]
	switch {
	case resources[resource].Equal(since):
		return
	case since.IsZero() && len(resources) == 1:
		delete(s.stale, namespace)
	case since.IsZero():
		delete(resources, resource)
	case resources == nil:
		s.stale[namespace] = map[string]time.Time{resource: since}
	default:
		resources[resource] = since
	}
	s.epoch++
	if _, isStale := s.stale[namespace]; isStale != wasStale {
		s.unannounced++
		s.publishOutage(namespace)
	}
}

// staleSince returns since when a namespace's machines have not been updated, or zero. The caller holds the lock.
func (s *Store) staleSince(namespace string) (first time.Time) {
	for _, since := range s.stale[namespace] {
		if first.IsZero() || since.Before(first) {
			first = since
		}
	}
	return first
}

// Keys returns the matching machines of a namespace.
func (s *Store) Keys(namespace string, match func(*model.Machine) bool) []model.Key {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return keysIn(s.machines, namespace, match)
}

// keysIn returns the keys of a namespace whose values match. A nil match accepts all.
func keysIn[V any](objects map[model.Key]V, namespace string, match func(V) bool) (keys []model.Key) {
	for k, v := range objects {
		if k.Namespace == namespace && (match == nil || match(v)) {
			keys = append(keys, k)
		}
	}
	return keys
}

// Invalidate changes the version of every system, after a change that their descriptions depend on.
func (s *Store) Invalidate() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.epoch++
	s.unannounced++
}
