package model

import "time"

// warmUpTime is how long a guest is assumed to need to boot and rejoin etcd, if nothing shows that it has. It leaves a
// margin over the 160 s that the readiness probe of a managed member takes at least.
const warmUpTime = 5 * time.Minute

// IsWarmingUp reports whether an unmanaged member is Ready only because QEMU runs, and has not had time to boot.
func (m *Machine) IsWarmingUp() bool {
	isUnmanagedMember := m.ControlPlane() != "" && m.VM.OptionalFields().Member == nil
	if !isUnmanagedMember || !m.IsReady() {
		return false
	}
	isKnownToBeUp := m.VMI.probesReadiness || m.guestResponds()
	return !isKnownToBeUp && !m.warmedUp
}

// WarmUpEnd returns when the VMI, which must exist, has had time to boot. All replicas arrive at the same time.
func (m *Machine) WarmUpEnd() time.Time {
	return Latest(m.VMI.Created, m.VMI.RunningSince).Add(warmUpTime)
}

// TrackWarmUp notes whether a member has had time to boot. Unlike the times in [Machine.DeadlinesPassed], that is not
// left to each read, because the quorum that is stored with the other members depends on it.
func (m *Machine) TrackWarmUp(now func() time.Time) {
	isActiveMember := m.ControlPlane() != "" && m.IsActive()
	m.warmedUp = isActiveMember && !now().Before(m.WarmUpEnd())
}
