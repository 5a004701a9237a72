package vmpolicy

import (
	"cmp"
	"fmt"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// A drain shuts the guest down cleanly, and only run strategy Always restarts it. A Halted member is off on purpose, so
// the rule checks the strategy that a power-on would restore.

func (m *member) checkRunStrategy() []problem {
	strategy, err := m.vm.RunStrategy()
	if err != nil {
		return []problem{{RuleRunStrategy, "It sets both spec.running and spec.runStrategy.", "remove spec.running"}}
	}
	source, fix := "The run strategy", fmt.Sprintf("set spec.runStrategy to %s", kubevirtv1.RunStrategyAlways)
	if strategy == kubevirtv1.RunStrategyHalted {
		source, fix = "The annotation "+markers.RunStrategy, "remove the annotation "+markers.RunStrategy
		strategy = kubevirtv1.VirtualMachineRunStrategy(cmp.Or(m.vm.Annotations[markers.RunStrategy], string(kubevirtv1.RunStrategyAlways)))
	}
	if strategy == kubevirtv1.RunStrategyAlways {
		return nil
	}
	return []problem{{RuleRunStrategy, fmt.Sprintf("%s is %s: the member stays off after a drain.", source, strategy), fix}}
}
