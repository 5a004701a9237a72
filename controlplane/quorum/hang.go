package quorum

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// failsGuestCheck reports whether a guest that is not paused, and runs on its own data, does not respond.
func (m *Member) failsGuestCheck() bool {
	return m.Cause() == problem.AgentDisconnected || m.Cause() == problem.ProbeFailing
}

// setHungSince measures on the controller's clock. A probe that has passed since then starts the time again, also if no
// controller saw that.
func (g *Group) setHungSince(m *Member) {
	if m.Phase != v1alpha1.MemberUnhealthy || !m.failsGuestCheck() || m.targetCheck == targetReportsUp {
		return
	}
	m.HungSince = g.observedAt
	if previous := &m.Evidence.Previous; previous.Instance == m.VMIUID && previous.HungSince != nil {
		m.HungSince = later(previous.HungSince.Time, readiness(m.Pod).LastTransitionTime.Time)
	}
}

// Hangs reports whether an installed member fails its guest checks, and is down in the target cluster if one is connected.
func (m *Member) Hangs() bool {
	targetAgrees := m.targetCheck == targetNotConnected || m.targetCheck == targetReportsDown
	return !m.HungSince.IsZero() && targetAgrees
}

// isCertainlyDown needs both the hosting and the target cluster to say so.
func (m *Member) isCertainlyDown() bool { return m.Hangs() && m.targetCheck == targetReportsDown }

// IsChosenForRestart reports whether the status names the member's VMI for health.restartAfter. It must before the eviction, so
// that no later leader can restart the member a second time.
func (m *Member) IsChosenForRestart() bool {
	return m.VMIUID != "" && m.Evidence.Previous.RestartedInstance == m.VMIUID
}
