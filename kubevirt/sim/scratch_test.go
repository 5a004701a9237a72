package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

func TestSuccessfulImportAsksForScratchSpace(t *testing.T) {
	dv := httpDataVolume(serveImage(t, newImage("live")))
	dv.Annotations = map[string]string{guest.KeyImportHold: "true"}
	p := startImport(t, noDelays(), dv)
	w, err := p.cdi.CdiV1beta1().DataVolumes("cp1").Watch(t.Context(), metav1.ListOptions{ResourceVersion: p.dataVolume(t).ResourceVersion})
	require.NoError(t, err)
	defer w.Stop()
	p.annotate(t, "null")
	var reasons []string
	for dv.Status.Phase != cdiv1beta1.Succeeded {
		dv = (<-w.ResultChan()).Object.(*cdiv1beta1.DataVolume)
		require.Zero(t, dv.Status.RestartCount)
		reasons = append(reasons, volumeCondition(dv, cdiv1beta1.DataVolumeRunning).Reason)
	}
	require.Contains(t, reasons, "Scratch space required")
}
