package model

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Evict evicts a VMI's pod subject only to the PDB, as when the guard is down.
func (w *World) Evict(vmi types.UID) {
	for _, p := range w.Planes {
		for i := range p.Machines {
			if m := &p.Machines[i]; m.Instance == vmi && m.Power == Running && (p.bypassesPDB() || w.pdbAllows(p, m)) {
				w.Stop(p, m)
			}
		}
	}
}

// bypassesPDB is true if the PDB can never be met, so that the controller deletes the pods that the guard lets go.
func (p *Plane) bypassesPDB() bool {
	return p.Agentless || slices.ContainsFunc(p.Machines[:], func(m Machine) bool { return m.Blank })
}

func (w *World) pdbAllows(p *Plane, m *Machine) bool {
	remaining := -min(1, w.readyPods(m))
	for i := range p.Machines {
		remaining += w.readyPods(&p.Machines[i])
	}
	return remaining >= p.MinAvailable
}

// readyPods returns 2 at the end of a migration, which misleads the PDB.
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
	return m == nil || m.VMIUID != p.Machines[index].Instance || g.PhasesAllow(m)
}

// Stop disrupts a VM voluntarily and checks the invariants. It excuses faults too recent for any watch to show.
func (w *World) Stop(p *Plane, m *Machine) {
	if w.isVoting(m) && !m.Left {
		size, voters := 1, 0
		for i := range p.Machines {
			other := &p.Machines[i]
			if other == m || other.Power == Absent || other.Left || other.Blank {
				continue
			}
			w.Check(!other.disrupted, "two members are disrupted")
			if size++; other.voted >= w.tick-maxLag {
				voters++
			}
		}
		w.Check(voters > size/2, "a disruption breaks quorum")
		w.Check(voters == size-1 || w.tick < max(m.ready, m.etcdHealthy)+maxLag, "a healthy member of a degraded control plane is disrupted")
		m.disrupted = true
		w.Disruptions++
	}
	m.Power, m.changed = Stopping, w.tick
}

// Create creates a stopped VM unless it exists.
func (w *World) Create(m *Machine, template int) {
	if m.Power == Absent {
		*m = Machine{Power: Off, Template: template, voted: w.tick}
	}
}

// Name returns the member name for an index.
func Name(index int) string { return "abcde"[index : index+1] }

// Watch returns a possibly stale view of a control plane, with phases from package quorum, and the VMs behind it.
func (w *World) Watch(p *Plane) (*quorum.Group, *[5]Machine) {
	tick := w.tick - w.IntN(maxLag+1)
	seen := &p.history[tick%len(p.history)]
	return w.group(p, seen, tick), seen
}

// Read returns the current view of a control plane.
func (w *World) Read(p *Plane) *quorum.Group { return w.group(p, &p.Machines, w.tick) }

func (w *World) group(p *Plane, seen *[5]Machine, tick int) *quorum.Group {
	g := &quorum.Group{Namespace: p.Name, Name: p.Name, Guarded: true, Members: make([]*quorum.Member, 0, len(seen))}
	for i := range seen {
		if seen[i].Power != Absent {
			m := seen[i].member(tick)
			m.Name = Name(i)
			m.UpdatePhase(quorum.Timing{Stabilization: stabilization * time.Second, Start: time.Hour}, w.Now())
			g.Members = append(g.Members, m)
		}
	}
	return g
}

// anyNode is a launcher pod without scheduling constraints.
var anyNode = &corev1.Pod{}

func (m *Machine) member(tick int) *quorum.Member {
	seen := &quorum.Member{VMIUID: m.Instance, Node: m.Host, Pod: anyNode, Unschedulable: m.Power == Pending}
	seen.Installed, seen.Unjoined = !m.Blank, m.Blank
	switch readyTick := max(m.ready, m.etcdHealthy); {
	case m.Left:
		seen.Phase = v1alpha1.MemberLeaving
	case m.lost:
		seen.Phase = v1alpha1.MemberLost
	case m.Power != Running:
		seen.Phase = [...]v1alpha1.MemberPhase{Off: v1alpha1.MemberOff, Pending: v1alpha1.MemberPending, Stopping: v1alpha1.MemberStopping}[m.Power]
	case tick < m.migrated:
		seen.Phase = v1alpha1.MemberMigrating
	default:
		seen.Started, seen.Agent, seen.WasHealthy = timeAt(m.changed), tick >= m.ready, m.voted >= m.changed+votesAfter
		if tick >= readyTick {
			seen.Ready = timeAt(readyTick)
		}
	}
	return seen
}
