package e2e

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// patchSystem requires that the PATCH is accepted, and returns the updated system.
func (b *testVM) patchSystem(t testing.TB, body map[string]any) map[string]any {
	t.Helper()
	a := b.Do(t, Admin, http.MethodPatch, "/redfish/v1/Systems/"+b.id(), body)
	require.Equal(t, http.StatusOK, a.Status, a.Text)
	return a.Body
}

func TestIndicatorIsStoredOnTheVM(t *testing.T) {
	t.Parallel()
	b, restart := serveTestVM(t, sim.Options{}, vmSpec{})
	views := func(system map[string]any) []any {
		return []any{system["IndicatorLED"], system["LocationIndicatorActive"]}
	}
	require.Equal(t, []any{"Off", false}, views(b.system(t)))
	require.Equal(t, []any{"Lit", true}, views(b.patchSystem(t, map[string]any{"LocationIndicatorActive": true})))
	require.Equal(t, []any{"Blinking", true}, views(b.patchSystem(t, map[string]any{"IndicatorLED": "Blinking"})))
	restart()
	require.Equal(t, []any{"Blinking", true}, views(b.Get(t, Admin, "/redfish/v1/Chassis/"+b.id())))
	require.Equal(t, []any{"Blinking", true}, views(b.system(t)))
	require.Equal(t, []any{"Off", false}, views(b.patchSystem(t, map[string]any{"LocationIndicatorActive": false})))
	require.NotContains(t, b.vm(t).Annotations, markers.Indicator)
	require.Equal(t, b.original, *b.vm(t).Spec.Template)
}

func TestAssetTagReadsBackAtOnceAndReachesTheNextGuest(t *testing.T) {
	t.Parallel()
	b, _ := serveTestVM(t, sim.Options{}, vmSpec{})
	b.reset(t, "On")
	b.WaitPower(t, Admin, b.id(), "On")
	first := vmiUID(t, b.virt, b.namespace, b.name)
	for _, tag := range []string{"Rack 7, Süd", "007"} {
		require.Equal(t, tag, b.patchSystem(t, map[string]any{"AssetTag": tag})["AssetTag"])
		require.Equal(t, tag, b.Get(t, Admin, "/redfish/v1/Chassis/"+b.id())["AssetTag"])
	}
	require.Equal(t, first, vmiUID(t, b.virt, b.namespace, b.name), "the guest keeps running")
	b.reset(t, "ForceRestart")
	eventually(t, "the next guest has the tag", func() bool {
		vmi, err := b.virt.KubevirtV1().VirtualMachineInstances(b.namespace).Get(t.Context(), b.name, metav1.GetOptions{})
		return err == nil && vmi.Spec.Domain.Chassis != nil && vmi.Spec.Domain.Chassis.Asset == "007"
	})
	for range 2 {
		require.Nil(t, b.patchSystem(t, map[string]any{"AssetTag": ""})["AssetTag"])
	}
	require.Equal(t, "again", b.patchSystem(t, map[string]any{"AssetTag": "again"})["AssetTag"])
}

func TestRejectedPatchChangesNothing(t *testing.T) {
	t.Parallel()
	b, _ := serveTestVM(t, sim.Options{}, vmSpec{})
	before := b.vm(t)
	a := b.Do(t, Admin, http.MethodPatch, "/redfish/v1/Systems/"+b.id(), map[string]any{
		"AssetTag": "new", "IndicatorLED": "Lit", "Boot": map[string]any{"BootSourceOverrideTarget": "UefiBootNext", "BootSourceOverrideEnabled": "Continuous"},
	})
	require.Equal(t, http.StatusBadRequest, a.Status, a.Text)
	require.Equal(t, before.Spec, b.vm(t).Spec)
	require.Equal(t, before.Annotations, b.vm(t).Annotations)
}
