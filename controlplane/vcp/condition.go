package vcp

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func condTrue(kind, reason, message string) metav1.Condition {
	return metav1.Condition{Type: kind, Status: metav1.ConditionTrue, Reason: reason, Message: message}
}

func condFalse(kind, reason, message string) metav1.Condition {
	return metav1.Condition{Type: kind, Status: metav1.ConditionFalse, Reason: reason, Message: message}
}

func isWarning(c metav1.Condition) bool {
	switch c.Type {
	case v1alpha1.Ready, v1alpha1.Reconciling:
		return false
	case v1alpha1.Stalled:
		return c.Status == metav1.ConditionTrue && c.Reason != v1alpha1.ReasonConfirmationRequired // Progressing has that Event
	case v1alpha1.Degraded:
		return c.Status == metav1.ConditionTrue && c.Reason != v1alpha1.ReasonHostMaintenance
	case v1alpha1.Drainable:
		return !slices.Contains([]string{v1alpha1.ReasonNoMemberBlocked, v1alpha1.ReasonMemberRestarting, v1alpha1.ReasonMemberInstalling}, c.Reason)
	case v1alpha1.Provisioned:
		return c.Status == metav1.ConditionFalse && c.Reason != v1alpha1.ReasonCreating && c.Reason != v1alpha1.ReasonAwaitingDisks
	default:
		return slices.Contains([]string{
			v1alpha1.ReasonQuorumLost, v1alpha1.ReasonSharedHost, v1alpha1.ReasonNoFreeHost, v1alpha1.ReasonGuestAgentNotConnected,
			v1alpha1.ReasonFindings, v1alpha1.ReasonEtcdNotVerified, v1alpha1.ReasonConfirmationRequired, v1alpha1.ReasonAddressesLost,
			v1alpha1.ReasonInsufficientCapacity, v1alpha1.ReasonRoomUsedUp,
		}, c.Reason)
	}
}

func (s *scope) describeMembers(match func(*quorum.Member) bool) string {
	var all []string
	for _, m := range s.group.Members {
		if match(m) {
			all = append(all, s.group.Describe(m, time.Time{}))
		}
	}
	return strings.Join(all, "; ")
}

func failedProvisioning(failure error) metav1.Condition {
	known, _ := errors.AsType[provisionError](failure)
	return condFalse(v1alpha1.Provisioned, cmp.Or(known.reason, v1alpha1.ReasonRequestFailed), failure.Error())
}

func (s *scope) provisioned(next step, failure error, notes ineffective) metav1.Condition {
	if failure != nil {
		return failedProvisioning(failure)
	}
	if s.group.First(func(m *quorum.Member) bool {
		return s.desired[m.Name] != nil && (!s.Controls(m) || m.VM.DeletionTimestamp != nil)
	}) != nil {
		return condFalse(v1alpha1.Provisioned, v1alpha1.ReasonCreating, next.message)
	}
	if lost := s.describeDiskFaults(); lost != "" {
		return condFalse(v1alpha1.Provisioned, v1alpha1.ReasonAwaitingDisks, lost)
	}
	if reason, volume := s.unusableVolume(); volume != "" {
		return condFalse(v1alpha1.Provisioned, reason, volume)
	}
	return condTrue(v1alpha1.Provisioned, v1alpha1.ReasonProvisioned, strings.Join(slices.Concat(notes.disks, notes.others), "; "))
}

func (s *scope) placed() metav1.Condition {
	if m := s.group.First(func(m *quorum.Member) bool { return m.Unschedulable }); m != nil {
		if s.Nodes.Drained(s.group, m) {
			return condFalse(v1alpha1.Placed, v1alpha1.ReasonAwaitingHost, s.describeWait(m))
		}
		return condFalse(v1alpha1.Placed, v1alpha1.ReasonNoFreeHost, "no node is available for "+m.Name+": "+m.SchedulerMessage()+"; "+s.placementAdvice(m))
	}
	if m := s.group.First(func(m *quorum.Member) bool { return len(s.group.On(m.Node)) > 1 }); m != nil {
		return condFalse(v1alpha1.Placed, v1alpha1.ReasonSharedHost, "more than one member is on "+m.Node)
	}
	var hosts []string
	for _, m := range s.group.Members {
		if m.Node == "" {
			return condFalse(v1alpha1.Placed, v1alpha1.ReasonNotRunning, strings.TrimSuffix(m.Name+" is not running: "+m.HealthProblem.Detail, ": "))
		}
		hosts = append(hosts, m.Node)
	}
	return condTrue(v1alpha1.Placed, v1alpha1.ReasonPlaced, strings.Join(hosts, ", "))
}

