package e2e

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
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
	first := simcluster.VMIUID(t, b.virt, b.namespace, b.name)
	for _, tag := range []string{"Rack 7, Süd", "007"} {
		require.Equal(t, tag, b.patchSystem(t, map[string]any{"AssetTag": tag})["AssetTag"])
		require.Equal(t, tag, b.Get(t, Admin, "/redfish/v1/Chassis/"+b.id())["AssetTag"])
	}
	require.Equal(t, first, simcluster.VMIUID(t, b.virt, b.namespace, b.name), "the guest keeps running")
	b.reset(t, "ForceRestart")
	harness.Eventually(t, func() bool {
		vmi, err := b.virt.KubevirtV1().VirtualMachineInstances(b.namespace).Get(t.Context(), b.name, metav1.GetOptions{})
		return err == nil && vmi.Spec.Domain.Chassis != nil && vmi.Spec.Domain.Chassis.Asset == "007"
	}, "the next guest has the tag")
	for range 2 {
		require.Nil(t, b.patchSystem(t, map[string]any{"AssetTag": ""})["AssetTag"])
	}
	require.Equal(t, "again", b.patchSystem(t, map[string]any{"AssetTag": "again"})["AssetTag"])
}

func TestVMReportsItsOwnManufacturerAndModel(t *testing.T) {
	t.Parallel()
	b, _ := serveTestVM(t, sim.Options{}, vmSpec{})
	const markup = `<b>"Müller" & 株式会社</b> %s \n`
	longest := strings.Repeat("é", 64)
	for _, tc := range []struct {
		manufacturer, model         any
		wantManufacturer, wantModel string
		ignored                     string
	}{
		{markup, "007", markup, "007", ""},
		{" ", "null\n", "KubeVirt", "null", ""},
		{longest, longest + "é", longest, "None", "model"},
		{"a\x1b[2J\nb", "1e3", "KubeVirt", "1e3", "manufacturer"},
		{nil, nil, "KubeVirt", "None", ""},
	} {
		annotations, err := json.Marshal(map[string]any{markers.Prefix + "manufacturer": tc.manufacturer, markers.Prefix + "model": tc.model})
		require.NoError(t, err)
		patch := fmt.Appendf(nil, `{"metadata":{"annotations":%s}}`, annotations)
		_, err = b.virt.KubevirtV1().VirtualMachines(b.namespace).Patch(t.Context(), b.name, types.MergePatchType, patch, metav1.PatchOptions{})
		require.NoError(t, err)
		for _, collection := range []string{"Systems", "Chassis"} {
			harness.Eventually(t, func() bool {
				body := b.Get(t, Admin, "/redfish/v1/"+collection+"/"+b.id())
				return body["Manufacturer"] == tc.wantManufacturer && body["Model"] == tc.wantModel
			}, collection+" follow "+string(annotations))
		}
		status := fmt.Sprint(b.system(t)["Status"])
		require.Contains(t, status, "Health:OK")
		require.Equal(t, tc.ignored != "", strings.Contains(status, tc.ignored+" is ignored. Use at most 64"), status)
		require.Equal(t, "KubeVirt", b.Get(t, Admin, "/redfish/v1/Managers/"+b.id())["Manufacturer"])
	}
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
