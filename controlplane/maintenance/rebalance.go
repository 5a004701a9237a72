package maintenance

import (
	"cmp"
	"fmt"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// rebalance restarts members that share a host while another is free, each once at the most, since the scheduler has the last
// word. It is zero when there is nothing to do.
func (s *state) rebalance() decision {
	if !s.Spec.Rebalance {
		return decision{}
	}
	d := cmp.Or(s.move(), s.choose())
	if d == (decision{}) {
		return d
	}
	if closed := s.gate(); closed != (decision{}) {
		return closed
	}
	if s.past(deadline(s.Status.Hosts[len(s.Status.Hosts)-1].Since, s.Spec.Timeouts.Return)) {
		return s.record(v1alpha1.MaintenanceFailed, fmt.Sprintf("all hosts are done, but members are not rebalanced after %s", s.Spec.Timeouts.Return))
	}
	if s.turn != s.Name {
		return decision{verb: takeTurn}
	}
	return d
}

// move restarts the members that are chosen, and waits for them.
func (s *state) move() decision {
	for _, chosen := range s.Status.Rebalanced {
		if g, m := s.find(chosen); m != nil && m.Instance == chosen.Instance && m.MayVote() && m.Pod != nil {
			return s.takeDown(g, m, m.Pod)
		}
		if away := s.away(chosen); away != "" {
			return decision{reason: "rebalancing: " + away}
		}
	}
	return decision{}
}

func (s *state) choose() decision {
	for _, g := range s.Groups {
		m := g.First(func(m *quorum.Member) bool {
			return len(g.On(m.Host)) > 1 && !among(s.Status.Rebalanced, g, m) && s.Hosts.Spare(g, m)
		})
		if m != nil && g.DisruptionAllowed() && s.touched(g) {
			d := s.record(v1alpha1.MaintenanceRunning, fmt.Sprintf("rebalancing: %s/%s shares %s with another member", g.Namespace, m.Name, m.Host))
			d.status.Rebalanced = append(d.status.Rebalanced, displaced(g, m))
			return d
		}
	}
	return decision{}
}

// touched reports whether this maintenance has displaced a member of the control plane.
func (s *state) touched(g *quorum.Group) bool {
	for _, h := range s.Status.Hosts {
		if g.First(func(m *quorum.Member) bool { return among(h.Members, g, m) }) != nil {
			return true
		}
	}
	return false
}
