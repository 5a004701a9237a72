package maintenance

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// hostState is the state with a copy of the current host's status, which a decision may change and record.
type hostState struct {
	*state
	host v1alpha1.HostStatus
}

func (s hostState) decide() decision {
	switch step := s.host.Step; {
	case step == v1alpha1.HostQueued:
		return cmp.Or(s.gate(), s.enter(v1alpha1.HostChecking, s.host.Name+" is next"))
	case step == v1alpha1.HostChecking:
		return s.check()
	case s.turn == "": // somebody has deleted the Lease, or an earlier leader has given it up
		return decision{verb: takeTurn}
	case s.turn != s.Name && step == v1alpha1.HostDraining && !s.marked(s.host.Name):
		return s.enter(v1alpha1.HostQueued, s.gate().reason)
	case step == v1alpha1.HostDraining:
		return s.drain()
	case step == v1alpha1.HostHolding:
		return s.hold()
	default:
		return s.bringBack()
	}
}

// enter records the host in a step.
func (s hostState) enter(step v1alpha1.HostStep, reason string) decision {
	if s.host.Step != step {
		s.host.Step, s.host.Since = step, &metav1.MicroTime{Time: s.now}
	}
	d := s.record(v1alpha1.MaintenanceRunning, reason)
	d.status.Hosts[slices.IndexFunc(d.status.Hosts, func(h v1alpha1.HostStatus) bool { return h.Name == s.host.Name })] = s.host
	return d
}

// fail ends the host, and with it the maintenance unless that skips it and it is not cordoned by us.
func (s hostState) fail(why string) decision {
	s.host.Message = cmp.Or(s.host.Message, why)
	d := s.enter(v1alpha1.HostFailed, s.host.Name+" has failed: "+s.host.Message)
	if s.marked(s.host.Name) {
		d.reason += "; it stays cordoned, and other maintenance waits, until this one is aborted or the host is uncordoned"
	}
	if s.marked(s.host.Name) || s.Spec.OnFailure != v1alpha1.SkipOnFailure {
		d.status.Phase = v1alpha1.MaintenanceFailed
	}
	return d
}

// within lets a decision to wait hold until the timeout of the step, and fails the host then.
func (s hostState) within(timeout v1alpha1.Duration, d decision) decision {
	if d.verb == "" && s.past(deadline(s.host.Since, timeout)) {
		return s.fail(fmt.Sprintf("after %s: %s", timeout, d.reason))
	}
	return d
}

func (s hostState) check() decision {
	if closed := s.gate(); closed != (decision{}) {
		return s.enter(v1alpha1.HostQueued, closed.reason) // where no timeout runs
	}
	if reasons := s.Check([]string{s.host.Name}, s.Spec.AllowDowntime); len(reasons) > 0 {
		return s.within(s.Spec.Timeouts.Check, s.standBy(s.host.Name+" cannot be drained yet: "+some(reasons, "; ")))
	}
	if s.turn != s.Name {
		return decision{verb: takeTurn}
	}
	s.host.WasCordoned, s.host.Members = s.Hosts.Cordoned(s.host.Name), s.displaced()
	return s.enter(v1alpha1.HostDraining, s.host.Name+" can be spared: its drain begins")
}

// displaced are the members that have been seen running on the host.
func (s hostState) displaced() []v1alpha1.DisplacedMember {
	all := slices.Clone(s.host.Members)
	for _, g := range s.Groups {
		for _, m := range g.On(s.host.Name) {
			if m.MayVote() && !among(all, g, m) {
				all = append(all, displaced(g, m))
			}
		}
	}
	return all
}

