package model

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// Schedules runs 100,000 schedules, with -short 3,000, and returns the first failure with its seed.
func Schedules(run func(*rand.Rand) error) error {
	n := uint64(100_000)
	if testing.Short() {
		n = 3000
	}
	for seed := range n {
		if err := run(rand.New(rand.NewPCG(seed, 1))); err != nil {
			return fmt.Errorf("schedule %d: %w", seed, err)
		}
	}
	return nil
}

// Times in one-second ticks. Safety assumes that watch lag is shorter than a pod's time to ready, and that
// stabilization covers that lag plus etcd's time to join.
const (
	maxLag        = 2
	readyAfter    = 3
	votesAfter    = 6
	stabilization = votesAfter - readyAfter + maxLag
)

// World holds nodes and control planes, all initially healthy.
type World struct {
	*rand.Rand
	// Hosts are immutable; Edit replaces them.
	Hosts  quorum.Nodes
	Names  []string
	Planes []*Plane
	// Calm stops random faults.
	Calm bool
	// Violation is the first broken invariant. Disruptions counts voluntary disruptions.
	Violation   error
	Disruptions int
	// Drained is the node under an external drain, or "". NoDrain leaves all drains to the test.
	Drained string
	NoDrain bool

	tick, lastUID int
	lost          string
}

// Plane is a control plane with its disruption budget.
type Plane struct {
	Name         string
	MinAvailable int
	// Agentless guests never pass their probe, so the PDB does not limit their evictions.
	Agentless bool
	Machines  [5]Machine
	history   [maxLag + 1][5]Machine
}

// Power is a VM's lifecycle state.
type Power int

// Power values.
const (
	Absent Power = iota
	Off
	Pending
	Running
	Stopping
)

// Machine is a member's true state.
type Machine struct {
	Power    Power
	Host     string
	Instance types.UID
	// Template is the VM's revision and Runs the VMI's.
	Template, Runs int
	// Left is true after removal from etcd. Deleted is true while the VM terminates.
	Left, Deleted bool
	// Blank is true for the member of a scale-up that nobody installs. It stays off and has no vote.
	Blank bool

	// Ticks at which it last started or stopped, passes its probe, passes the target check, starts voting, finishes
	// migrating, and last voted.
	changed, ready, etcdHealthy, votes, migrated, voted int
	lost                                                bool
	// disrupted is true from a voluntary disruption until it votes again.
	disrupted bool
}

// New returns a world with the given number of nodes and control plane sizes.
func New(r *rand.Rand, hosts int, sizes ...int) *World {
	w := &World{Rand: r, Hosts: quorum.Nodes{}, tick: 100}
	for i := range hosts {
		name := "host-" + strconv.Itoa(i)
		w.Names, w.Hosts[name] = append(w.Names, name), &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}}
		w.setReady(name, corev1.ConditionTrue)
	}
	for n, size := range sizes {
		p := &Plane{Name: "plane-" + strconv.Itoa(n), MinAvailable: size - 1}
		for i, host := range r.Perm(hosts)[:size] {
			p.Machines[i] = Machine{Power: Running, Host: w.Names[host], Instance: w.uid(), voted: w.tick}
		}
		for i := range p.history {
			p.history[i] = p.Machines
		}
		w.Planes = append(w.Planes, p)
	}
	return w
}

// ScaleUp raises a control plane to five members, and leaves the new ones blank.
func (p *Plane) ScaleUp() {
	p.MinAvailable = len(p.Machines) - 1
	for i := range p.Machines {
		if p.Machines[i].Power == Absent {
			p.Machines[i] = Machine{Power: Off, Blank: true}
		}
	}
}

// Now returns the simulated time.
func (w *World) Now() time.Time { return timeAt(w.tick) }

func timeAt(tick int) time.Time { return time.Unix(int64(tick), 0) }

// Chance returns true with probability 1/n, or false if Calm is set.
func (w *World) Chance(n int) bool { return !w.Calm && w.IntN(n) == 0 }

// Check records the first violation.
func (w *World) Check(holds bool, violation string) {
	if !holds && w.Violation == nil {
		w.Violation = fmt.Errorf("tick %d: %s", w.tick, violation)
	}
}

func (w *World) uid() types.UID {
	w.lastUID++
	return types.UID(strconv.Itoa(w.lastUID))
}

