package preflight

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

func (f *Facts) hasExecProbe() bool {
	p := f.member().ReadinessProbe
	return p != nil && p.Exec != nil
}

func (f *Facts) checkProbe() Report {
	if !f.hasExecProbe() {
		return Report{Passed.Because("The probe runs no command in the guest.")}
	}
	return Report{Warning.Because("The probe runs a command through the guest agent. Images such as RHCOS block guest-exec: members then never become ready.").
		WithFix("allow guest-exec and guest-exec-status in the guest, or use spec.health.target instead of spec.readiness.exec")}
}

// checkGuestAgent states the prerequisite. Whether an image meets it shows only once a member has run.
func (f *Facts) checkGuestAgent() Report {
	const withoutAgent = "set spec.readiness.disabled and spec.health.target"
	spec, members := &f.plane.Spec, f.plane.Status.Members
	switch i := slices.IndexFunc(members, func(m v1alpha1.MemberStatus) bool { return m.Agentless }); {
	case spec.Readiness.Disabled && spec.Health.Target == nil:
		return Report{Failed.Because("With spec.readiness.disabled and without spec.health.target, nothing checks the guests.").
			WithFix("set spec.health.target, whose Secret kubevirt-redfish connect creates after the installation")}
	case spec.Readiness.Disabled:
		return Report{Passed.Because("Members need no guest agent: their health rests on the target cluster.")}
	case i >= 0:
		return Report{Warning.Because("%s runs no guest agent, so it never passes its readiness probe.", members[i].Name).WithFix("install qemu-guest-agent, or " + withoutAgent)}
	default:
		return Report{Passed.Because("The guests must run qemu-guest-agent. RHCOS includes it; for Fedora CoreOS or stock Talos, %s.", withoutAgent)}
	}
}
