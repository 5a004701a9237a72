package quorum_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/model"
)

// schedule runs up to three concurrent drains, which never give up, against two guard replicas.
type schedule struct {
	*model.World
	// draining are the cordoned nodes, and queued those still to be drained.
	draining, queued []string
	concurrency      int
	// lease is immutable, so pointer identity models resourceVersion. remembered is what each replica allowed itself.
	lease      *quorum.Admissions
	remembered [2]quorum.Admissions
	// interventions counts the nodes uncordoned to end a deadlock.
	interventions int
}

// request is one eviction request, as one guard replica gets it.
type request struct {
	replica int
	plane   *model.Plane
	vmi     types.UID
}

// guardLogic reads and decides. It returns nil to deny, or the write that makes the decision final if it succeeds.
type guardLogic func(*schedule, request) (commit func() bool)

func memberOf(g *quorum.Group, vmi types.UID) *quorum.Member {
	return g.First(func(m *quorum.Member) bool { return m.VMIUID == vmi })
}

// currentGuard has the steps of eviction.Gate.Admit.
func currentGuard(s *schedule, r request) func() bool {
	lease, own := s.lease, s.Read(r.plane)
	m := memberOf(own, r.vmi)
	if m == nil || !own.PhasesAllow(m) {
		return nil
	}
	drains, admissions := quorum.Drains{Groups: []*quorum.Group{own}, Nodes: s.Hosts}, lease.Current(s.Now())
	for _, p := range s.Planes {
		if p != r.plane {
			g, _ := s.Watch(p)
			drains.Groups = append(drains.Groups, g)
		}
	}
	for _, g := range drains.Groups {
		admissions.Mark(g, quorum.Eviction, s.Now())
	}
	if drains.Check(own, m).Exists() {
		return nil
	}
	admissions.Add(r.vmi, quorum.Eviction, s.Now())
	return func() bool {
		if s.lease != lease {
			return false
		}
		s.lease = &admissions
		return true
	}
}

// releasedGuard is the logic of the first release: each replica decides from its cache, on one control plane, and
// remembers only its own admissions.
func releasedGuard(s *schedule, r request) func() bool {
	g, _ := s.Watch(r.plane)
	admissions := s.remembered[r.replica].Current(s.Now())
	admissions.Mark(g, quorum.Eviction, s.Now())
	if m := memberOf(g, r.vmi); m == nil || !g.PhasesAllow(m) {
		return nil
	}
	admissions.Add(r.vmi, quorum.Eviction, s.Now())
	s.remembered[r.replica] = admissions
	return func() bool { return true }
}

func newSchedule(r *rand.Rand, withoutPDB bool) *schedule {
	hosts, sizes := 3+r.IntN(3), []int{3, 3, 3}[:2+r.IntN(2)]
	if hosts == 5 && r.IntN(2) == 0 {
		sizes[0] = 5
	}
	s := &schedule{World: model.New(r, hosts, sizes...), concurrency: 2 + r.IntN(2), lease: &quorum.Admissions{}}
	s.NoDrain = true
	for _, p := range s.Planes {
		p.Agentless = withoutPDB && r.IntN(3) == 0
		if withoutPDB && r.IntN(4) == 0 {
			p.ScaleUp()
		}
	}
	for range 4 {
		s.queued = append(s.queued, s.Names[r.IntN(hosts)])
	}
	return s
}

func (s *schedule) setCordon(host string, cordoned bool) {
	s.Edit(host, func(n *corev1.Node) { n.Spec.Unschedulable = cordoned })
	if s.draining = slices.DeleteFunc(s.draining, func(h string) bool { return h == host }); cordoned {
		s.draining = append(s.draining, host)
	}
}

// administer uncordons drained nodes and starts the next drains, as a MachineConfigPool does.
func (s *schedule) administer() {
	for _, host := range slices.Clone(s.draining) {
		isInUse := func(p *model.Plane) bool {
			return slices.ContainsFunc(p.Machines[:], func(m model.Machine) bool { return m.Host == host })
		}
		if !slices.ContainsFunc(s.Planes, isInUse) && s.IntN(2) == 0 {
			s.setCordon(host, false)
		}
	}
	for len(s.queued) > 0 && len(s.draining) < s.concurrency && !s.Hosts.Draining(s.queued[0]) && s.IntN(4) > 0 {
		s.setCordon(s.queued[0], true)
		s.queued = s.queued[1:]
	}
}

// followAdvice uncordons the node that a reported deadlock names, and drains it again later.
func (s *schedule) followAdvice() bool {
	drains := quorum.Drains{Nodes: s.Hosts}
	for _, p := range s.Planes {
		drains.Groups = append(drains.Groups, s.Read(p))
	}
	deadlock := drains.Deadlock()
	if deadlock != nil {
		s.setCordon(deadlock[0], false)
		s.queued = append(s.queued, deadlock[0])
		s.interventions++
	}
	return deadlock != nil
}

// evict interleaves the reads, writes and effects of this second's eviction requests at random.
func (s *schedule) evict(guard guardLogic) {
	var steps []func()
	for _, p := range s.Planes {
		for _, m := range p.Machines {
			if m.Power != model.Running || !s.Hosts.Draining(m.Host) || s.IntN(3) == 0 {
				continue
			}
			steps = append(steps, func() {
				if commit := guard(s, request{s.IntN(2), p, m.Instance}); commit != nil {
					steps = append(steps, func() {
						if commit() && !s.Chance(10) { // or another webhook denies it
							steps = append(steps, func() { s.Evict(m.Instance) })
						}
					})
				}
			})
		}
	}
	for len(steps) > 0 {
		i := s.IntN(len(steps))
		step := steps[i]
		steps = slices.Delete(steps, i, i+1)
		step()
	}
}

// simulateDrains returns the first violation. In half of the schedules nothing fails, and nobody may need to intervene.
func simulateDrains(t *testing.T, guard guardLogic, withoutPDB bool) error {
	var disruptions, interventions int
	defer func() {
		t.Log(disruptions, "members were evicted;", interventions, "deadlocks after faults were reported and ended")
	}()
	return model.Schedules(func(r *rand.Rand) error {
		s, faultsUntil := newSchedule(r, withoutPDB), 30*r.IntN(2)
		for tick := 0; s.Violation == nil && len(s.draining)+len(s.queued) > 0; tick++ {
			s.Calm = tick >= faultsUntil
			s.Tick()
			s.Check(tick < 300, "the drains do not finish")
			if faultsUntil == 0 || tick%20 != 19 || !s.followAdvice() {
				s.administer()
				s.evict(guard)
			}
		}
		disruptions, interventions = disruptions+s.Disruptions, interventions+s.interventions
		return s.Violation
	})
}

func TestConcurrentDrainsKeepQuorumAndFinish(t *testing.T) {
	t.Parallel()
	require.NoError(t, simulateDrains(t, currentGuard, true))
}

func TestModelFindsTheFaultsOfTheReleasedGuard(t *testing.T) {
	require.ErrorContains(t, simulateDrains(t, releasedGuard, false), "the drains do not finish")
	err := model.Schedules(func(r *rand.Rand) error {
		s := newSchedule(r, true)
		s.Calm = true
		s.administer()
		s.evict(releasedGuard)
		return s.Violation
	})
	require.ErrorContains(t, err, "two members are disrupted")
}

func TestModelFindsAdmissionsWithoutAPrecondition(t *testing.T) {
	require.Error(t, simulateDrains(t, func(s *schedule, r request) func() bool {
		commit := currentGuard(s, r)
		if commit == nil {
			return nil
		}
		return func() bool { commit(); return true }
	}, true))
}
