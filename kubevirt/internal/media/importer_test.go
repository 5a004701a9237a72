package media

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/importer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// The pod shares nodes with other tenants, so it has access to nothing but its own volume.
func TestImporterPodIsRestricted(t *testing.T) {
	options := Options{Importer: ImporterOptions{Image: "kubevirt-redfish:v1"}}
	options.Importer.Proxy = map[string]string{"HTTPS_PROXY": "http://proxy.example.test"}
	r := newTestReconciler(t, "http://127.0.0.1:0", modeltest.MediaMachine("off"))
	r.SetOptions(options)
	v := &model.Volume{
		Meta: model.Meta{Key: model.Key{Namespace: "cp1", Name: "kubevirt-redfish-x"}}, Owner: model.Key{Namespace: "cp1", Name: "node-0"},
		OwnerUID: "vm-1", Bytes: 110 << 20,
	}
	vmPlacement := &placement{NodeSelector: map[string]string{"zone": "a"}, pvcs: []string{"root"}}
	pod, err := r.Settings().importerPod(v, &model.Medium{Image: "https://img.example.test/a.iso", UserName: "me"}, vmPlacement, false)
	require.NoError(t, err)
	spec, c := &pod.Spec, &pod.Spec.Containers[0]
	require.True(t, *spec.SecurityContext.RunAsNonRoot)
	require.Equal(t, corev1.SeccompProfileTypeRuntimeDefault, spec.SecurityContext.SeccompProfile.Type)
	require.NotNil(t, spec.SecurityContext.FSGroup)
	require.False(t, *spec.AutomountServiceAccountToken)
	require.False(t, *c.SecurityContext.AllowPrivilegeEscalation)
	require.True(t, *c.SecurityContext.ReadOnlyRootFilesystem)
	require.Equal(t, []corev1.Capability{"ALL"}, c.SecurityContext.Capabilities.Drop)
	require.NotEmpty(t, c.Resources.Requests)
	require.NotEmpty(t, c.Resources.Limits)
	require.Equal(t, options.Importer.Image, c.Image)
	require.Equal(t, []string{"import", "--to", "/disk/disk.img", "--message-to", "/dev/termination-log"}, c.Args)
	require.Equal(t, map[string]string{"zone": "a"}, spec.NodeSelector)
	require.Len(t, spec.Volumes, 2, "the VM's disk is listed for the scheduler")
	require.Equal(t, []corev1.VolumeMount{{Name: "image", MountPath: "/disk"}}, c.VolumeMounts, "the VM's disk is not mounted")
	require.Equal(t, "VirtualMachine", pod.OwnerReferences[0].Kind)
	values := map[string]string{}
	for _, e := range c.Env {
		if e.ValueFrom != nil {
			values[e.Name] = e.ValueFrom.SecretKeyRef.Name + "/" + e.ValueFrom.SecretKeyRef.Key
			continue
		}
		values[e.Name] = e.Value
	}
	require.Equal(t, "kubevirt-redfish-x/secretKey", values[importer.EnvPassword])
	require.Equal(t, "http://proxy.example.test", values["HTTPS_PROXY"])
	require.Equal(t, "104857600", values[importer.EnvLimit], "file system overhead is subtracted")
	v.Block = true
	pod, err = r.Settings().importerPod(v, &model.Medium{Image: "https://img.example.test/a.iso"}, vmPlacement, false)
	require.NoError(t, err)
	require.Equal(t, []corev1.VolumeDevice{{Name: "image", DevicePath: "/dev/import"}}, pod.Spec.Containers[0].VolumeDevices)
	require.Equal(t, "/dev/import", pod.Spec.Containers[0].Args[2])
	require.Empty(t, pod.Spec.Containers[0].VolumeMounts)
}

func TestImporterPodOptsOutOfSidecars(t *testing.T) {
	settings := Settings{Options: Options{Network: "images"}}
	pod, err := settings.importerPod(modeltest.Volume("pvc-only"), modeltest.Medium("importing"), &placement{}, false)
	require.NoError(t, err)
	require.Equal(t, "false", pod.Labels["sidecar.istio.io/inject"])
	require.Equal(t, map[string]string{
		"sidecar.istio.io/inject": "false", "linkerd.io/inject": "disabled", "k8s.v1.cni.cncf.io/networks": "images",
	}, pod.Annotations)
}

func TestImporterFallsBackToTheUserThatOpenShiftAssigns(t *testing.T) {
	server := apitest.NewServer(t, func(_ *http.Request, body string) (int, any) {
		if strings.Contains(body, ":107") {
			return http.StatusForbidden, apitest.StatusJSON(403, metav1.StatusReasonForbidden,
				`pods "x" is forbidden: unable to validate against any security context constraint`)
		}
		return http.StatusCreated, `{"metadata":{"name":"x","namespace":"cp1","resourceVersion":"1"}}`
	})
	r := newTestReconciler(t, server.URL, nil)
	pod, err := r.Settings().importerPod(modeltest.Volume("pvc-only"), modeltest.Medium("importing"), &placement{}, false)
	require.NoError(t, err)
	require.NoError(t, r.createImporter(t.Context(), pod))
	require.Len(t, r.Store.PodKeys("cp1"), 1)
}

func TestImageForTheBuiltInImporterIsMeasuredAgainWhenItIsReinserted(t *testing.T) {
	m := modeltest.MediaMachine("off").WithMedium(redfish.MediaCd, &model.Medium{Image: "https://img.example.test/a.iso", Unverified: true, Size: 4096})
	r := newTestReconciler(t, "http://127.0.0.1:0", m)
	r.NewID = func() string { return "next" }
	require.Zero(t, r.reinserted(m, redfish.MediaCd).Size)
}
