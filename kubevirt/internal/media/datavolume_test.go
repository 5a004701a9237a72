package media

import (
	"net/http"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestDataVolumeFollowsTheOptions(t *testing.T) {
	s := Settings{Options: Options{StorageClass: "fast", AccessMode: "ReadWriteMany", VolumeMode: "Block", CertConfigMap: "ca", DefaultSize: 5}}
	m := modeltest.MediaMachine("off")
	secret, unverified := *modeltest.Medium("secret"), *modeltest.Medium("importing")
	unverified.Image, unverified.Unverified, unverified.Fingerprint = "HTTPS://img.example.test/a.iso", true, "f00"

	dv := s.dataVolume(m, redfish.MediaCd, &secret, 700<<20)
	name := model.VolumeName("vm-1", redfish.MediaCd, &secret)
	require.Equal(t, name, dv.Name)
	require.Equal(t, map[string]string{"app.kubernetes.io/managed-by": "kubevirt-redfish"}, dv.Labels)
	require.Equal(t, "Cd/5", dv.Annotations["kubevirt-redfish.io/medium"])
	require.Equal(t,
		[]metav1.OwnerReference{{APIVersion: "kubevirt.io/v1", Kind: "VirtualMachine", Name: "node-0", UID: "vm-1"}},
		dv.OwnerReferences, "the VM is an owner, not the controller")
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
	dv = capped.dataVolume(m, redfish.MediaCd, modeltest.Medium("unprobed"), 0)
	require.Equal(t, int64(1383<<20), dv.Spec.Storage.Resources.Requests.Storage().Value(), "an image of unknown size")

	plain := (&Settings{}).dataVolume(m, redfish.MediaCd, modeltest.Medium("importing"), 1)
	require.Nil(t, plain.Spec.Storage.StorageClassName)
	require.Empty(t, plain.Spec.Storage.AccessModes)
	require.Nil(t, plain.Spec.Storage.VolumeMode)
	require.Equal(t, int64(1<<30), plain.Spec.Storage.Resources.Requests.Storage().Value())
}

func TestVolumeSizeIncludesOverhead(t *testing.T) {
	const mib = 1 << 20
	for name, tc := range map[string]struct{ image, want int64 }{
		"small image":   {mib, 1024 * mib},
		"700 MiB":       {700 * mib, 1026 * mib},
		"one byte more": {700*mib + 1, 1027 * mib},
		"8000 MiB":      {8000 * mib, 9056 * mib},
		"unknown size":  {0, 3 << 30},
	} {
		t.Run(name, func(t *testing.T) {
			got := (&Settings{Options: Options{DefaultSize: 3 << 30}}).volumeSize(tc.image)
			require.Equal(t, tc.want, got)
			require.Zero(t, got%mib)
		})
	}
}

// The import limit counts creates in flight, and the size limit also applies to a size from an annotation.
func TestConcurrentImportsRespectTheLimits(t *testing.T) {
	m := modeltest.WithCD(modeltest.MediaMachine("off"), modeltest.Medium("importing"))
	received, respond := make(chan struct{}), make(chan struct{})
	url, patches := apitest.StartPatchRecorder(t, func() (int, any) {
		close(received)
		<-respond
		return http.StatusConflict, apitest.StatusJSON(409, metav1.StatusReasonAlreadyExists, "exists")
	})
	r := newTestReconciler(t, url, m)
	options := Options{Limit: 1, MaxSize: 1 << 30}
	r.SetOptions(options)
	var first sync.WaitGroup
	first.Go(func() { r.startImport(t.Context(), m, redfish.MediaCd, 1) }) //nolint:errcheck // only needs to be in flight
	<-received
	require.ErrorIs(t, r.startImport(t.Context(), m, redfish.MediaUSB, 1), errImportLimit)
	close(respond)
	first.Wait()
	require.Zero(t, r.Store.RunningImports("cp1"))
	require.NoError(t, r.startImport(t.Context(), m, redfish.MediaCd, 1<<50))
	require.Len(t, *patches, 1)
	require.Contains(t, (*patches)[0], tooLargeReason)
}

func TestChassisOverrideMediaOptions(t *testing.T) {
	m := modeltest.MediaMachine("off")
	r := newTestReconciler(t, "http://127.0.0.1:0", m)
	r.Store.Expose(auth.NewExposure([]auth.Chassis{{Name: "other", Namespace: "cp2"}, {Name: "first", Namespace: "cp1"}, {Name: "second", Namespace: "cp1"}}))
	r.SetOptions(Options{StorageClass: "global", CertConfigMap: "global", MinSize: 2 << 30, Chassis: map[auth.ChassisName]ChassisOptions{
		"other": {CertConfigMap: "other"}, "first": {StorageClass: "first"}, "second": {StorageClass: "second", Network: "provisioning"},
	}})
	dv := r.settingsFor(m).dataVolume(m, redfish.MediaCd, modeltest.Medium("importing"), 1)
	require.Equal(t, "first", *dv.Spec.Storage.StorageClassName)
	require.Equal(t, "global", dv.Spec.Source.HTTP.CertConfigMap)
	require.Equal(t, "2Gi", dv.Spec.Storage.Resources.Requests.Storage().String())
	pod, err := r.settingsFor(m).importerPod(modeltest.Volume("pvc-only"), modeltest.Medium("importing"), &placement{}, false)
	require.NoError(t, err)
	for _, annotations := range []map[string]string{dv.Annotations, pod.Annotations} {
		require.Equal(t, "provisioning", annotations["k8s.v1.cni.cncf.io/networks"])
	}
}
