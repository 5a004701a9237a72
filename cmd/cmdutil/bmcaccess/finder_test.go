package bmcaccess

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
)

// recorder is a server that remembers the last credentials that it got.
type recorder struct {
	*httptest.Server
	certificate []byte
	got         atomic.Value
}

func newRecorder(t *testing.T, name string) *recorder {
	t.Helper()
	certificate, key := pki.SelfSigned(t, &x509.Certificate{NotAfter: time.Now().Add(time.Hour), DNSNames: []string{name}})
	pair, err := tls.X509KeyPair(certificate, key)
	require.NoError(t, err)
	r := &recorder{certificate: certificate}
	r.Server = httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		if header := request.Header.Get("Authorization"); header != "" {
			r.got.Store(header)
		}
		_, _ = io.WriteString(w, `{"Oem": {"KubeVirt": {"Namespace": "default", "Name": "a"}}}`)
	}))
	r.TLS = &tls.Config{Certificates: []tls.Certificate{pair}}
	r.Config.ErrorLog = log.New(io.Discard, "", 0)
	r.StartTLS()
	t.Cleanup(r.Close)
	return r
}

// world has an installation in the namespace bmc, and a tenant's copy of it in the default one.
type world struct {
	Options
	Target
	installation    *fixture.Installation
	genuine, tenant *recorder
	cluster         kubeconfig.Cluster
	// denied has the names of objects that the user may not get.
	denied []string
}

var (
	adminHeader = bmc.Login{Username: "admin", Password: fixture.AdminPassword}.Authorization()
	ownHeader   = bmc.Login{Username: "a", Password: "the VM's own"}.Authorization()
)

const serviceHost, externalHost = "kubevirt-redfish.bmc.svc", "bmc.example.test"

func newWorld(t *testing.T, changes []func(*world)) *world {
	t.Helper()
	// Like one from a public CA, the certificate has neither the Service's name nor its address.
	w := &world{genuine: newRecorder(t, "*.example.test"), tenant: newRecorder(t, "*.example.test")}
	w.installation = fixture.NewInstallation("bmc", w.genuine.certificate)
	w.VM = &kubevirtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "a"}}
	w.cluster.Config = &rest.Config{BearerToken: "of-the-kubeconfig"}
	w.Transport.TLS = &tls.Config{}
	w.Transport.Dial = func(_ context.Context, network, address string) (net.Conn, error) {
		if address == serviceHost+":8443" || address == externalHost+":443" {
			address = w.genuine.Listener.Addr().String()
		}
		return net.Dial(network, address)
	}
	for _, change := range changes {
		change(w)
	}
	return w
}

// readSystem returns what the finder has reported.
func (w *world) readSystem(t *testing.T) (reported string, err error) {
	t.Helper()
	w.Report = func(line string) { reported += line + "\n" }
	access, err := w.find(t)
	if err != nil {
		return reported, err
	}
	return reported, access.ReadSystem(t.Context(), access.NewClient(), &Evidence{})
}

func (w *world) find(t *testing.T) (*Access, error) {
	t.Helper()
	lookAlike := fixture.NewInstallation(markers.Product, w.tenant.certificate)
	lookAlike.Expose(w.tenant.Listener.Addr().String())
	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "a-bmc", Labels: map[string]string{markers.Credentials: "true"}},
		Type:       corev1.SecretTypeBasicAuth, Data: map[string][]byte{"username": []byte("a"), "password": []byte("the VM's own")},
	}
	get := func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
		if slices.Contains(w.denied, key.Name) {
			return apierrors.NewForbidden(schema.GroupResource{Resource: "objects"}, key.Name, errors.New("no role"))
		}
		return c.Get(ctx, key, o)
	}
	objects := w.installation.AddTo(fake.NewClientBuilder().WithScheme(hosting.Scheme())).WithObjects(secret, w.VM).WithObjects(lookAlike.Namespaced()...)
	f := NewFinder(objects.WithInterceptorFuncs(interceptor.Funcs{Get: get}).Build(), w.cluster, w.Options)
	f.forward = func(_ *rest.Config, namespace, _ string, _ int32) dialFunc {
		pod := map[string]*recorder{"bmc": w.genuine, markers.Product: w.tenant}[namespace]
		return func(context.Context, string, string) (net.Conn, error) {
			return net.Dial("tcp", pod.Listener.Addr().String())
		}
	}
	return f.Find(t.Context(), w.Target)
}

type changes = []func(*world)

