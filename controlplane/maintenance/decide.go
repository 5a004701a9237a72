package maintenance

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// state is the read-only input of decide.
type state struct {
	*v1alpha1.HostMaintenance
	Cluster
	// leaseHolder is the name of a HostMaintenance, or "".
	leaseHolder string
	// pods are on the node being drained.
	pods []corev1.Pod
	// bareVMIs is the result of readBareVMIs. It is read with pods.
	bareVMIs sets.Set[types.UID]
	// blocked holds the reason for each pod in eviction backoff.
	blocked map[types.UID]string
	now     time.Time
}

type verb string

const (
	// record writes the status.
	record       verb = "Record"
	acquireLease verb = "TakeTurn"
	releaseLease verb = "EndTurn"
	cordon       verb = "Cordon"
	uncordon     verb = "Uncordon"
	evict        verb = "Evict"
	// shutDown deletes the VMI of a single member, whose PDB never allows an eviction.
	shutDown        verb = "ShutDown"
	removeFinalizer verb = "LetGo"
	// preventRemediation and allowRemediation set and remove [RemediationLabel] without touching the cordon.
	preventRemediation verb = "PreventRemediation"
	allowRemediation   verb = "AllowRemediation"
)

// decision is at most one write, with the reason for writing or waiting.
type decision struct {
	verb   verb
	reason string
	node   string
	pod    *corev1.Pod
	group  *quorum.Group
	member *quorum.Member
	status *v1alpha1.HostMaintenanceStatus
	// until is when the wait expires, if ever.
	until time.Time
}

// decide returns the next action. Invariants: the Lease is held for as long as our cordon exists; a step is recorded
// before it is acted on; no member is evicted against [quorum.Group.PhasesAllow].
func (s *state) decide() decision {
	switch current := Current(s.HostMaintenance); {
	case isCopy(s.HostMaintenance):
		return s.endCopy()
	case s.Spec.Abort || s.DeletionTimestamp != nil:
		return s.abort()
	case s.Status.Phase.Ended():
		return s.cleanUp()
	case len(s.Status.Hosts) == 0:
		return s.queueHosts()
	case current == nil:
		return s.finish()
	default:
		return hostState{s, *current}.decide()
	}
}

// Current returns the first host that is neither done nor failed, or nil.
func Current(m *v1alpha1.HostMaintenance) *v1alpha1.HostStatus {
	if remaining := remainingHosts(m); len(remaining) > 0 {
		return &remaining[0]
	}
	return nil
}

// record returns a decision to write phase. The caller may edit its status further.
func (s *state) record(phase v1alpha1.MaintenancePhase, reason string) decision {
	status := s.Status.DeepCopy()
	status.Phase = phase
	return decision{verb: record, reason: reason, status: status}
}

func (s *state) ownsCordon(host string) bool {
	return s.Nodes[host] != nil && s.Nodes[host].Annotations[markers.CordonedBy] == s.Name
}

// removeCordon first waits for any other operator that has started work on the node and relies on the cordon.
func (s *state) removeCordon(host string) decision {
	if holder := s.otherOperator(host); holder != "" && hostnode.IsUnschedulable(s.Nodes[host]) {
		return decision{reason: host + " stays cordoned while " + holder + " is working on it"}
	}
	return decision{verb: uncordon, node: host, reason: host + " is uncordoned"}
}

func (s *state) abort() decision {
	for _, h := range s.Status.Hosts {
		if s.ownsCordon(h.Name) {
			return s.removeCordon(h.Name)
		}
	}
	switch {
	case s.leaseHolder == s.Name:
		return decision{verb: releaseLease}
	case s.DeletionTimestamp != nil:
		return decision{verb: removeFinalizer}
	case s.Status.Phase != v1alpha1.MaintenanceAborted && s.Status.Phase != v1alpha1.MaintenanceSucceeded:
		return s.record(v1alpha1.MaintenanceAborted, "aborted; its cordons are removed")
	default:
		return s.retire()
	}
}

// retire releases the Lease and then the finalizer, so that deleting an ended maintenance needs no controller.
func (s *state) retire() decision {
	if s.leaseHolder != s.Name && slices.Contains(s.Finalizers, markers.Finalizer) {
		return decision{verb: removeFinalizer}
	}
	return s.waitWithoutLease(s.Status.Message)
}

