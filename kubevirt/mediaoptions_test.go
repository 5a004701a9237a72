package kubevirt

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestChassisOverrideMediaOptions(t *testing.T) {
	m := machineFor("off")
	b := backendOn(t, "http://127.0.0.1:0", m)
	b.Expose(auth.NewExposure([]auth.Chassis{{Name: "other", Namespace: "cp2"}, {Name: "first", Namespace: "cp1"}, {Name: "second", Namespace: "cp1"}}))
	b.SetMedia(MediaOptions{StorageClass: "global", CertConfigMap: "global", MinSize: 2 << 30, Chassis: map[auth.ChassisName]ChassisMediaOptions{
		"other": {CertConfigMap: "other"}, "first": {StorageClass: "first"}, "second": {StorageClass: "second", Network: "provisioning"},
	}})
	dv := b.mediaFor(m).dataVolume(m, redfish.MediaCd, mediumIn("importing"), 1)
	require.Equal(t, "first", *dv.Spec.Storage.StorageClassName)
	require.Equal(t, "global", dv.Spec.Source.HTTP.CertConfigMap)
	require.Equal(t, "2Gi", dv.Spec.Storage.Resources.Requests.Storage().String())
	pod, err := b.mediaFor(m).importerPod(volumeIn("claim"), mediumIn("importing"), &placement{})
	require.NoError(t, err)
	for _, annotations := range []map[string]string{dv.Annotations, pod.Annotations} {
		require.Equal(t, "provisioning", annotations["k8s.v1.cni.cncf.io/networks"])
	}
}

func TestImporterRunsTheImageOfTheServerPod(t *testing.T) {
	t.Parallel()
	images, media := servesSecurely(t), fromHere
	images.holds("/held.iso")
	media.Unverified, media.Importer.ServerPod = true, types.NamespacedName{Namespace: "default", Name: "server"}
	b, _ := simulatedWith(t, needsImporter()).runWith(t, media)
	b.insert(t, "node-1", images.URL+"/held.iso")
	require.Contains(t, b.reaches(t, "node-1", holds(mediaFailed)).medium(redfish.MediaCd).Message, "datavolume.importer_image")

	b.create(t, podPath("default"), `{"apiVersion":"v1","kind":"Pod","metadata":{"name":"server"},"spec":{"restartPolicy":"Never",
"containers":[{"name":"proxy","image":"proxy:v1"},{"name":"kubevirt-redfish","image":"server:v7"}]}}`)
	b.insert(t, "node-1", images.URL+"/held.iso")
	pod, err := b.core(t).CoreV1().Pods("cp1").Get(t.Context(), b.reaches(t, "node-1", hasPod).volume(redfish.MediaCd).name, metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, "server:v7", pod.Spec.Containers[0].Image)
}

func TestImporterFallsBackToTheUserThatOpenShiftAssigns(t *testing.T) {
	server := newAPI(t, func(_ *http.Request, body string) (int, any) {
		if strings.Contains(body, ":107") {
			return http.StatusForbidden, statusText(403, metav1.StatusReasonForbidden, `pods "x" is forbidden: unable to validate against any security context constraint`)
		}
		return http.StatusCreated, `{"metadata":{"name":"x","namespace":"cp1","resourceVersion":"1"}}`
	})
	b := backendOn(t, server.URL, nil)
	pod, err := b.media.Load().importerPod(volumeIn("claim"), mediumIn("importing"), &placement{})
	require.NoError(t, err)
	require.NoError(t, b.createImporter(t.Context(), pod))
	require.Len(t, b.store.podsOf("cp1"), 1)
}
