package vcp

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/protection"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/model"
)

// schedule changes a control plane's spec in a model cluster with random faults.
type schedule struct {
	*model.World
	plane              *model.Plane
	replicas, revision int
	decide             func(*rollout) step
}

func (s *schedule) observe() (*rollout, [5]model.Machine) {
	g, seen := s.Watch(s.plane)
	r := &rollout{group: g, budget: protection.Budget{MinAvailable: s.plane.MinAvailable}}
	for i, m := range seen {
		c := candidate{Member: g.Member(model.Name(i)), surplus: i >= s.replicas, deleting: m.Deleted, absent: m.Power == model.Absent}
		switch {
		case c.absent && c.surplus:
			continue
		case c.absent:
			c.Member = &quorum.Member{Name: model.Name(i), Phase: v1alpha1.MemberMissing}
			g.Members = append(g.Members, c.Member)
		case !c.surplus:
			c.oldTemplate, c.oldVMI = m.Template != s.revision, m.Instance != "" && m.Runs != s.revision
		}
		r.members = append(r.members, c)
	}
	return r, *seen
}

// applyStep has the same preconditions as the real writes.
func (s *schedule) applyStep(next step, seen *[5]model.Machine) {
	if next.member == nil {
		return
	}
	i := next.member.Name[0] - 'a'
	switch m := &s.plane.Machines[i]; {
	case next.verb == create:
		s.Create(m, s.revision)
	case next.verb == update && m.Template == seen[i].Template:
		m.Template = s.revision
	case next.verb == evict:
		s.Evict(next.member.VMIUID)
	case next.verb == discard && *m == seen[i]:
		s.Stop(s.plane, m)
	case next.verb == remove && m.Power == seen[i].Power && m.Instance == seen[i].Instance && !m.Deleted:
		s.Check(m.Left, "a member of etcd is deleted")
		s.Stop(s.plane, m)
		m.Deleted = true
	}
}

// administer changes the spec, and removes surplus members from etcd.
func (s *schedule) administer() {
	if s.Chance(40) {
		s.revision++
	}
	if s.Chance(25) && !slices.ContainsFunc(s.plane.Machines[:], func(m model.Machine) bool { return m.Left }) {
		s.replicas = 8 - s.replicas
	}
	if i := s.IntN(10); i >= s.replicas && i < 5 && s.plane.Machines[i].Power != model.Absent {
		s.plane.Machines[i].Left = true
	}
}

func (s *schedule) isDone() bool {
	for i, m := range s.plane.Machines {
		if i < s.replicas && (m.Power != model.Running || m.Runs != s.revision) || i >= s.replicas && m.Power != model.Absent {
			return false
		}
	}
	return s.plane.MinAvailable == s.replicas-1
}

// simulateRollouts returns the number of disruptions and the first violation.
func simulateRollouts(decide func(*rollout) step) (disruptions int, err error) {
	err = model.Schedules(func(r *rand.Rand) error {
		s := &schedule{replicas: 3 + 2*r.IntN(2), revision: 1, decide: decide}
		s.World = model.New(r, 5+r.IntN(2), s.replicas)
		s.plane = s.Planes[0]
		for tick, away := 0, 0; s.Violation == nil && (!s.Calm || !s.isDone()); tick++ {
			s.Calm = tick > 30
			s.Tick()
			s.administer()
			s.Check(tick < 400, "the rollout does not end")
			if away--; s.Chance(20) { // a crash
				away = s.IntN(5)
			}
			for leaders := 1; away <= 0 && leaders > 0; leaders-- {
				observed, seen := s.observe()
				s.applyStep(s.decide(observed), &seen)
				s.plane.MinAvailable = observed.group.OrdinaryMinAvailable()
				if s.Chance(5) { // a second leader overlaps, with its own cache
					leaders++
				}
			}
		}
		disruptions += s.Disruptions
		return s.Violation
	})
	return disruptions, err
}

func TestRolloutsAndScalingNeverDisturbTwoMembersOrADegradedGroup(t *testing.T) {
	t.Parallel()
	disruptions, err := simulateRollouts((*rollout).next)
	require.NoError(t, err)
	require.Greater(t, disruptions, 9000)
	t.Log(disruptions, "members were taken down")
}

