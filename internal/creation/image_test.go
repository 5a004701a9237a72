package creation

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
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// requestFor describes one new member with a disk of 8 KiB.
func requestFor(t *testing.T, source cdiv1.DataVolumeSourceHTTP) *Request {
	t.Helper()
	plane := fixture.ControlPlane("site").Plane
	plane.Spec.RootDisk = v1alpha1.Disk{Size: "8Ki", Source: &v1alpha1.DiskSource{HTTP: &source}}
	vm, err := vmpolicy.Machine(plane, 0, vmpolicy.Capabilities{})
	require.NoError(t, err)
	return &Request{Plane: plane, Desired: []*kubevirtv1.VirtualMachine{vm}}
}

func imageResult(t *testing.T, r *Request, reader client.Reader) Result {
	t.Helper()
	results, err := newChecker(reader, r).checkImage(t.Context())
	require.NoError(t, err)
	require.Len(t, results, 1)
	return results[0]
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
	user := &User{Client: fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(ca).Build()}
	for name, c := range map[string]struct {
		source cdiv1.DataVolumeSourceHTTP
		want   Severity
	}{
		"fits":                 {cdiv1.DataVolumeSourceHTTP{URL: plain.URL + "/fits"}, Fine},
		"too large":            {cdiv1.DataVolumeSourceHTTP{URL: plain.URL + "/large"}, Fatal},
		"absent":               {cdiv1.DataVolumeSourceHTTP{URL: plain.URL + "/absent?key=hunter"}, Fatal},
		"unreachable":          {cdiv1.DataVolumeSourceHTTP{URL: "http://127.0.0.1:1/os?key=hunter"}, Unchecked},
		"needs a header":       {cdiv1.DataVolumeSourceHTTP{URL: plain.URL + "/absent", ExtraHeaders: []string{"Key: hunter"}}, Unchecked},
		"untrusted":            {cdiv1.DataVolumeSourceHTTP{URL: secure.URL + "/fits?key=hunter"}, Doubtful},
		"untrusted and absent": {cdiv1.DataVolumeSourceHTTP{URL: secure.URL + "/absent"}, Fatal},
		"with its CA":          {cdiv1.DataVolumeSourceHTTP{URL: secure.URL + "/fits", CertConfigMap: "ca"}, Fine},
		"not to be verified":   {cdiv1.DataVolumeSourceHTTP{URL: secure.URL + "/fits", InsecureSkipVerify: new(true)}, Fine},
	} {
		t.Run(name, func(t *testing.T) {
			result := imageResult(t, requestFor(t, c.source), user)
			require.Equal(t, c.want, result.Severity, result.Reason)
			require.NotContains(t, result.Reason, "hunter")
		})
	}
}

func TestControllerDoesNotConnectToATenantsAddress(t *testing.T) {
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	defer server.Close()
	result := imageResult(t, requestFor(t, cdiv1.DataVolumeSourceHTTP{URL: server.URL}), fake.NewFakeClient())
	require.Equal(t, Unchecked, result.Severity)
	require.Zero(t, requests.Load())
}

func TestDryRunCountsOnlyIfCDIFindsTheDiskInvalid(t *testing.T) {
	for want, refusal := range map[Severity]error{
		Fatal:     apierrors.NewInvalid(schema.GroupKind{}, "", nil),
		Unchecked: apierrors.NewForbidden(schema.GroupResource{}, "", nil),
	} {
		user := &User{Client: interceptor.NewClient(fake.NewFakeClient(), interceptor.Funcs{
			Create: func(_ context.Context, _ client.WithWatch, _ client.Object, options ...client.CreateOption) error {
				require.Contains(t, options, client.DryRunAll)
				return refusal
			},
		})}
		require.Equal(t, want, imageResult(t, requestFor(t, cdiv1.DataVolumeSourceHTTP{URL: "http://127.0.0.1:1/os"}), user).Severity)
	}
}
