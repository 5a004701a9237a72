package protection

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// annotateVMs tells the BMC server about each member. It continues after a failure, because reset protection depends on that.
func (s scope) annotateVMs(ctx context.Context) (err error) {
	for _, m := range s.Group.Members {
		if !s.Controls(m) || m.VM.DeletionTimestamp != nil {
			continue
		}
		if failure := hosting.Annotate(ctx, s.Client, m.VM, s.bmcAnnotations(m)); !managed.IsConflict(failure) { // the VM is another
			err = errors.Join(err, failure)
		}
	}
	return err
}

// bmcAnnotations returns the annotations of a member's VM that the BMC server reads, and those that are out of date. An
// empty value removes one.
func (s scope) bmcAnnotations(m *quorum.Member) map[string]string {
	annotations := map[string]string{
		record.MemberAnnotation: s.memberReport(m).String(),
		markers.ResetProtection: "",
		markers.AwaitsHost:      "",
		markers.HealthyVMI:      "",
	}
	protection := cmp.Or(s.Plane.Spec.BMC.ResetProtection, "Warn") // see [record.MemberReport.DefaultProtection]
	// A reinstallation does not end the protection.
	hasBeenInstalled := m.Installed || m.VM.Annotations[markers.ResetProtection] != ""
	if protection != "Off" && hasBeenInstalled && m.Phase != v1alpha1.MemberLeaving {
		annotations[markers.ResetProtection] = protection
	}
	if m.Unschedulable && s.Nodes.Drained(s.Group, m) {
		annotations[markers.AwaitsHost] = "true"
	}
	if hosting.FailedMove(s.Group, s.Nodes, m) == "" {
		annotations[hosting.FailedMoveAnnotation] = ""
	}
	if m.Agentless && passesChecks(m) {
		annotations[markers.HealthyVMI] = string(m.VMIUID)
	}
	return annotations
}

// passesChecks includes a member that has not done so for long enough to be healthy.
func passesChecks(m *quorum.Member) bool { return m.CountedPhase().Votes() || m.Stabilizing() }

func (s scope) memberReport(m *quorum.Member) record.MemberReport {
	others := s.Group.OtherNodes
	report := record.MemberReport{
		VM: string(m.VM.UID), ControlPlane: s.Name, Established: s.Group.State() != quorum.NotInstalled,
		VMI: string(m.VMIUID), Phase: m.CountedPhase(), Stabilizing: m.Stabilizing(), Maintenance: s.describeMaintenance(m),
		Unused: s.unusedDisks(m), Quorum: s.targetQuorum(),
		OtherVoters:       record.OtherVoters{Working: others.Working, Failing: others.Failing, Unknown: others.Unknown},
		DefaultProtection: s.Plane.Spec.BMC.ResetProtection == "", Installed: m.Installed, Replacing: m.Evidence.Replacing,
		DrainedNodes: s.Nodes.DrainedNodes(s.Group, m, s.lastReport(m)),
	}
	for i := range m.Evidence.Disks {
		switch d := &m.Evidence.Disks[i]; d.Fault {
		case member.Terminating:
			report.DeletedClaim = d.ClaimName
		case member.Missing, member.Replaced:
			report.LostDisk = d.String()
		case member.Restored: // a restart loses nothing, and the phase shows that the member is not healthy
		}
	}
	for _, other := range s.Group.Members {
		if other.IsCounted() {
			report.Members = append(report.Members, other.Name)
		}
	}
	return report
}

// lastReport returns the zero value if the member's VM has no report about itself.
func (s scope) lastReport(m *quorum.Member) record.MemberReport {
	report := record.ParseMemberReport(m.VM.Annotations[record.MemberAnnotation])
	if !report.Describes(string(m.VM.UID), s.Name) {
		return record.MemberReport{}
	}
	return *report
}

// targetQuorum returns "" where the server can tell the state of quorum from the members' phases.
func (s scope) targetQuorum() record.TargetQuorum {
	passing := s.Group.Count(passesChecks)
	if s.Group.Target == nil || passing >= s.Group.Quorum() {
		return ""
	}
	switch s.Group.State() {
	case quorum.Held:
		return record.TargetQuorumHeld
	case quorum.Unknown, quorum.Starting:
		return record.TargetQuorumUnknown
	default:
		return ""
	}
}

// unusedDisks returns nil if the disks may contain data. It leaves a doubt about the guest to the server, which is the first
// to read the log that ends it.
func (s scope) unusedDisks(m *quorum.Member) *record.UnusedDisks {
	e := m.Evidence
	if e.Data != v1alpha1.DataBlank && !e.MayBeFirstInstallation() {
		return nil
	}
	unused := &record.UnusedDisks{Claims: map[string]string{}, Since: e.Since.UTC(), Until: e.Until.UTC()}
	if e.Data == v1alpha1.DataBlank && m.VMI != nil { // it waits for its disks, and the server cannot tell that from running
		unused.Since = m.VMI.CreationTimestamp.UTC()
		unused.Until = unused.Since.Add(s.Plane.Spec.Health.InstallTimeout.Value())
	}
	for _, d := range e.Disks {
		unused.Image = unused.Image || s.HasImage(d.ClaimName)
		unused.Claims[d.ClaimName] = ""
		if d.Claim != nil {
			unused.Claims[d.ClaimName] = string(d.Claim.UID)
		}
	}
	return unused
}

// describeMaintenance returns a sentence about planned work that affects the member, or "". It names no other member,
// because a BMC user may see only this one.
func (s scope) describeMaintenance(m *quorum.Member) string {
	replacement, _ := member.ReplacementOf(s.Plane) // status warns of a malformed record
	node := s.Nodes[m.Node]
	switch {
	case replacement.IsReplacing(m.Name):
		return "The member is being replaced."
	case hostnode.IsDraining(node) && node.Annotations[markers.CordonedBy] != "":
		return "Node " + m.Node + " is under maintenance (HostMaintenance " + node.Annotations[markers.CordonedBy] + ")."
	case hostnode.IsDraining(node):
		return "Node " + m.Node + " is being drained."
	case s.Nodes.Drained(s.Group, m):
		return "The member waits for a node that is being drained."
	case m.VMIUID != "" && strings.Contains(s.Plane.Annotations[markers.Restart], string(m.VMIUID)):
		return "A restart of the member has been requested."
	case m.IsChosenForRestart() && m.Hangs():
		return "The member hangs, and is about to be restarted."
	case m.Updating != "":
		return "The target cluster is updating and may restart the member."
	default:
		return ""
	}
}

// hasReports reports whether one of the VMs has a report about itself, and not only a copy of another's.
func hasReports(s *managed.Scope) bool {
	return slices.ContainsFunc(s.VMs, func(vm kubevirtv1.VirtualMachine) bool {
		return record.ParseMemberReport(vm.Annotations[record.MemberAnnotation]).Describes(string(vm.UID), s.Name)
	})
}

// withdrawReports lets the BMC server judge orphaned VMs by itself. A report that stays behind only makes a phase
// unknown, so a failure must not hold up the deletion.
func withdrawReports(ctx context.Context, s *managed.Scope) {
	for i := range s.VMs {
		vm := &s.VMs[i]
		if err := hosting.Annotate(ctx, s.Client, vm, map[string]string{record.MemberAnnotation: ""}); err != nil {
			s.Logger.Warn("failed to remove the member's status annotation", "namespace", s.Namespace, "member", vm.GetName(), "err", err)
		}
	}
}
