package snippets

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
	objects "github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
)

// served is the production example with an installation, whose server is a mock on loopback.
type served struct {
	*fixture
	installation *objects.Installation
	// workerStatus is the response to a request for a worker's system, and workerRequests counts those.
	workerStatus   int
	workerRequests atomic.Int32
	// If settled is set, only the first request for a worker gets workerStatus.
	settled time.Time
}

func newServed(t *testing.T) *served {
	t.Helper()
	certificate, key := pki.SelfSigned(t, &x509.Certificate{
		NotAfter: time.Now().Add(time.Hour), DNSNames: []string{"bmc.example.com"}, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
	})
	pair, err := tls.X509KeyPair(certificate, key)
	require.NoError(t, err)
	d := &served{fixture: production(t), installation: objects.NewInstallation("bmc", certificate), workerStatus: http.StatusOK}
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(path.Base(r.URL.Path), "worker") && (d.workerRequests.Add(1) == 1 || d.settled.IsZero()) {
			w.WriteHeader(d.workerStatus)
		}
		_, _ = fmt.Fprint(w, `{"error": {"code": "Base.1.0.Refused", "@Message.ExtendedInfo": [{"MessageId": "Base.1.0.Refused"}]}}`)
	}))
	server.TLS = &tls.Config{Certificates: []tls.Certificate{pair}}
	server.StartTLS()
	t.Cleanup(server.Close)
	d.installation.Expose(server.Listener.Addr().String())
	return d
}

// ask returns the snippet and its warnings.
func (d *served) ask(t *testing.T, o Options) (_ *snippet, warnings string) {
	t.Helper()
	o.Warn = func(text string) { warnings += text + "\n" }
	s := d.newSnippet(t, o)
	cluster := kubeconfig.Cluster{Config: &rest.Config{Host: "https://127.0.0.1:1"}}
	s.askServer(t.Context(), bmcaccess.NewFinder(d.installation.AddTo(d.Builder()).Build(), cluster, bmcaccess.Options{
		Transport: bmcclient.Transport{TLS: &tls.Config{}}, Report: func(string) {},
	}), d.settled)
	s.warn()
	return s, warnings
}

func TestServersOwnCertificateBecomesTheCA(t *testing.T) {
	d := newServed(t)
	s, warnings := d.ask(t, Options{Kind: "ipi"})
	require.Empty(t, warnings)
	require.Equal(t, string(d.installation.TLS.Data[corev1.TLSCertKey]), s.caBundle())
	for _, o := range []Options{{Kind: "ipi", Insecure: true}, {Kind: "ztp"}} {
		s, warnings = d.ask(t, o)
		require.Empty(t, warnings)
		require.Empty(t, s.CAs)
	}
}

func TestCertificateThatTheInstallerCouldNotKeepIsNotUsed(t *testing.T) {
	for want, change := range map[string]func(*served){
		"is from the issuer": func(d *served) {
			d.installation.TLS.Data[corev1.TLSCertKey] = issuedCertificate(t)
		},
		"Ingress front ends TLS": func(d *served) {
			backend := networkingv1.IngressBackend{Service: &networkingv1.IngressServiceBackend{Name: markers.Product}}
			rule := networkingv1.IngressRule{Host: "127.0.0.1"}
			rule.HTTP = &networkingv1.HTTPIngressRuleValue{Paths: []networkingv1.HTTPIngressPath{{Backend: backend}}}
			d.BMC = "https://127.0.0.1"
			d.Others = append(d.Others, &networkingv1.Ingress{
				ObjectMeta: metav1.ObjectMeta{Namespace: "bmc", Name: "front"}, Spec: networkingv1.IngressSpec{Rules: []networkingv1.IngressRule{rule}},
			})
		},
		"cannot read the certificate": func(d *served) { d.installation.TLS.Data = nil },
		"found no server":             func(d *served) { d.installation.Binding.Subjects = nil },
	} {
		d := newServed(t)
		change(d)
		s := d.newSnippet(t, Options{Kind: "ipi"})
		finder := bmcaccess.NewFinder(d.installation.AddTo(d.Builder()).Build(), kubeconfig.Cluster{}, bmcaccess.Options{})
		s.findCA(t.Context(), finder)
		require.Empty(t, s.CAs)
		require.Regexp(t, `use --ca-file, or --insecure if [^(]* \(.*`+want, s.certificateWarning())
	}
}

