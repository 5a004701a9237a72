package vcp

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// health reports on the members, whatever the spec asks for.
type health struct{ *scope }

func (s health) describeMembers(match func(*quorum.Member) bool) string {
	var all []string
	for _, m := range s.Group.Members {
		if match(m) {
			all = append(all, s.Group.Describe(m, time.Time{}))
		}
	}
	return text.JoinMessages(all...)
}

// describeLostQuorum names a member whose return would help, and prefers one that does not return by itself.
func (s health) describeLostQuorum() string {
	if s.Group.State() != quorum.Lost {
		return ""
	}
	message := fmt.Sprintf("quorum is lost, with %d of %d members healthy", s.Group.Count((*quorum.Member).Healthy), s.Group.Size())
	m := cmp.Or(s.Group.First(s.hasFailed), s.Group.First(isDegraded))
	if m == nil {
		return message
	}
	p := s.Group.Explain(m, time.Time{})
	if p.Cause == problem.PoweredOff && m.Installed {
		p.Remedy = "power it on with `kubevirt-redfish power on vm/" + m.Name + " -n " + s.Namespace + "`"
	}
	return message + ": " + p.String()
}

// describeFailedMember returns "" if all members that are down are so for an ordinary reason, such as a restart.
func (s health) describeFailedMember() string {
	state, m := s.Group.State(), s.Group.First(s.hasFailed)
	if m == nil || state == quorum.Stopped || state == quorum.Starting {
		return ""
	}
	if m.Cause() == problem.AwaitingConfirmation && s.describeDiskFaults() != "" { // that says less than what it has lost
		return s.degraded().message
	}
	return s.Group.Explain(m, time.Time{}).String()
}

// hasFailed reports whether a member that should be healthy needs somebody's help for that.
func (s health) hasFailed(m *quorum.Member) bool {
	return isDegraded(m) && !m.IsExpectedBack() && !s.isDrained(m)
}

func (s health) placed() report {
	if m := s.Group.First(func(m *quorum.Member) bool { return m.Unschedulable }); m != nil {
		if s.Nodes.Drained(s.Group, m) {
			return isFalse(v1alpha1.ReasonAwaitingHost, s.describeWait(m))
		}
		return isFalse(v1alpha1.ReasonNoFreeHost, "no node is available for "+m.Name+": "+m.SchedulerMessage()+"; "+s.placementAdvice(m)).warning()
	}
	if m := s.Group.First(func(m *quorum.Member) bool { return len(s.Group.On(m.Node)) > 1 }); m != nil {
		return isFalse(v1alpha1.ReasonSharedHost, "more than one member is on "+m.Node).warning()
	}
	var hosts []string
	for _, m := range s.Group.Members {
		if m.Node == "" {
			return isFalse(v1alpha1.ReasonNotRunning, strings.TrimSuffix(m.Name+" is not running: "+m.HealthProblem.Detail, ": "))
		}
		hosts = append(hosts, m.Node)
	}
	return isTrue(v1alpha1.ReasonPlaced, strings.Join(hosts, ", "))
}

func (s health) describeWait(m *quorum.Member) string {
	if host := s.Nodes.WithDisksOf(m); host != "" {
		return m.Name + " is waiting for " + host + ", which has its disks; replace the member before you retire that node"
	}
	return m.Name + " is waiting for a node under maintenance, which is expected without a spare node"
}

// placementAdvice returns what is known about an unschedulable member beyond the scheduler's message.
func (s health) placementAdvice(m *quorum.Member) string {
	if m.Cause() == problem.NoNode {
		return m.HealthProblem.Remedy
	}
	return m.HealthProblem.String()
}

func (s health) installing() report {
	if overdue := s.describeMembers(s.isAgentOverdue); overdue != "" {
		return isTrue(v1alpha1.ReasonGuestAgentNotConnected, text.JoinMessages(overdue, "check that the image runs qemu-guest-agent")).warning()
	}
	if running := s.describeMembers(func(m *quorum.Member) bool { return m.Phase == v1alpha1.MemberInstalling }); running != "" {
		return isTrue(v1alpha1.ReasonInstalling, running)
	}
	if stalled := s.describeMembers(func(m *quorum.Member) bool { return m.Phase == v1alpha1.MemberStalled }); stalled != "" {
		return isFalse(v1alpha1.ReasonInstallTimeout, stalled)
	}
	isWaiting := func(m *quorum.Member) bool { return !m.Installed && m.Phase != v1alpha1.MemberLeaving }
	if used := s.describeMembers(func(m *quorum.Member) bool { return isWaiting(m) && m.Evidence.Data == v1alpha1.DataUsed }); used != "" {
		return isFalse(v1alpha1.ReasonDisksMayHoldData, text.JoinMessages(used, "an installer would overwrite disks that may contain data"))
	}
	if waiting := s.describeMembers(isWaiting); waiting != "" {
		if member.HasImage(s.Plane) {
			waiting = text.JoinMessages(waiting, "a member from an image needs no installer, and is installed once it has been healthy")
		}
		return isTrue(v1alpha1.ReasonAwaitingInstaller, waiting)
	}
	return isFalse(v1alpha1.ReasonInstalled, "")
}