func deny(names ...string) func(*world) {
	return func(w *world) { w.denied = append(w.denied, names...) }
}

func tokens(settings string) func(*world) {
	return func(w *world) {
		data := w.installation.Config.Data
		data["config.yaml"] = append(data["config.yaml"], "  kubernetes: "+settings...)
		w.denied = append(w.denied, w.installation.Admin.Name)
	}
}

func (w *world) makeMember(service string) {
	w.Plane = &v1alpha1.VirtualizedControlPlane{}
	w.Plane.Status.Members = []v1alpha1.MemberStatus{{Name: "a", BMCSecretName: "a-bmc", BMCAddress: service + "/redfish/v1/Systems/default.a"}}
}

func member(w *world)           { w.makeMember("https://" + serviceHost + ":8443") }
func redirectedMember(w *world) { w.makeMember(w.tenant.URL) }
func published(w *world)        { w.Plane.Status.BMCCertificate = string(w.genuine.certificate) }
func ownSecret(w *world)        { w.VM.Annotations = map[string]string{markers.Credentials: "a-bmc"} }
func insecure(w *world)         { w.Transport.TLS.InsecureSkipVerify = true }
func givenLogin(w *world)       { w.Login = Login{Authorization: "Bearer given", Description: "a file"} }
func genuineURL(w *world)       { w.Service = bmc.Service(w.genuine.URL) }

// memberAtExternalName has an address for which the certificate is valid.
func memberAtExternalName(w *world) { w.makeMember("https://" + externalHost) }

func copiedSecret(w *world) {
	ownSecret(w)
	w.VM.Annotations[record.LoginOwnerAnnotation] = `{"v":1,"vm":"original","secret":"a-bmc"}`
}

func TestCopyWithoutAnotherLoginIsToldHowToGetOne(t *testing.T) {
	w := newWorld(t, changes{copiedSecret, func(w *world) { w.denied = append(w.denied, w.installation.Admin.Name) }})
	_, err := w.readSystem(t)
	require.ErrorIs(t, err, ErrNoLogin)
	require.ErrorContains(t, err, "kubectl annotate vm a -n default "+record.LoginOwnerAnnotation+"-")
}

func TestCredentialsReachOnlyTheInstallation(t *testing.T) {
	const forwarded = `^using server https://` + serviceHost + `:\d+ \(port-forward\) with `
	const external = `^using server https://127.0.0.1:\d+ with `
	noBinding := deny(install.IdentityBinding)
	for name, tc := range map[string]struct {
		changes        changes
		header, report string
	}{
		"default chart":         {nil, adminHeader, forwarded + "the user admin from Secret kubevirt-redfish-admin\n$"},
		"load balancer":         {changes{func(w *world) { w.installation.Expose(w.genuine.Listener.Addr().String()) }}, adminHeader, external},
		"address taken over":    {changes{func(w *world) { w.installation.Expose(w.tenant.Listener.Addr().String()) }}, adminHeader, forwarded},
		"in a pod":              {changes{func(w *world) { w.cluster.InPod = true }}, adminHeader, "svc:8443 with"},
		"named namespace":       {changes{noBinding, func(w *world) { w.Namespace = "bmc" }}, adminHeader, forwarded},
		"own Secret":            {changes{ownSecret}, ownHeader, forwarded + "each VM's own"},
		"unreadable own Secret": {changes{ownSecret, deny("a-bmc")}, adminHeader, forwarded},
		"copied own Secret":     {changes{copiedSecret}, adminHeader, forwarded},
		"given login":           {changes{ownSecret, givenLogin}, "Bearer given", forwarded + "a file"},
		"token":                 {changes{tokens("{enabled: true}")}, "Bearer of-the-kubeconfig", forwarded + "your Kubernetes token"},
		"given URL":             {changes{genuineURL}, adminHeader, external},
		"all given":             {changes{noBinding, genuineURL, insecure, givenLogin}, "Bearer given", external},

		"member":                              {changes{member}, ownHeader, forwarded},
		"member with another address":         {changes{redirectedMember, insecure}, ownHeader, forwarded},
		"member with narrow permissions":      {changes{member, noBinding, insecure}, ownHeader, "svc:8443 with"},
		"member with a published certificate": {changes{memberAtExternalName, published, noBinding}, ownHeader, externalHost + " with"},
		"published certificate and given URL": {
			changes{member, published, noBinding, func(w *world) { w.Service = "https://" + externalHost }}, ownHeader, externalHost + " with",
		},
		"tenant's address and admin":        {changes{redirectedMember, insecure, deny("a-bmc")}, adminHeader, forwarded},
		"tenant's address and given login":  {changes{redirectedMember, insecure, givenLogin}, "Bearer given", forwarded},
		"tenant's address and a user token": {changes{redirectedMember, insecure, deny("a-bmc"), tokens("{enabled: true}")}, "Bearer of-the-kubeconfig", forwarded},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, tc.changes)
			reported, err := w.readSystem(t)
			require.NoError(t, err)
			require.Nil(t, w.tenant.got.Load())
			require.Equal(t, tc.header, w.genuine.got.Load())
			require.Regexp(t, tc.report, reported)
		})
	}
}

