package kubevirt

import (
	"slices"
	"time"
)

// volumes are the volumes of ours in a [store], under its lock.
type volumes struct {
	all map[key]*volumeRecord
	// byOwner are those of each VM; the slices are replaced, never changed.
	byOwner map[key][]*volumeRecord
	// own are the claims that our own importer fills, with its pods.
	own map[key]ownImport
	// readablePods are the namespaces whose pods have been read.
	readablePods map[string]bool
	// readable are the namespaces whose volumes have been read.
	readable map[string]bool
	// reserved are the imports of each namespace that are about to begin.
	reserved map[string]int
}

func newVolumes() volumes {
	return volumes{
		all: map[key]*volumeRecord{}, byOwner: map[key][]*volumeRecord{}, own: map[key]ownImport{},
		readable: map[string]bool{}, readablePods: map[string]bool{}, reserved: map[string]int{},
	}
}

// put replaces a volume, nil when it is gone, and returns the VMs that have to be told.
func (v *volumes) put(k key, r *volumeRecord) []key {
	old := v.all[k]
	if r != nil && old != nil && old.uid == r.uid && r.version < old.version {
		return nil // the answer of a write was here before the watch
	}
	was, is := old.machines(), r.machines()
	delete(v.all, k)
	for _, owner := range was {
		left := slices.DeleteFunc(slices.Clone(v.byOwner[owner]), func(r *volumeRecord) bool { return r.key == k })
		if v.byOwner[owner] = left; len(left) == 0 {
			delete(v.byOwner, owner)
		}
	}
	if len(is) > 0 || r != nil && r.share != nil { // that one has its name, whoever uses it
		v.all[k] = r
	}
	for _, owner := range is {
		v.byOwner[owner] = append(slices.Clone(v.byOwner[owner]), r)
	}
	return compacted(append(was, is...))
}

// machines are the VMs that own the volume, each once.
func (r *volumeRecord) machines() []key {
	switch {
	case r == nil:
		return nil
	case r.share != nil:
		return r.share.machines()
	case r.ownerUID != "":
		return []key{r.owner}
	default:
		return nil
	}
}

func compacted(keys []key) []key {
	slices.SortFunc(keys, key.compare)
	return slices.Compact(keys)
}

// setVolume takes over a DataVolume; nil when it is gone.
func (s *store) setVolume(k key, r *volumeRecord) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.volumes.own[k].claim != nil {
		return // that is no DataVolume
	}
	s.putVolume(k, r)
}

// volumeChanged takes over a volume from the answer to a change of it. It never brings back one that the watch has seen
// go.
func (s *store) volumeChanged(r *volumeRecord) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if known := s.volumes.all[r.key]; known != nil && known.uid == r.uid {
		s.putVolume(r.key, r)
	}
}

// volumeAt is the volume of that name and what is known of its claim; nil without one.
func (s *store) volumeAt(k key) (*volumeRecord, claimState) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.volumes.all[k], s.claims[k]
}

func (s *store) putVolume(k key, r *volumeRecord) {
	for _, owner := range s.volumes.put(k, r.withProgressTime(s.volumes.all[k], s.now())) {
		if s.machines[owner] != nil {
			s.update(owner, func(*machine) {})
		}
	}
}

// volumeGoes notes that a volume has been deleted, so that nobody does it again before the watch has told; with the
// zero time that it has gone. It never brings back one that the watch has seen go.
func (s *store) volumeGoes(v *volumeRecord, at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch known := s.volumes.all[v.key]; {
	case known == nil || known.uid != v.uid:
	case known.ours:
		s.putOwn(v.key, func(o *ownImport) { o.claim = o.claim.going(at) })
	default:
		s.putVolume(v.key, known.going(at)) // nil at the zero time
	}
}

// going is r while it is being deleted, nil at the zero time.
func (r *volumeRecord) going(at time.Time) *volumeRecord {
	if at.IsZero() {
		return nil
	}
	next := *r
	next.deleted = at
	return &next
}

// volumesOf are the volumes of a namespace.
func (s *store) volumesOf(namespace string) []key {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var found []key
	for k := range s.volumes.all {
		if k.namespace == namespace {
			found = append(found, k)
		}
	}
	return found
}

// imports is how many images are being imported into a namespace, or about to be.
func (s *store) imports(namespace string) int {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.running(namespace)
}

// reserve keeps room for an import until release, by when its volume is in the store; false when as many run as the
// limit allows, of which 0 is none.
func (s *store) reserve(namespace string, limit int) (release func(), ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if limit > 0 && s.running(namespace) >= limit {
		return nil, false
	}
	s.volumes.reserved[namespace]++
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.volumes.reserved[namespace]--
	}, true
}

// running counts the imports of a namespace. The caller holds the lock.
func (s *store) running(namespace string) int {
	n := s.volumes.reserved[namespace]
	for k, v := range s.volumes.all {
		if k.namespace == namespace && v.deleted.IsZero() && !v.waitsForConsumer() && v.phase != volumeSucceeded && v.phase != volumeFailed && !s.machines[v.owner].hasFilled(v) {
			n++
		}
	}
	return n
}

// setStuck notes whether the machine's virtual media get on. Of several reasons the first stays: it is what clients
// are told, and a change brings the machine back to the worker at once.
func (s *store) setStuck(k key, now stuck) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if m := s.machines[k]; m != nil && (m.stuck.why == "") != (now.why == "") {
		s.update(k, func(m *machine) { m.stuck = now })
	}
}

// setReadable says whether the volumes of a namespace have been read.
func (s *store) setReadable(namespace string, readable bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.volumes.readable[namespace] = readable
}

// readsVolumes reports whether the volumes of a namespace have been read. Before that nobody may conclude that one
// is missing.
func (s *store) readsVolumes(namespace string) bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.volumes.readable[namespace]
}

func dataVolumePath(namespace string) string {
	return "/apis/cdi.kubevirt.io/v1beta1/namespaces/" + namespace + "/datavolumes"
}