// cleanUp handles an ended maintenance. While a failed node is cordoned it keeps the Lease, blocking all others.
func (s *state) cleanUp() decision {
	for _, h := range s.Status.Hosts {
		switch {
		case !s.ownsCordon(h.Name):
		case h.Step == v1alpha1.HostFailed && hostnode.IsUnschedulable(s.Nodes[h.Name]):
			return decision{reason: s.Status.Message}
		default:
			return s.removeCordon(h.Name)
		}
	}
	return s.retire()
}

// waitWithoutLease releases the Lease because this maintenance may be waiting for another.
func (s *state) waitWithoutLease(reason string) decision {
	if s.leaseHolder == s.Name {
		return decision{verb: releaseLease}
	}
	return decision{reason: reason}
}

// checkPauseAndLease returns the zero decision if new work may start.
func (s *state) checkPauseAndLease() decision {
	switch paused := s.Status.Phase == v1alpha1.MaintenancePaused; {
	case s.Spec.Paused && !paused:
		return s.record(v1alpha1.MaintenancePaused, "paused")
	case s.Spec.Paused:
		return s.waitWithoutLease("paused")
	case paused:
		return s.record(v1alpha1.MaintenanceRunning, "resumed")
	case s.leaseHolder != "" && s.leaseHolder != s.Name:
		return decision{reason: "waiting for HostMaintenance " + s.leaseHolder + "; finish or abort that one"}
	default:
		return decision{}
	}
}

func (s *state) queueHosts() decision {
	names, err := s.queue(&s.Spec)
	if err != nil {
		return s.record(v1alpha1.MaintenanceFailed, err.Error())
	}
	d := s.record(v1alpha1.MaintenanceRunning, "starting with "+names[0])
	for _, name := range names {
		d.status.Hosts = append(d.status.Hosts, v1alpha1.HostStatus{Name: name, Step: v1alpha1.HostQueued})
	}
	return d
}

func (s *state) finish() decision {
	var failed []string
	for _, h := range s.Status.Hosts {
		if h.Step == v1alpha1.HostFailed {
			failed = append(failed, h.Name)
		}
	}
	if len(failed) > 0 {
		return s.record(v1alpha1.MaintenanceFailed, "all nodes are done except "+strings.Join(failed, ", "))
	}
	return cmp.Or(s.rebalance(), s.record(v1alpha1.MaintenanceSucceeded, "all nodes are done"))
}

// findMember returns the current state of a displaced member, or nil if it is gone.
func (s *state) findMember(d v1alpha1.DisplacedMember) (*quorum.Group, *quorum.Member) {
	for _, g := range s.Groups {
		if g.Namespace == d.Namespace && g.Name == d.ControlPlane {
			return g, g.Member(d.Name)
		}
	}
	return nil, nil
}

// describeAwaited describes a displaced member, or returns "" if it has recovered or is not expected to.
func (s *state) describeAwaited(d v1alpha1.DisplacedMember) string {
	g, m := s.findMember(d)
	if m == nil || d.Sick || m.Healthy() || m.Phase == v1alpha1.MemberLeaving || m.Phase == v1alpha1.MemberOff {
		return ""
	}
	return g.Describe(m, time.Time{})
}

func newDisplaced(g *quorum.Group, m *quorum.Member) v1alpha1.DisplacedMember {
	sick := m.Phase == v1alpha1.MemberUnhealthy || m.Phase == v1alpha1.MemberStalled ||
		g.Redundant() && (g.Overridden(m) || g.Count((*quorum.Member).MayVote) < g.Quorum())
	return v1alpha1.DisplacedMember{Namespace: g.Namespace, ControlPlane: g.Name, Name: m.Name, Instance: m.VMIUID, Sick: sick}
}

func containsMember(list []v1alpha1.DisplacedMember, g *quorum.Group, m *quorum.Member) bool {
	return slices.ContainsFunc(list, func(d v1alpha1.DisplacedMember) bool { return d.Namespace == g.Namespace && d.Name == m.Name })
}

// deadline returns the zero time if there is no timeout.
func deadline(since *metav1.MicroTime, timeout v1alpha1.Duration) time.Time {
	if since == nil || timeout.Value() == 0 {
		return time.Time{}
	}
	return since.Add(timeout.Value())
}

func (s *state) isPast(deadline time.Time) bool { return !deadline.IsZero() && !s.now.Before(deadline) }
