package media

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestChassisOverrideMediaOptions(t *testing.T) {
	m := modeltest.MachineFor("off")
	r := reconcilerOn(t, "http://127.0.0.1:0", m)
	r.Store.Expose(auth.NewExposure([]auth.Chassis{{Name: "other", Namespace: "cp2"}, {Name: "first", Namespace: "cp1"}, {Name: "second", Namespace: "cp1"}}))
	r.SetOptions(Options{StorageClass: "global", CertConfigMap: "global", MinSize: 2 << 30, Chassis: map[auth.ChassisName]ChassisOptions{
		"other": {CertConfigMap: "other"}, "first": {StorageClass: "first"}, "second": {StorageClass: "second", Network: "provisioning"},
	}})
	dv := r.settingsFor(m).dataVolume(m, redfish.MediaCd, modeltest.Medium("importing"), 1)
	require.Equal(t, "first", *dv.Spec.Storage.StorageClassName)
	require.Equal(t, "global", dv.Spec.Source.HTTP.CertConfigMap)
	require.Equal(t, "2Gi", dv.Spec.Storage.Resources.Requests.Storage().String())
	pod, err := r.settingsFor(m).importerPod(modeltest.Volume("claim"), modeltest.Medium("importing"), &placement{})
	require.NoError(t, err)
	for _, annotations := range []map[string]string{dv.Annotations, pod.Annotations} {
		require.Equal(t, "provisioning", annotations["k8s.v1.cni.cncf.io/networks"])
	}
}

func TestImporterFallsBackToTheUserThatOpenShiftAssigns(t *testing.T) {
	server := apitest.NewServer(t, func(_ *http.Request, body string) (int, any) {
		if strings.Contains(body, ":107") {
			return http.StatusForbidden, apitest.Status(403, metav1.StatusReasonForbidden, `pods "x" is forbidden: unable to validate against any security context constraint`)
		}
		return http.StatusCreated, `{"metadata":{"name":"x","namespace":"cp1","resourceVersion":"1"}}`
	})
	r := reconcilerOn(t, server.URL, nil)
	pod, err := r.Settings().importerPod(modeltest.Volume("claim"), modeltest.Medium("importing"), &placement{})
	require.NoError(t, err)
	require.NoError(t, r.createImporter(t.Context(), pod))
	require.Len(t, r.Store.PodKeys("cp1"), 1)
}
