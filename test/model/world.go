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

// Times, in ticks of a second. Safety rests on two things: watches lag less than a pod takes to become ready, and the
// stabilization is as long as that lag and the time that etcd takes to join.
const (
	mostLag       = 2
	readyAfter    = 3
	votesAfter    = 6
	stabilization = votesAfter - readyAfter + mostLag
)

// World is hosts and control planes. All is healthy at first.
type World struct {
	*rand.Rand
	// Hosts are replaced, never changed.
	Hosts  quorum.Hosts
	Names  []string
	Planes []*Plane
	// Calm ends all that happens by chance.
	Calm bool
	// Violation is the first breach of a guarantee. Disruptions counts the members that were taken down on purpose.
	Violation   error
	Disruptions int
	// Drained is the host that somebody else has cordoned and drains; empty without.
	Drained string

	tick, instances int
	lost            string
}

// Plane is a control plane with its disruption budget.
type Plane struct {
	Name         string
	MinAvailable int
	Machines     [5]Machine
	past         [mostLag + 1][5]Machine
}

// Power is how far a machine runs.
type Power int

// The states of a machine.
const (
	Absent Power = iota
	Off
	Pending
	Running
	Stopping
)

// Machine is a member as it really is.
type Machine struct {
	Power    Power
	Host     string
	Instance types.UID
	// Template is the revision of the VM, Runs that of its instance.
	Template, Runs int
	// Left is true once it is no member of etcd; Deleted while its VM goes.
	Left, Deleted bool

	// These are ticks: of its start or stop, from which on it passes its probe and the target's check and votes, at which
	// its migration ends, and the last one at which it voted.
	changed, ready, well, votes, migrated, voted int
	lost                                         bool
	// disturbed is true from when it is taken down on purpose until it votes again.
	disturbed bool
}

// New has control planes of these sizes on so many hosts.
func New(r *rand.Rand, hosts int, sizes ...int) *World {
	w := &World{Rand: r, Hosts: quorum.Hosts{}, tick: 100}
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
		for i := range p.past {
			p.past[i] = p.Machines
		}
		w.Planes = append(w.Planes, p)
	}
	return w
}

// Now is the time.
func (w *World) Now() time.Time { return at(w.tick) }

func at(tick int) time.Time { return time.Unix(int64(tick), 0) }

// Chance is true once in n times, and never in calm.
func (w *World) Chance(n int) bool { return !w.Calm && w.IntN(n) == 0 }

// Check notes a violation unless the guarantee holds.
func (w *World) Check(holds bool, violation string) {
	if !holds && w.Violation == nil {
		w.Violation = fmt.Errorf("tick %d: %s", w.tick, violation)
	}
}

func (w *World) uid() types.UID {
	w.instances++
	return types.UID(strconv.Itoa(w.instances))
}

// Edit replaces a host by a changed copy.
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

// Tick lets a second pass.
func (w *World) Tick() {
	w.tick++
	w.loseHosts()
	for _, p := range w.Planes {
		for i := range p.Machines {
			m := &p.Machines[i]
			w.advance(p, m)
			if m.Power == Running && !m.lost && w.Chance(150) {
				w.accident(m)
			}
			if w.voting(m) {
				m.voted, m.disturbed = w.tick, false
			}
		}
		p.past[w.tick%len(p.past)] = p.Machines
	}
	w.drainByOthers()
}

func (w *World) loseHosts() {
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
	case m.lost:
	case m.Deleted && w.tick > m.changed+1:
		*m = Machine{}
	case m.Deleted:
	case wasLost, m.Power == Stopping && w.tick > m.changed+1, m.Power == Off && w.IntN(4) == 0:
		w.Replace(m)
	case m.Power == Pending:
		w.schedule(p, m)
	}
}

// Replace gives a machine a new instance, of its template.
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
		if host != w.lost && !w.Hosts.Cordoned(host) && !slices.ContainsFunc(p.Machines[:], func(m Machine) bool { return m.Host == host }) {
			return host
		}
	}
	return ""
}

func (w *World) accident(m *Machine) {
	switch end := w.tick + 1 + w.IntN(6); w.IntN(6) {
	case 0: // the guest crashes
		w.Replace(m)
	case 1: // a Redfish client powers it off
		m.Power, m.Host, m.Instance = Off, "", ""
	case 2: // etcd fails in a guest that is ready
		m.well, m.votes = max(m.well, end), max(m.votes, end)
	case 3:
		m.migrated = w.tick + readyAfter + 3
	default: // the agent flaps, and etcd goes on
		m.ready = max(m.ready, end)
	}
}

func (w *World) voting(m *Machine) bool { return m.Power == Running && !m.lost && w.tick >= m.votes }

// drainByOthers is kubectl drain, and uncordon some time later.
func (w *World) drainByOthers() {
	host := w.Names[w.IntN(len(w.Names))]
	switch {
	case w.Drained == "" && w.Chance(15) && !w.Hosts.Cordoned(host):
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
