package store

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// This file keeps [model.Machine.OlderNamesakes] up to date. The caller holds the lock.

// updateNamesakes is for a changed machine that has been stored, and that nobody has seen yet.
func (s *Store) updateNamesakes(next, old *model.Machine) {
	if !s.CountsNamesakes {
		return
	}
	isSameVM := next.HasVM() && old.IsVM(next.VM.UID)
	if !isSameVM || !slices.Equal(next.Chassis, old.Chassis) {
		next.OlderNamesakes = 0
		s.countNamesakes(next.Name, next)
	} else if next.HasLostNamesake() != old.HasLostNamesake() {
		for _, i := range next.Chassis { // its ID changes
			s.members[i].version++
		}
	}
}

// countNamesakes modifies changed in place. Of two VMs that were created in the same second, the first chassis has the older.
func (s *Store) countNamesakes(name string, changed *model.Machine) {
	var namesakes []*model.Machine
	for i := range s.exposure.Chassis() {
		if m := s.configuredMember(i, name); m != nil && !slices.Contains(namesakes, m) {
			namesakes = append(namesakes, m)
		}
	}
	slices.SortStableFunc(namesakes, func(a, b *model.Machine) int { return a.VM.Created.Compare(b.VM.Created) })
	for older, m := range namesakes {
		if m == changed {
			m.OlderNamesakes = older
		} else if m.OlderNamesakes != older {
			s.update(m.Key, func(m *model.Machine) { m.OlderNamesakes = older })
		}
	}
}

// configuredMember returns the named machine of a chassis, or nil. Declared VMs are not found by name, or a tenant could take over
// the name of another tenant's VM.
func (s *Store) configuredMember(i int, name string) *model.Machine {
	chassis := &s.exposure.Chassis()[i]
	k := model.Key{Namespace: chassis.Namespace, Name: name}
	if _, member := s.members[i].set[k]; !member || chassis.Declared() {
		return nil
	}
	return s.machines[k]
}
