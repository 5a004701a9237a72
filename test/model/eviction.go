package model

import (
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Evict is the eviction of an instance's pod with the disruption budget alone in its way, as while the guard does not answer.
func (w *World) Evict(instance types.UID) {
	for _, p := range w.Planes {
		for i := range p.Machines {
			if m := &p.Machines[i]; m.Instance == instance && m.Power == Running && w.budgetAllows(p, m) {
				w.Stop(p, m)
			}
		}
	}
}

func (w *World) budgetAllows(p *Plane, m *Machine) bool {
	left := -min(1, w.readyPods(m))
	for i := range p.Machines {
		left += w.readyPods(&p.Machines[i])
	}
	return left >= p.MinAvailable
}

// readyPods is two at the end of a migration, which misleads the budget.
func (w *World) readyPods(m *Machine) int {
	switch {
	case m.Power != Running || m.lost || w.tick < m.ready:
		return 0
	case w.tick < m.migrated && w.tick >= m.migrated-3:
		return 2
	default:
		return 1
	}
}

func (w *World) guardAllows(p *Plane, index int) bool {
	g, _ := w.Watch(p)
	m := g.Member(Name(index))
	return m == nil || m.Instance != p.Machines[index].Instance || g.Refusal(m) == nil
}

// Stop takes a machine down on purpose, and checks the guarantees. An accident that no watch can have shown yet is excused.
func (w *World) Stop(p *Plane, m *Machine) {
	if w.voting(m) && !m.Left {
		size, voters := 1, 0
		for i := range p.Machines {
			other := &p.Machines[i]
			if other == m || other.Power == Absent || other.Left {
				continue
			}
			w.Check(!other.disturbed, "two members are disturbed")
			if size++; other.voted >= w.tick-mostLag {
				voters++
			}
		}
		w.Check(voters > size/2, "a member is taken below quorum")
		w.Check(voters == size-1 || w.tick < max(m.ready, m.well)+mostLag, "a good member is taken from a degraded control plane")
		m.disturbed = true
		w.Disruptions++
	}
	m.Power, m.changed = Stopping, w.tick
}

// Create makes a machine that is off, unless it is there.
func (w *World) Create(m *Machine, template int) {
	if m.Power == Absent {
		*m = Machine{Power: Off, Template: template, voted: w.tick}
	}
}

// Name is that of the member with the index.
func Name(index int) string { return "abcde"[index : index+1] }

// Watch is a control plane as it was now or a moment ago, judged by the product's rules, with the machines of that moment.
func (w *World) Watch(p *Plane) (*quorum.Group, *[5]Machine) {
	tick := w.tick - w.IntN(mostLag+1)
	seen := &p.past[tick%len(p.past)]
	g := &quorum.Group{Namespace: p.Name, Name: p.Name, Members: make([]*quorum.Member, 0, len(seen))}
	for i := range seen {
		if seen[i].Power != Absent {
			m := seen[i].member(tick)
			m.Name = Name(i)
			m.Judge(quorum.Timing{Stabilization: stabilization * time.Second, Start: time.Hour}, w.Now())
			g.Members = append(g.Members, m)
		}
	}
	return g, seen
}

func (m *Machine) member(tick int) *quorum.Member {
	seen := &quorum.Member{Instance: m.Instance, Host: m.Host, Installed: true}
	switch good := max(m.ready, m.well); {
	case m.Left:
		seen.Phase = v1alpha1.MemberLeaving
	case m.lost:
		seen.Phase = v1alpha1.MemberLost
	case m.Power != Running:
		seen.Phase = [...]v1alpha1.MemberPhase{Off: v1alpha1.MemberOff, Pending: v1alpha1.MemberPending, Stopping: v1alpha1.MemberStopping}[m.Power]
	case tick < m.migrated:
		seen.Phase = v1alpha1.MemberMigrating
	default:
		seen.Started, seen.Agent, seen.WasHealthy = at(m.changed), tick >= m.ready, m.voted >= m.changed+votesAfter
		if tick >= good {
			seen.Ready = at(good)
		}
	}
	return seen
}
