package preflight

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
