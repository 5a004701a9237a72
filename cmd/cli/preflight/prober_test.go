package preflight

import (
	"context"
	"encoding/pem"
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"syscall"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	batchv1 "k8s.io/api/batch/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

func TestBMCCheckVerifiesTLSAndCredentials(t *testing.T) {
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, password, _ := r.BasicAuth(); strings.HasSuffix(r.URL.Path, "/moved") {
			http.Redirect(w, r, "/", http.StatusFound)
		} else if password != "right one" && r.URL.Path != "/redfish/v1/" {
			w.WriteHeader(http.StatusUnauthorized)
		}
		_, _ = w.Write([]byte(`{"Oem": {"KubeVirt": {"ServerVersion": "99.0.0", "UID": "a"}}}`))
	}))
	defer server.Close()
	roots := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	const systems = "/redfish/v1/Systems/"
	system := server.URL + systems + "a"
	for name, c := range map[string]struct {
		address, password, label string
		roots                    []byte
		want                     string
	}{
		"valid":          {"redfish-virtualmedia+" + system, "right one", "true", roots, "Passed"},
		"wrong password": {system, "wrong one", "true", roots, "Failed .*401"},
		"other Secret":   {system, "right one", "", roots, "Failed .*label"},
		"redirect":       {server.URL + systems + "moved", "right one", "true", roots, "Failed .*302"},
		"untrusted":      {"", "", "", nil, "Failed .*--ca-file"},
		"other name":     {strings.Replace(system, "127.0.0.1", "localhost", 1), "right one", "true", roots, "Failed .*run kubevirt-redfish doctor"},
		"no members":     {"", "", "", roots, "NotChecked"},
		"no TLS":         {"http://127.0.0.1:1" + systems + "a", "right one", "true", roots, "Warning"},
		"unreachable":    {"https://127.0.0.1:1" + systems + "a", "right one", "true", roots, "Failed .*unreachable"},
	} {
		t.Run(name, func(t *testing.T) {
			vm := &kubevirtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Name: "a", UID: "a"}}
			p := Prober{Options: Options{BMC: bmcclient.Transport{TLS: bmcTLSConfig(c.roots, nil)}}, Client: fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(vm, &corev1.Secret{
				ObjectMeta: metav1.ObjectMeta{Name: "bmc", Labels: map[string]string{markers.Credentials: c.label}}, Data: map[string][]byte{"username": []byte("admin"), "password": []byte(c.password)},
			}).Build()}
			var plane v1alpha1.VirtualizedControlPlane
			plane.Spec.BMC.URL, plane.Status.Members = server.URL, []v1alpha1.MemberStatus{{Name: "a", BMCAddress: c.address, BMCSecretName: "bmc"}}
			require.Regexp(t, c.want, p.checkBMC(t.Context(), &plane))

			p.BMC.TLS = bmcTLSConfig(nil, nil)
			plane.Status.BMCCertificate = string(c.roots)
			require.Regexp(t, c.want, p.checkBMC(t.Context(), &plane), "the published certificate does the same as --ca-file")
		})
	}
}

func TestATeamsNewControlPlaneDoesNotFailForACertificateThatItWillPublish(t *testing.T) {
	server := httptest.NewTLSServer(http.NotFoundHandler())
	defer server.Close()
	p := Prober{Options: Options{BMC: bmcclient.Transport{TLS: bmcTLSConfig(nil, nil)}, IsCertificateHidden: true}}
	var plane v1alpha1.VirtualizedControlPlane
	plane.Spec.BMC.URL = server.URL
	require.Regexp(t, "NotChecked .*before the control plane exists", p.checkBMC(t.Context(), &plane))
	plane.Status.Members = []v1alpha1.MemberStatus{{Name: "a"}}
	require.Regexp(t, "Failed .*--ca-file", p.checkBMC(t.Context(), &plane))
}

func TestVIPMustBeUnusedUntilMembersRun(t *testing.T) {
	for want, err := range map[preflight.Status]error{
		preflight.Failed: nil, preflight.Warning: syscall.ECONNREFUSED, preflight.Passed: context.DeadlineExceeded, preflight.NotChecked: syscall.ENETUNREACH,
	} {
		p := Prober{Dial: func(context.Context, string, string) (net.Conn, error) { return &net.TCPConn{}, err }}
		var plane v1alpha1.VirtualizedControlPlane
		plane.Spec.Cluster = v1alpha1.Cluster{APIVIPs: []v1alpha1.IP{"::1"}, IngressVIPs: []v1alpha1.IP{"127.0.0.1"}}
		require.Len(t, p.checkVIPs(t.Context(), &plane).With(want), 2)
		balanced := plane.DeepCopy()
		balanced.Spec.Cluster.LoadBalancer = v1alpha1.UserManaged
		require.Empty(t, p.checkVIPs(t.Context(), balanced))
		plane.Status.Members = []v1alpha1.MemberStatus{{Host: "a"}}
		require.Empty(t, p.checkVIPs(t.Context(), &plane))
	}
}

