package vmpolicy_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func TestNamespaceOfANetworkIsAddedWithoutRestartOrDrift(t *testing.T) {
	plane := newPlane(t, "{networks: [{name: machines, networkAttachmentDefinition: machines}]}")
	harvester := vmpolicy.Capabilities{Harvester: true}
	short, err := vmpolicy.Machine(plane, 0, vmpolicy.Capabilities{})
	require.NoError(t, err)
	qualified, err := vmpolicy.Machine(plane, 0, harvester)
	require.NoError(t, err)
	require.Equal(t, "cp1/machines", qualified.Spec.Template.Spec.Networks[0].Multus.NetworkName)
	require.Equal(t, vmpolicy.Revision(short), vmpolicy.Revision(qualified))
	require.Empty(t, vmpolicy.Drift(short, qualified))
	require.Empty(t, vmpolicy.Drift(qualified, short))

	plane.Spec.Networks[0].NetworkAttachmentDefinition = "vlan"
	changed, err := vmpolicy.Machine(plane, 0, harvester)
	require.NoError(t, err)
	require.Contains(t, vmpolicy.Drift(changed, qualified), vmpolicy.Operation{Op: "add", Path: "/spec/template/spec/networks/0/multus/networkName", Value: "cp1/vlan"})
}

func TestEachMemberRefersToItsUserData(t *testing.T) {
	plane := newPlane(t, "{}")
	plane.Spec.UserData = &v1alpha1.UserData{SecretNames: []string{"a", "b", "c"}, DataSource: v1alpha1.UserDataNoCloud}
	noCloud, err := vmpolicy.Machine(plane, 1, vmpolicy.Capabilities{})
	require.NoError(t, err)
	volume := noCloud.Spec.Template.Spec.Volumes[1].CloudInitNoCloud
	require.Equal(t, []string{"b", "b"}, []string{volume.UserDataSecretRef.Name, volume.NetworkDataSecretRef.Name})

	plane.Spec.UserData = &v1alpha1.UserData{SecretNames: []string{"all"}, DataSource: v1alpha1.UserDataConfigDrive}
	configDrive, err := vmpolicy.Machine(plane, 1, vmpolicy.Capabilities{})
	require.NoError(t, err)
	require.Equal(t, "all", configDrive.Spec.Template.Spec.Volumes[1].CloudInitConfigDrive.UserDataSecretRef.Name)
	require.Contains(t, vmpolicy.Drift(configDrive, noCloud), vmpolicy.Operation{Op: "remove", Path: "/spec/template/spec/volumes/1/cloudInitNoCloud"})
}
