package preflight

func (f *Facts) checkDowntime() Report {
	switch {
	case len(f.members) > 1:
		return Report{Passed.Because("The control plane stays up while one node is drained.")}
	case f.plane.Spec.AllowDowntime:
		return Report{Passed.Because("The control plane goes down when its node is drained, as spec.allowDowntime permits.")}
	default:
		return Report{Warning.Because("A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node.").
			WithFix("set spec.allowDowntime, or use 3 members")}
	}
}
