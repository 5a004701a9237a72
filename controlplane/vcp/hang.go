package vcp

import (
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// isDueForRestart reports whether health.restartAfter applies to the member now. The rollout adds the rules of every
// restart, such as that the member would come back on its data.
func (s planner) isDueForRestart(m *quorum.Member) bool {
	after := s.Plane.Spec.Health.RestartAfter.Value()
	hasHadItsRestart := m.Evidence.Previous.RestartedInstance != "" && !m.IsChosenForRestart()
	if after <= 0 || !m.Hangs() || hasHadItsRestart {
		return false
	}
	if remaining := m.HungSince.Add(after).Sub(s.At); remaining > 0 {
		s.RequeueIn(remaining)
		return false
	}
	// The quorum rule would let two of five go. But two hangs suggest a common cause, such as storage, that a restart makes worse.
	return s.Group.First(func(peer *quorum.Member) bool {
		return peer != m && !peer.Healthy() && peer.Phase != v1alpha1.MemberLeaving
	}) == nil
}

// restartedVMI returns the next value of that field in the member's status.
func restartedVMI(m *quorum.Member, next step) types.UID {
	switch {
	case m.Healthy():
		return ""
	case next.unattended && next.member == m:
		return m.VMIUID
	default:
		return m.Evidence.Previous.RestartedInstance
	}
}
