package target

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// judgeOtherNodes checks the Nodes that run etcd and belong to none of these members as it would a member's.
func (s *snapshot) judgeOtherNodes(plane string, members []machine, check func(*heartbeat) liveness) quorum.OtherNodes {
	var memberNodes []*item
	for _, m := range members {
		memberNodes = append(memberNodes, s.findNode(m))
	}
	others := quorum.OtherNodes{Members: len(members)}
	var worstVoter severity
	for i := range s.nodes.Items {
		node := &s.nodes.Items[i]
		if slices.Contains(memberNodes, node) || !s.runsEtcd(node) {
			continue
		}
		name := describeNode(node)
		subject := "the control plane " + name + " in the target cluster is not a member of " + plane
		if s.isShownNotToVote(node, memberNodes, check) {
			warning := problem.New(problem.NonVoter, subject+", and does not vote in etcd", "unless it is about to join, delete its Node")
			others.Warning = cmp.Or(others.Warning, warning)
			continue
		}
		r := worst(s.signals(name, node), check)
		switch r.severity {
		case passed:
			others.Working++
		case fault:
			others.Failing++
		default:
			others.Unknown++
		}
		if r.severity > worstVoter || !others.Blocker.Exists() {
			worstVoter = r.severity
			others.Blocker = s.voterProblem(node, r).Prefixed(subject + ", but may vote in etcd: ")
		}
	}
	return others
}

// describeNode quotes no text of the target other than a valid name.
func describeNode(node *item) string {
	if len(validation.IsDNS1123Subdomain(node.Metadata.Name)) > 0 {
		return "Node with an invalid name"
	}
	return "Node " + node.Metadata.Name
}

func (s *snapshot) voterProblem(node *item, r result) problem.Problem {
	if r.severity == fault {
		return problem.New(problem.OtherVoterFailing, r.problem.Detail, "unless it will recover, remove it from etcd and delete its Node")
	}
	if r.severity != passed {
		return problem.New(problem.OtherVoterUnknown, r.problem.Detail, r.problem.Remedy)
	}
	update := s.updateOf(node)
	if update.machineConfig == quorum.MachineConfigDegraded {
		return quorum.DegradedNode(update.reason, machineConfigPool(node))
	}
	if update.reason != "" {
		return problem.New(problem.OtherVoterUpdating, update.reason, "wait until the target cluster has finished its update")
	}
	return problem.None
}

// isShownNotToVote needs etcd's own list of members, which kubeadm and Talos do not publish. A missing pod or Lease
// proves nothing, because etcd goes on counting a member that is gone.
func (s *snapshot) isShownNotToVote(node *item, memberNodes []*item, check func(*heartbeat) liveness) bool {
	if !s.isOpenShift() {
		voter := node.condition(voterCondition)
		return voter.Status == "False" && voter.Reason == "NotAMember"
	}
	// The list is the operator's. While its liveness is unproven, no member gets a new good verdict either.
	if check(s.operator()) == silent || len(s.voters.Data) == 0 {
		return false
	}
	if s.checkOperator(node).problem.Cause == problem.EtcdMemberUnavailable {
		return false
	}
	for _, address := range s.voters.Data {
		// A replaced member usually keeps its address, which its old Node has too.
		belongsToMember := slices.ContainsFunc(memberNodes, func(n *item) bool { return n != nil && n.hasAddress(address) })
		belongsToSomeNode := slices.ContainsFunc(s.nodes.Items, func(n item) bool { return n.hasAddress(address) })
		mayBeItsOwn := node.hasAddress(address) || !belongsToSomeNode
		if mayBeItsOwn && !belongsToMember {
			return false
		}
	}
	return true
}
