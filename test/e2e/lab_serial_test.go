package e2e

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// Before KubeVirt 1.6.1, a VM got no serial number. Since 1.10, it gets one during anybody's next update.
func TestLabVMWithoutASerialNumberIsInstalled(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	b := s.serveTestVM(t, "node", uefiVM().withMACAddress())
	c := newFlowClient(t, b, s.hasRebootPolicy(t, "node"))
	s.removeSerialNumber(t, "node")

	c.publish(waitingInstaller)
	c.setOverride(t, "Once", "Hdd")
	require.Equal(t, harness.KubeVirtRelease() == "1.10", b.vm(t).Spec.Template.Spec.Domain.Firmware.Serial != "")
	c.setOverride(t, "Disabled", "None")

	s.removeSerialNumber(t, "node")
	require.Less(t, c.insert(t, c.id(), c.image()).Status, 300)
	c.setOverride(t, "Once", "Cd")
	c.reset(t, "On")
	c.finishInstall(t, "reboot")
	c.waitBoots(t, "on:cd", "reboot:root")
}

// removeSerialNumber lets KubeVirt's webhook see only the server's requests in the namespace, so that the server's is the next update.
func (s *Space) removeSerialNumber(t *testing.T, name string) {
	t.Helper()
	setConditions := func(conditions string) {
		patch := `{"webhooks": [{"name": "virtualmachines-mutator.kubevirt.io", "matchConditions": ` + conditions + `}]}`
		_, err := lab.kube.AdmissionregistrationV1().MutatingWebhookConfigurations().
			Patch(context.WithoutCancel(t.Context()), "virt-api-mutator", types.StrategicMergePatchType, []byte(patch), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	isServer := "request.userInfo.username.startsWith('system:serviceaccount:" + s.Name + "')"
	setConditions(`[{"name": "serial", "expression": "request.namespace != '` + s.Name + `' || ` + isServer + `"}]`)
	t.Cleanup(func() { setConditions("null") })
	harness.Eventually(t, func() bool {
		const patch = `{"spec": {"template": {"spec": {"domain": {"firmware": {"serial": null}}}}}}`
		vm, err := s.virt.KubevirtV1().VirtualMachines(s.Name).Patch(t.Context(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{})
		return err == nil && vm.Spec.Template.Spec.Domain.Firmware.Serial == ""
	}, "the VM has no serial number")
}