func TestModelDetectsInjectedRolloutBugs(t *testing.T) {
	misreadPhase := func(actual, assumed v1alpha1.MemberPhase) func(*rollout) step {
		return func(r *rollout) step {
			for _, c := range r.members {
				if c.Phase == actual && (c.surplus || assumed != v1alpha1.MemberLeaving) {
					c.Phase = assumed
				}
			}
			return r.next()
		}
	}
	for name, bug := range map[string]func(*rollout) step{
		"no stabilization":           misreadPhase(v1alpha1.MemberStarting, v1alpha1.MemberHealthy),
		"unhealthy members count":    misreadPhase(v1alpha1.MemberUnhealthy, v1alpha1.MemberHealthy),
		"etcd membership is ignored": misreadPhase(v1alpha1.MemberHealthy, v1alpha1.MemberLeaving),
		"restart bypasses eviction": func(r *rollout) step {
			next := r.next()
			if next.verb == evict {
				next.verb = discard
			}
			return next
		},
	} {
		_, err := simulateRollouts(bug)
		require.Error(t, err, name)
		require.NotContains(t, err.Error(), "does not end", name)
		t.Log(name+":", err)
	}
}

func TestRolloutWaitsForBlockedMembers(t *testing.T) {
	inPhase := func(phase v1alpha1.MemberPhase, c candidate) candidate {
		c.Member = &quorum.Member{Phase: phase, Installed: phase != v1alpha1.MemberStalled, Agent: true}
		return c
	}
	old, patched := candidate{oldTemplate: true, oldVMI: true}, candidate{oldVMI: true}
	good := inPhase(v1alpha1.MemberHealthy, candidate{})
	for want, members := range map[string][]candidate{
		"a cannot be spared: restart it when downtime is acceptable, or set spec.allowDowntime":               {inPhase(v1alpha1.MemberHealthy, patched)},
		"a is waiting: its node is cordoned":                                                                  {inPhase(v1alpha1.MemberHealthy, candidate{oldVMI: true, blocker: problem.FromText("its node is cordoned")}), good, good},
		"a is waiting: member a of cp is migrating; wait until it is healthy":                                 {inPhase(v1alpha1.MemberMigrating, old), good, good},
		"b is waiting: a is not yet healthy with the new template; if it does not recover, revert the change": {inPhase(v1alpha1.MemberUnhealthy, candidate{}), inPhase(v1alpha1.MemberPending, old), inPhase(v1alpha1.MemberHealthy, old)},
		"a is waiting: c is not yet healthy with the new template; if it does not recover, revert the change": {inPhase(v1alpha1.MemberStalled, old), inPhase(v1alpha1.MemberStalled, old), inPhase(v1alpha1.MemberStalled, candidate{})},
		"d is not deleted while member a of cp is lost":                                                       {inPhase(v1alpha1.MemberLost, candidate{}), good, good, inPhase(v1alpha1.MemberLeaving, candidate{surplus: true})},
	} {
		r := &rollout{group: &quorum.Group{Name: "cp"}}
		for i, c := range members {
			c.Member = new(*c.Member)
			c.Name = model.Name(i)
			r.members, r.group.Members = append(r.members, c), append(r.group.Members, c.Member)
		}
		r.budget = protection.BudgetOf(r.group.MinAvailable())
		next := r.next()
		require.Equal(t, want, next.message)
		require.Empty(t, next.verb, want)
	}
}

func TestMemberThatLeftEtcdMakesRoomForAnUnschedulableOne(t *testing.T) {
	pending := &quorum.Member{Name: "c", Phase: v1alpha1.MemberPending, Installed: true, Unschedulable: true}
	leaving := &quorum.Member{Name: "d", Phase: v1alpha1.MemberLeaving, Installed: true}
	g := &quorum.Group{Members: []*quorum.Member{{Name: "a", Phase: v1alpha1.MemberHealthy}, {Name: "b", Phase: v1alpha1.MemberHealthy}, pending, leaving}}
	r := &rollout{group: g, members: []candidate{{Member: leaving, surplus: true}}}
	require.Equal(t, remove, r.scaleDown().verb)
	g.Members[1].Phase = v1alpha1.MemberUnhealthy
	require.Empty(t, r.scaleDown().verb)
}
