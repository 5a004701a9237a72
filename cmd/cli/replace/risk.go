package replace

import (
	"cmp"
	"fmt"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/replace/kubeadm"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// risk returns why the cluster may still need the member or its data, or "".
func (r *replacement) risk(s *state) string {
	if r.Target == nil {
		return cmp.Or(s.quorumRisk(), s.membershipRisk(r.LeftEtcd))
	}
	// Only the hosting cluster knows of a member that is about to go down. Once ours has stopped, etcd is the better witness:
	// the controller takes minutes to trust the others again after an election.
	if risk := s.etcdRisk(r.record); risk != "" || isStopped(s.member) {
		return risk
	}
	return s.quorumRisk()
}

// quorumRisk exists unless the other members hold quorum without this one.
func (s *state) quorumRisk() string {
	healthy := s.group.Count(func(m *quorum.Member) bool { return m != s.member && m.Healthy() })
	down := s.group.First(func(m *quorum.Member) bool { return m != s.member && !m.Healthy() && m.Phase != v1alpha1.MemberLeaving })
	if down != nil && healthy < s.group.Quorum() {
		return fmt.Sprintf("%d other members must be healthy, but %s", s.group.Quorum(), s.group.Describe(down, time.Time{}))
	}
	return ""
}

// membershipRisk exists unless the controller has seen the member leave etcd, or the user says so and nothing contradicts that.
func (s *state) membershipRisk(leftEtcd bool) string {
	wasSeenToLeave := s.group.Target != nil && quorum.VerdictOf(s.member.VM).Left == s.Plane.Generation
	if wasSeenToLeave {
		return ""
	}
	if !leftEtcd {
		return "it may still be an etcd member; if kubeadm has set the cluster up, add --target-kubeconfig FILE; otherwise " + manualSteps
	}
	if s.member.MayStillWork() {
		return "the target cluster has found nothing wrong with it, which contradicts --left-etcd; remove it from etcd and wait for the next health check"
	}
	return ""
}

const manualSteps = "power the member off, remove it from etcd as your distribution describes (`etcdctl member remove ID`), " +
	"delete its Node, and run the command with --left-etcd"

// etcdRisk needs all other voters, not only a majority, because etcd admits no new member beside a failed one. It also needs
// each to be another member's. Otherwise it could be this one's, under a name that we do not know.
func (s *state) etcdRisk(record member.Replacement) string {
	voters := 0
	for i := range s.target.etcd {
		e := &s.target.etcd[i]
		switch owner := s.target.owners[e.ID]; {
		case owner == "":
			return fmt.Sprintf("%s belongs to no member of %s; if it is left from an earlier server, remove it with `etcdctl member remove %s`",
				describeEtcdMember(e), s.Name, e.ID)
		case owner == s.member.Name:
			if risk := s.ownEtcdMemberRisk(e, record); risk != "" {
				return risk
			}
		case !e.IsHealthyVoter():
			return fmt.Sprintf("all other etcd members must be healthy voters, but %s %s; repair that one first", describeEtcdMember(e), text.Printable(e.Problem))
		default:
			voters++
		}
	}
	if voters < s.group.Quorum() {
		return fmt.Sprintf("%d other members must vote in etcd, but only %d do; replace a member that has left etcd first", s.group.Quorum(), voters)
	}
	return ""
}

func (s *state) ownEtcdMemberRisk(e *kubeadm.EtcdMember, record member.Replacement) string {
	if e.ID != record.Target.EtcdMember {
		return fmt.Sprintf("%s has joined since the replacement began, so this command does not remove it; if it is the old VM's, run `etcdctl member remove %s`",
			describeEtcdMember(e), e.ID)
	}
	if isStopped(s.member) && e.IsHealthyVoter() {
		return describeEtcdMember(e) + " answers although the VM is off, so the kubeconfig may be that of another cluster"
	}
	return ""
}
