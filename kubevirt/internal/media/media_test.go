package media

import (
	"net/http"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestVolumesAreMadeAsConfigured(t *testing.T) {
	s := Settings{Options: Options{StorageClass: "fast", AccessMode: "ReadWriteMany", VolumeMode: "Block", CertConfigMap: "ca", DefaultSize: 5}}
	m := modeltest.MachineFor("off")
	secret, unverified := *modeltest.Medium("secret"), *modeltest.Medium("importing")
	unverified.Image, unverified.Unverified, unverified.Fingerprint = "HTTPS://img.example.test/a.iso", true, "f00"

	dv := s.dataVolume(m, redfish.MediaCd, &secret, 700<<20)
	name := model.VolumeName("vm-1", redfish.MediaCd, &secret)
	require.Equal(t, name, dv.Name)
	require.Equal(t, map[string]string{"app.kubernetes.io/managed-by": "kubevirt-redfish"}, dv.Labels)
	require.Equal(t, "Cd/5", dv.Annotations["kubevirt-redfish.io/medium"])
	require.Equal(t, []metav1.OwnerReference{{APIVersion: "kubevirt.io/v1", Kind: "VirtualMachine", Name: "node-0", UID: "vm-1"}}, dv.OwnerReferences, "not a controller: the VM has not made it")
	require.Equal(t, &cdiv1beta1.DataVolumeSourceHTTP{URL: modeltest.ImageURL, SecretRef: name, CertConfigMap: "ca"}, dv.Spec.Source.HTTP)
	require.Equal(t, "fast", *dv.Spec.Storage.StorageClassName)
	require.Equal(t, []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany}, dv.Spec.Storage.AccessModes)
	require.Equal(t, corev1.PersistentVolumeBlock, *dv.Spec.Storage.VolumeMode)
	require.Equal(t, int64(1026<<20), dv.Spec.Storage.Resources.Requests.Storage().Value())

	dv = s.dataVolume(m, redfish.MediaUSB, &unverified, 0)
	require.Equal(t, &cdiv1beta1.DataVolumeSourceHTTP{URL: unverified.Image, InsecureSkipVerify: new(true)}, dv.Spec.Source.HTTP)
	require.Equal(t, "f00", dv.Annotations["kubevirt-redfish.io/source"])
	require.Equal(t, int64(5), dv.Spec.Storage.Resources.Requests.Storage().Value())

	capped := Settings{Options: Options{DefaultSize: 10 << 30, MaxSize: 1 << 30}}
	dv = capped.dataVolume(m, redfish.MediaCd, modeltest.Medium("importing?"), 0)
	require.Equal(t, int64(1383<<20), dv.Spec.Storage.Resources.Requests.Storage().Value(), "an image of unknown size")

	plain := (&Settings{}).dataVolume(m, redfish.MediaCd, modeltest.Medium("importing"), 1)
	require.Nil(t, plain.Spec.Storage.StorageClassName)
	require.Empty(t, plain.Spec.Storage.AccessModes)
	require.Nil(t, plain.Spec.Storage.VolumeMode)
	require.Equal(t, int64(1<<30), plain.Spec.Storage.Resources.Requests.Storage().Value())
}

func TestSizesOfVolumes(t *testing.T) {
	const mib = 1 << 20
	for name, tc := range map[string]struct{ image, want int64 }{
		"a small one":    {mib, 1024 * mib},
		"700 MiB":        {700 * mib, 1026 * mib},
		"one byte more":  {700*mib + 1, 1027 * mib},
		"8000 MiB":       {8000 * mib, 9056 * mib},
		"an unknown one": {0, 3 << 30},
	} {
		t.Run(name, func(t *testing.T) {
			got := (&Settings{Options: Options{DefaultSize: 3 << 30}}).volumeSize(tc.image)
			require.Equal(t, tc.want, got)
			require.Zero(t, got%mib)
		})
	}
}

// The limit holds for machines that are worked on at the same time, and for what an annotation says.
func TestParallelImportsKeepTheLimits(t *testing.T) {
	m := modeltest.WithCD(modeltest.MachineFor("off"), modeltest.Medium("importing"))
	ask, answer := make(chan struct{}), make(chan struct{})
	url, patches := apitest.RecordPatches(t, func() (int, any) {
		close(ask)
		<-answer
		return http.StatusConflict, apitest.Status(409, metav1.StatusReasonAlreadyExists, "exists")
	})
	r := reconcilerOn(t, url, m)
	options := Options{Limit: 1, MaxSize: 1 << 30}
	r.SetOptions(options)
	var first sync.WaitGroup
	first.Go(func() { r.startImport(t.Context(), m, redfish.MediaCd, 1) }) //nolint:errcheck // it is on its way that counts
	<-ask
	require.ErrorIs(t, r.startImport(t.Context(), m, redfish.MediaUSB, 1), errImportLimit)
	close(answer)
	first.Wait()
	require.Zero(t, r.Store.RunningImports("cp1"))
	require.NoError(t, r.startImport(t.Context(), m, redfish.MediaCd, 1<<50))
	require.Len(t, *patches, 1)
	require.Contains(t, (*patches)[0], tooLargeReason)
}