func TestImageMustExistAndFit(t *testing.T) {
	server := httptest.NewServer(http.FileServerFS(fstest.MapFS{"fits": {Data: make([]byte, 4096)}, "large": {Data: make([]byte, 4097)}}))
	defer server.Close()
	for name, want := range map[string]string{"fits": "Passed .*4096", "large": "Failed .*4097", "absent": "Failed .*Failed to fetch"} {
		p := Prober{Options: Options{ISO: server.URL + "/" + name + "?token=secret", ISOMaxSize: 4096}}
		result, _ := p.checkISO(t.Context())
		require.Regexp(t, want, result)
		require.NotContains(t, result.Reason, "secret")
	}
}

func TestTheSlowestWriterDecides(t *testing.T) {
	const fast, slow = `{"writes": 9, "p99Ms": 2}`, `{"writes": 9, "p99Ms": 25}`
	for want, messages := range map[string][]string{
		"Passed .*p99 2.000": {fast, fast}, "Failed .*p99 25.000": {fast, slow, fast}, "NotChecked .*OOMKilled": {fast, "OOMKilled"},
	} {
		require.Regexp(t, want, latencyResult(messages, nil))
	}
}

func TestAnEtcdDiskDoesNotExcuseASlowInstallationDisk(t *testing.T) {
	slow := rootDiskResult(latencyResult([]string{`{"writes": 9, "p99Ms": 25}`}, nil))
	require.Equal(t, preflight.Warning, slow.Status)
	require.Contains(t, slow.Reason, "Agent-based Installer and ZTP refuse")
	require.Regexp(t, "^use a faster class for rootDisk", slow.Fix)
	require.Equal(t, preflight.Passed, rootDiskResult(latencyResult([]string{`{"writes": 9, "p99Ms": 2}`}, nil)).Status)
}

func TestAJobIsDeletedWhenTheCommandIsInterrupted(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	c := fake.NewFakeClient()
	p := Prober{Options: Options{Latency: LatencyOptions{Timeout: time.Hour}}, Client: interceptor.NewClient(c, interceptor.Funcs{
		List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error {
			interrupt()
			return nil
		},
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, _ ...client.DeleteOption) error {
			require.NoError(t, ctx.Err())
			return c.Delete(ctx, o)
		},
	})}
	_, err := p.runJob(ctx, p.newJob(client.ObjectKey{}, corev1.PodSpec{}))
	require.Regexp(t, "NotChecked .*canceled", latencyResult(nil, err))
	var jobs batchv1.JobList
	require.NoError(t, c.List(t.Context(), &jobs))
	require.Empty(t, jobs.Items)
}

func TestAServiceNameThatCannotBeReachedIsNotAFailure(t *testing.T) {
	for host, want := range map[string]preflight.Status{
		"bmc.bmc.svc": preflight.NotChecked, "bmc.bmc.svc.cluster.local": preflight.NotChecked, "bmc.example.test": preflight.Failed,
	} {
		var p Prober
		p.BMC.Dial = func(context.Context, string, string) (net.Conn, error) {
			return nil, &net.DNSError{Err: "no such host"}
		}
		var plane v1alpha1.VirtualizedControlPlane
		plane.Spec.BMC.URL = "https://" + host + ":8443"
		require.Equal(t, want, p.checkBMC(t.Context(), &plane).Status, host)
	}
}

func TestAStoppedControllerIsReported(t *testing.T) {
	unguarded := apierrors.NewNotFound(corev1.Resource("pods"), "probe")
	for name, c := range map[string]struct {
		renewedAgo time.Duration
		// eviction is the answer to the probe of the guard.
		eviction error
		want     preflight.Status
	}{
		"running":                 {0, unguarded, ""},
		"stopped":                 {2 * time.Hour, unguarded, preflight.Failed},
		"without leader election": {2 * time.Hour, errors.New("the eviction guard is reachable"), preflight.Warning},
		"the user may not probe":  {2 * time.Hour, apierrors.NewForbidden(corev1.Resource("pods"), "probe", errors.New("denied")), preflight.Warning},
	} {
		lease := &coordinationv1.Lease{
			ObjectMeta: metav1.ObjectMeta{Namespace: "bmc", Name: markers.LeaderLease},
			Spec:       coordinationv1.LeaseSpec{RenewTime: new(metav1.NewMicroTime(time.Now().Add(-c.renewedAgo))), LeaseDurationSeconds: new(int32(3600))},
		}
		byName := func(o client.Object) []string { return []string{o.GetName()} }
		evict := func(context.Context, client.Client, string, client.Object, client.Object, ...client.SubResourceCreateOption) error {
			return c.eviction
		}
		cluster := fake.NewClientBuilder().WithObjects(lease).WithIndex(lease, "metadata.name", byName)
		api := cluster.WithInterceptorFuncs(interceptor.Funcs{SubResourceCreate: evict}).Build()
		var got preflight.Status
		for _, result := range preflight.CheckController(t.Context(), api) {
			got = result.Status
		}
		require.Equal(t, c.want, got, name)
	}
}