func (s *scope) describeWait(m *quorum.Member) string {
	if host := s.Nodes.WithDisksOf(m); host != "" {
		return m.Name + " is waiting for " + host + ", which has its disks; replace the member before you retire that node"
	}
	return m.Name + " is waiting for a node under maintenance, which is expected without a spare node"
}

// placementAdvice returns what is known about an unschedulable member beyond the scheduler's message.
func (s *scope) placementAdvice(m *quorum.Member) string {
	if m.Cause() == problem.NoNode {
		return m.HealthProblem.Remedy
	}
	return m.HealthProblem.String()
}

func (s *scope) installing() metav1.Condition {
	if overdue := s.describeMembers(s.isAgentOverdue); overdue != "" {
		return condTrue(v1alpha1.Installing, v1alpha1.ReasonGuestAgentNotConnected, overdue+"; check that the image runs qemu-guest-agent")
	}
	if running := s.describeMembers(func(m *quorum.Member) bool { return m.Phase == v1alpha1.MemberInstalling }); running != "" {
		return condTrue(v1alpha1.Installing, v1alpha1.ReasonInstalling, running)
	}
	if stalled := s.describeMembers(func(m *quorum.Member) bool { return m.Phase == v1alpha1.MemberStalled }); stalled != "" {
		return condFalse(v1alpha1.Installing, v1alpha1.ReasonInstallTimeout, stalled)
	}
	isWaiting := func(m *quorum.Member) bool { return !m.Installed && m.Phase != v1alpha1.MemberLeaving }
	if used := s.describeMembers(func(m *quorum.Member) bool { return isWaiting(m) && m.Evidence.Data == v1alpha1.DataUsed }); used != "" {
		return condFalse(v1alpha1.Installing, v1alpha1.ReasonDisksMayHoldData, used+"; an installer would overwrite disks that may contain data")
	}
	if waiting := s.describeMembers(isWaiting); waiting != "" {
		if member.HasImage(s.Plane) {
			waiting += "; a member from an image needs no installer, and is installed once it has been healthy"
		}
		return condTrue(v1alpha1.Installing, v1alpha1.ReasonAwaitingInstaller, waiting)
	}
	return condFalse(v1alpha1.Installing, v1alpha1.ReasonInstalled, "")
}

// isAgentOverdue reports whether a new system has run from disk for startTimeout without a guest agent.
func (s *scope) isAgentOverdue(m *quorum.Member) bool {
	if m.Phase != v1alpha1.MemberInstalling || m.Installer || m.Agent {
		return false
	}
	remaining := m.Started.Add(s.Plane.Spec.Health.StartTimeout.Value()).Sub(s.now)
	if remaining > 0 {
		s.requeueIn(remaining)
	}
	return remaining <= 0
}

func (s *scope) available() metav1.Condition {
	state := s.group.State()
	c := condFalse(v1alpha1.Available, string(state), fmt.Sprintf("%d of %d members are healthy", s.group.Count((*quorum.Member).Healthy), s.group.Size()))
	switch state {
	case quorum.Healthy, quorum.Held:
		c.Status = metav1.ConditionTrue
		if n := s.group.Count((*quorum.Member).Stabilizing); n > 0 {
			c.Message += fmt.Sprintf(", and %d in the stabilization period", n)
		}
		if n := s.group.Count(func(m *quorum.Member) bool { return m.Phase == v1alpha1.MemberUnhealthy && m.EtcdWorks() }); n > 0 {
			c.Message += fmt.Sprintf(", and etcd works on %d more", n)
		}
	case quorum.Stopped:
		c.Message = "the members are powered off; start them with `kubevirt-redfish power on " + s.Name + " -n " + s.Namespace + "`"
	case quorum.Starting:
		c.Message = "the control plane is starting; " + c.Message
	case quorum.Unknown:
		c.Status = metav1.ConditionUnknown
		undecided := s.describeMembers(func(m *quorum.Member) bool { return m.Unknown || m.Phase == v1alpha1.MemberStarting })
		c.Message = cmp.Or(undecided, c.Message+", but the target cluster has answered the last check")
	default:
	}
	return c
}