func (s hostState) drain() decision {
	name := s.host.Name
	if s.Hosts[name] == nil {
		return s.fail("the node is gone")
	}
	if !s.Hosts.Cordoned(name) {
		return decision{verb: cordon, host: name, reason: name + " is cordoned"}
	}
	if all := s.displaced(); len(all) > len(s.host.Members) {
		s.host.Members = all
		return s.enter(v1alpha1.HostDraining, "another member has come to "+name)
	}
	if g := s.lacking((*quorum.Member).MayVote); g != nil {
		return s.retreat(g.String() + " has lost its quorum and needs the host")
	}
	d := s.empty()
	if g := s.lacking((*quorum.Member).Healthy); g != nil {
		d = cmp.Or(d, decision{reason: name + " is drained, but " + g.String() + " has no quorum of healthy members"})
	}
	switch {
	case d == decision{}:
		s.host.BootID = cmp.Or(s.host.BootID, s.Hosts[name].Status.NodeInfo.BootID)
		return s.enter(v1alpha1.HostHolding, s.held())
	case s.past(deadline(s.host.Since, s.Spec.Timeouts.Drain)):
		return s.retreat(fmt.Sprintf("not drained after %s: %s", s.Spec.Timeouts.Drain, s.Status.Message))
	default:
		return d
	}
}

// retreat gives the host back without its maintenance.
func (s hostState) retreat(why string) decision {
	s.host.Message = why
	return s.enter(v1alpha1.HostReturning, s.host.Name+" is given back: "+why)
}

// lacking is a control plane that has given up a good member and has no quorum of such members; nil when there is none.
func (s hostState) lacking(such func(*quorum.Member) bool) *quorum.Group {
	for _, d := range s.host.Members {
		if g, m := s.find(d); m != nil && !d.Sick && g.Redundant() && g.Count(such) < g.Quorum() {
			return g
		}
	}
	return nil
}

// hold never gives the host back by itself, whatever becomes of control planes: somebody may have their hands in it.
func (s hostState) hold() decision {
	name, node, hold := s.host.Name, s.Hosts[s.host.Name], s.Spec.Hold
	end := deadline(s.host.Since, hold.Duration)
	switch {
	case s.Annotations[markers.Release] == name:
		return s.enter(v1alpha1.HostReturning, name+" is released")
	case hold.Until == v1alpha1.UntilElapsed && !s.now.Before(end):
		return s.enter(v1alpha1.HostReturning, "the hold of "+name+" is over")
	case hold.Until == v1alpha1.UntilRebooted && node != nil && node.Status.NodeInfo.BootID != s.host.BootID:
		return s.enter(v1alpha1.HostReturning, name+" has rebooted")
	case node != nil && !node.Spec.Unschedulable:
		return s.enter(v1alpha1.HostDraining, "somebody has uncordoned "+name+" before its release: it is drained again")
	}
	if g := s.occupant(); g != nil {
		return s.enter(v1alpha1.HostDraining, "a member of "+g.String()+" has come to "+name+": it is drained again")
	}
	d := decision{reason: s.held(), until: end}
	if g := s.lacking((*quorum.Member).Healthy); g != nil {
		d.reason += "; " + g.String() + " has lost its quorum meanwhile and needs it back"
	}
	return s.within(s.Spec.Timeouts.Hold, d)
}

func (s hostState) held() string {
	switch begin := s.host.Name + " is drained and held "; s.Spec.Hold.Until {
	case v1alpha1.UntilElapsed:
		return begin + "for " + string(s.Spec.Hold.Duration)
	case v1alpha1.UntilRebooted:
		return begin + "until it has rebooted"
	default:
		return begin + "until `kubevirt-redfish release " + s.host.Name + "`"
	}
}

func (s hostState) bringBack() decision {
	name, timeout := s.host.Name, s.Spec.Timeouts.Return
	if s.Hosts[name] != nil && !s.Hosts.Ready(name) {
		return s.within(timeout, decision{reason: name + " is not ready"})
	}
	if s.marked(name) {
		return s.within(timeout, s.giveBack(name))
	}
	for _, member := range s.host.Members {
		if away := s.away(member); away != "" {
			if s.Hosts.Cordoned(name) {
				return s.within(timeout, decision{reason: name + " keeps somebody else's cordon, and " + away})
			}
			return s.within(timeout, decision{reason: name + " is back, and " + away})
		}
	}
	if s.host.Message != "" {
		return s.fail(s.host.Message)
	}
	return s.enter(v1alpha1.HostDone, name+" is done")
}

// some joins the first few of many.
func some(many []string, separator string) string {
	const few = 3
	if len(many) > few {
		many = append(many[:few:few], fmt.Sprintf("and %d more", len(many)-few))
	}
	return strings.Join(many, separator)
}
