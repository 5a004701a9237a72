package preflight

func (f *Facts) execProbe() bool {
	p := f.member().ReadinessProbe
	return p != nil && p.Exec != nil
}

func (f *Facts) readinessProbe() Report {
	if !f.execProbe() {
		return Report{Passed.Because("No command has to run in the guest.")}
	}
	return Report{Warning.Because("The probe runs a command through the guest agent. Images such as RHCOS block guest-exec: members then never become ready.").
		WithFix("allow guest-exec and guest-exec-status in the guest, or use spec.health.target instead of spec.readiness.exec")}
}