// etcdVerified has a reason of its own before the installation, when there is no target cluster to connect yet.
func (s *scope) etcdVerified() metav1.Condition {
	switch unverified := s.group.Unverified; {
	case unverified == "":
		return condTrue(v1alpha1.EtcdVerified, v1alpha1.ReasonEtcdVerified, s.group.OtherNodes.Warning.String())
	case !s.group.IsInstalled():
		return condFalse(v1alpha1.EtcdVerified, v1alpha1.ReasonAwaitingInstallation, unverified)
	default:
		return condFalse(v1alpha1.EtcdVerified, v1alpha1.ReasonEtcdNotVerified, unverified)
	}
}

func isDegraded(m *quorum.Member) bool {
	return m.Phase == v1alpha1.MemberStalled || m.Installed && !m.Healthy() && m.Phase != v1alpha1.MemberLeaving
}

// describeDiskFaults names the disks that members have lost or are about to lose, other than by a replacement.
func (s *scope) describeDiskFaults() string {
	var all []string
	for _, m := range s.group.Members {
		if d := m.Evidence.Faulty(); d != nil && !m.Evidence.Replacing && s.desired[m.Name] != nil {
			all = append(all, m.Name+": "+d.String())
		}
	}
	return strings.Join(all, "; ")
}

func (s *scope) degraded() metav1.Condition {
	if lost := s.describeDiskFaults(); lost != "" {
		lastResort := "run `kubevirt-redfish replace`"
		if !s.group.Redundant() {
			lastResort = "reinstall the member or restore a backup"
		}
		return condTrue(v1alpha1.Degraded, v1alpha1.ReasonDiskLost, lost+"; unless you can restore the disk, "+lastResort)
	}
	hasDegradedMember := s.group.First(isDegraded) != nil
	if !hasDegradedMember && s.group.HasFailingVoter() {
		return condTrue(v1alpha1.Degraded, v1alpha1.ReasonEtcdVoterFailing, s.group.OtherNodes.Blocker.String())
	}
	if !hasDegradedMember || s.group.State() == quorum.Stopped {
		return condFalse(v1alpha1.Degraded, v1alpha1.ReasonAsExpected, "")
	}
	reason := v1alpha1.ReasonHostMaintenance
	if m := s.group.First(func(m *quorum.Member) bool { return isDegraded(m) && !s.isDrained(m) }); m != nil {
		reason = memberReason(m.Phase)
	}
	return condTrue(v1alpha1.Degraded, reason, s.describeMembers(isDegraded)+"; evictions of healthy members are blocked")
}

func (s *scope) drainable() metav1.Condition {
	reason, blocker := s.group.CheckNodes()
	if !blocker.Exists() {
		return condTrue(v1alpha1.Drainable, reason, "")
	}
	return condFalse(v1alpha1.Drainable, reason, blocker.String())
}

// memberReason returns the reason of the Event for a member that enters the phase. For the phases of a degraded member,
// it is also one of the Degraded condition's, such as [v1alpha1.ReasonMemberOff].
func memberReason(phase v1alpha1.MemberPhase) string { return "Member" + string(phase) }

// isDrained reports whether a member is down because of a drain, or is recovering from one.
//
// The metric [quorum.Hosts.Failed] has no memory, and never counts a starting member. The condition needs the second test
// to keep its reason while the member returns.
func (s *scope) isDrained(m *quorum.Member) bool {
	if s.Nodes.Drained(s.group, m) {
		return true
	}
	awaitsScheduler := m.Unschedulable && s.isAboutToBeScheduled(m)
	returning := m.Phase == v1alpha1.MemberStarting || m.Cause() == problem.Pending || awaitsScheduler
	return returning && s.previousCondition(v1alpha1.Degraded).Reason == v1alpha1.ReasonHostMaintenance && s.group.Count(isDegraded) == 1
}

// isAboutToBeScheduled reports whether an unschedulable member has a node in service again.
func (s *scope) isAboutToBeScheduled(m *quorum.Member) bool {
	hosts := s.Nodes
	if host := hosts.WithDisksOf(m); host != "" {
		hosts = quorum.Nodes{host: hosts[host]}
	}
	return hosts.Spare(s.group, m)
}

