package maintenance

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/model"
)

// schedule runs maintenances in a model cluster with random faults.
type schedule struct {
	*model.World
	// maintenances are immutable, like the nodes, so pointer identity models resourceVersion.
	maintenances []*v1alpha1.HostMaintenance
	lease        *string
	pods         []corev1.Pod
	// reorderings counts the decisions that pass over a blocked node.
	reorderings int
}

func newSchedule(r *rand.Rand) *schedule {
	hosts, sizes := 3+r.IntN(3), []int{3, 3}[:1+r.IntN(2)]
	if hosts == 5 {
		sizes[0] = 5
	}
	s := &schedule{World: model.New(r, hosts, sizes...), lease: new("")}
	for _, name := range []string{"first", "second"}[:1+r.IntN(2)] {
		m := &v1alpha1.HostMaintenance{ObjectMeta: metav1.ObjectMeta{Name: name}}
		m.Spec.Hold = v1alpha1.Hold{Until: v1alpha1.UntilElapsed, Duration: "2s"}
		for _, i := range r.Perm(hosts)[:1+r.IntN(2)] {
			m.Spec.Hosts = append(m.Spec.Hosts, s.Names[i])
		}
		if s.Chance(4) {
			m.Spec.Timeouts, m.Spec.OnFailure = v1alpha1.Timeouts{Check: "9s", Drain: "6s", Return: "4s"}, v1alpha1.SkipOnFailure
		} else if s.Chance(3) {
			m.Spec.OnFailure = v1alpha1.SkipOnFailure
		}
		if m.Spec.OnFailure == v1alpha1.SkipOnFailure && s.Chance(2) {
			m.Spec.Hosts = slices.Clone(s.Names[:hosts])
		}
		s.maintenances = append(s.maintenances, m)
	}
	return s
}

var memberLabels = map[string]string{markers.Cluster: "any"}

func (s *schedule) observe(i int) *state {
	o := &state{HostMaintenance: s.maintenances[i], Cluster: Cluster{Nodes: s.Hosts}, leaseHolder: *s.lease, now: s.Now(), pods: s.pods[:0]}
	host := Current(o.HostMaintenance)
	for _, p := range s.Planes {
		g, _ := s.Watch(p)
		o.Groups = append(o.Groups, g)
		for _, m := range p.Machines {
			if host == nil || host.Step != v1alpha1.HostDraining || m.Host != host.Name {
				continue
			}
			meta := metav1.ObjectMeta{Labels: memberLabels, CreationTimestamp: metav1.NewTime(s.Now()), OwnerReferences: []metav1.OwnerReference{{Kind: "VirtualMachineInstance", UID: m.Instance, Controller: new(true)}}}
			if m.Power == model.Stopping {
				meta.DeletionTimestamp = &metav1.Time{}
			}
			o.pods = append(o.pods, corev1.Pod{ObjectMeta: meta})
		}
	}
	s.pods = o.pods
	return o
}

// prepareWrite returns a decision's write, with the same preconditions as the real one.
func (s *schedule) prepareWrite(i int, d decision) func() {
	m, lease, node := s.maintenances[i], s.lease, s.Hosts[d.node]
	return func() {
		switch {
		case d.verb == record && s.maintenances[i] == m:
			s.edit(i, func(m *v1alpha1.HostMaintenance) { m.Status = *d.status })
			if h := Current(s.maintenances[i]); h != nil && h.Step == v1alpha1.HostHolding && !d.status.Phase.Ended() {
				for _, p := range s.Planes {
					s.Check(!slices.ContainsFunc(p.Machines[:], func(m model.Machine) bool { return m.Host == h.Name }), "a held node still runs a member")
				}
			}
		case d.verb == acquireLease && s.lease == lease:
			s.lease = new(m.Name)
		case d.verb == releaseLease && s.lease == lease:
			s.lease = new("")
		case d.verb == cordon && s.Hosts[d.node] == node:
			s.Check(s.ownCordons() == 0, "two nodes are cordoned by maintenances")
			s.Edit(d.node, func(n *corev1.Node) {
				n.Spec.Unschedulable, n.Annotations = true, map[string]string{markers.CordonedBy: m.Name}
			})
		case d.verb == uncordon && s.Hosts[d.node] == node:
			s.Check(s.Drained != d.node, "an external cordon was removed")
			s.Edit(d.node, func(n *corev1.Node) { n.Spec.Unschedulable, n.Annotations = false, nil })
		case d.verb == evict:
			s.Evict(d.member.VMIUID)
		}
	}
}

func (s *schedule) edit(i int, edit func(*v1alpha1.HostMaintenance)) {
	s.maintenances[i] = new(*s.maintenances[i])
	edit(s.maintenances[i])
}

func (s *schedule) ownCordons() (n int) {
	for _, node := range s.Hosts {
		n += len(node.Annotations)
	}
	return n
}

