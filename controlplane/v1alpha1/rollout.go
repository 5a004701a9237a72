package v1alpha1

import (
	"cmp"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
)

// RolloutStatus is what the controller remembers between two steps of a change.
type RolloutStatus struct {
	State RolloutState `json:"state"`
	// Settled is true if the controller had done what the spec asks. What happens to the members after that is no change.
	Settled bool `json:"settled,omitempty"`
	// ImportFailed is true while CDI fails to populate a disk.
	ImportFailed bool `json:"importFailed,omitempty"`
	// MemberDrained is true while a drain explains why a member is down, and until that member has recovered.
	MemberDrained bool `json:"memberDrained,omitempty"`
}

// RolloutState is Idle, Busy or Restarting.
type RolloutState string

// RolloutState values.
const (
	// RolloutIdle would restart a member as soon as somebody asks for that.
	RolloutIdle RolloutState = "Idle"
	// RolloutBusy is paused, or has a change to make or to be confirmed that is no restart.
	RolloutBusy RolloutState = "Busy"
	// RolloutRestarting lasts until the last member that is restarted has recovered, and has been checked for its addresses.
	RolloutRestarting RolloutState = "Restarting"
)

// Up to 0.7.0, the conditions were the controller's only memory. The two methods below fill the fields that took their place.
// Nothing else may decide on a stored condition.

// LastQuorum returns Quorum, or what an earlier release stored instead.
func (s *VirtualizedControlPlaneStatus) LastQuorum() string {
	return cmp.Or(s.Quorum, s.condition(Available).Reason)
}

// LastRollout returns Rollout, or what an earlier release stored instead.
func (s *VirtualizedControlPlaneStatus) LastRollout() RolloutStatus {
	if s.Rollout != nil {
		return *s.Rollout
	}
	last := RolloutStatus{
		State:         rolloutStateOf(s.condition(Progressing)),
		Settled:       s.condition(Ready).Status == metav1.ConditionTrue,
		ImportFailed:  s.condition(Provisioned).Reason == ReasonImportFailed,
		MemberDrained: s.condition(Degraded).Reason == ReasonHostMaintenance,
	}
	if predatesReady := s.condition(Ready).Type == ""; predatesReady {
		last.Settled = s.condition(Available).Status == metav1.ConditionTrue && last.State != RolloutRestarting
	}
	return last
}

func rolloutStateOf(progressing metav1.Condition) RolloutState {
	switch progressing.Reason {
	case "", ReasonUpToDate, ReasonDisksDiffer, ReasonExpandingDisks:
		return RolloutIdle
	case ReasonRollingOut, ReasonRestartRequired, ReasonAddressesLost, ReasonInsufficientCapacity, ReasonPaused:
		if progressing.Status == metav1.ConditionTrue {
			return RolloutRestarting
		}
	}
	return RolloutBusy
}

// condition returns the zero value if there is none of that type.
func (s *VirtualizedControlPlaneStatus) condition(kind string) metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(s.Conditions, kind), metav1.Condition{})
}
