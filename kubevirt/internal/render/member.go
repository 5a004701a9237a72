package render

import (
	"fmt"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

var quorumStates = map[model.QuorumState]redfish.Quorum{
	model.QuorumUnknown: redfish.QuorumUnknown, model.QuorumHeld: redfish.QuorumHeld,
	model.QuorumLost: redfish.QuorumLost, model.QuorumNotEstablished: redfish.QuorumNotEstablished,
}

const unknownQuorumWarning = "The state of the control plane's other members is unknown, so it may have no quorum without this one."

// Member describes a VM's part in its control plane. It returns nil for a VM that is in none.
func Member(m *model.Machine, now time.Time) *redfish.Member {
	if m.ControlPlane() == "" {
		return nil
	}
	phase := m.MemberPhase()
	return &redfish.Member{
		Phase: string(phase), Healthy: phase == record.MemberHealthy,
		Members: int(m.Quorum.Members), HealthyMembers: int(m.Quorum.Healthy), Quorum: quorumStates[m.Quorum.State],
		Maintenance: m.Maintenance(), MayHoldData: m.UnusedDisks(now) == nil, DisruptionWarning: DisruptionWarning(m, m.Quorum),
	}
}

// markMemberUnknown withdraws what a cache that may be out of date cannot vouch for.
func markMemberUnknown(s *redfish.System) {
	if last := s.KubeVirt.Member; last != nil {
		s.KubeVirt.Member = &redfish.Member{
			Phase: string(record.MemberUnknown), Members: last.Members, Quorum: redfish.QuorumUnknown,
			Maintenance: last.Maintenance, MayHoldData: true, DisruptionWarning: unknownQuorumWarning,
		}
	}
}

// CanDisrupt reports whether the VM is a member whose etcd may be working.
func CanDisrupt(m *model.Machine) bool {
	down := []record.MemberPhase{record.MemberPending, record.MemberStopping, record.MemberLeaving}
	return m.ControlPlane() != "" && m.IsActive() && !m.IsPaused() && !slices.Contains(down, m.MemberPhase())
}

// DisruptionWarning says why the control plane cannot spare the member now, or returns "". All callers share the text,
// so it names no VM.
func DisruptionWarning(m *model.Machine, q model.Quorum) string {
	if !CanDisrupt(m) || q.State == model.QuorumNotEstablished && !mayBeInstalled(m) {
		return ""
	}
	if q.Members == 0 {
		return unknownQuorumWarning
	}
	others := q.Voting
	if m.IsVoting() {
		others--
	}
	count := fmt.Sprintf("it needs %d of its %d members, and %s known to be healthy.", q.Needed(), q.Members, countOthers(others))
	switch {
	case q.Members == 1:
		return "This is the only member of its control plane, so the cluster is down without it."
	case others < q.Needed():
		return "The control plane has no quorum without this member: " + count
	case others < q.Members-1:
		return "Another member is down, but the control plane keeps quorum without this one: " + count
	default:
		return ""
	}
}

// mayBeInstalled includes a stalled member, which may be a working one that has no guest agent.
func mayBeInstalled(m *model.Machine) bool {
	return m.VM.Protection != model.ProtectionOff || m.MemberPhase() == record.MemberStalled
}

func countOthers(n uint8) string {
	switch n {
	case 0:
		return "no other is"
	case 1:
		return "1 other is"
	default:
		return fmt.Sprintf("%d others are", n)
	}
}
