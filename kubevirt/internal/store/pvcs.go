package store

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// PVCSize returns the size in bytes, or 0 if it is unknown.
func (s *Store) PVCSize(k model.Key) int64 {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.pvcs[k].Bytes
}

func (s *Store) IsPVCBound(k model.Key) bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.pvcs[k].bound
}

// PVCState is what is cached of every PVC.
type PVCState struct {
	Bytes                int64
	bound                bool
	ReadWriteMany, Block bool
	terminating          bool
	origin               record.ClaimOrigin
	stateOf, Class, node string
}

// SetPVC stores a PVC, or deletes it for nil.
func (s *Store) SetPVC(k model.Key, pvc *model.PVC) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var state PVCState
	var volume *model.Volume
	if pvc != nil {
		state = PVCState{
			Bytes: pvc.Bytes, bound: pvc.Bound, ReadWriteMany: pvc.ReadWriteMany, terminating: !pvc.Deleted.IsZero(),
			origin: pvc.Origin, stateOf: pvc.StateOf, Block: pvc.Block, Class: pvc.Class, node: pvc.Node,
		}
		volume = pvc.MediaVolume
	}
	s.trackStatePVC(k, pvc)
	s.updateBuiltIn(k, func(o *model.BuiltInImport) {
		if volume == nil || o.PVC == nil || o.PVC.UID != volume.UID || volume.ResourceVersion >= o.PVC.ResourceVersion {
			o.PVC = volume // otherwise a write's response arrived before the watch
		}
	})
	old := s.pvcs[k]
	if old == state {
		return
	}
	if state.Bytes != old.Bytes || state.origin != old.origin {
		s.epoch++
	}
	if s.pvcs[k] = state; state == (PVCState{}) {
		delete(s.pvcs, k)
	}
	if state.terminating != old.terminating && !model.VolumeNames.MatchString(k.Name) {
		s.updateGuestsOf(k)
	}
}

// updateGuestsOf refreshes the machines whose VMI has the PVC as a disk. Deletions are too rare for an index. The caller
// holds the lock.
func (s *Store) updateGuestsOf(pvc model.Key) {
	isPVC := func(k model.Key) bool { return k == pvc }
	for _, k := range keysIn(s.machines, pvc.Namespace, func(m *model.Machine) bool { return m.FindGuestClaim(isPVC) != nil }) {
		s.update(k, func(*model.Machine) {})
	}
}

// isTerminating needs the lock.
func (s *Store) isTerminating(pvc model.Key) bool { return s.pvcs[pvc].terminating }

// Claim implements [model.Claims].
func (s *Store) Claim(k model.Key) record.ClaimOrigin {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.pvcs[k].origin
}

func (s *Store) PVCKeys(namespace string) []model.Key {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return keysIn(s.pvcs, namespace, nil)
}

// trackStatePVC links a persistent-state PVC to its VM; pvc is nil after its deletion. The caller holds the lock.
func (s *Store) trackStatePVC(k model.Key, pvc *model.PVC) {
	vm := k.Sibling(s.pvcs[k].stateOf)
	switch known := s.statePVCs[vm]; {
	case pvc != nil && pvc.StateOf != "" && pvc.Deleted.IsZero():
		vm.Name = pvc.StateOf
		s.statePVCs[vm] = &pvc.Meta
	case known != nil && known.Key == k:
		delete(s.statePVCs, vm)
	default:
		return
	}
	s.update(vm, func(*model.Machine) {})
}

// SharedDiskClass returns the storage class of the VM's first PVC if it has PVCs and all are ReadWriteMany. A static volume
// may have no class.
func (s *Store) SharedDiskClass(m *model.Machine) (class string, isShared bool) {
	for _, name := range slices.Backward(m.VM.Template.UserPVCs()) {
		_, pvc := s.Volume(m.Sibling(name))
		if !pvc.ReadWriteMany {
			return "", false
		}
		class = pvc.Class
		isShared = true
	}
	return class, isShared
}

// NodeOf returns the node for which a ReadWriteOnce PVC was provisioned, or "". Its volume may be local to that node.
func (s *Store) NodeOf(k model.Key) string {
	if _, pvc := s.Volume(k); !pvc.ReadWriteMany {
		return pvc.node
	}
	return ""
}

// WithDiskHistory is [model.Machine.WithDiskHistory] with the cached PVCs.
func (s *Store) WithDiskHistory(m *model.Machine) *model.Machine {
	return m.WithDiskHistory(s.Claim)
}
