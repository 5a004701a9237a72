package vmpolicy_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func TestIdentityChangesListsWhatAnInstalledGuestDependsOn(t *testing.T) {
	const network, disk = "networks: [{name: a, networkAttachmentDefinition: one}]", "dataDisks: [{name: etcd}]"
	for _, c := range []struct{ from, to, want string }{
		{network, "networks: [{name: b, networkAttachmentDefinition: one}]", "network a is removed"},
		{network, "networks: [{name: a, networkAttachmentDefinition: two}]", `the attachment of network a changes from "one" to "two"`},
		{network, "networks: [{name: a, binding: bridge}]", `the attachment of network a changes from "one" to "pod network"`},
		{network, "networks: [{name: a, networkAttachmentDefinition: one, binding: sriov}]", `the binding of network a changes from "bridge" to "sriov"`},
		{"{}", "networks: [{name: default, binding: l2bridge}]", `the binding of network default changes from "masquerade" to "l2bridge"`},
		{"{}", "networks: [{name: default, macAddresses: ['02:00:5E:00:53:01']}]", `the MAC address of network default changes from "02:51:e3:41:ed:12" to "02:00:5e:00:53:01"`},
		{"{}", "firmware: BIOS", `the type of the firmware changes from "UEFI" to "BIOS"`},
		{"{}", "template: {spec: {domain: {firmware: {uuid: other}}}}", `the UUID of the firmware changes from "55698b72-c298-5dea-bb7e-b5009c171569" to "other"`},
		{disk, "{}", "disk etcd is removed"},
		{disk, "dataDisks: [{name: etcd-data}]", "disk etcd is removed"},
		{"{}", "template: {spec: {volumes: [{name: root, dataVolume: {name: other}}]}}", `the volume of disk root changes from "prod-0-root" to "other"`},
		{"{}", "template: {spec: {domain: {devices: {disks: [{name: root, serial: other}]}}}}", `the serial number of disk root changes from "root" to "other"`},
	} {
		require.Equal(t, []string{c.want}, vmpolicy.IdentityChanges(buildVM(t, c.to), buildVM(t, c.from)), c.to)
	}
	for _, to := range []string{
		network, "{cpu: 2, firmware: UEFISecureBoot, " + disk + ", " + network + "}", "networks: [{name: a, networkAttachmentDefinition: cp1/one}, {name: b}]",
	} {
		require.Empty(t, vmpolicy.IdentityChanges(buildVM(t, to), buildVM(t, network)), to)
	}
}

func TestIdentityChangesIgnoresWhatDriftPreserves(t *testing.T) {
	have := buildVM(t, "{}")
	spec := &have.Spec.Template.Spec
	spec.Domain.Firmware.Bootloader = &kubevirtv1.Bootloader{BIOS: &kubevirtv1.BIOS{}}
	spec.Volumes[0].DataVolume.Name = "restored"
	spec.Domain.Devices.Interfaces = append(spec.Domain.Devices.Interfaces, kubevirtv1.Interface{Name: "theirs"})
	spec.Domain.Devices.Disks = append([]kubevirtv1.Disk{{Name: "theirs"}}, spec.Domain.Devices.Disks...)
	spec.Volumes = append(spec.Volumes, kubevirtv1.Volume{Name: "theirs", VolumeSource: kubevirtv1.VolumeSource{DataVolume: &kubevirtv1.DataVolumeSource{Name: "theirs"}}})
	require.Empty(t, vmpolicy.IdentityChanges(buildVM(t, "cpu: 2"), have))
	require.Equal(t, "restored", vmpolicy.RootClaim(have))
}
