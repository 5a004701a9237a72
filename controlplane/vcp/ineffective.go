package vcp

import (
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// ineffective names the parts of the spec that have no effect on the existing members.
type ineffective struct{ disks, others []string }

func (s specProgress) describeIneffective() ineffective {
	return ineffective{
		disks:  slices.Concat(s.sizes.Wrong, s.describeSettings(s.provisioner().IneffectiveSettings)),
		others: s.describeSettings(s.ineffectiveSettings),
	}
}

// describeSettings names each setting once, after the members that have it.
func (s specProgress) describeSettings(settingsOf func(*quorum.Member) []string) (all []string) {
	var affected text.Groups
	for _, m := range s.Group.Members {
		if s.desired[m.Name] == nil || !s.Controls(m) {
			continue
		}
		for _, setting := range settingsOf(m) {
			if !slices.Contains(affected.Names(setting), m.Name) { // several disks can have the same setting
				affected.Add(m.Name, setting)
			}
		}
	}
	for _, setting := range slices.Sorted(slices.Values(affected.Keys())) {
		all = append(all, strings.Join(affected.Names(setting), ", ")+": "+setting)
	}
	return all
}

func (s specProgress) ineffectiveSettings(m *quorum.Member) (all []string) {
	spec := &s.Plane.Spec
	if spec.Start && m.Phase == v1alpha1.MemberOff && m.Evidence.Data == v1alpha1.DataBlank {
		all = append(all, "start applies only to new VMs, so power the member on")
	}
	probe := s.desired[m.Name].Spec.Template.Spec.ReadinessProbe
	probesNetwork := probe != nil && (probe.HTTPGet != nil || probe.TCPSocket != nil)
	if spec.Health.RestartAfter.Value() > 0 && m.Agentless && !probesNetwork {
		all = append(all, "health.restartAfter needs a guest agent, or a readiness probe that works without one")
	}
	return all
}
