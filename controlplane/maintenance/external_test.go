package maintenance

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

const mco = "machineconfiguration.openshift.io/"

// machine-config-operator 9027c94cd (release-4.22): pkg/daemon/drain.go fails after an hour, which makes the node Degraded,
// but pkg/controller/drain/drain_controller.go goes on. pkg/daemon/update.go keeps that state until after the reboot.
// pkg/controller/common/layered_node_state.go compares both the configurations and the images.
func TestMaintenanceLeavesANodeAloneThatTheMachineConfigOperatorMayReboot(t *testing.T) {
	const wait, seePool = "wait until it has finished", "MachineConfigPool"
	for name, c := range map[string]struct{ annotations, remedy string }{
		"working":                     {"state=Working desiredConfig=b", wait},
		"next in turn":                {"state=Done desiredConfig=b", wait},
		"next in turn for an image":   {"state=Done desiredImage=b", wait},
		"its drain has taken an hour": {"state=Degraded desiredConfig=b desiredDrain=drain-b", seePool},
		"the same for an image":       {"state=Degraded currentImage=a desiredImage=b", seePool},
		"unreconcilable":              {"state=Unreconcilable desiredConfig=b", seePool},
		"forced to repair its files":  {"state=Degraded desiredDrain=drain-a", seePool},
		"only its files have drifted": {"state=Degraded desiredDrain=uncordon-a", ""},
		"declared done by hand":       {"state=Done desiredDrain=drain-a", ""},
		"up to date":                  {"state=Done currentImage=a desiredImage=a", ""},
	} {
		t.Run(name, func(t *testing.T) {
			annotatedAt := func(step v1alpha1.HostStep) *state {
				s := stateAt(step)
				for annotation := range strings.FieldsSeq("currentConfig=a desiredConfig=a " + c.annotations) {
					key, value, _ := strings.Cut(annotation, "=")
					metav1.SetMetaDataAnnotation(&s.Nodes["host-0"].ObjectMeta, mco+key, value)
				}
				return s
			}
			isBusy := c.remedy != ""
			s := annotatedAt(v1alpha1.HostChecking)
			blocker := s.checkNode("host-0")
			require.Equal(t, isBusy, blocker.Cause == problem.NodeBusy)
			require.Contains(t, blocker.Remedy, c.remedy)
			require.Equal(t, isBusy, strings.Contains(strings.Join(s.Warnings(nil), "\n"), "machine-config operator is working on host-0"))
			require.Equal(t, isBusy, annotatedAt(v1alpha1.HostReturning).decide().verb != uncordon)
		})
	}
}
