package protection

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/disks"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// MaxAddresses limits guest-controlled data in the status. It applies to each interface.
const MaxAddresses = 16

// IsRecorded reports whether the stored status shows the members as they are now. The rollout waits for that, because its steps
// destroy evidence: a member that is restarted before its first health was recorded would not count as installed. So
// whoever has waited for a condition also finds the other fields up to date.
func IsRecorded(inventory *disks.Inventory) bool {
	s := scope{inventory}
	stored := &s.Plane.Status
	return stored.DisruptionsAllowed == s.disruptionsAllowed() && slices.EqualFunc(s.memberStatuses(), stored.Members, hasSameEvidence)
}

// hasSameEvidence leaves out the times and what the guest reports. A guest could otherwise hold its rollout up, and so could
// a CRD that has yet to be upgraded and drops a new field.
func hasSameEvidence(a, b v1alpha1.MemberStatus) bool {
	isSameGuest := a.Name == b.Name && a.VM == b.VM && a.Instance == b.Instance
	isSameState := a.Phase == b.Phase && a.Message == b.Message && a.Installed == b.Installed
	isSameData := a.Data == b.Data && a.RootVolume == b.RootVolume && slices.Equal(a.Disks, b.Disks)
	return isSameGuest && isSameState && isSameData
}

// updateStatus writes the fields about the members, and then records their transitions.
func (s scope) updateStatus(ctx context.Context) error {
	status := s.Plane.Status
	status.Members = s.memberStatuses()
	status.HealthyMembers = int32(s.Group.Count((*quorum.Member).Healthy)) //nolint:gosec // a control plane has few members
	status.Quorum = string(s.Group.State())
	status.StartingSince = managed.APITime(s.Group.StartingSince())
	status.DisruptionsAllowed = s.disruptionsAllowed()
	isWritten, err := s.UpdateStatus(ctx, &status)
	if isWritten {
		s.recordTransitions()
	}
	return err
}

func (s scope) disruptionsAllowed() int32 {
	if s.Group.DisruptionAllowed() {
		return 1
	}
	return 0
}

func (s scope) memberStatuses() []v1alpha1.MemberStatus {
	all := make([]v1alpha1.MemberStatus, len(s.Group.Members))
	for i, m := range s.Group.Members {
		all[i] = s.memberStatus(m)
	}
	return all
}

func (s scope) memberStatus(m *quorum.Member) v1alpha1.MemberStatus {
	previous := s.PreviousStatus(m.Name)
	status := v1alpha1.MemberStatus{
		Name: m.Name, Phase: m.Phase, Cause: string(m.Cause()), Message: m.HealthProblem.String(),
		Host: m.Node, Instance: m.VMIUID, Addresses: addressesOf(m), GuestAgent: m.Agent, Agentless: m.Agentless, Installed: m.Installed,
		ReadySince: managed.APITime(m.Ready), InstallingSince: managed.APITime(m.InstallingSince), LastDisruption: previous.LastDisruption,
		TransitSince: managed.APITime(m.TransitSince), HungSince: managed.APITime(m.HungSince),

		// The rollout writes these. The member's unattended restart is forgotten when it is replaced.
		KnownAddresses: previous.KnownAddresses, RestartedInstance: m.Evidence.Previous.RestartedInstance,
		UserDataProblem: previous.UserDataProblem, BMCAddress: previous.BMCAddress, BMCSecretName: previous.BMCSecretName,
	}
	if previous.Phase == v1alpha1.MemberHealthy && (!m.Healthy() || previous.Instance != m.VMIUID) {
		status.LastDisruption = managed.APITime(s.At)
	}
	if s.Controls(m) {
		if nics := m.VM.Spec.Template.Spec.Domain.Devices.Interfaces; len(nics) > 0 {
			status.MACAddress = nics[0].MacAddress
		}
	}
	m.Evidence.Remember(&status, m.VM)
	status.Disks = slices.DeleteFunc(slices.Clone(status.Disks), func(d v1alpha1.MemberDisk) bool { return s.IsDiscarded(m, d.Name) })
	return status
}

func addressesOf(m *quorum.Member) (all []string) {
	if m.VMIUID == "" {
		return nil
	}
	for _, nic := range m.VMI.Status.Interfaces {
		if nic.Name != "" { // unnamed interfaces are internal to the guest
			all = append(all, nic.IPs[:min(len(nic.IPs), MaxAddresses)]...)
		}
	}
	return all
}

var (
	warningPhases = []v1alpha1.MemberPhase{v1alpha1.MemberUnhealthy, v1alpha1.MemberUnknown, v1alpha1.MemberStalled, v1alpha1.MemberLost}
	// Each restart passes through these, and their Events would bury the one about a dead node.
	passingPhases = []v1alpha1.MemberPhase{v1alpha1.MemberStopping, v1alpha1.MemberPending, v1alpha1.MemberStarting}
)

func (s scope) recordTransitions() {
	for _, m := range s.Group.Members {
		previous := s.PreviousStatus(m.Name)
		awaitsFirstCheck := quorum.AwaitsFirstCheck(m.Cause())
		isWarning := slices.Contains(warningPhases, m.Phase) && !awaitsFirstCheck
		hasFailedFirstCheck := isWarning && quorum.AwaitsFirstCheck(problem.Cause(previous.Cause))
		if previous.Phase == m.Phase && !hasFailedFirstCheck {
			continue
		}
		reason, message := m.Phase.Reason(), s.Group.Describe(m, time.Time{})
		switch {
		case isWarning:
			s.RecordEvent(corev1.EventTypeWarning, reason, message)
		case awaitsFirstCheck, slices.Contains(passingPhases, m.Phase):
			s.Log(reason, message)
		default:
			s.RecordEvent(corev1.EventTypeNormal, reason, message)
		}
	}
}