// isAgentOverdue reports whether a new system has run from disk for startTimeout without a guest agent.
func (s health) isAgentOverdue(m *quorum.Member) bool {
	if m.Phase != v1alpha1.MemberInstalling || m.Installer || m.Agent {
		return false
	}
	remaining := m.Started.Add(s.Plane.Spec.Health.StartTimeout.Value()).Sub(s.At)
	if remaining > 0 {
		s.RequeueIn(remaining)
	}
	return remaining <= 0
}

func (s health) available() report {
	state := s.Group.State()
	c := isFalse(string(state), fmt.Sprintf("%d of %d members are healthy", s.Group.Count((*quorum.Member).Healthy), s.Group.Size()))
	switch state {
	case quorum.Healthy, quorum.Held:
		c.status = metav1.ConditionTrue
		if n := s.Group.Count((*quorum.Member).Stabilizing); n > 0 {
			c.message += fmt.Sprintf(", and %d in the stabilization period", n)
		}
		if n := s.Group.Count(func(m *quorum.Member) bool { return m.Phase == v1alpha1.MemberUnhealthy && m.EtcdWorks() }); n > 0 {
			c.message += fmt.Sprintf(", and etcd works on %d more", n)
		}
	case quorum.Stopped:
		c.message = "the members are powered off; start them with `kubevirt-redfish power on " + s.Name + " -n " + s.Namespace + "`"
	case quorum.Starting:
		c.message = "the control plane is starting; " + c.message
	case quorum.Unknown:
		c.status = metav1.ConditionUnknown
		undecided := s.describeMembers(func(m *quorum.Member) bool { return m.Unknown || m.Phase == v1alpha1.MemberStarting })
		c.message = cmp.Or(undecided, c.message+", but the target cluster has answered the last check")
	default:
	}
	return c.warningIf(state == quorum.Lost)
}

// etcdVerified has a reason of its own before the installation, when there is no target cluster to connect yet.
func (s health) etcdVerified() report {
	switch unverified := s.Group.Unverified; {
	case unverified == "":
		return isTrue(v1alpha1.ReasonEtcdVerified, s.Group.OtherNodes.Warning.String())
	case !s.Group.IsInstalled():
		return isFalse(v1alpha1.ReasonAwaitingInstallation, unverified)
	default:
		return isFalse(v1alpha1.ReasonEtcdNotVerified, unverified).warning()
	}
}

func isDegraded(m *quorum.Member) bool {
	return m.Phase == v1alpha1.MemberStalled || m.Installed && !m.Healthy() && m.Phase != v1alpha1.MemberLeaving
}

// describeDiskFaults names the disks that members have lost or are about to lose, other than by a replacement.
func (s health) describeDiskFaults() string {
	var all []string
	for _, m := range s.Group.Members {
		if d := m.Evidence.Faulty(); d != nil && !m.Evidence.Replacing && s.desired[m.Name] != nil {
			all = append(all, m.Name+": "+d.String())
		}
	}
	return strings.Join(all, "; ")
}

func (s health) degraded() report {
	if lost := s.describeDiskFaults(); lost != "" {
		lastResort := "replace the member"
		if !s.Group.Redundant() {
			lastResort = "reinstall the member or restore a backup"
		}
		return isTrue(v1alpha1.ReasonDiskLost, lost+"; unless you can restore the disk, "+lastResort).warning()
	}
	hasDegradedMember := s.Group.First(isDegraded) != nil
	if !hasDegradedMember && s.Group.HasFailingVoter() {
		return isTrue(v1alpha1.ReasonEtcdVoterFailing, s.Group.OtherNodes.Blocker.String()).warning()
	}
	if !hasDegradedMember || s.Group.State() == quorum.Stopped {
		return isFalse(v1alpha1.ReasonAsExpected, "")
	}
	reason := v1alpha1.ReasonHostMaintenance
	if m := s.Group.First(func(m *quorum.Member) bool { return isDegraded(m) && !s.isDrained(m) }); m != nil {
		reason = m.Phase.Reason()
	}
	message := text.JoinMessages(s.describeMembers(isDegraded), "evictions of healthy members are blocked")
	return isTrue(reason, message).warningIf(s.Group.First(s.hasFailed) != nil)
}

func (s health) drainable() report {
	reason, blocker := s.Group.CheckNodes()
	if !blocker.Exists() {
		return isTrue(reason, "")
	}
	endsByItself := reason == v1alpha1.ReasonMemberRestarting || reason == v1alpha1.ReasonMemberInstalling
	return isFalse(reason, blocker.String()).warningIf(!endsByItself && !quorum.AwaitsFirstCheck(blocker.Cause))
}

// isDrained reports whether a member is down because of a drain, or is recovering from one.
//
// The metric [quorum.Nodes.Failed] has no memory, and never counts a starting member. The condition needs the second test
// to keep its reason while the member returns.
func (s health) isDrained(m *quorum.Member) bool {
	if s.Nodes.Drained(s.Group, m) {
		return true
	}
	awaitsScheduler := m.Unschedulable && s.isAboutToBeScheduled(m)
	returning := m.Phase == v1alpha1.MemberStarting || m.Cause() == problem.Pending || awaitsScheduler
	return returning && s.last.MemberDrained && s.Group.Count(isDegraded) == 1
}

// isAboutToBeScheduled reports whether an unschedulable member has a node in service again.
func (s health) isAboutToBeScheduled(m *quorum.Member) bool {
	hosts := s.Nodes
	if host := hosts.WithDisksOf(m); host != "" {
		hosts = quorum.Nodes{host: hosts[host]}
	}
	return hosts.Spare(s.Group, m)
}
