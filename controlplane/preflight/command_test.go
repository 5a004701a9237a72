package preflight

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCommandsChangeTheHyperConvergedResourceWhereItOwnsKubeVirt(t *testing.T) {
	report := resultsOf(reportOf(t, clusterWith(t, objects{kubeVirtKey: `{metadata: {labels: {app.kubernetes.io/managed-by: hco-operator}},
  spec: {configuration: {virtualMachineOptions: {disableSerialConsoleLog: {}}}}, status: {observedKubeVirtVersion: v1.8.0}}`})), "kubevirt")
	const patch = "kubectl patch hyperconvergeds.v1beta1.hco.kubevirt.io kubevirt-hyperconverged -n foreign --type merge -p "
	require.Len(t, report, 2)
	require.Contains(t, report[0].Fix, patch+`'{"spec":{"virtualMachineOptions":{"disableSerialConsoleLog":false}}}'`)
	require.Contains(t, report[1].Fix, patch+`'{"spec":{"featureGates":{"declarativeHotplugVolumes":true}}}'`)
}

func TestTextInAPatchCannotEndItsQuotes(t *testing.T) {
	require.Equal(t, 2, strings.Count(patchCommand("vcp", prod, object{"label": "it's"}), "'"))
}

func TestFixForAMissingNetworkNamesTheObjectToCreate(t *testing.T) {
	cluster := clusterWith(t, objects{planeKey: "spec: {networks: [{name: machines, networkAttachmentDefinition: shared/vlan-10}]}"})
	failed := resultsOf(reportOf(t, cluster), "network").With(Failed)
	require.Len(t, failed, 1)
	require.Contains(t, failed[0].Fix, "create shared/vlan-10 ")
}
