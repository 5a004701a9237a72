package vm

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// isWholePlane reports whether the VMs are all members of one control plane, and nothing else.
func isWholePlane(all []*tracker) bool {
	names := namesOf(all)
	isUnselected := func(name string) bool { return !slices.Contains(names, name) }
	for _, t := range all {
		system := t.before.Oem.KubeVirt
		isInPlane := system.ControlPlane != "" && system.ControlPlane == all[0].before.Oem.KubeVirt.ControlPlane
		isSameSize := system.ControlPlaneSize() == len(all)
		// A clone has the label too, so it could make up the number.
		report := record.ParseMemberReport(t.VM.Annotations[record.MemberAnnotation])
		omitsMember := report != nil && slices.ContainsFunc(report.Members, isUnselected)
		if !isInPlane || !isSameSize || omitsMember {
			return false
		}
	}
	return true
}

func namesOf(all []*tracker) (names []string) {
	for _, t := range all {
		names = append(names, t.Name)
	}
	return names
}

// planesLosingQuorum names the control planes that, by the server's count, cannot spare the VMs.
func planesLosingQuorum(action risk.Action, all []*tracker) (planes []string) {
	for _, t := range all {
		if slices.ContainsFunc(t.risksOf(action), func(r risk.Risk) bool { return r.ID == risk.QuorumLoss }) {
			planes = append(planes, string(t.before.Oem.KubeVirt.ControlPlane))
		}
	}
	slices.Sort(planes)
	return slices.Compact(planes)
}
