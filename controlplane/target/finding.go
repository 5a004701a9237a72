package target

import records "github.com/kubevirt-redfish/kubevirt-redfish/internal/record"

// severity orders the findings about a member.
type severity int

const (
	passed severity = iota
	// pending ends by itself, when a heartbeat changes or becomes silent.
	pending
	// inconclusive holds drains back, but does not show that the member is down.
	inconclusive
	fault
)

// finding is the result of a check. The zero value has passed.
type finding struct {
	severity severity
	// problem ends with a remedy after a semicolon, unless it is a fault. Then the remedy depends on the member's phase.
	problem string
}

func faultIf(failed bool, problem string) finding {
	if !failed {
		return finding{}
	}
	return finding{fault, problem}
}

// signal is a status in the target cluster, and the heartbeat of its writer.
type signal struct {
	finding
	writer *heartbeat
}

// weigh applies the rule for all distributions: a status counts only while its writer is known to be alive. Until that is
// known, a bad status is believed and a good one is not.
func (s signal) weigh(writer liveness) finding {
	switch {
	case writer == silent:
		return s.writer.silence
	case writer == unproven && s.severity == passed:
		return finding{pending, records.NotWatchedYet}
	default:
		return s.finding
	}
}

// judge returns the worst finding about each member, by name. quorum is how many members etcd needs.
func (s *snapshot) judge(members []machine, quorum int, check func(*heartbeat) liveness) map[string]finding {
	findings := map[string]finding{}
	var faulty []string
	for _, m := range members {
		for _, signal := range s.signals(m) {
			if f := signal.weigh(check(signal.writer)); f.severity > findings[m.name].severity {
				findings[m.name] = f
			}
		}
		if findings[m.name].severity == fault {
			faulty = append(faulty, m.name)
		}
	}
	// A cluster that answers has quorum, so some of these etcd members work, and nothing shows which.
	if len(members)-len(faulty) < quorum {
		const remedy = "; the cluster still answers, so check its nodes, and its etcd for slow disks or an alarm such as NOSPACE"
		for _, name := range faulty {
			findings[name] = finding{inconclusive, findings[name].problem + remedy}
		}
	}
	return findings
}
