package e2e

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// Each request would be a no-op or a rejection for the VM that the cache has.
func TestSystemPatchIsDecidedOnTheLiveVM(t *testing.T) {
	t.Parallel()
	b := startHTTPBootVM(t, nil)
	const domain = "/spec/template/spec/domain"
	edit := func(ops string) {
		_, err := b.virt.KubevirtV1().VirtualMachines(b.namespace).Patch(t.Context(), b.name, types.JSONPatchType, []byte("["+ops+"]"), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	edit(`{"op":"add","path":"` + domain + `/devices/interfaces/0/bootOrder","value":2}`)
	order := func() []any { return b.system(t)["Boot"].(map[string]any)["BootOrder"].([]any) }
	harness.Eventually(t, func() bool { return len(order()) == 2 }, "the NIC is a boot option")
	disk, nic := order()[0], order()[1]
	b.cluster.Faults().Add(sim.Rule{Verb: "watch", WatchLag: time.Hour})

	edit(`{"op":"add","path":"/metadata/annotations","value":{"` + markers.Indicator + `":"Lit"}}`)
	b.patchSystem(t, map[string]any{"LocationIndicatorActive": false})
	require.NotContains(t, b.vm(t).Annotations, markers.Indicator)

	edit(`{"op":"add","path":"` + domain + `/chassis","value":{"asset":"theirs"}}`)
	b.patchSystem(t, map[string]any{"AssetTag": ""})
	require.Nil(t, b.vm(t).Spec.Template.Spec.Domain.Chassis)

	edit(`{"op":"add","path":"` + domain + `/devices/disks/0/bootOrder","value":3}`)
	b.setBoot(t, bootSettings{"BootOrder": []any{disk, nic}})
	require.Equal(t, "root:2 machine:3", b.bootOrders(t))

	edit(`{"op":"remove","path":"` + domain + `/devices/interfaces/0/bootOrder"}`)
	require.Equal(t, http.StatusBadRequest, b.tryBoot(t, bootSettings{"BootNext": nic}).Status)
	edit(`{"op":"add","path":"` + domain + `/devices/interfaces/0/bootOrder","value":3}`)
	b.setBoot(t, bootSettings{"BootNext": nic})
	require.Contains(t, b.vm(t).Annotations[markers.Boot], `"machine"`)
}
