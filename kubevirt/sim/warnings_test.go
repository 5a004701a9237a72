package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	kubevirt "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

type warningRecorder []string

func (w *warningRecorder) HandleWarningHeader(_ int, _, text string) { *w = append(*w, text) }

// Without a warning, a misspelled annotation on a running VM would go unnoticed.
func TestInvalidGuestAnnotationsCauseWarnings(t *testing.T) {
	c := startCluster(t, sim.Options{Fleet: sim.DefaultFleet()})
	var got warningRecorder
	config := rest.CopyConfig(c.RESTConfig())
	config.WarningHandler = &got
	client, err := kubevirt.NewForConfig(config)
	require.NoError(t, err)
	for name, tc := range map[string]struct{ patch, want string }{
		"on the VM":       {`{"metadata":{"annotations":{"guest.kubevirt-redfish.io/dance":"now"}}}`, "unknown annotation guest.kubevirt-redfish.io/dance"},
		"on the template": {`{"spec":{"template":{"metadata":{"annotations":{"guest.kubevirt-redfish.io/boot-delay":"x"}}}}}`, `guest.kubevirt-redfish.io/boot-delay: invalid value "x"`},
		"other prefix":    {`{"metadata":{"annotations":{"example.com/dance":"now"}}}`, ""},
	} {
		t.Run(name, func(t *testing.T) {
			got = nil
			_, err := client.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-1", types.MergePatchType, []byte(tc.patch),
				metav1.PatchOptions{DryRun: []string{metav1.DryRunAll}})
			require.NoError(t, err)
			if tc.want == "" {
				require.Empty(t, got)
				return
			}
			require.Len(t, got, 1)
			require.Contains(t, got[0], tc.want)
		})
	}
}
