package store

import (
	"maps"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// volumeIndex holds the media volumes of a [Store], under its lock.
type volumeIndex struct {
	all map[model.Key]*model.Volume
	// The slices of byOwner are replaced, never modified.
	byOwner map[model.Key][]*model.Volume
	builtIn map[model.Key]model.BuiltInImport
	// podsSynced and synced are by namespace.
	podsSynced map[string]bool
	synced     map[string]bool
	// reserved counts the imports per namespace whose volumes are being created.
	reserved map[string]int
}

func newVolumeIndex() volumeIndex {
	return volumeIndex{
		all: map[model.Key]*model.Volume{}, byOwner: map[model.Key][]*model.Volume{}, builtIn: map[model.Key]model.BuiltInImport{},
		synced: map[string]bool{}, podsSynced: map[string]bool{}, reserved: map[string]int{},
	}
}

// put stores a volume, or deletes it for nil, and returns the affected VMs.
func (v *volumeIndex) put(k model.Key, r *model.Volume) []model.Key {
	old := v.all[k]
	if r != nil && old != nil && old.UID == r.UID && r.ResourceVersion < old.ResourceVersion {
		return nil // a write's response arrived before the watch
	}
	oldOwners, owners := old.OwnerVMs(), r.OwnerVMs()
	delete(v.all, k)
	for _, owner := range oldOwners {
		remaining := slices.DeleteFunc(slices.Clone(v.byOwner[owner]), func(r *model.Volume) bool { return r.Key == k })
		if v.byOwner[owner] = remaining; len(remaining) == 0 {
			delete(v.byOwner, owner)
		}
	}
	if len(owners) > 0 || r != nil && r.Share != nil { // a shared volume occupies its name even without owners
		v.all[k] = r
	}
	for _, owner := range owners {
		v.byOwner[owner] = append(slices.Clone(v.byOwner[owner]), r)
	}
	return model.SortedKeys(append(oldOwners, owners...))
}

// SetVolume stores a DataVolume, or deletes it for nil.
func (s *Store) SetVolume(k model.Key, r *model.Volume) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.volumes.builtIn[k].PVC != nil {
		return // the name belongs to a PVC of the built-in importer
	}
	s.putVolume(k, r)
}

// SetVolumeFromResponse stores a patched DataVolume. It never restores a deleted one.
func (s *Store) SetVolumeFromResponse(r *model.Volume) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if cached := s.volumes.all[r.Key]; cached != nil && cached.UID == r.UID {
		s.putVolume(r.Key, r)
	}
}

// Volume returns the named media volume, or nil, and the state of the PVC with that name.
func (s *Store) Volume(k model.Key) (*model.Volume, PVCState) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.volumes.all[k], s.pvcs[k]
}

func (s *Store) putVolume(k model.Key, r *model.Volume) {
	for _, owner := range s.volumes.put(k, r.WithProgressTime(s.volumes.all[k], s.Now())) {
		if s.machines[owner] != nil {
			s.update(owner, func(*model.Machine) {})
		}
	}
}

// MarkVolumeDeleted keeps a volume from being deleted again before the watch reports it. The zero time removes it.
func (s *Store) MarkVolumeDeleted(v *model.Volume, at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch cached := s.volumes.all[v.Key]; {
	case cached == nil || cached.UID != v.UID:
	case cached.BuiltIn:
		s.updateBuiltIn(v.Key, func(o *model.BuiltInImport) { o.PVC = o.PVC.WithDeletionTime(at) })
	default:
		s.putVolume(v.Key, cached.WithDeletionTime(at))
	}
}

func (s *Store) VolumeKeys(namespace string) []model.Key {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return keysIn(s.volumes.all, namespace, nil)
}

// RunningImports returns the number of running and reserved imports in a namespace.
func (s *Store) RunningImports(namespace string) int {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.countImports(namespace)
}

// ReserveImport counts an import against the limit until release is called, by when its volume must be in the store. It
// returns false at the limit. A limit of 0 means none.
func (s *Store) ReserveImport(namespace string, limit int) (release func(), ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if limit > 0 && s.countImports(namespace) >= limit {
		return nil, false
	}
	s.volumes.reserved[namespace]++
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.volumes.reserved[namespace]--
	}, true
}

// countImports requires the lock.
func (s *Store) countImports(namespace string) int {
	n := s.volumes.reserved[namespace]
	for k, v := range s.volumes.all {
		if k.Namespace == namespace && s.isImporting(v) {
			n++
		}
	}
	return n
}

// isImporting requires the lock. A volume that cannot be deleted would otherwise count for ever.
func (s *Store) isImporting(v *model.Volume) bool {
	hasEnded := v.Phase == model.VolumeSucceeded || v.Phase == model.VolumeFailed || s.machines[v.Owner].IsImported(v)
	if hasEnded || !v.Deleted.IsZero() || v.WaitsForConsumer() {
		return false
	}
	return !slices.ContainsFunc(v.OwnerVMs(), func(k model.Key) bool { return s.machines[k].HasFailedCleanup(v) })
}

// SetCleanupFailures replaces a VM's failures. The caller must not modify them afterwards.
func (s *Store) SetCleanupFailures(k model.Key, failures map[string]model.CleanupFailure) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if m := s.machines[k]; m != nil && !maps.Equal(m.CleanupFailures, failures) {
		s.update(k, func(m *model.Machine) { m.CleanupFailures = failures })
	}
}

// SetMediaFailure records or clears a failure. It keeps the first reason: clients see it, and each change would queue
// the VM again without backoff.
func (s *Store) SetMediaFailure(k model.Key, failure model.StepFailure) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if m := s.machines[k]; m != nil && (m.MediaFailure.Reason == "") != (failure.Reason == "") {
		s.update(k, func(m *model.Machine) { m.MediaFailure = failure })
	}
}

func (s *Store) SetVolumesSynced(namespace string, synced bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.volumes.synced[namespace] = synced
}

// VolumesSynced reports whether a namespace's DataVolumes have been listed. Until then, a missing one may exist.
func (s *Store) VolumesSynced(namespace string) bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.volumes.synced[namespace]
}
