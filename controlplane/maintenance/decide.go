package maintenance

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// state is all that the next step of a HostMaintenance is decided on. It is only read.
type state struct {
	*v1alpha1.HostMaintenance
	Cluster
	// turn names the HostMaintenance that holds the Lease; empty when none does.
	turn string
	// pods are those on the host that is being drained.
	pods []corev1.Pod
	// refused says why the eviction of pods has failed a moment ago.
	refused map[types.UID]string
	now     time.Time
}

type verb string

const (
	// record writes the status.
	record   verb = "Record"
	takeTurn verb = "TakeTurn"
	endTurn  verb = "EndTurn"
	cordon   verb = "Cordon"
	uncordon verb = "Uncordon"
	evict    verb = "Evict"
	// shutDown ends the instance of an only member, which no budget would let be evicted.
	shutDown verb = "ShutDown"
	// letGo removes the finalizer.
	letGo verb = "LetGo"
)

// decision is at most one write, and the reason for it or for waiting.
type decision struct {
	verb   verb
	reason string
	host   string
	pod    *corev1.Pod
	member *quorum.Member
	status *v1alpha1.HostMaintenanceStatus
	// until is when time alone ends the waiting; zero for never.
	until time.Time
}

// decide is the next step. Its invariants: a cordon of ours is made under the Lease, which is kept as long as the cordon; a
// step is recorded before anything of it is done; no member goes against [quorum.Group.Refusal].
func (s *state) decide() decision {
	switch current := Current(s.HostMaintenance); {
	case s.Spec.Abort || s.DeletionTimestamp != nil:
		return s.abort()
	case s.Status.Phase.Ended():
		return s.rest()
	case len(s.Status.Hosts) == 0:
		return s.begin()
	case current == nil:
		return s.finish()
	default:
		return hostState{s, *current}.decide()
	}
}

// Current is the first host that is neither done nor failed; nil without.
func Current(m *v1alpha1.HostMaintenance) *v1alpha1.HostStatus {
	for i := range m.Status.Hosts {
		if h := &m.Status.Hosts[i]; h.Step != v1alpha1.HostDone && h.Step != v1alpha1.HostFailed {
			return h
		}
	}
	return nil
}

// record is a decision to go on in that phase. Its status may be changed further.
func (s *state) record(phase v1alpha1.MaintenancePhase, reason string) decision {
	status := s.Status.DeepCopy()
	status.Phase = phase
	return decision{verb: record, reason: reason, status: status}
}

func (s *state) marked(host string) bool {
	return s.Hosts[host] != nil && s.Hosts[host].Annotations[markers.CordonedBy] == s.Name
}

// giveBack takes our cordon away. Somebody who has begun to work on the host meanwhile counts on it, and is waited for.
func (s *state) giveBack(host string) decision {
	if who := s.worker(host); who != "" && s.Hosts.Cordoned(host) {
		return decision{reason: host + " stays cordoned while " + who + " is working on it"}
	}
	return decision{verb: uncordon, host: host, reason: host + " is uncordoned"}
}

func (s *state) abort() decision {
	for _, h := range s.Status.Hosts {
		if s.marked(h.Name) {
			return s.giveBack(h.Name)
		}
	}
	switch {
	case s.turn == s.Name:
		return decision{verb: endTurn}
	case s.DeletionTimestamp != nil:
		return decision{verb: letGo}
	case s.Status.Phase != v1alpha1.MaintenanceAborted && s.Status.Phase != v1alpha1.MaintenanceSucceeded:
		return s.record(v1alpha1.MaintenanceAborted, "aborted; none of its cordons is left")
	default:
		return decision{reason: s.Status.Message}
	}
}

// rest is for one that has ended. A failed host that is still cordoned keeps all other maintenance waiting for a person.
func (s *state) rest() decision {
	for _, h := range s.Status.Hosts {
		switch {
		case !s.marked(h.Name):
		case h.Step == v1alpha1.HostFailed && s.Hosts.Cordoned(h.Name):
			return decision{reason: s.Status.Message}
		default:
			return s.giveBack(h.Name)
		}
	}
	return s.standBy(s.Status.Message)
}

// standBy waits without the Lease: what another maintenance does may be what this one waits for.
func (s *state) standBy(reason string) decision {
	if s.turn == s.Name {
		return decision{verb: endTurn}
	}
	return decision{reason: reason}
}

