package maintenance

import (
	"cmp"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// hostState adds a copy of the current host's status, which a decision may edit and record.
type hostState struct {
	*state
	host v1alpha1.HostStatus
}

func (s hostState) decide() decision {
	switch step := s.host.Step; {
	case step == v1alpha1.HostQueued:
		return cmp.Or(s.checkPauseAndLease(), s.enterStep(v1alpha1.HostChecking, s.host.Name+" is next"))
	case step == v1alpha1.HostChecking:
		return s.check()
	case s.leaseHolder == "": // the Lease was deleted, or released by a previous leader
		return decision{verb: acquireLease}
	case s.leaseHolder != s.Name && step == v1alpha1.HostDraining && !s.ownsCordon(s.host.Name):
		return s.enterStep(v1alpha1.HostQueued, s.checkPauseAndLease().reason)
	case step == v1alpha1.HostDraining:
		return s.drain()
	case step == v1alpha1.HostHolding:
		return s.hold()
	default:
		return s.returnHost()
	}
}

func (s hostState) enterStep(step v1alpha1.HostStep, reason string) decision {
	if s.host.Step != step {
		s.host.Step, s.host.Since = step, &metav1.MicroTime{Time: s.now}
	}
	d := s.record(v1alpha1.MaintenanceRunning, reason)
	d.status.Hosts[slices.IndexFunc(d.status.Hosts, func(h v1alpha1.HostStatus) bool { return h.Name == s.host.Name })] = s.host
	return d
}

// fail marks the host failed. The maintenance fails too, unless onFailure is Skip and our cordon is gone.
func (s hostState) fail(reason string) decision {
	s.host.Message = cmp.Or(s.host.Message, reason)
	d := s.enterStep(v1alpha1.HostFailed, s.host.Name+" failed: "+s.host.Message)
	if s.ownsCordon(s.host.Name) {
		d.reason += "; it stays cordoned and blocks other maintenance until you abort this one or uncordon the node"
	}
	if s.ownsCordon(s.host.Name) || s.Spec.OnFailure != v1alpha1.SkipOnFailure {
		d.status.Phase = v1alpha1.MaintenanceFailed
	}
	return d
}

// withTimeout turns a wait into a failure once the step has timed out.
func (s hostState) withTimeout(timeout v1alpha1.Duration, d decision) decision {
	if d.verb == "" && s.isPast(deadline(s.host.Since, timeout)) {
		return s.fail(fmt.Sprintf("timed out after %s: %s", timeout, d.reason))
	}
	return d
}

func (s hostState) check() decision {
	if wait := s.checkPauseAndLease(); wait != (decision{}) {
		return s.enterStep(v1alpha1.HostQueued, wait.reason) // Queued has no timeout
	}
	if reason := s.describeBlockers(s.host.Name); reason != "" {
		return s.waitOrSkip(reason)
	}
	if s.leaseHolder != s.Name {
		return decision{verb: acquireLease}
	}
	s.host.WasCordoned, s.host.Members = hostnode.IsUnschedulable(s.Nodes[s.host.Name]), s.displacedMembers()
	return s.enterStep(v1alpha1.HostDraining, s.host.Name+" is safe to drain")
}

// displacedMembers returns every member seen running on the node so far.
func (s hostState) displacedMembers() []v1alpha1.DisplacedMember {
	all := slices.Clone(s.host.Members)
	for _, g := range s.Groups {
		for _, m := range g.On(s.host.Name) {
			if m.MayVote() && !containsMember(all, g, m) {
				all = append(all, newDisplaced(g, m))
			}
		}
	}
	return all
}

func (s hostState) drain() decision {
	name := s.host.Name
	if s.Nodes[name] == nil {
		return s.fail("the node was deleted")
	}
	if !hostnode.IsUnschedulable(s.Nodes[name]) {
		return decision{verb: cordon, node: name, reason: name + " is cordoned"}
	}
	if all := s.displacedMembers(); len(all) > len(s.host.Members) {
		s.host.Members = all
		return s.enterStep(v1alpha1.HostDraining, "another member started on "+name)
	}
	if g := s.belowQuorum((*quorum.Member).MayVote); g != nil {
		return s.cancelDrain(g.String() + " lost quorum and needs the node")
	}
	d := s.evictNextPod()
	if g := s.belowQuorum((*quorum.Member).Healthy); g != nil {
		d = cmp.Or(d, decision{reason: name + " is drained, but " + g.String() + " has no quorum of healthy members; to see which need repair, run `kubevirt-redfish status`"})
	}
	switch {
	case d == decision{}:
		s.host.BootID = cmp.Or(s.host.BootID, s.Nodes[name].Status.NodeInfo.BootID)
		return s.enterStep(v1alpha1.HostHolding, s.holdMessage())
	case s.isPast(deadline(s.host.Since, s.Spec.Timeouts.Drain)):
		return s.cancelDrain(fmt.Sprintf("drain timed out after %s: %s", s.Spec.Timeouts.Drain, s.Status.Message))
	default:
		return d
	}
}

// cancelDrain returns the node to service without holding it.
func (s hostState) cancelDrain(reason string) decision {
	s.host.Message = reason
	return s.enterStep(v1alpha1.HostReturning, s.host.Name+" is returning to service: "+reason)
}

// belowQuorum returns a control plane that lost a healthy member to this drain and has too few that count, or nil.
func (s hostState) belowQuorum(counts func(*quorum.Member) bool) *quorum.Group {
	for _, d := range s.host.Members {
		if g, m := s.findMember(d); m != nil && !d.Sick && g.Redundant() && g.Count(counts) < g.JoinedQuorum() {
			return g
		}
	}
	return nil
}

// hold never returns the node early, even if quorum is lost: someone may be working on the hardware.
func (s hostState) hold() decision {
	name, node, hold := s.host.Name, s.Nodes[s.host.Name], s.Spec.Hold
	end := deadline(s.host.Since, hold.Duration)
	switch {
	case s.Annotations[markers.Release] == name:
		return s.enterStep(v1alpha1.HostReturning, name+" is released")
	case hold.Until == v1alpha1.UntilElapsed && !s.now.Before(end):
		return s.enterStep(v1alpha1.HostReturning, "the hold on "+name+" has elapsed")
	case hold.Until == v1alpha1.UntilRebooted && node != nil && node.Status.NodeInfo.BootID != s.host.BootID:
		return s.enterStep(v1alpha1.HostReturning, name+" has rebooted")
	case node != nil && !node.Spec.Unschedulable:
		return s.enterStep(v1alpha1.HostDraining, name+" was uncordoned before its release; draining it again")
	}
	if g := s.groupOnHost(); g != nil {
		return s.enterStep(v1alpha1.HostDraining, "a member of "+g.String()+" started on "+name+"; draining it again")
	}
	d := decision{reason: s.holdMessage(), until: end}
	if g := s.belowQuorum((*quorum.Member).Healthy); g != nil {
		d.reason += "; " + g.String() + " lost quorum and needs the node, so release it as soon as you can"
	}
	return s.withTimeout(s.Spec.Timeouts.Hold, d)
}

func (s hostState) holdMessage() string {
	switch prefix := s.host.Name + " is drained and held "; s.Spec.Hold.Until {
	case v1alpha1.UntilElapsed:
		return prefix + "for " + string(s.Spec.Hold.Duration)
	case v1alpha1.UntilRebooted:
		return prefix + "until it reboots"
	default:
		return prefix + "until `kubevirt-redfish release " + s.host.Name + "`"
	}
}

func (s hostState) returnHost() decision {
	name, timeout := s.host.Name, s.Spec.Timeouts.Return
	if s.Nodes[name] != nil && !s.Nodes.Ready(name) {
		return s.withTimeout(timeout, decision{reason: name + " is not ready"})
	}
	if s.ownsCordon(name) {
		return s.withTimeout(timeout, s.removeCordon(name))
	}
	for _, member := range s.host.Members {
		if awaited := s.describeAwaited(member); awaited != "" {
			return s.withTimeout(timeout, decision{reason: s.describeReturn(awaited)})
		}
	}
	if s.host.Message != "" {
		return s.fail(s.host.Message)
	}
	return s.enterStep(v1alpha1.HostDone, name+" is done")
}

// describeReturn explains the wait for a member, which another tool may cause by keeping the node closed.
func (s hostState) describeReturn(awaited string) string {
	name := s.host.Name
	if taint := hostnode.DrainTaint(s.Nodes[name]); taint != "" {
		return name + " still has the taint " + taint + ", and " + awaited + "; end the drain that has set the taint"
	}
	if hostnode.IsUnschedulable(s.Nodes[name]) {
		return name + " is still cordoned externally, and " + awaited + "; uncordon the node"
	}
	return name + " is back in service, but " + awaited
}

// joinTruncated keeps a status message short.
func joinTruncated(items []string, separator string) string { return text.Join(items, separator, 3) }
