package store

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// CheckWarmUp returns how much longer a member is warming up, or 0. Once that time is over, it updates the member and
// the quorum of its siblings, since no watch event will.
func (s *Store) CheckWarmUp(k model.Key) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	m := s.machines[k]
	if !m.IsWarmingUp() {
		return 0
	}
	if remaining := m.WarmUpEnd().Sub(s.Now()); remaining > 0 {
		return remaining
	}
	s.update(k, func(*model.Machine) {}) // every update tracks the warm-up
	return 0
}

// updateQuorum sets the quorum of a changed machine, and replaces those of its present and former siblings whose quorum
// has changed. Reads then need only the one machine. The caller holds the lock and has stored next.
func (s *Store) updateQuorum(next, old *model.Machine) {
	before := next.Sibling(old.ControlPlane())
	after := next.Sibling(next.ControlPlane())
	next.Quorum = model.Quorum{}
	if before.Name != "" && before != after {
		delete(s.controlPlanes[before], next.Name)
		s.recount(before, next)
	}
	if after.Name == "" {
		return
	}
	if s.controlPlanes[after] == nil {
		s.controlPlanes[after] = map[string]struct{}{}
	}
	s.controlPlanes[after][next.Name] = struct{}{}
	s.recount(after, next)
}

// recount modifies changed in place, because nobody has seen it yet.
func (s *Store) recount(plane model.Key, changed *model.Machine) {
	names := s.controlPlanes[plane]
	if len(names) == 0 {
		delete(s.controlPlanes, plane)
		return
	}
	if len(names) > model.MaxMembers+1 { // their quorum became unknown with the first VM beyond the limit
		return
	}
	machines := make([]*model.Machine, 0, len(names))
	for name := range names {
		machines = append(machines, s.machines[plane.Sibling(name)])
	}
	counted := model.CountQuorum(machines)
	for _, m := range machines {
		quorum := counted.For(m, machines)
		if m == changed {
			m.Quorum = quorum
		} else if m.Quorum != quorum {
			s.setQuorum(m, quorum)
		}
	}
}

// setQuorum does not call OnChange, because no background work depends on the quorum.
func (s *Store) setQuorum(old *model.Machine, quorum model.Quorum) {
	s.revision++
	s.amend(old.Key, func(m *model.Machine) {
		m.Quorum = quorum
		m.Revision = s.revision
	})
	s.wakeWaiters(old.Key)
	s.publishTransition(Transition{Before: old, After: s.machines[old.Key]})
}

// publishOutage announces that the quorums of a namespace have become unknown, or known again. The caller holds the lock.
func (s *Store) publishOutage(namespace string) {
	for _, plane := range keysIn(s.controlPlanes, namespace, nil) {
		for name := range s.controlPlanes[plane] {
			m := s.machines[plane.Sibling(name)]
			s.publishTransition(Transition{Before: m, After: m, Outage: true})
		}
	}
}
