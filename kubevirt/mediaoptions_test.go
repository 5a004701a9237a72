package kubevirt

import (
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestImporterRunsTheImageOfTheServerPod(t *testing.T) {
	t.Parallel()
	images, options := servesSecurely(t), fromHere
	images.holds("/held.iso")
	options.Unverified, options.Importer.ServerPod = true, types.NamespacedName{Namespace: "default", Name: "server"}
	b, _ := simulatedWith(t, needsImporter()).runWith(t, options)
	b.insert(t, "node-1", images.URL+"/held.iso")
	require.Contains(t, b.reaches(t, "node-1", holds(model.MediaFailed)).Medium(redfish.MediaCd).Message, "datavolume.importer_image")

	b.create(t, kubeapi.PodPath("default"), `{"apiVersion":"v1","kind":"Pod","metadata":{"name":"server"},"spec":{"restartPolicy":"Never",
"containers":[{"name":"proxy","image":"proxy:v1"},{"name":"kubevirt-redfish","image":"server:v7"}]}}`)
	b.insert(t, "node-1", images.URL+"/held.iso")
	pod, err := b.core(t).CoreV1().Pods("cp1").Get(t.Context(), b.reaches(t, "node-1", hasPod).Volume(redfish.MediaCd).Name, metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, "server:v7", pod.Spec.Containers[0].Image)
}
