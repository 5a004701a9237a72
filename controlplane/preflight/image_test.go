package preflight

import (
	"context"
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// imageResult checks the image for new members with a disk of 8 KiB.
func imageResult(t *testing.T, image cdiv1.DataVolumeSourceHTTP, source Source) Result {
	t.Helper()
	plane := fixture.ControlPlane("site").Plane
	plane.Spec.RootDisk = v1alpha1.Disk{Size: "8Ki", Source: &v1alpha1.DiskSource{HTTP: &image}}
	c := &checker{newFacts(&cluster{}, plane), source}
	results, err := c.checkImage(t.Context())
	require.NoError(t, err)
	require.Len(t, results, 1)
	return results[0]
}

func asUser(c client.Client) Source {
	return Source{Reader: c, Resolve: resolve, User: &User{Writer: c}}
}

func TestImageIsJudgedByItsServersAnswer(t *testing.T) {
	files := http.FileServerFS(fstest.MapFS{"fits": {Data: make([]byte, 8192)}, "large": {Data: make([]byte, 8193)}})
	plain, secure := httptest.NewServer(files), httptest.NewTLSServer(files)
	defer plain.Close()
	defer secure.Close()
	ca := &corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Namespace: "site", Name: "ca"},
		Data:       map[string]string{"ca.pem": string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: secure.Certificate().Raw}))},
	}
	user := asUser(fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(ca).Build())
	for name, c := range map[string]struct {
		source cdiv1.DataVolumeSourceHTTP
		want   Status
	}{
		"fits":                 {cdiv1.DataVolumeSourceHTTP{URL: plain.URL + "/fits"}, Passed},
		"too large":            {cdiv1.DataVolumeSourceHTTP{URL: plain.URL + "/large"}, Failed},
		"absent":               {cdiv1.DataVolumeSourceHTTP{URL: plain.URL + "/absent?key=hunter"}, Failed},
		"unreachable":          {cdiv1.DataVolumeSourceHTTP{URL: "http://127.0.0.1:1/os?key=hunter"}, NotChecked},
		"needs a header":       {cdiv1.DataVolumeSourceHTTP{URL: plain.URL + "/absent", ExtraHeaders: []string{"Key: hunter"}}, NotChecked},
		"untrusted":            {cdiv1.DataVolumeSourceHTTP{URL: secure.URL + "/fits?key=hunter"}, Warning},
		"untrusted and absent": {cdiv1.DataVolumeSourceHTTP{URL: secure.URL + "/absent"}, Failed},
		"with its CA":          {cdiv1.DataVolumeSourceHTTP{URL: secure.URL + "/fits", CertConfigMap: "ca"}, Passed},
		"not to be verified":   {cdiv1.DataVolumeSourceHTTP{URL: secure.URL + "/fits", InsecureSkipVerify: new(true)}, Passed},
	} {
		t.Run(name, func(t *testing.T) {
			result := imageResult(t, c.source, user)
			require.Equal(t, c.want, result.Status, result.Reason)
			require.NotContains(t, result.Reason, "hunter")
		})
	}
}

func TestControllerDoesNotConnectToATenantsAddress(t *testing.T) {
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	defer server.Close()
	result := imageResult(t, cdiv1.DataVolumeSourceHTTP{URL: server.URL}, Source{Reader: fake.NewFakeClient()})
	require.Equal(t, NotChecked, result.Status)
	require.Zero(t, requests.Load())
}

func TestDryRunCountsOnlyIfCDIFindsTheDiskInvalid(t *testing.T) {
	for want, refusal := range map[Status]error{
		Failed:     apierrors.NewInvalid(schema.GroupKind{}, "", nil),
		NotChecked: apierrors.NewForbidden(schema.GroupResource{}, "", nil),
	} {
		user := asUser(interceptor.NewClient(fake.NewFakeClient(), interceptor.Funcs{
			Create: func(_ context.Context, _ client.WithWatch, _ client.Object, options ...client.CreateOption) error {
				require.Contains(t, options, client.DryRunAll)
				return refusal
			},
		}))
		require.Equal(t, want, imageResult(t, cdiv1.DataVolumeSourceHTTP{URL: "http://127.0.0.1:1/os"}, user).Status)
	}
}
