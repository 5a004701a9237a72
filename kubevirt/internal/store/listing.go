package store

import (
	"iter"
	"maps"
	"slices"
	"sync"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Listings caches the list of systems for each set of grants. The zero value is ready to use.
type Listings struct {
	mu     sync.Mutex
	cached map[string]*redfish.Listing
}

const maxListings = 1024

// Get returns the systems that the principal can see in a chassis, or in all for auth.AllChassis.
func (l *Listings) Get(s *Store, principal auth.Principal, in auth.ChassisName, convention Convention) *redfish.Listing {
	name := principal.Grants.Key() + "\x00" + string(in)
	version := s.ListVersion(principal, in, convention)
	l.mu.Lock()
	defer l.mu.Unlock()
	if cached := l.cached[name]; cached != nil && cached.Version == version {
		return cached
	}
	listing := s.list(principal, in, convention)
	if l.cached == nil || len(l.cached) >= maxListings {
		l.cached = map[string]*redfish.Listing{}
	}
	l.cached[name] = listing
	return listing
}

// selectedChassis yields the indexes of the granted chassis that match the name. The caller holds the lock, since the
// indexes are valid only for the current exposure.
func (s *Store) selectedChassis(principal auth.Principal, in auth.ChassisName) iter.Seq[int] {
	return func(yield func(int) bool) {
		for i, c := range s.exposure.Chassis() {
			if (in == auth.AllChassis || in == c.Name) && principal.Grants.Has(c.Name) && !yield(i) {
				return
			}
		}
	}
}

// relevantChassis yields the chassis that a listing depends on. For auth.AllChassis it adds those in namespaces with
// individual grants. The caller holds the lock.
func (s *Store) relevantChassis(principal auth.Principal, in auth.ChassisName) iter.Seq[int] {
	return func(yield func(int) bool) {
		for i, c := range s.exposure.Chassis() {
			selected := (in == auth.AllChassis || in == c.Name) && principal.Grants.Has(c.Name)
			if (selected || in == auth.AllChassis && principal.Grants.HasIn(c.Namespace)) && !yield(i) {
				return
			}
		}
	}
}

// ListVersion changes whenever the list of systems does.
func (s *Store) ListVersion(principal auth.Principal, in auth.ChassisName, convention Convention) redfish.Version {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.listVersionLocked(principal, in, convention)
}

// listVersionLocked sums the versions of the chassis, which only increase. Legacy IDs also depend on the names in the
// principal's other chassis.
func (s *Store) listVersionLocked(principal auth.Principal, in auth.ChassisName, convention Convention) redfish.Version {
	if convention == Legacy {
		in = auth.AllChassis
	}
	v := redfish.Version{Service: s.unannounced}
	for i := range s.relevantChassis(principal, in) {
		v.Object += s.members[i].version
	}
	return v
}

// list returns the sorted, distinct systems of the chassis.
func (s *Store) list(principal auth.Principal, in auth.ChassisName, convention Convention) *redfish.Listing {
	s.mu.Lock()
	defer s.mu.Unlock()
	var keys []model.Key
	sources := 0 // they may overlap
	for i := range s.selectedChassis(principal, in) {
		keys = append(keys, s.listedMembers(i)...)
		sources++
	}
	if in == auth.AllChassis {
		individual := s.individualGrants(principal)
		keys = append(keys, individual...)
		sources += len(individual)
	}
	if sources > 1 {
		slices.SortFunc(keys, model.Key.Compare)
		keys = slices.Compact(keys)
	}
	listing := &redfish.Listing{Version: s.listVersionLocked(principal, in, convention), IDs: make([]redfish.SystemID, len(keys))}
	for i, k := range keys {
		listing.IDs[i] = s.canonicalID(principal, k, convention)
	}
	return listing
}

// listedMembers omits declared VMs until their namespace is synced. Such namespaces can appear at any time, and
// listings do not wait for them. The caller holds the lock.
func (s *Store) listedMembers(i int) []model.Key {
	if c := &s.exposure.Chassis()[i]; c.Declared() && !s.synced[c.Namespace] {
		return nil
	}
	return s.members[i].list()
}

// individualGrants returns the exposed VMs that are granted by namespace or by name. The caller holds the lock.
func (s *Store) individualGrants(principal auth.Principal) []model.Key {
	var keys []model.Key
	for i, c := range s.exposure.Chassis() {
		if principal.Grants.HasNamespace(c.Namespace) {
			keys = append(keys, s.listedMembers(i)...)
		}
	}
	for _, ref := range principal.Grants.Machines() {
		k := model.Key{Namespace: ref.Namespace, Name: ref.Name}
		if m := s.machines[k]; m != nil && s.isVisible(principal, m) {
			keys = append(keys, k)
		}
	}
	return keys
}

// Expose replaces the exposure and reassigns all machines to chassis.
func (s *Store) Expose(exposure *auth.Exposure) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.exposure = exposure
	s.members = make([]members, len(exposure.Chassis()))
	s.epoch++
	s.unannounced++
	for k, old := range s.machines {
		next := *old
		next.Chassis, next.OlderNamesakes = nil, 0
		s.assignChassis(&next, nil)
		isNewlyExposed := len(old.Chassis) == 0 && len(next.Chassis) > 0 // some background work is only for exposed VMs
		if next.ApplyLegacyState(old, s.Now); isNewlyExposed || !next.LegacySince.IsZero() {
			s.OnChange(k, &next)
		}
		s.machines[k] = &next
	}
	if s.CountsNamesakes {
		for name := range s.ambiguousNames() {
			s.countNamesakes(name, nil)
		}
	}
}

// assignChassis sets a machine's chassis and updates their members. The caller holds the lock.
func (s *Store) assignChassis(next, old *model.Machine) {
	var previous []int
	if old != nil {
		previous = old.Chassis
	}
	next.Chassis = nil
	if next.VM != nil {
		next.Chassis = s.exposure.Of(nil, next.Namespace, next.Name, next.VM.Labels)
		if i, declared := s.exposure.Declares(next.Ref()); declared {
			next.Chassis = append(next.Chassis, i)
		}
	}
	if old.HasVM() && next.VM != nil && old.VM.UID == next.VM.UID && slices.Equal(previous, next.Chassis) {
		next.Chassis = previous
		return
	}
	for _, i := range previous {
		s.members[i].remove(next.Key)
	}
	for _, i := range next.Chassis {
		s.members[i].add(next.Key)
	}
}

// members is the set of VMs in a chassis. It is sorted on demand.
type members struct {
	set    map[model.Key]struct{}
	sorted []model.Key
	// version counts the changes of the set.
	version uint64
}

func (m *members) add(k model.Key) {
	if m.set == nil {
		m.set = map[model.Key]struct{}{}
	}
	m.set[k] = struct{}{}
	m.sorted = nil
	m.version++
}

func (m *members) remove(k model.Key) {
	delete(m.set, k)
	m.sorted = nil
	m.version++
}

// list returns the sorted keys. The slice is never modified.
func (m *members) list() []model.Key {
	if m.sorted == nil && len(m.set) > 0 {
		m.sorted = slices.SortedFunc(maps.Keys(m.set), model.Key.Compare)
	}
	return m.sorted
}