// progressing stays true until the last member of a rollout has recovered.
func (s *scope) progressing(next step, differingDisks []string) metav1.Condition {
	if s.invalid != nil {
		return condFalse(v1alpha1.Progressing, v1alpha1.ReasonInvalidSpec, "members are unchanged; see the Provisioned condition")
	}
	if next.reason != "" {
		return condTrue(v1alpha1.Progressing, next.reason, next.message)
	}
	if s.isUnderWay() {
		if down := s.describeMembers(func(m *quorum.Member) bool { return m.Installed && isDegraded(m) && m.Phase != v1alpha1.MemberOff }); down != "" {
			return condTrue(v1alpha1.Progressing, v1alpha1.ReasonRollingOut, down)
		}
	}
	growing := strings.Join(s.growingDisks, "; ")
	switch {
	case s.Plane.Spec.Paused && growing != "":
		return condTrue(v1alpha1.Progressing, v1alpha1.ReasonPaused, pausedMessage+growing)
	case s.Plane.Spec.Paused:
		return condFalse(v1alpha1.Progressing, v1alpha1.ReasonPaused, pausedMessage+"no change is waiting")
	case growing != "":
		return condTrue(v1alpha1.Progressing, v1alpha1.ReasonExpandingDisks, growing)
	case len(differingDisks) > 0:
		return condFalse(v1alpha1.Progressing, v1alpha1.ReasonDisksDiffer, strings.Join(differingDisks, "; "))
	default:
		return condFalse(v1alpha1.Progressing, v1alpha1.ReasonUpToDate, "")
	}
}

// isUnderWay reports whether the previous reconcile left a rollout unfinished.
func (s *scope) isUnderWay() bool {
	previous := s.previousCondition(v1alpha1.Progressing)
	unfinished := []string{
		v1alpha1.ReasonRollingOut, v1alpha1.ReasonRestartRequired, v1alpha1.ReasonAddressesLost, v1alpha1.ReasonInsufficientCapacity, v1alpha1.ReasonPaused,
	}
	return previous.Status == metav1.ConditionTrue && slices.Contains(unfinished, previous.Reason)
}

// compliant runs lint on this namespace only, so that findings cannot name other tenants' objects.
func (s *scope) compliant(ctx context.Context) (metav1.Condition, error) {
	if len(s.VMs) < len(s.group.Members) {
		return metav1.Condition{Type: v1alpha1.Compliant, Status: metav1.ConditionUnknown, Reason: v1alpha1.ReasonMembersMissing}, nil
	}
	inventory, err := s.inventory(ctx)
	if err != nil {
		return metav1.Condition{}, err
	}
	var found []string
	for _, f := range vmpolicy.Audit(inventory, vmpolicy.Options{}).Findings {
		if !vmpolicy.IsAccepted(s.Plane, f.Rule) {
			found = append(found, fmt.Sprintf("%s %s: %s: %s", f.Kind, f.Name, f.Rule, f.Reason))
		}
	}
	if len(found) > 0 {
		return condFalse(v1alpha1.Compliant, v1alpha1.ReasonFindings, strings.Join(found, "\n")), nil
	}
	return condTrue(v1alpha1.Compliant, v1alpha1.ReasonNoFindings, ""), nil
}

func (s *scope) inventory(ctx context.Context) (*vmpolicy.Inventory, error) {
	shared := client.UnsafeDisableDeepCopy
	var kubeVirts kubevirtv1.KubeVirtList
	var nodes corev1.NodeList
	if err := s.Client.List(ctx, &kubeVirts, shared); err != nil {
		return nil, err
	}
	if err := s.Client.List(ctx, &nodes, shared); err != nil {
		return nil, err
	}
	in := &vmpolicy.Inventory{VMs: s.VMs, VMIs: s.VMIs, PDBs: s.PDBs, KubeVirts: kubeVirts.Items, Nodes: nodes.Items}
	var claims []string
	for _, m := range s.group.Members {
		for _, d := range m.Evidence.Disks {
			claims = append(claims, d.ClaimName)
		}
	}
	for i := range s.VMIs {
		if name := vmpolicy.StateClaim(&s.VMIs[i]); name != "" {
			claims = append(claims, name)
		}
	}
	in.Claims, in.Volumes = make([]corev1.PersistentVolumeClaim, len(claims)), make([]corev1.PersistentVolume, len(claims))
	for i, claim := range claims {
		if err := s.Client.Get(ctx, client.ObjectKey{Namespace: s.Plane.Namespace, Name: claim}, &in.Claims[i], shared); client.IgnoreNotFound(err) != nil {
			return nil, err
		}
		name := in.Claims[i].Spec.VolumeName
		if name == "" {
			continue
		}
		if err := s.Client.Get(ctx, client.ObjectKey{Name: name}, &in.Volumes[i], shared); client.IgnoreNotFound(err) != nil {
			return nil, err
		}
	}
	return in, nil
}
