package vmpolicy

import "fmt"

// TerminationGracePeriod is the shutdown time in seconds. etcd and the control plane pods need more than KubeVirt's
// default of 30.
const TerminationGracePeriod = 300

func (m *member) checkGracePeriod() []problem {
	period := m.template.Spec.TerminationGracePeriodSeconds
	fix := fmt.Sprintf("set %sterminationGracePeriodSeconds to %d", specPath, TerminationGracePeriod)
	switch {
	case period == nil && m.vm.Spec.Preference != nil: // the preference may set it
		return nil
	case period == nil:
		return []problem{{RuleTerminationPeriod, "It sets no termination grace period: a drain forces the guest off 30 s after requesting shutdown.", fix}}
	case *period < TerminationGracePeriod:
		return []problem{{RuleTerminationPeriod, fmt.Sprintf("Its termination grace period is short: a drain forces the guest off %d s after requesting shutdown.", *period), fix}}
	default:
		return nil
	}
}