func TestNoCredentialsAreSentInDoubt(t *testing.T) {
	const noLogin = "found no login: the VM has no BMC Secret, and .*kubevirt-redfish-admin.* forbidden.*use --username or --token-file"
	hideDeployment := func(w *world) { w.installation.Deployment.Name = "renamed" }
	for name, tc := range map[string]struct {
		changes changes
		want    string
	}{
		"unreadable binding":         {changes{deny(install.IdentityBinding), givenLogin}, "--server-namespace.*--bmc-url"},
		"only a look-alike":          {changes{hideDeployment, ownSecret}, "--server-namespace"},
		"unreadable certificate":     {changes{deny(install.TLSSecret)}, "failed to verify certificate"},
		"another certificate":        {changes{func(w *world) { w.installation.TLS.Data[corev1.TLSCertKey] = w.tenant.certificate }}, "failed to verify certificate"},
		"--ca-file wins":             {changes{func(w *world) { w.Transport.TLS.RootCAs = x509.NewCertPool() }}, "failed to verify certificate"},
		"another server's URL":       {changes{insecure, func(w *world) { w.Service = bmc.Service(w.tenant.URL) }}, "does not have the certificate.*--username"},
		"URL without TLS":            {changes{func(w *world) { w.Service = bmc.Service("http://" + w.genuine.Listener.Addr().String()) }}, "does not have the certificate"},
		"no published certificate":   {changes{memberAtExternalName, deny(install.IdentityBinding)}, "failed to verify certificate"},
		"published for another name": {changes{member, published, deny(install.IdentityBinding)}, "failed to verify certificate"},
		"published by another server": {changes{memberAtExternalName, deny(install.IdentityBinding), func(w *world) {
			w.Plane.Status.BMCCertificate = string(w.tenant.certificate)
		}}, "failed to verify certificate"},
		"published and a given login": {changes{memberAtExternalName, published, deny(install.IdentityBinding), givenLogin, func(w *world) {
			w.Service = "https://" + externalHost
		}}, "failed to verify certificate"},
		"--ca-file wins over the published one": {changes{memberAtExternalName, published, deny(install.IdentityBinding), func(w *world) {
			w.Transport.TLS.RootCAs = x509.NewCertPool()
		}}, "failed to verify certificate"},
		"tokens are off":        {changes{tokens("{enabled: false}")}, noLogin},
		"tokens need audiences": {changes{tokens("{enabled: true, audiences: [bmc]}")}, noLogin},
		"impersonation":         {changes{tokens("{enabled: true}"), func(w *world) { w.cluster.Config.Impersonate.UserName = "other" }}, noLogin},
		"no password yet":       {changes{func(w *world) { w.installation.Admin.Data = nil }}, "has the server started"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, tc.changes)
			_, err := w.readSystem(t)
			require.Regexp(t, tc.want, err)
			require.Nil(t, w.tenant.got.Load())
			require.Nil(t, w.genuine.got.Load())
		})
	}
}

func TestEvenAForwardedPortTakesNoChangeToAnOldServer(t *testing.T) {
	w := newWorld(t, nil)
	w.Report = func(string) {}
	access, err := w.find(t)
	require.NoError(t, err)
	require.True(t, access.route.forwarded)
	require.ErrorIs(t, access.NewClient().Send(t.Context(), http.MethodPatch, access.Address.Path(), nil, nil), ErrOldServer)
}

func TestAnotherVMWithTheIDAsItsNameIsNotTheTarget(t *testing.T) {
	w := newWorld(t, nil)
	w.VM.Namespace = "other"
	_, err := w.readSystem(t)
	require.ErrorIs(t, err, ErrNotExposed)
	require.ErrorContains(t, err, "list other in the chart's value namespaces")
}
