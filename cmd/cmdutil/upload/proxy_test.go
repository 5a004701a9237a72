package upload

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/podforward"
)

const configPath = cdiPath + "/cdiconfigs/config"

// frontedAPI adds to the simulator what a forwarded port needs.
type frontedAPI struct {
	*http.ServeMux
	config *rest.Config
}

func (f *fixture) frontAPI() frontedAPI {
	api := frontedAPI{http.NewServeMux(), f.cluster.RESTConfig()}
	api.Handle("/", f.simulator())
	server := httptest.NewTLSServer(api)
	f.t.Cleanup(server.Close)
	api.config.Host = server.URL
	api.config.CAData = certificateOf(server)
	return api
}

func (a frontedAPI) serve(path, object string) {
	a.HandleFunc(path, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, object)
	})
}

func (a frontedAPI) registerCDI(namespace string) {
	a.serve(apiServicePath, fmt.Sprintf(`{"spec": {"service": {"namespace": %q, "name": "cdi-api"}}}`, namespace))
}

// installProxy creates the proxy's Service, pod and CA bundle in a namespace.
func (a frontedAPI) installProxy(t *testing.T, namespace string, handler http.Handler) {
	certificate, key := pki.SelfSigned(t, &x509.Certificate{DNSNames: []string{"cdi-uploadproxy." + namespace + ".svc"}, NotAfter: time.Now().Add(time.Hour)})
	pair, err := tls.X509KeyPair(certificate, key)
	require.NoError(t, err)
	server := httptest.NewUnstartedServer(handler)
	server.TLS = &tls.Config{Certificates: []tls.Certificate{pair}}
	server.StartTLS()
	t.Cleanup(server.Close)
	prefix := "/api/v1/namespaces/" + namespace
	a.serve(prefix+"/configmaps/cdi-uploadproxy-signer-bundle", fmt.Sprintf(`{"data": {"ca-bundle.crt": %q}}`, certificate))
	a.serve(prefix+"/services/cdi-uploadproxy", `{"spec": {"selector": {"app": "proxy"}, "ports": [{"port": 443, "targetPort": 8443}]}}`)
	a.serve(prefix+"/pods", `{"items": [{"metadata": {"name": "proxy"}, "status": {"conditions": [{"type": "Ready", "status": "True"}]}}]}`)
	a.Handle(prefix+"/pods/proxy/portforward", podforward.Pod{"8443": server.Listener.Addr().String()})
}

func mustNotBeCalled(t *testing.T) http.HandlerFunc {
	return func(http.ResponseWriter, *http.Request) { t.Error("an untrusted proxy got a request") }
}

func TestPortIsForwardedToCDIsOwnNamespace(t *testing.T) {
	untrusted := httptest.NewTLSServer(mustNotBeCalled(t))
	defer untrusted.Close()
	for name, published := range map[string]string{"no URL": "", "a URL that cannot be verified": untrusted.URL} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.patch(configPath, fmt.Sprintf(`{"status": {"uploadProxyURL": %q}}`, published))
			api := f.frontAPI()
			api.installProxy(t, "cdi", mustNotBeCalled(t)) // a tenant's
			api.installProxy(t, "openshift-cnv", f.simulator())
			_, err := NewClient(t.Context(), api.config, namespace, Options{})
			require.ErrorIs(t, err, ErrNoProxy)
			require.ErrorContains(t, err, "cannot find CDI's namespace")

			api.registerCDI("openshift-cnv")
			f.connect(api.config, Options{})
			f.createVolume("v", "upload", "1Gi")
			require.NoError(t, f.client.Send(t.Context(), "v", f.file, nil))
			f.requireImageIn("v")
		})
	}
}

func TestForwardedProxyIsVerified(t *testing.T) {
	f := newFixture(t)
	f.patch(configPath, `{"status": null}`)
	api := f.frontAPI()
	api.registerCDI("cdi")
	api.installProxy(t, "cdi", mustNotBeCalled(t))
	// A pattern with a method takes precedence.
	api.serve("GET /api/v1/namespaces/cdi/configmaps/"+proxyCAMap, fmt.Sprintf(`{"data": {"ca-bundle.crt": %q}}`, pki.NewAuthority(t).PEM()))
	_, err := NewClient(t.Context(), api.config, namespace, Options{})
	require.ErrorContains(t, err, "unknown authority")
}

func TestNamedProxyIsCheckedAndHasNoFallback(t *testing.T) {
	f := newFixture(t)
	other := httptest.NewTLSServer(http.NotFoundHandler())
	defer other.Close()
	for want, options := range map[string]Options{
		"unknown authority":           {ProxyURL: other.URL},
		"not that of an upload proxy": {ProxyURL: other.URL, ProxyCA: certificateOf(other)},
		"must have the form https://": {ProxyURL: "http://" + other.Listener.Addr().String()},
		"holds no PEM certificate":    {ProxyCA: []byte("text")},
	} {
		_, err := NewClient(t.Context(), f.cluster.RESTConfig(), namespace, options)
		require.ErrorContains(t, err, want)
	}
}

func TestMissingPermissionsAreNamedBeforeTheUpload(t *testing.T) {
	f := newFixture(t)
	f.cluster.SetUsers(sim.User{Name: "viewer", Token: "viewer", Permissions: []sim.Permission{
		{Groups: []string{"cdi.kubevirt.io", "authorization.k8s.io"}, Resources: []string{"*"}, Verbs: []string{"*"}},
	}})
	_, err := NewClient(t.Context(), f.cluster.RESTConfigFor("viewer"), namespace, Options{})
	require.ErrorContains(t, err, "permissions in the namespace default: create uploadtokenrequests")
}

func TestProxyURLIsAcceptedAsPeopleWriteIt(t *testing.T) {
	for address, want := range map[string]string{
		"cdi.example.com":                              "https://cdi.example.com/v1beta1/upload",
		" HTTPS://cdi.example.com:31001/\n":            "https://cdi.example.com:31001/v1beta1/upload",
		"[2001:db8::1]:8443/cdi":                       "https://[2001:db8::1]:8443/cdi/v1beta1/upload",
		"https://cdi.example.com/v1beta1/upload-async": "https://cdi.example.com/v1beta1/upload",
		"https://user:secret@cdi.example.com":          "",
		"https://:443":                                 "",
	} {
		got, err := uploadURL(address)
		require.Equal(t, want, got)
		require.Equal(t, want == "", err != nil, address)
	}
}
