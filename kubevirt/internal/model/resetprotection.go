package model

import "github.com/kubevirt-redfish/kubevirt-redfish/internal/record"

// Protection returns the value of the VM's annotation, unless the controller has written that in place of the default.
func (m *Machine) Protection() Protection {
	report := m.memberReport()
	if m.VM.Protection == ProtectionWarn && report != nil && report.DefaultProtection {
		return ProtectionDefault
	}
	return m.VM.Protection
}

// HasResetProtection is false for a member that is down, so that it can always be fenced.
func (m *Machine) HasResetProtection() bool {
	isAnnotatedMember := m.ControlPlane() != "" && m.VM.Protection != ProtectionOff
	// A guest that is warming up may hang in its boot, like one that has yet to pass its probe.
	return isAnnotatedMember && m.LooksUp() && !m.IsWarmingUp()
}

// LooksUp reports whether the member is ready, and nothing shows that it has failed or is going down. m may be nil.
func (m *Machine) LooksUp() bool { return m.IsReady() && m.MemberPhase().IsUp() }

// MayRefuseReset reports whether the state of the other voters can make reset protection refuse to take m down.
func (m *Machine) MayRefuseReset() bool {
	if !m.HasResetProtection() {
		return false
	}
	protection := m.Protection()
	passesChecks := m.MemberPhase() == record.MemberHealthy || m.isStabilizing()
	return protection == ProtectionRefuse || protection == ProtectionDefault && passesChecks
}

// Protects reports whether reset protection applies to m, whose summary q is. A first installation has no quorum to lose.
func (q Quorum) Protects(m *Machine) bool {
	return m.HasResetProtection() && q.State != record.QuorumNotEstablished
}

// RefusesReset reports whether m, whose summary q is, may go down only if the client accepts the loss of quorum.
func (q Quorum) RefusesReset(m *Machine) bool {
	if !q.Protects(m) || !m.MayRefuseReset() {
		return false
	}
	// Like the eviction guard, Refuse lets one member go at a time, even if a large control plane could spare two.
	if m.Protection() == ProtectionRefuse {
		return q.LacksOthers(m)
	}
	othersFailed := int(q.Failed)
	if m.hasFailed() { // it is stabilizing
		othersFailed--
	}
	return othersFailed > 0 && q.Without(m).Spare() < 0
}

// hasFailed reports whether the member is installed and meant to run, but does not work. It is false in the states through
// which an installer takes a whole control plane, so that a reinstallation outside a drain needs no consent.
func (m *Machine) hasFailed() bool {
	report := m.memberReport()
	if report == nil {
		return false
	}
	// A replacement powers the member off, but its control plane is meant to go on working.
	if report.Replacing {
		return true
	}
	if report.Installed && m.isBehindDrain(report) {
		return true
	}
	// Ironic leaves an override for the disk on every host that it has deployed.
	override := m.Override()
	awaitsInstaller := override.IsArmed() && !override.TargetsDisk()
	if !report.Installed || awaitsInstaller || m.Intent().Power == record.Off {
		return false
	}
	switch m.MemberPhase() {
	case record.MemberStopping, record.MemberPending, record.MemberStarting, record.MemberUnhealthy, record.MemberLost:
		return true
	case record.MemberMigrating:
		return !m.IsVoting()
	default:
		return false
	}
}

// isBehindDrain reports whether a drain has taken the member down. Powering it off then hides that from its VM, but does not
// bring its node back. The report may be about an earlier VMI, because the controller may be down.
func (m *Machine) isBehindDrain(report *record.MemberReport) bool {
	phase := m.MemberPhase()
	isDown := phase == record.MemberStopping || phase == record.MemberPending || phase == record.MemberOff || phase == record.MemberLost
	return isDown && len(report.DrainedNodes) > 0
}
