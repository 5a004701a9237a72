package vmpolicy

import (
	"slices"

	kubevirtv1 "kubevirt.io/api/core/v1"
)

// ReadinessProbe returns a guest agent ping with the documented timing: ready no sooner than 160 s after start.
func ReadinessProbe() *kubevirtv1.Probe {
	return &kubevirtv1.Probe{
		Handler:             kubevirtv1.Handler{GuestAgentPing: &kubevirtv1.GuestAgentPing{}},
		InitialDelaySeconds: 120, PeriodSeconds: 20, TimeoutSeconds: 10, FailureThreshold: 3, SuccessThreshold: 3,
	}
}

// checkProbe requires a probe that reaches the guest, because the PDB counts ready pods. A guest without an agent
// may omit it if the eviction guard gets its health from the target cluster.
func checkProbe(p *controlPlane, m *member, spec *kubevirtv1.VirtualMachineInstanceSpec) *problem {
	fix := "set " + specPath + "readinessProbe to " + toJSON(ReadinessProbe()) + ", and run qemu-guest-agent in the guest"
	probe := spec.ReadinessProbe
	switch {
	case m.template.Spec.ReadinessProbe == nil && p.isGuarded() && p.isConnected():
		return nil
	case probe == nil && isManaged(m.vm) && m.template.Spec.ReadinessProbe == nil:
		return &problem{RuleReadinessProbe, "It has no readiness probe and its target cluster is not connected, so nothing checks the guest.",
			"once the cluster is installed, run kubevirt-redfish connect; or unset spec.readiness.disabled"}
	case probe == nil:
		return &problem{RuleReadinessProbe, "It has no readiness probe: its pod is ready before the guest has booted, so the PDB counts it as healthy.", fix}
	case probe.GuestAgentPing != nil || probe.Exec != nil:
		return nil
	case probe.HTTPGet == nil && probe.TCPSocket == nil:
		return &problem{RuleReadinessProbe, "Its readiness probe has no handler.", fix}
	case !onPodNetwork(spec):
		return &problem{RuleReadinessProbe, "Its readiness probe uses the pod network, but the guest does not: the pod is never ready, so no member can be evicted.", fix}
	default:
		return nil
	}
}

// onPodNetwork reports whether the guest is on the pod network, explicitly or by default.
func onPodNetwork(spec *kubevirtv1.VirtualMachineInstanceSpec) bool {
	return len(spec.Networks) == 0 || slices.ContainsFunc(spec.Networks, func(n kubevirtv1.Network) bool { return n.Pod != nil })
}
