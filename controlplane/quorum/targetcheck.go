package quorum

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// targetCheck is what the target cluster says about a member's guest, apart from any checks of the hosting cluster.
type targetCheck int

const (
	// targetNotConnected also applies to a member without a guest.
	targetNotConnected targetCheck = iota
	// targetHasNoResult means that it has not answered, or not yet about this guest.
	targetHasNoResult
	// targetDoubts means that it shows a problem, which does not prove that this member is down.
	targetDoubts
	targetReportsUp
	targetReportsDown
)

// checkOf takes the result of [Objects.currentVerdict].
func checkOf(verdict *Verdict, m *Member) targetCheck {
	hasGuest := m.VMIUID != "" && m.Phase != v1alpha1.MemberPending
	switch {
	case verdict == nil || !hasGuest:
		return targetNotConnected
	case !verdict.problem().Exists():
		return targetReportsUp
	case !verdict.findsFault(m.VMIUID) || verdict.Problem.Cause == problem.TargetNotWatchedYet:
		return targetHasNoResult
	case verdict.Inconclusive:
		return targetDoubts
	default:
		return targetReportsDown
	}
}

// EtcdWorks reports whether the target cluster shows that an installed member's etcd works, whatever its phase. It is for
// reports only: a guest that has just hung looks the same for some seconds, so it must permit nothing.
func (m *Member) EtcdWorks() bool {
	isVerified := !m.storedVerdict.NodesOnly && !m.storedVerdict.Limited
	return m.Installed && isVerified && m.targetCheck == targetReportsUp
}

// MayStillWork reports whether a connected target cluster has found nothing wrong with the member's guest. A member fails
// its checks once it has left etcd, so this outranks the user's word that it has.
func (m *Member) MayStillWork() bool {
	return m.targetCheck == targetReportsUp || m.targetCheck == targetHasNoResult
}

// AwaitsFirstCheck reports whether a cause only says that the target cluster has yet to be asked often enough, as just after
// its connection. That holds drains back, but is no reason to warn anybody.
func AwaitsFirstCheck(cause problem.Cause) bool {
	return cause == problem.TargetNotChecked || cause == problem.TargetNotWatchedYet
}
