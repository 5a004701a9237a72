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
	State record.QuorumState
	// Members includes those whose VM is missing. Voting is Healthy plus those that keep working during a live migration.
	Members, Healthy, Voting uint8
	// Restarting counts the voting members that restart as soon as an image has been imported.
	Restarting uint8
	// Others counts the voters that are not members, and OthersWorking those of them that pass every check.
	Others, OthersWorking uint8
	// Failed counts the voters that are meant to work and do not. See [Machine.hasFailed].
	Failed uint8
}

// Voters returns the size of etcd.
func (q Quorum) Voters() int { return int(q.Members) + int(q.Others) }

// Needed returns how many voters etcd needs.
func (q Quorum) Needed() int { return record.Majority(q.Voters()) }

// Without returns the tally of all voters once m, whose summary q is, has gone down along with those that are about to
// restart.
func (q Quorum) Without(m *Machine) record.Tally {
	rest := record.Tally{Members: q.Voters(), Voting: int(q.Voting-q.Restarting) + int(q.OthersWorking)}
	if m.KeepsVoting() {
		rest.Voting--
	}
	return rest
}

// LacksOthers reports whether a voter other than m, whose summary q is, is not known to go on voting.
func (q Quorum) LacksOthers(m *Machine) bool {
	isUncounted := q.Members == 0
	rest := q.Without(m)
	return isUncounted || rest.Voting < rest.Members-1
}

// WithQuorum returns a copy with another summary of its control plane.
func (m *Machine) WithQuorum(q Quorum) *Machine {
	next := *m
	next.Quorum = q
	return &next
}

// IsVoting reports whether the member counts towards quorum now.
func (m *Machine) IsVoting() bool {
	// The controller may be down, so the VM's readiness counts and not the controller's report of it.
	report := m.memberReport()
	guest := record.Guest{Installed: report != nil && report.Established, Failing: !m.IsReady()}
	return m.MemberPhase().Counted(guest).Votes()
}

// KeepsVoting reports whether the member votes and is not about to restart.
func (m *Machine) KeepsVoting() bool { return m.IsVoting() && !m.IsAboutToRestart() }

// IsAboutToRestart reports whether the member votes only until KubeVirt.BootImage has imported its image.
func (m *Machine) IsAboutToRestart() bool { return m.BootAction().Is(ActionImporting) && m.IsVoting() }

// CountQuorum summarizes the VMs that have the label of one control plane.
func CountQuorum(machines []*Machine) Quorum {
	members := membersByName(machines)
	if len(members) == 0 || len(members) > MaxMembers || len(machines) > MaxMembers {
		return Quorum{}
	}
	var q Quorum
	var tally record.Tally
	for _, m := range members {
		q = q.with(m)
		switch {
		case m == nil:
		case m.MemberPhase() == record.MemberUnknown:
			tally.Unknown++
		case m.MemberPhase() == record.MemberStarting && m.isStabilizing():
			tally.Working++
		case m.MemberPhase() == record.MemberStarting:
			tally.Starting++
		}
	}
	tally.Members = int(q.Members)
	tally.Voting = int(q.Voting)
	tally.Established = isEstablished(machines, record.Majority(tally.Members))
	q.State = withTargetQuorum(tally.State(), members)
	return q.withOtherVoters(machines)
}

// withOtherVoters leaves State as it is. The controller writes the reports one after the other, so they may differ for a
// moment. The worst of each count then holds.
func (q Quorum) withOtherVoters(machines []*Machine) Quorum {
	var voters, notWorking, failing int
	for _, m := range machines {
		if report := m.memberReport(); report != nil {
			others := report.OtherVoters
			down := boundedCount(others.Failing) + boundedCount(others.Unknown)
			voters = max(voters, boundedCount(others.Working)+down)
			notWorking = max(notWorking, down)
			failing = max(failing, boundedCount(others.Failing))
		}
	}
	q.Failed += uint8(failing)
	q.Others = uint8(voters)
	q.OthersWorking = uint8(voters - notWorking)
	return q
}

// boundedCount limits a number from an annotation, which the VM's owner can edit.
func boundedCount(n int) int { return min(max(n, 0), MaxMembers) }

// withTargetQuorum corrects a count by what the controller has learned from the target cluster. The controller may be down,
// so that holds only while every member is as it has reported. It changes the state alone, and so permits no reset.
func withTargetQuorum(counted record.QuorumState, members map[string]*Machine) record.QuorumState {
	if counted != record.QuorumLost && counted != record.QuorumUnknown {
		return counted
	}
	var reported []record.TargetQuorum
	for _, m := range members {
		if m == nil {
			continue
		}
		report := m.currentReport()
		if report == nil || report.Quorum == "" || report.Phase != m.MemberPhase() {
			return counted
		}
		reported = append(reported, report.Quorum)
	}
	if len(reported) == 0 {
		return counted
	}
	if slices.ContainsFunc(reported, func(q record.TargetQuorum) bool { return q != record.TargetQuorumHeld }) {
		return record.QuorumUnknown
	}
	return record.QuorumHeld
}

// CountForReset returns the summary for m, one of machines, and names the other members that will not go on voting.
// resetVMI is the UID of a VMI whose reset has been allowed but may not show yet, or "".
func CountForReset(m *Machine, machines []*Machine, resetVMI string) (q Quorum, down []string) {
	q = CountQuorum(machines).For(m, machines)
	if q.Members == 0 {
		return q, nil
	}
	for name, other := range membersByName(machines) {
		switch {
		case name == m.Name:
		case other == nil, !other.KeepsVoting():
			down = append(down, name)
		case other.VMI.UID == resetVMI:
			down = append(down, name)
			q.Voting--
		}
	}
	slices.Sort(down)
	return q, down
}

// For returns the summary by which a disruption of m, one of machines, is judged. A running VM that is not known to be a
// member makes up no quorum for the others. It may be in etcd all the same, so its own summary counts it.
func (q Quorum) For(m *Machine, machines []*Machine) Quorum {
	mayVote := m.IsActive() && m.MemberPhase() != record.MemberLeaving
	if q.Members == 0 || !mayVote || isMember(m, machines) {
		return q
	}
	if q.OthersWorking > 0 { // that may be its own Node, which must not vote in its place
		q.Others--
		q.OthersWorking--
	}
	return q.with(m)
}

// with counts one more member, which is nil if its VM is missing. It leaves State as it is.
func (q Quorum) with(m *Machine) Quorum {
	q.Members++
	if m == nil {
		return q
	}
	if m.hasFailed() {
		q.Failed++
	}
	if !m.IsVoting() {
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
func isEstablished(machines []*Machine, needed int) bool {
	var started int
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
