package model

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// ControlPlane returns the name of the VM's control plane, or "". m may be nil.
func (m *Machine) ControlPlane() string {
	if !m.HasVM() {
		return ""
	}
	return m.VM.Labels[markers.Cluster]
}

// memberReport returns the controller's report, or nil if there is none about this VM.
func (m *Machine) memberReport() *record.MemberReport {
	if !m.HasVM() || m.VM.Optional == nil || !m.VM.Optional.Member.Describes(m.VM.UID, m.ControlPlane()) {
		return nil
	}
	return m.VM.Optional.Member
}

// HasMemberReport reports whether the controller has reported on this VM.
func (m *Machine) HasMemberReport() bool { return m.memberReport() != nil }

// currentReport is memberReport, but also nil if a VMI has come or gone since it was written.
func (m *Machine) currentReport() *record.MemberReport {
	var active string
	if m.IsActive() {
		active = m.VMI.UID
	}
	if r := m.memberReport(); r != nil && r.VMI == active {
		return r
	}
	return nil
}

// MemberPhase returns what the VM and its VMI show. Only for a running guest does the controller know more.
func (m *Machine) MemberPhase() record.MemberPhase {
	report := m.currentReport()
	switch {
	case report != nil && (report.Phase == record.MemberLeaving || report.Phase == record.MemberLost):
		return report.Phase
	case !m.IsActive():
		return m.phaseWithoutVMI()
	case m.nodeLost:
		return record.MemberLost
	case m.IsStopping(), !m.VM.Deleted.IsZero(), !m.terminationDeadline().IsZero():
		return record.MemberStopping
	case m.VMI.Phase != PhaseRunning:
		return record.MemberPending
	case report == nil, report.Phase == record.MemberPending:
		return m.unreportedPhase()
	default:
		return m.confirmPhase(report.Phase)
	}
}

func (m *Machine) phaseWithoutVMI() record.MemberPhase {
	switch {
	case !m.VM.Deleted.IsZero():
		return record.MemberMissing
	case m.Intent().Power != record.Off:
		return record.MemberPending
	default:
		return record.MemberOff
	}
}

// unreportedPhase is the phase of a running guest that the controller has not judged.
func (m *Machine) unreportedPhase() record.MemberPhase {
	switch {
	case m.Installation().Target != NoInstaller && m.Guest() == bootorder.GuestInstaller: // the boot order alone must not end reset protection
		return record.MemberInstalling
	case m.IsReady() && m.VM.OptionalFields().Member != nil: // where there is a controller, readiness alone is not health
		return record.MemberUnknown
	case m.IsWarmingUp():
		return record.MemberStarting
	case m.IsReady():
		return record.MemberHealthy
	case m.IsPaused(), m.ReadyUID == m.VMI.UID:
		return record.MemberUnhealthy
	default:
		return record.MemberStarting
	}
}

// ReportedPhase is [Machine.MemberPhase] if the controller has reported on the present VMI, or on its absence. Otherwise it
// returns "".
func (m *Machine) ReportedPhase() record.MemberPhase {
	if m.currentReport() == nil {
		return ""
	}
	return m.MemberPhase()
}

// confirmPhase keeps a phase that counts towards quorum only while the VMI agrees, since the controller may be down.
func (m *Machine) confirmPhase(reported record.MemberPhase) record.MemberPhase {
	if reported == record.MemberHealthy && (!m.IsReady() || !m.guestResponds()) {
		return record.MemberUnhealthy
	}
	return reported
}

// guestResponds reports whether the guest agent or the target cluster shows that the guest of the VMI is up.
func (m *Machine) guestResponds() bool {
	return m.VMI.Conditions.IsTrue("AgentConnected") || m.VM.HealthyVMI == m.VMI.UID
}

// isStabilizing believes the controller only while the VMI agrees, like [Machine.confirmPhase].
func (m *Machine) isStabilizing() bool {
	report := m.currentReport()
	return report != nil && report.Stabilizing && m.IsReady() && m.guestResponds()
}

// Maintenance returns a sentence about planned work that affects the member, or "".
func (m *Machine) Maintenance() string {
	if r := m.currentReport(); r != nil {
		return r.Maintenance
	}
	return ""
}

// UnusedDisks returns nil if the member's disks may contain data. Otherwise they hold none, provided that their claims
// still have the UIDs in the result, which are not cached.
func (m *Machine) UnusedDisks(now time.Time) *record.UnusedDisks {
	r := m.memberReport()
	if r == nil || r.Unused == nil || m.IsRestoring() {
		return nil
	}
	hasTimedOut := !r.Unused.Until.IsZero() && !now.Before(r.Unused.Until)
	hasOtherDisk := m.VM.Template.hasOtherDisk(r.Unused.Claims) || m.IsActive() && m.VMI.Hardware.hasOtherDisk(r.Unused.Claims)
	if hasTimedOut || hasOtherDisk || m.mayHaveBootedDisk(r.Unused) {
		return nil
	}
	return r.Unused
}

// hasOtherDisk reports whether an installer could write to a claim that is not among these.
func (h *Hardware) hasOtherDisk(claims map[string]string) bool {
	return slices.ContainsFunc(h.writableClaims(), func(name string) bool {
		_, isListed := claims[name]
		return !isListed
	})
}

// installDeadline returns when a member's first installation stops counting as one, or zero.
func (m *Machine) installDeadline() time.Time {
	if r := m.memberReport(); r != nil && r.Unused != nil {
		return r.Unused.Until
	}
	return time.Time{}
}
