package record

// Majority returns how many of so many members etcd needs.
func Majority(members int) int { return members/2 + 1 }

// Tally counts the members of a control plane. The controller and the server both judge quorum by it.
type Tally struct {
	// Members includes those whose VM is missing. Unknown counts those whose health cannot be checked.
	Members, Voting, Unknown int
	// Working counts those whose etcd works, but which allow no other to go down, as in the stabilization period. Starting
	// counts the other members in that phase.
	Working, Starting int
	// Established is true if a majority has been installed.
	Established bool
}

// QuorumState says whether enough members work.
type QuorumState uint8

// The states of a [Tally].
const (
	QuorumUnknown QuorumState = iota
	QuorumHeld
	QuorumLost
	QuorumNotEstablished
)

// Spare returns how many voting members can go down without the loss of quorum. It is negative if too few vote.
func (t Tally) Spare() int { return t.Voting - Majority(t.Members) }

// State says that quorum is held, or that it is lost, only with evidence.
func (t Tally) State() QuorumState {
	undecided := t.Unknown
	if t.Established { // before that, a starting guest may be an installer
		undecided += t.Starting
	}
	holds := t.Spare()+t.Working >= 0
	mayHold := t.Spare()+t.Working+undecided >= 0
	switch {
	case holds:
		return QuorumHeld
	case mayHold:
		return QuorumUnknown
	case t.Established:
		return QuorumLost
	default:
		return QuorumNotEstablished
	}
}

// Counted returns the phase by which a member is counted. Migrating hides the state of the guest, and a migration must
// not give a vote to a member that had none.
func (p MemberPhase) Counted(guest Guest) MemberPhase {
	switch {
	case p != MemberMigrating:
		return p
	case !guest.Installed:
		return MemberInstalling
	case guest.Failing:
		return MemberUnhealthy
	case guest.Unknown:
		return MemberUnknown
	default:
		return p
	}
}

// Guest is what is known about a member apart from its phase.
type Guest struct{ Installed, Failing, Unknown bool }

// Votes reports whether a member whose counted phase this is makes up quorum.
func (p MemberPhase) Votes() bool { return p == MemberHealthy || p == MemberMigrating }

// IsUp reports whether the member votes, or only lacks the checks that would show it. Any other member is down.
func (p MemberPhase) IsUp() bool { return p.Votes() || p == MemberStarting || p == MemberUnknown }

// MayVote reports whether the member's etcd may be running, regardless of health checks.
func (p MemberPhase) MayVote() bool {
	switch p {
	case MemberMissing, MemberOff, MemberPending, MemberStopping, MemberLeaving:
		return false
	default:
		return true
	}
}
