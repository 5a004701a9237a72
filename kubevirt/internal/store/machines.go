package store

import "github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"

// SetVM stores a VM from the watch, or deletes it for nil. It accepts an older resourceVersion than the watch has
// delivered before, which happens when the cluster is restored from a backup.
func (s *Store) SetVM(k model.Key, vm *model.VM) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if old := s.machines[k]; vm != nil && old != nil && old.VMFromResponse && old.VM.UID == vm.UID && vm.ResourceVersion < old.VM.ResourceVersion {
		return // a write's response arrived before the watch
	}
	s.update(k, func(m *model.Machine) { m.SetVM(vm); m.VMFromResponse = false })
}

// SetVMFromResponse stores a VM that the API server returned, so that reads need not wait for the watch. It never
// restores a deleted VM.
func (s *Store) SetVMFromResponse(vm *model.VM) {
	s.mu.Lock()
	defer s.mu.Unlock()
	old := s.machines[vm.Key]
	if !old.IsVM(vm.UID) || vm.ResourceVersion <= old.VM.ResourceVersion {
		return
	}
	s.update(vm.Key, func(m *model.Machine) { m.SetVM(vm); m.VMFromResponse = true })
}

// SetVMI stores a VMI from the watch, unless a live read is newer.
func (s *Store) SetVMI(k model.Key, vmi *model.VMI) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if old := s.machines[k]; vmi != nil && old != nil && vmi.ResourceVersion < old.LiveReadVersion {
		return
	}
	s.update(k, func(m *model.Machine) {
		m.SetVMI(vmi)
		m.LiveReadVersion = 0 // the watch has caught up
	})
}

// DeleteVMI removes a VMI that was deleted at a resourceVersion, unless a live read is newer.
func (s *Store) DeleteVMI(k model.Key, version uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	old := s.machines[k]
	if old == nil || version < old.LiveReadVersion {
		return
	}
	s.update(k, func(m *model.Machine) {
		m.SetVMI(nil)
		if m.LiveReadVersion = 0; m.MaybeStale {
			m.LiveReadVersion = version // a live read may be in flight
		}
	})
}

// SetExpanded stores the hardware of the expanded spec, unless the VM has changed since.
func (s *Store) SetExpanded(vm *model.VM, h *model.Hardware) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if m := s.machines[vm.Key]; m.HasVM() && m.VM.ExpansionKey() == vm.ExpansionKey() {
		s.update(vm.Key, func(m *model.Machine) { m.Expanded, m.ExpandedFor = h, vm.ExpansionKey() })
	}
}

// ResetDiskUse falls back to what the VM objects say. A watch that had to list again may have missed a whole VMI.
func (s *Store) ResetDiskUse(namespace string) {
	for _, k := range s.Keys(namespace, func(m *model.Machine) bool { return m.DiskUse == model.DiskUnused }) {
		s.mu.Lock()
		s.update(k, func(m *model.Machine) { m.DiskUse = model.DiskUseUnknown })
		s.mu.Unlock()
	}
}

// SetLiveVMI stores the result of a live read, nil if there was no VMI, unless the cache is newer.
func (s *Store) SetLiveVMI(k model.Key, vmi *model.VMI, version uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	old := s.machines[k]
	if old == nil {
		return
	}
	s.update(k, func(m *model.Machine) {
		m.MaybeStale = false
		if version >= m.LatestVMIVersion && version >= m.LiveReadVersion {
			m.SetVMI(vmi)
			m.LiveReadVersion = version
		}
	})
}

// MarkStale records that the cache may not reflect a write.
func (s *Store) MarkStale(k model.Key) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.machines[k] != nil {
		s.update(k, func(m *model.Machine) { m.MaybeStale = true })
	}
}
