package vmpolicy

import (
	"fmt"

	kubevirtv1 "kubevirt.io/api/core/v1"
)

// EvictionStrategy makes an eviction shut the guest down, when the PDB allows. Members must set it explicitly because
// the cluster default may differ.
const EvictionStrategy = kubevirtv1.EvictionStrategyNone

func (a *audit) checkEvictionStrategy(_ *controlPlane, _ *member, spec *kubevirtv1.VirtualMachineInstanceSpec) *problem {
	fix := fmt.Sprintf("set %sevictionStrategy to %s", specPath, EvictionStrategy)
	if spec.EvictionStrategy == nil {
		reason := "It sets no eviction strategy, so the cluster default applies"
		if name := a.defaultEvictionStrategy(); name != "" {
			reason += ", which is " + string(name) + " here"
		}
		return &problem{RuleEvictionStrategy, reason + ".", fix}
	}
	var reason string
	switch strategy := *spec.EvictionStrategy; strategy {
	case EvictionStrategy:
		return nil
	case kubevirtv1.EvictionStrategyLiveMigrate:
		reason = "Eviction strategy LiveMigrate rejects every eviction, so a drain never finishes if the member cannot migrate."
	case kubevirtv1.EvictionStrategyLiveMigrateIfPossible:
		reason = "Eviction strategy LiveMigrateIfPossible can live-migrate the member, which is unsupported for control planes."
	case kubevirtv1.EvictionStrategyExternal:
		reason = "Eviction strategy External rejects every eviction, so a drain never finishes unless another controller stops the VM. " +
			"That controller is told to do so even if the eviction would end quorum, so neither the guard nor a PDB protects the member."
	default:
		reason = fmt.Sprintf("Eviction strategy %q is not supported for members.", strategy)
	}
	return &problem{RuleEvictionStrategy, reason, fix}
}

// defaultEvictionStrategy returns "" if the default is unset or unknown.
func (a *audit) defaultEvictionStrategy() kubevirtv1.EvictionStrategy {
	for i := range a.KubeVirts {
		if s := a.KubeVirts[i].Spec.Configuration.EvictionStrategy; s != nil {
			return *s
		}
	}
	return ""
}
