package target

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
)

// severity orders the results about a member.
type severity int

const (
	passed severity = iota
	// pending ends by itself, when a heartbeat changes or becomes silent.
	pending
	// inconclusive holds drains back, but does not show that the member is down.
	inconclusive
	fault
)

// result is what a check has found, and how much that proves. The zero value has passed.
type result struct {
	severity severity
	// problem has no remedy if it is a fault, because a member that is starting needs none.
	problem problem.Problem
}

func faultIf(failed bool, p problem.Problem) result {
	if !failed {
		return result{}
	}
	return result{fault, p}
}

// signal is a status in the target cluster, and the heartbeat of its writer.
type signal struct {
	result
	writer *heartbeat
}

// weigh applies the rule for all distributions: a status counts only while its writer is known to be alive. Until that is
// known, a bad status is believed and a good one is not.
func (s signal) weigh(writer liveness) result {
	switch {
	case writer == silent:
		return s.writer.silence
	case writer == unproven && s.severity == passed:
		return result{pending, problem.New(problem.TargetNotWatchedYet, "the target cluster has not been watched for long enough", "wait for the next check")}
	default:
		return s.result
	}
}

// worst returns the first of the most severe results.
func worst(signals []signal, check func(*heartbeat) liveness) (found result) {
	for _, s := range signals {
		if r := s.weigh(check(s.writer)); r.severity > found.severity {
			found = r
		}
	}
	return found
}

// judge returns the worst result of each member, by name. quorum is how many members etcd needs.
func (s *snapshot) judge(members []machine, quorum int, check func(*heartbeat) liveness) map[string]result {
	results := map[string]result{}
	var faulty []string
	for _, m := range members {
		results[m.name] = worst(s.signals(m.name, s.findNode(m)), check)
		if results[m.name].severity == fault {
			faulty = append(faulty, m.name)
		}
	}
	if len(members)-len(faulty) >= quorum {
		return results
	}
	// A cluster that answers has quorum, so some of these etcd members work, and nothing shows which.
	for _, name := range faulty {
		p := results[name].problem
		p.Remedy = "the cluster still answers, so check its nodes, and its etcd for slow disks or an alarm such as NOSPACE"
		results[name] = result{inconclusive, p}
	}
	return results
}
