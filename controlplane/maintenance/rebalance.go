package maintenance

import (
	"cmp"
	"fmt"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// rebalance restarts members that share a node while another node is free. Each restarts at most once, since the
// scheduler may put it back. The zero decision means done.
func (s *state) rebalance() decision {
	if !s.Spec.Rebalance {
		return decision{}
	}
	d := cmp.Or(s.restartChosen(), s.chooseRestart())
	if d == (decision{}) {
		return d
	}
	if wait := s.checkPauseAndLease(); wait != (decision{}) {
		return wait
	}
	if s.isPast(deadline(s.Status.Hosts[len(s.Status.Hosts)-1].Since, s.Spec.Timeouts.Return)) {
		return s.record(v1alpha1.MaintenanceFailed, fmt.Sprintf("all nodes are done, but rebalancing timed out after %s", s.Spec.Timeouts.Return))
	}
	if s.leaseHolder != s.Name {
		return decision{verb: acquireLease}
	}
	return d
}

func (s *state) restartChosen() decision {
	for _, chosen := range s.Status.Rebalanced {
		if g, m := s.findMember(chosen); m != nil && m.VMIUID == chosen.Instance && m.MayVote() && m.Pod != nil {
			return s.takeDown(g, m, m.Pod)
		}
		if awaited := s.describeAwaited(chosen); awaited != "" {
			return decision{reason: "rebalancing: " + awaited}
		}
	}
	return decision{}
}

func (s *state) chooseRestart() decision {
	for _, g := range s.Groups {
		m := g.First(func(m *quorum.Member) bool {
			return len(g.On(m.Node)) > 1 && !containsMember(s.Status.Rebalanced, g, m) && s.Nodes.Spare(g, m)
		})
		if m != nil && g.DisruptionAllowed() && s.hasDisplaced(g) {
			d := s.record(v1alpha1.MaintenanceRunning, fmt.Sprintf("rebalancing: %s/%s shares %s with another member", g.Namespace, m.Name, m.Node))
			d.status.Rebalanced = append(d.status.Rebalanced, newDisplaced(g, m))
			return d
		}
	}
	return decision{}
}

func (s *state) hasDisplaced(g *quorum.Group) bool {
	for _, h := range s.Status.Hosts {
		if g.First(func(m *quorum.Member) bool { return containsMember(h.Members, g, m) }) != nil {
			return true
		}
	}
	return false
}