// administer pauses and aborts at random. Once faults stop, it resumes paused maintenances and aborts failed ones.
func (s *schedule) administer(i int) {
	switch m := s.maintenances[i]; {
	case s.Chance(100), s.Calm && m.Status.Phase == v1alpha1.MaintenanceFailed:
		s.edit(i, func(m *v1alpha1.HostMaintenance) { m.Spec.Abort = true })
	case s.Chance(60), m.Spec.Paused && s.IntN(4) == 0:
		s.edit(i, func(m *v1alpha1.HostMaintenance) { m.Spec.Paused = !m.Spec.Paused })
	}
}

// runController steps until it must wait or crashes. Sometimes a second leader writes between a decision and its write.
func (s *schedule) runController(i int, decide func(*state) decision) {
	for range 4 {
		seen := s.observe(i)
		d := decide(seen)
		s.checkOrder(seen, d)
		if d.verb == "" || s.Chance(6) {
			return
		}
		write := s.prepareWrite(i, d)
		if other := s.IntN(len(s.maintenances)); s.Chance(6) {
			s.prepareWrite(other, decide(s.observe(other)))()
		}
		write()
	}
}

// checkOrder holds a decision about a node in step Checking to the promises of onFailure.
func (s *schedule) checkOrder(seen *state, d decision) {
	current := activeHost(seen.HostMaintenance)
	if current == nil || current.Step != v1alpha1.HostChecking {
		return
	}
	isFree := func(h v1alpha1.HostStatus) bool { return len(seen.Check([]string{h.Name}, false)) == 0 }
	isQueuedAndFree := func(h v1alpha1.HostStatus) bool { return h.Step == v1alpha1.HostQueued && isFree(h) }
	hasAlternative := seen.Spec.OnFailure == v1alpha1.SkipOnFailure && slices.ContainsFunc(seen.Status.Hosts, isQueuedAndFree)
	if d.verb != record {
		s.Check(d.verb != "" || !hasAlternative, "it waits although another node is free")
		return
	}
	s.Check(slices.Equal(slices.Sorted(slices.Values(namesOf(d.status.Hosts))), slices.Sorted(slices.Values(seen.Spec.Hosts))), "a node was lost or repeated")
	if slices.Equal(namesOf(d.status.Hosts), namesOf(seen.Status.Hosts)) {
		after := d.status.Hosts[slices.Index(namesOf(d.status.Hosts), current.Name)]
		s.Check(after.Step != v1alpha1.HostFailed || !hasAlternative, "a blocked node has failed although another is free")
		return
	}
	s.reorderings++
	next := Current(&v1alpha1.HostMaintenance{Status: *d.status})
	s.Check(hasAlternative && !isFree(*current) && isFree(*next), "the order has changed without getting to a free node")
}

func (s *schedule) isDone() bool {
	return *s.lease == "" && !slices.ContainsFunc(s.maintenances, func(m *v1alpha1.HostMaintenance) bool { return !m.Status.Phase.Ended() })
}

type coverage struct{ disruptions, reorderings int }

// simulateDrains returns what the schedules have exercised, and the first violation.
func simulateDrains(decide func(*state) decision) (total coverage, err error) {
	err = model.Schedules(func(r *rand.Rand) error {
		s := newSchedule(r)
		for tick := 0; s.Violation == nil && !s.isDone(); tick++ {
			s.Calm = tick > 35
			s.Tick()
			s.Check(tick < 400, "the maintenance does not end")
			for i := range s.maintenances {
				s.administer(i)
				s.runController(i, decide)
			}
		}
		s.Check(s.ownCordons() == 0, "a maintenance left its cordon behind")
		total.disruptions += s.Disruptions
		total.reorderings += s.reorderings
		return s.Violation
	})
	return total, err
}

func TestMaintenanceNeverDisruptsTwoMembersOrBreaksQuorum(t *testing.T) {
	t.Parallel()
	total, err := simulateDrains((*state).decide)
	require.NoError(t, err)
	require.Greater(t, total.disruptions, 6000)
	require.Greater(t, total.reorderings, 100)
	t.Logf("%+v", total)
}

func TestModelDetectsInjectedMaintenanceBugs(t *testing.T) {
	treatAsHealthy := func(phase v1alpha1.MemberPhase) func(*state) {
		return func(s *state) {
			for _, g := range s.Groups {
				for _, m := range g.Members {
					if m.Phase == phase {
						m.Phase = v1alpha1.MemberHealthy
					}
				}
			}
		}
	}
	for name, bug := range map[string]func(*state){
		"no stabilization":        treatAsHealthy(v1alpha1.MemberStarting),
		"unhealthy members count": treatAsHealthy(v1alpha1.MemberUnhealthy),
		"terminating pods are ignored": func(s *state) {
			s.pods = slices.DeleteFunc(s.pods, func(p corev1.Pod) bool { return p.DeletionTimestamp != nil })
		},
		"Lease holder is ignored": func(s *state) {
			if s.leaseHolder != "" {
				s.leaseHolder = s.Name
			}
		},
	} {
		_, err := simulateDrains(func(s *state) decision { bug(s); return s.decide() })
		require.Error(t, err, name)
		require.NotContains(t, err.Error(), "does not end", name)
		t.Log(name+":", err)
	}
}
