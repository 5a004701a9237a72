package vmpolicy

import (
	"fmt"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// A drain shuts the guest down cleanly, and only run strategy Always restarts it. A Halted member is off on purpose, so
// the rule checks the strategy that a power-on would restore.

func (m *member) checkRunStrategy() []problem {
	strategy, err := m.vm.RunStrategy()
	if err != nil {
		return []problem{{RuleRunStrategy, "It sets both spec.running and spec.runStrategy.", "remove spec.running"}}
	}
	if strategy != kubevirtv1.RunStrategyHalted {
		return requireAlways("The run strategy", string(strategy), "set spec.runStrategy to Always")
	}
	const ours, harvesters = markers.RunStrategy, kube.HarvesterRunStrategyAnnotation
	return append(
		requireAlways("The annotation "+ours, m.vm.Annotations[ours], "remove the annotation "+ours),
		requireAlways("The annotation "+harvesters, m.vm.Annotations[harvesters], "set the annotation "+harvesters+" to Always")...)
}

func requireAlways(source, strategy, fix string) []problem {
	if strategy == "" || strategy == string(kubevirtv1.RunStrategyAlways) {
		return nil
	}
	return []problem{{RuleRunStrategy, fmt.Sprintf("%s is %s: the member stays off after a drain.", source, strategy), fix}}
}
