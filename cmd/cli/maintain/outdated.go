package maintain

import (
	"strings"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// runsOutdatedKubeVirt goes by the label that virt-controller gives a VMI whose pod has another launcher image than a new pod
// would get. Its value is empty.
func runsOutdatedKubeVirt(m *quorum.Member) bool {
	if m.VMIUID == "" {
		return false
	}
	_, isOutdated := m.VMI.Labels[kubevirtv1.OutdatedLauncherImageLabel]
	return isOutdated
}

// describeOutdated names the members that need a restart after an upgrade of KubeVirt, which does not live-migrate them.
func describeOutdated(groups []*quorum.Group) (warnings []string) {
	for _, g := range groups {
		var names []string
		for _, m := range g.Members {
			if m.IsCounted() && runsOutdatedKubeVirt(m) {
				names = append(names, m.Name)
			}
		}
		if len(names) == 0 {
			continue
		}
		remedy := "restart one VM at a time, while the others are healthy"
		if g.Managed && !g.OutOfScope {
			remedy = "to update, run: kubevirt-redfish rolling-restart " + g.Name + " -n " + g.Namespace +
				" --member " + strings.Join(names, ",")
		}
		warnings = append(warnings, g.String()+": an older KubeVirt still runs "+strings.Join(names, ", ")+"; "+remedy)
	}
	return warnings
}
