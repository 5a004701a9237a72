package preflight

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// neighbourOf returns a control plane like plane, in the namespace foreign and with other addresses.
func neighbourOf(plane *v1alpha1.VirtualizedControlPlane, memory v1alpha1.Size) *v1alpha1.VirtualizedControlPlane {
	other := plane.DeepCopy()
	other.Namespace, other.Name, other.ResourceVersion = "foreign", "foreign", ""
	other.Spec.Memory, other.Spec.Cluster, other.Spec.Networks[0].MACAddresses, other.Spec.Template = memory, v1alpha1.Cluster{}, nil, nil
	return other
}

func checkTogether(t *testing.T, c client.Reader, planes ...*v1alpha1.VirtualizedControlPlane) Report {
	t.Helper()
	facts, err := Read(t.Context(), Source{Reader: c, Resolve: resolve}, planes...)
	require.NoError(t, err)
	report := facts[0].Check()
	require.NotContains(t, report.condition(1).Message, "foreign")
	return report
}

func worstOf(report Report, check Check) string {
	worst := resultsOf(report, check).With(Failed, Warning, NotChecked, Passed)[0]
	return fmt.Sprint(worst.Status, " ", worst.Reason, " ", worst.Detail)
}

func TestControlPlanesAreCheckedTogether(t *testing.T) {
	large := "status: {allocatable: {memory: 64Gi}}"
	for name, c := range map[string]struct {
		nodes  objects
		memory v1alpha1.Size
		want   string
	}{
		"they share nodes":            {nil, "8Gi", "^Passed"},
		"six members for four nodes":  {nil, "16Gi", "^Failed .*not together.*16.35Gi.*foreign/foreign"},
		"the other fits nowhere":      {nil, "200Gi", "^Passed"},
		"each needs both large nodes": {objects{"Node /a": large, "Node /b": large}, "16Gi", "^Warning .*only in some orders.*memory"},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := clusterWith(t, c.nodes)
			plane := planeOf(t, cluster)
			require.Regexp(t, c.want, worstOf(checkTogether(t, cluster, plane, neighbourOf(plane, c.memory)), CheckHosts))
		})
	}
}

func TestMembersOfOtherControlPlanesThatAreOffCountForAWarning(t *testing.T) {
	for name, hasVMs := range map[string]bool{"with VMs": true, "before their VMs exist": false} {
		t.Run(name, func(t *testing.T) {
			c := clusterWith(t, nil)
			plane := planeOf(t, c)
			other := neighbourOf(plane, "16Gi")
			require.NoError(t, c.Create(t.Context(), other))
			for i := 0; i < 3 && hasVMs; i++ {
				vm, err := vmpolicy.Machine(other, i, vmpolicy.Capabilities{})
				require.NoError(t, err)
				require.NoError(t, c.Create(t.Context(), vm))
			}
			require.Regexp(t, "^Warning .*stay off.*memory.*foreign/foreign", worstOf(checkTogether(t, c, plane), CheckHosts))

			t.Log("a spec that is checked takes the place of the stored one")
			require.Regexp(t, "^Passed", worstOf(checkTogether(t, c, plane, neighbourOf(plane, "8Gi")), CheckHosts))
		})
	}
}

func TestMemberDoesNotFitWhereItsLocalDiskIs(t *testing.T) {
	const onA = `{status: {phase: Bound}, spec: {claimRef: {namespace: site, name: prod-0-root},
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: host, operator: In, values: [a]}]}]}}}}`
	report := reportOf(t, clusterWith(t, objects{"PersistentVolume /local": onA, "Pod foreign/foreign": pod("", "Running")}))
	require.Regexp(t, "^Failed .*their disks", worstOf(report, CheckHosts))
}

func TestControlPlanesThatAreCheckedTogetherShareAQuotaAndAddresses(t *testing.T) {
	for _, hard := range []string{"requests.memory: 60Gi", "requests.storage: 600Gi"} {
		c := clusterWith(t, objects{quotaKey: "spec: {hard: {" + hard + "}}"})
		plane := planeOf(t, c)
		twin := plane.DeepCopy()
		twin.Name = "twin"
		require.Regexp(t, "^Passed", worstOf(checkTogether(t, c, plane), "quota"))
		for _, check := range []Check{"quota", "vip", "mac-address"} {
			require.Regexp(t, "^Failed", worstOf(checkTogether(t, c, plane, twin), check), check)
		}
	}
}
