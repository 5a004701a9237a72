package render

import (
	"fmt"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

var quorumStates = map[record.QuorumState]oem.Quorum{
	record.QuorumUnknown: oem.QuorumUnknown, record.QuorumHeld: oem.QuorumHeld,
	record.QuorumLost: oem.QuorumLost, record.QuorumNotEstablished: oem.QuorumNotEstablished,
}

const unknownQuorumWarning = "The state of the control plane's other members is unknown, so it may have no quorum without this one."

// Member describes a VM's part in its control plane. It returns nil for a VM that is in none.
func Member(m *model.Machine, claims model.Claims, now time.Time) *oem.Member {
	if m.ControlPlane() == "" {
		return nil
	}
	phase := m.MemberPhase()
	return &oem.Member{
		Phase: string(phase), Healthy: phase == record.MemberHealthy,
		Members: int(m.Quorum.Members), HealthyMembers: int(m.Quorum.Healthy), Quorum: quorumStates[m.Quorum.State],
		Maintenance: oem.NullableString(m.Maintenance()), MayHoldData: m.DataReason(claims, now).MayHoldData(),
		DisruptionWarning: oem.NullableString(DisruptionWarning(m, m.Quorum)),
	}
}

// markMemberUnknown withdraws what a cache that may be out of date cannot vouch for.
func markMemberUnknown(s *redfish.System) {
	if last := s.KubeVirt.Member; last != nil {
		s.KubeVirt.Member = &oem.Member{
			Phase: string(record.MemberUnknown), Members: last.Members, Quorum: oem.QuorumUnknown,
			Maintenance: last.Maintenance, MayHoldData: true, DisruptionWarning: unknownQuorumWarning,
		}
	}
}

// CanDisrupt reports whether the VM is a member whose etcd may be working.
func CanDisrupt(m *model.Machine) bool {
	return m.ControlPlane() != "" && m.IsActive() && !m.IsPaused() && m.MemberPhase().MayVote()
}

// DisruptionWarning says why the control plane cannot spare the member now, or returns "".
func DisruptionWarning(m *model.Machine, q model.Quorum) string {
	if risks := quorumRisks(m, q); len(risks) > 0 && risks[0].MinSystems == 0 {
		return risks[0].Message
	}
	return ""
}

// quorumRisks returns the risk of disrupting only this member, if any, and then that of disrupting several.
func quorumRisks(m *model.Machine, q model.Quorum) (list []risk.Risk) {
	isFirstInstallation := q.State == record.QuorumNotEstablished && !mayBeInstalled(m)
	if !CanDisrupt(m) || isFirstInstallation {
		return nil
	}
	if q.Members == 0 {
		return []risk.Risk{quorumLoss(unknownQuorumWarning)}
	}
	rest := q.Without(m)
	count := describeCount(m, q)
	switch {
	case q.Voters() == 1:
		return []risk.Risk{risk.New(risk.QuorumLoss, "This is the only member of its control plane, so the cluster is down without it.", "")}
	case rest.Spare() < 0:
		return []risk.Risk{quorumLoss("The control plane has no quorum without this member: " + count)}
	case q.LacksOthers(m):
		list = append(list, risk.New(risk.QuorumReduced, "Another member is down, but the control plane keeps quorum without this one: "+count, ""))
	}
	if m.KeepsVoting() {
		spare := rest.Spare() + 1 // with this member
		message := fmt.Sprintf("The control plane has no quorum without these members: it needs %d of its %d, and can spare %d now.", q.Needed(), q.Voters(), spare)
		together := risk.New(risk.QuorumLoss, message, "Take them down one at a time.")
		together.MinSystems = spare + 1
		list = append(list, together)
	}
	return list
}

func quorumLoss(message string) risk.Risk {
	return risk.New(risk.QuorumLoss, message, "Wait until the other members are healthy.")
}

// protectionRisks returns QuorumLoss where Refuse is stricter than [quorumRisks], so that a client asks for the consent that
// passes, and does not stop halfway through several VMs. The default protection refuses only what ends quorum.
func protectionRisks(m *model.Machine, q model.Quorum) []risk.Risk {
	spare := q.Without(m).Spare()
	if !q.Protects(m) || m.Protection() != model.ProtectionRefuse || spare < 0 {
		return nil
	}
	if q.RefusesReset(m) {
		return []risk.Risk{quorumLoss("Reset protection refuses this while another member is down.")}
	}
	if spare == 0 { // two members break quorum
		return nil
	}
	together := risk.New(risk.QuorumLoss, "Reset protection lets only one member go down at a time.", "Take them down one at a time.")
	together.MinSystems = 2
	return []risk.Risk{together}
}

// mayBeInstalled includes a member that is stalled or runs from its disk, which may be a working one that has no guest agent.
func mayBeInstalled(m *model.Machine) bool {
	return m.VM.Protection != model.ProtectionOff || m.MemberPhase() == record.MemberStalled || m.MayRunFromDisk()
}

// describeCount returns a sentence's end that compares the other members with the quorum.
func describeCount(m *model.Machine, q model.Quorum) string {
	restarting := q.Restarting
	if m.IsAboutToRestart() {
		restarting--
	}
	voters := "members"
	if q.Others > 0 {
		voters = fmt.Sprintf("etcd voters (%d outside its VMs)", q.Others)
	}
	count := fmt.Sprintf("it needs %d of its %d %s, and %s known to be healthy", q.Needed(), q.Voters(), voters, describeOthers(q.Without(m).Voting))
	if restarting > 0 {
		return fmt.Sprintf("%s, apart from %d about to restart from an image.", count, restarting)
	}
	return count + "."
}

func describeOthers(n int) string {
	switch n {
	case 0:
		return "no other is"
	case 1:
		return "1 other is"
	default:
		return fmt.Sprintf("%d others are", n)
	}
}
