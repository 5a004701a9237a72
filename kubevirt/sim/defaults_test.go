package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

func startFleet(t *testing.T, manifests string) cluster {
	t.Helper()
	fleet, err := sim.ParseFleet(strings.NewReader(manifests))
	require.NoError(t, err)
	return startCluster(t, sim.Options{Fleet: fleet, Delays: noDelays()})
}

// sparseVM takes a preference's spec, an architecture and the VM's devices.
const sparseVM = `
apiVersion: instancetype.kubevirt.io/v1beta1
kind: VirtualMachineClusterPreference
metadata: {name: sparse}
spec: %s
---
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: sparse, namespace: cp1}
spec:
  runStrategy: Manual
  preference: {name: sparse}
  template:
    spec:
      architecture: %s
      domain: {devices: %s}
      volumes:
        - {name: root, containerDisk: {image: "images.example.com/os:1"}}
        - {name: init, cloudInitNoCloud: {userData: "#cloud-config"}}
`

func TestVMIGetsTheDevicesAndFirmwareThatKubeVirtAdds(t *testing.T) {
	for name, c := range map[string]struct{ preference, architecture, devices, want string }{
		"volumes without disks":   {"{}", "amd64", "{}", "root:sata init:sata BIOS"},
		"preferred bus":           {"{devices: {preferredDiskBus: virtio}}", "amd64", "{}", "root:virtio init:virtio BIOS"},
		"disk with only a name":   {"{devices: {preferredDiskBus: scsi}}", "amd64", "{disks: [{name: root}, {name: init, disk: {bus: virtio}}]}", "root:scsi init:virtio BIOS"},
		"volume of a file system": {"{}", "amd64", "{filesystems: [{name: init, virtiofs: {}}]}", "root:sata BIOS"},
		"arm64":                   {"{}", "arm64", "{}", "root:virtio init:virtio UEFI secure=false"},
		"older preference of EFI": {"{firmware: {preferredUseEfi: true, preferredUseSecureBoot: false}}", "amd64", "{}", "root:sata init:sata UEFI secure=false"},
	} {
		t.Run(name, func(t *testing.T) {
			p := &vmFixture{cluster: startFleet(t, fmt.Sprintf(sparseVM, c.preference, c.architecture, c.devices)), name: "sparse"}
			require.NoError(t, p.virt.KubevirtV1().VirtualMachines("cp1").Start(t.Context(), p.name, &kubevirtv1.StartOptions{}))
			waitFor(t, func() bool { return strings.Contains(p.guestLog(t), "boot=1") })
			require.Contains(t, p.guestLog(t), "boot=1 from=root")
			vmi, err := p.virt.KubevirtV1().VirtualMachineInstances("cp1").Get(t.Context(), p.name, metav1.GetOptions{})
			require.NoError(t, err)
			var got []string
			for _, disk := range vmi.Spec.Domain.Devices.Disks {
				got = append(got, fmt.Sprint(disk.Name, ":", disk.Disk.Bus))
			}
			firmware := "BIOS"
			if vmi.IsBootloaderEFI() {
				firmware = fmt.Sprint("UEFI secure=", *vmi.Spec.Domain.Firmware.Bootloader.EFI.SecureBoot)
			}
			require.Equal(t, c.want, strings.Join(append(got, firmware), " "))
		})
	}
}

func TestFleetsSecretIsStoredAsIfItWereApplied(t *testing.T) {
	c := startFleet(t, `
apiVersion: v1
kind: Secret
metadata: {name: login, namespace: lab}
data: {username: YWRtaW4=, password: b2xk}
stringData: {password: new}
`)
	secret, err := c.kube.CoreV1().Secrets("lab").Get(t.Context(), "login", metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, map[string][]byte{"username": []byte("admin"), "password": []byte("new")}, secret.Data)
	require.Empty(t, secret.StringData)
	require.Equal(t, corev1.SecretTypeOpaque, secret.Type)
}

func TestFleetsNamespaceKeepsItsMetadataAfterItsObjects(t *testing.T) {
	c := startFleet(t, `
{apiVersion: v1, kind: ConfigMap, metadata: {name: early, namespace: lab}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: lab, labels: {team: a}, annotations: {owner: b}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: lab}}
`)
	namespace, err := c.kube.CoreV1().Namespaces().Get(t.Context(), "lab", metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, "a", namespace.Labels["team"])
	require.Equal(t, "b", namespace.Annotations["owner"])
	require.Equal(t, corev1.NamespaceActive, namespace.Status.Phase)
}

func TestFleetsPVCIsBoundUnlessItHasAStatus(t *testing.T) {
	const claim = `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: %s, namespace: lab}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
status: %s
`
	c := startFleet(t, fmt.Sprintf(claim+"---"+claim, "lost", "{phase: Lost}", "new", "{}"))
	phase := func(name string) corev1.PersistentVolumeClaimPhase {
		pvc, err := c.kube.CoreV1().PersistentVolumeClaims("lab").Get(t.Context(), name, metav1.GetOptions{})
		require.NoError(t, err)
		return pvc.Status.Phase
	}
	require.Equal(t, corev1.ClaimBound, phase("new"))
	require.Equal(t, corev1.ClaimLost, phase("lost"))
}
