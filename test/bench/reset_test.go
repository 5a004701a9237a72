package bench

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	stored "github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

// members are three VMs of the simulator's default fleet, with one disk each.
var members = []string{"node-0", "node-1", "node-2"}

// TestAPIReadsOfAMembersReset expects one read each of the VM, its VMI, and the VMs, VMIs and pods of its control plane. A list
// of accepted risks adds one for each disk. The goal is at most 10.
func TestAPIReadsOfAMembersReset(t *testing.T) {
	skipIfShort(t)
	cluster := simcluster.Start(t, sim.Options{Fleet: sim.DefaultFleet(), Delays: &sim.Delays{}})
	p := startProduct(t, "--kubeconfig", simcluster.Kubeconfig(t, cluster), "--namespace", "cp1", "--config", harness.File(t,
		`{system_id_convention: enhanced, chassis: [{name: cp1, namespace: cp1}],
  authentication: {users: [{username: admin, password: "`+password+`", chassis: [cp1]}]}}`))
	admin := p.client.As("admin", password)
	checkCounts(t, func() (counts []count) {
		for _, c := range []struct {
			label, oem string
			reads      int
		}{
			{"", "", 5},
			{", with no risk accepted", `, "Oem": {"KubeVirt": {"AcceptedRisks": []}}`, 6},
			{", with QuorumLoss accepted", `, "Oem": {"KubeVirt": {"AcceptedRisks": ["QuorumLoss"]}}`, 6},
		} {
			runHealthyMembers(t, simcluster.Virt(t, cluster), admin)
			p.waitIdle(t, 250*time.Millisecond)
			before := p.apiRequestsWith(t, `method="GET"`)
			admin.Must(t, "POST "+stoppedSystem+"/Actions/ComputerSystem.Reset", harness.Raw(`{"ResetType": "ForceOff"`+c.oem+`}`))
			reads := p.apiRequestsWith(t, `method="GET"`) - before
			counts = append(counts, count{"API reads of a ForceOff of one of three members" + c.label, c.reads, reads})
			harness.Eventually(t, func() bool { return readPower(t, admin).PowerState == "Off" })
		}
		return counts
	})
}

// runHealthyMembers starts the members, and reports on them as the controller does for the default reset protection.
func runHealthyMembers(t *testing.T, virt kubevirtclient.Interface, admin harness.Client) {
	t.Helper()
	for _, name := range members {
		patch := func(format string, args ...any) types.UID {
			vm, err := virt.KubevirtV1().VirtualMachines("cp1").
				Patch(t.Context(), name, types.MergePatchType, fmt.Appendf(nil, format, args...), metav1.PatchOptions{})
			require.NoError(t, err)
			return vm.UID
		}
		labels := fmt.Sprintf(`{"labels": {%q: "prod"}}`, markers.Cluster)
		uid := patch(`{"metadata": %s, "spec": {"runStrategy": "Always", "template": {"metadata": %s}}}`, labels, labels)
		report := stored.MemberReport{
			VM: string(uid), ControlPlane: "prod", Members: members, Phase: stored.MemberHealthy,
			Established: true, Installed: true, DefaultProtection: true,
		}
		harness.Eventually(t, func() bool { // a VMI from before the patch lacks the label
			vmi, err := virt.KubevirtV1().VirtualMachineInstances("cp1").Patch(t.Context(), name, types.MergePatchType,
				[]byte(`{"metadata": `+labels+`}`), metav1.PatchOptions{})
			if err == nil {
				report.VMI = string(vmi.UID)
			}
			return err == nil
		})
		patch(`{"metadata": {"annotations": {%q: "Warn", %q: %q}}}`, markers.ResetProtection, stored.MemberAnnotation, report)
	}
	harness.Eventually(t, func() bool { return strings.Contains(admin.Get(t, stoppedSystem).Text, `"HealthyMembers":3`) })
}