// Edit replaces a node with an edited copy.
func (w *World) Edit(host string, edit func(*corev1.Node)) {
	node := *w.Hosts[host]
	edit(&node)
	w.Hosts[host] = &node
}

func (w *World) setReady(host string, status corev1.ConditionStatus) {
	w.Edit(host, func(n *corev1.Node) {
		n.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: status}}
	})
}

// Tick advances one second.
func (w *World) Tick() {
	w.tick++
	w.failNodes()
	for _, p := range w.Planes {
		for i := range p.Machines {
			m := &p.Machines[i]
			w.advance(p, m)
			if m.Power == Running && !m.lost && w.Chance(150) {
				w.injectFault(m)
			}
			if w.isVoting(m) {
				m.voted, m.disrupted = w.tick, false
			}
		}
		p.history[w.tick%len(p.history)] = p.Machines
	}
	if !w.NoDrain {
		w.drainExternally()
	}
}

func (w *World) failNodes() {
	switch {
	case w.lost == "" && w.Chance(100):
		w.lost = w.Names[w.IntN(len(w.Names))]
		w.setReady(w.lost, corev1.ConditionUnknown)
	case w.lost != "" && w.IntN(5) == 0:
		w.setReady(w.lost, corev1.ConditionTrue)
		w.lost = ""
	}
}

func (w *World) advance(p *Plane, m *Machine) {
	wasLost := m.lost
	m.lost = m.Host != "" && m.Host == w.lost
	switch {
	case m.lost, m.Blank:
	case m.Deleted && w.tick > m.changed+1:
		*m = Machine{}
	case m.Deleted:
	case wasLost, m.Power == Stopping && w.tick > m.changed+1, m.Power == Off && w.IntN(4) == 0:
		w.Replace(m)
	case m.Power == Pending:
		w.schedule(p, m)
	}
}

// Replace starts a new VMI from the VM's template.
func (w *World) Replace(m *Machine) {
	m.Power, m.Host, m.Instance, m.Runs = Pending, "", w.uid(), m.Template
}

func (w *World) schedule(p *Plane, m *Machine) {
	if m.Host = w.freeHost(p); m.Host != "" {
		m.Power, m.changed, m.ready, m.votes, m.migrated = Running, w.tick, w.tick+readyAfter, w.tick+votesAfter, 0
	}
}

func (w *World) freeHost(p *Plane) string {
	first := w.IntN(len(w.Names))
	for i := range w.Names {
		host := w.Names[(first+i)%len(w.Names)]
		if host != w.lost && !w.Hosts.Draining(host) && !slices.ContainsFunc(p.Machines[:], func(m Machine) bool { return m.Host == host }) {
			return host
		}
	}
	return ""
}

func (w *World) injectFault(m *Machine) {
	switch end := w.tick + 1 + w.IntN(6); w.IntN(6) {
	case 0: // the guest crashes
		w.Replace(m)
	case 1: // a Redfish client powers it off
		m.Power, m.Host, m.Instance = Off, "", ""
	case 2: // etcd fails in a guest that is ready
		m.etcdHealthy, m.votes = max(m.etcdHealthy, end), max(m.votes, end)
	case 3:
		m.migrated = w.tick + readyAfter + 3
	default: // the agent flaps while etcd keeps running
		m.ready = max(m.ready, end)
	}
}

func (w *World) isVoting(m *Machine) bool { return m.Power == Running && !m.lost && w.tick >= m.votes }

// drainExternally models kubectl drain and a later uncordon.
func (w *World) drainExternally() {
	host := w.Names[w.IntN(len(w.Names))]
	switch {
	case w.Drained == "" && w.Chance(15) && !w.Hosts.Draining(host):
		w.Drained = host
		w.Edit(host, func(n *corev1.Node) { n.Spec.Unschedulable = true })
	case w.Drained == "":
		return
	case w.IntN(8) == 0:
		w.Edit(w.Drained, func(n *corev1.Node) { n.Spec.Unschedulable = false })
		w.Drained = ""
		return
	}
	for _, p := range w.Planes {
		for i := range p.Machines {
			if m := &p.Machines[i]; m.Host == w.Drained && w.guardAllows(p, i) {
				w.Evict(m.Instance)
			}
		}
	}
}