// gate is the decision while nothing new may be begun; else zero.
func (s *state) gate() decision {
	switch paused := s.Status.Phase == v1alpha1.MaintenancePaused; {
	case s.Spec.Paused && !paused:
		return s.record(v1alpha1.MaintenancePaused, "paused")
	case s.Spec.Paused:
		return s.standBy("paused")
	case paused:
		return s.record(v1alpha1.MaintenanceRunning, "resumed")
	case s.turn != "" && s.turn != s.Name:
		return decision{reason: "waits for HostMaintenance " + s.turn}
	default:
		return decision{}
	}
}

func (s *state) begin() decision {
	names, err := s.Selected(&s.Spec)
	if err != nil {
		return s.record(v1alpha1.MaintenanceFailed, err.Error())
	}
	if s.Spec.Order == v1alpha1.OrderFewestMembers {
		load := map[string]int{}
		for _, g := range s.Groups {
			for _, m := range g.Members {
				load[m.Host]++
			}
		}
		slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(load[a], load[b]) })
	}
	d := s.record(v1alpha1.MaintenanceRunning, "begins with "+names[0])
	for _, name := range names {
		d.status.Hosts = append(d.status.Hosts, v1alpha1.HostStatus{Name: name, Step: v1alpha1.HostQueued})
	}
	return d
}

// Selected are the hosts of a maintenance, as they are listed or by name. That one is no node, or that there is none, is an error.
func (c *Cluster) Selected(spec *v1alpha1.HostMaintenanceSpec) ([]string, error) {
	for _, name := range spec.Hosts {
		if c.Hosts[name] == nil {
			return nil, fmt.Errorf("there is no node %s", name)
		}
	}
	if len(spec.Hosts) > 0 {
		return slices.Clone(spec.Hosts), nil
	}
	selector, err := metav1.LabelSelectorAsSelector(spec.HostSelector)
	if err != nil {
		return nil, fmt.Errorf("hostSelector: %w", err)
	}
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(c.Hosts)), func(name string) bool { return !selector.Matches(labels.Set(c.Hosts[name].Labels)) })
	if len(names) == 0 {
		return nil, fmt.Errorf("no node has the labels %s", selector)
	}
	return names, nil
}

func (s *state) finish() decision {
	var failed []string
	for _, h := range s.Status.Hosts {
		if h.Step == v1alpha1.HostFailed {
			failed = append(failed, h.Name)
		}
	}
	if len(failed) > 0 {
		return s.record(v1alpha1.MaintenanceFailed, "all hosts are done but "+strings.Join(failed, ", "))
	}
	return cmp.Or(s.rebalance(), s.record(v1alpha1.MaintenanceSucceeded, "all hosts are done"))
}

// find is a displaced member as it is now; nil when it is no member any more.
func (s *state) find(d v1alpha1.DisplacedMember) (*quorum.Group, *quorum.Member) {
	for _, g := range s.Groups {
		if g.Namespace == d.Namespace && g.Name == d.ControlPlane {
			return g, g.Member(d.Name)
		}
	}
	return nil, nil
}

// away says how a displaced member is that is still waited for; empty when it is back, or is not to come back.
func (s *state) away(d v1alpha1.DisplacedMember) string {
	g, m := s.find(d)
	if m == nil || d.Sick || m.Healthy() || m.Phase == v1alpha1.MemberLeaving || m.Phase == v1alpha1.MemberOff {
		return ""
	}
	return g.Describe(m, time.Time{})
}

func displaced(g *quorum.Group, m *quorum.Member) v1alpha1.DisplacedMember {
	sick := m.Phase == v1alpha1.MemberUnhealthy || m.Phase == v1alpha1.MemberStalled
	return v1alpha1.DisplacedMember{Namespace: g.Namespace, ControlPlane: g.Name, Name: m.Name, Instance: m.Instance, Sick: sick}
}

func among(list []v1alpha1.DisplacedMember, g *quorum.Group, m *quorum.Member) bool {
	return slices.ContainsFunc(list, func(d v1alpha1.DisplacedMember) bool { return d.Namespace == g.Namespace && d.Name == m.Name })
}

// deadline is the end of a timeout; zero for none.
func deadline(since *metav1.MicroTime, timeout v1alpha1.Duration) time.Time {
	if since == nil || timeout.Value() == 0 {
		return time.Time{}
	}
	return since.Add(timeout.Value())
}

func (s *state) past(deadline time.Time) bool { return !deadline.IsZero() && !s.now.Before(deadline) }