func TestCertificateForAnotherNameIsNotBlamedOnTheCA(t *testing.T) {
	d := newServed(t)
	d.BMC = "https://other.example.com"
	s := d.newSnippet(t, Options{Kind: "ipi"})
	s.findCA(t.Context(), bmcaccess.NewFinder(d.installation.AddTo(d.Builder()).Build(), kubeconfig.Cluster{}, bmcaccess.Options{}))
	require.Empty(t, s.CAs)
	require.Regexp(t, "not valid for other.example.com.* run kubevirt-redfish doctor", s.certificateWarning())
	require.NotContains(t, s.certificateWarning(), "--ca-file")
}

func issuedCertificate(t *testing.T) []byte {
	t.Helper()
	authority := pki.NewAuthority(t)
	request, err := x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{DNSNames: []string{"bmc.example.com"}}, authority.Client(t).PrivateKey)
	require.NoError(t, err)
	return authority.Sign(t, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE REQUEST", Bytes: request}), nil)
}

func TestWorkerWithoutAWorkingBMCIsNamed(t *testing.T) {
	for status, want := range map[int]string{
		http.StatusNotFound:     "worker-0: the BMC does not work: the server does not expose it",
		http.StatusUnauthorized: "worker-0: the BMC does not work: .*401.*only if the server may read it",
	} {
		d := newServed(t)
		d.addWorker()
		d.workerStatus = status
		_, warnings := d.ask(t, Options{Kind: "abi"})
		require.Regexp(t, want, warnings)
	}
}

func TestPasswordThatTheServerHasNotLoadedYetIsNoCauseToWarn(t *testing.T) {
	d := newServed(t)
	d.addWorker()
	d.workerStatus, d.settled = http.StatusUnauthorized, time.Now().Add(time.Hour)
	_, warnings := d.ask(t, Options{Kind: "abi"})
	require.NotContains(t, warnings, "BMC")
	require.EqualValues(t, 2, d.workerRequests.Load())
}

func TestRejectedSharedLoginIsTriedOnce(t *testing.T) {
	d := newServed(t)
	d.addWorker().Annotations = nil
	d.addWorker().Annotations = nil
	d.Login, d.workerStatus = bmc.Login{Username: "installer", Password: "mistyped"}, http.StatusUnauthorized
	_, warnings := d.ask(t, Options{Kind: "abi"})
	require.Contains(t, warnings, "the server rejects --username and --password-file")
	require.EqualValues(t, 1, d.workerRequests.Load())
}

func TestUncheckedBMCsOfWorkersAreReported(t *testing.T) {
	d := newServed(t)
	d.installation.Binding.Subjects = nil
	_, warnings := d.ask(t, Options{Kind: "ztp"})
	require.Empty(t, warnings)
	d.addWorker()
	_, warnings = d.ask(t, Options{Kind: "ztp"})
	require.Contains(t, warnings, "failed to check the BMCs: found no server")
}

func TestATeamsInstallerGetsTheCertificateFromTheStatus(t *testing.T) {
	d := newServed(t)
	published := d.installation.TLS.Data[corev1.TLSCertKey]
	s := d.newSnippet(t, Options{Kind: "ipi"})
	s.Status.BMCCertificate = string(published)
	s.askServer(t.Context(), bmcaccess.NewFinder(d.Builder().WithIndex(&appsv1.Deployment{}, "metadata.name", func(client.Object) []string { return nil }).Build(),
		kubeconfig.Cluster{}, bmcaccess.Options{}), time.Time{})
	require.Equal(t, []*x509.Certificate{bmc.FirstCertificate(published)}, s.CAs)
}
