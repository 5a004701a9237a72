package vcp

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// bmcAnnotations returns the annotations of a member's VM that the BMC server reads. An empty value removes one.
func (s *scope) bmcAnnotations(m *quorum.Member) map[string]string {
	annotations := map[string]string{markers.ResetProtection: "", markers.AwaitsHost: "", markers.HealthyVMI: ""}
	if protection := s.Plane.Spec.BMC.ResetProtection; protection != "Off" && m.Phase != v1alpha1.MemberLeaving &&
		(m.Installed || m.VM.Annotations[markers.ResetProtection] != "") { // a member being reinstalled still counts as down
		annotations[markers.ResetProtection] = protection
	}
	if s.Hosts.Awaited(s.group, m) {
		annotations[markers.AwaitsHost] = "true"
	}
	if m.Agentless && m.Healthy() {
		annotations[markers.HealthyVMI] = string(m.Instance)
	}
	return annotations
}
