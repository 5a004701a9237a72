package model

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// MaxMembers is far above the size of any etcd cluster. A larger group is not counted, because each change of a member
// costs work for all of them.
const MaxMembers = 32

// Quorum summarizes a control plane. The zero value means that nothing is known.
type Quorum struct {
	State QuorumState
	// Members includes those whose VM is missing. Voting is Healthy plus those that keep working during a live migration.
	Members, Healthy, Voting uint8
	// Restarting counts the voting members that restart as soon as an image has been imported.
	Restarting uint8
}

// QuorumState says whether enough members work.
type QuorumState uint8

const (
	QuorumUnknown QuorumState = iota
	QuorumHeld
	QuorumLost
	QuorumNotEstablished
)

// Needed returns how many members etcd needs.
func (q Quorum) Needed() uint8 { return q.Members/2 + 1 }

// IsVoting reports whether the member counts towards quorum now.
func (m *Machine) IsVoting() bool {
	phase := m.MemberPhase()
	return phase == record.MemberHealthy || phase == record.MemberMigrating && m.IsReady() && m.memberReport().Established
}

// IsAboutToRestart reports whether the member votes only until KubeVirt.BootImage has imported its image.
func (m *Machine) IsAboutToRestart() bool { return m.BootAction().Is(ActionImporting) && m.IsVoting() }

// CountQuorum summarizes the VMs that have the label of one control plane.
func CountQuorum(machines []*Machine) Quorum {
	members := membersByName(machines)
	if len(members) == 0 || len(members) > MaxMembers || len(machines) > MaxMembers {
		return Quorum{}
	}
	var q Quorum
	var unknown uint8
	for _, m := range members {
		q = q.with(m)
		if m != nil && m.MemberPhase() == record.MemberUnknown {
			unknown++
		}
	}
	switch {
	case q.Voting >= q.Needed():
		q.State = QuorumHeld
	case q.Voting+unknown >= q.Needed():
		q.State = QuorumUnknown
	case isEstablished(machines, q.Needed()):
		q.State = QuorumLost
	default:
		q.State = QuorumNotEstablished
	}
	return q
}

// For returns the summary by which a disruption of m, one of machines, is judged. A running VM that is not known to be a
// member makes up no quorum for the others. It may be in etcd all the same, so its own summary counts it.
func (q Quorum) For(m *Machine, machines []*Machine) Quorum {
	mayVote := m.IsActive() && m.MemberPhase() != record.MemberLeaving
	if q.Members == 0 || !mayVote || isMember(m, machines) {
		return q
	}
	return q.with(m)
}

// with counts one more member, which is nil if its VM is missing. It leaves State as it is.
func (q Quorum) with(m *Machine) Quorum {
	q.Members++
	if m == nil || !m.IsVoting() {
		return q
	}
	q.Voting++
	if m.MemberPhase() == record.MemberHealthy {
		q.Healthy++
	}
	if m.IsAboutToRestart() {
		q.Restarting++
	}
	return q
}

// isMember is false for a VM that only has the label of a managed control plane, such as a clone.
func isMember(m *Machine, machines []*Machine) bool {
	managed := false
	for _, other := range machines {
		report := other.memberReport()
		if report == nil || len(report.Members) == 0 {
			continue
		}
		if slices.Contains(report.Members, m.Name) {
			return true
		}
		managed = true
	}
	return !managed
}

// membersByName has nil for a member whose VM is missing.
func membersByName(machines []*Machine) map[string]*Machine {
	members := map[string]*Machine{}
	for _, m := range machines {
		if r := m.memberReport(); r != nil {
			for _, name := range r.Members {
				members[name] = nil
			}
		}
	}
	for _, m := range machines {
		if isMember(m, machines) {
			members[m.Name] = m
		}
	}
	return members
}

// isEstablished reports whether a quorum has been installed. Without a report, any VM that has run may have been.
func isEstablished(machines []*Machine, needed uint8) bool {
	var started uint8
	for _, m := range machines {
		r := m.memberReport()
		if r != nil && r.Established {
			return true
		}
		if r == nil && m.HasStarted() {
			started++
		}
	}
	return started >= needed
}
