package real

import (
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/rand"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
)

const (
	// timeout bounds every wait. It is generous, because emulation on a busy machine is slow.
	timeout = 8 * time.Minute
	// bridgeIP is where pods reach the tests.
	bridgeIP = "10.244.0.1"
	password = "lab-password"
	// deployScript applies manifests/base with a configuration file.
	deployScript = "../lab/real/deploy.sh"
)

// gates is KubeVirt's list of disabled feature gates.
type gates string

const (
	gatesOn  gates = "[]"
	gatesOff gates = "[RebootPolicy, DeclarativeHotplugVolumes]"
)

const productConfig = `
chassis:
  - {name: plain, namespace: %s}
  - {name: quota, namespace: %s}
  - {name: ca, namespace: %s, datavolume: {cert_config_map: ca}}
authentication:
  users: [{username: admin, password: %s, role: Administrator, chassis: ["*"]}]
console: {enabled: true} # without the role, until a test binds it
`

// cluster is the lab, with the product deployed for one top-level test.
type cluster struct {
	lab      *harness.Lab
	virt     kubevirtclient.Interface
	bmc      string // URL of the product's Service
	password string // of the user admin
	// Each namespace is a chassis. Only caNamespace has the certificate of httpsISO in its CA bundle.
	namespace, quotaNamespace, caNamespace string
	httpISO, httpsISO                      string
	// keyPair is that of httpsISO.
	keyPair tls.Certificate
}

func newCluster(t testing.TB, disabled gates) *cluster {
	t.Helper()
	return newClusterWithConfig(t, disabled, "")
}

// newClusterWithConfig adds top-level keys to the product's configuration.
func newClusterWithConfig(t testing.TB, disabled gates, more string) *cluster {
	t.Helper()
	c := prepareCluster(t, disabled)
	shell.Run(t, deployScript, harness.File(t, fmt.Sprintf(productConfig, c.namespace, c.quotaNamespace, c.caNamespace, password)+more))
	c.bmc, c.password = serviceURL(t, "https", "kubevirt-redfish"), password
	return c
}

// newClusterWithoutProduct removes manifests/base until the test ends, so that the test can install the product itself.
func newClusterWithoutProduct(t testing.TB, disabled gates) *cluster {
	t.Helper()
	c := prepareCluster(t, disabled)
	await(t, "the deletion of earlier tests' control planes", func() string { return kubectl(t, "get", "vcp", "-A", "-o", "name") }, func(names string) bool { return names == "" })
	t.Cleanup(func() { shell.Run(t, deployScript, "../lab/real/config.yaml") })
	kubectl(t, "delete", "-k", "../../manifests/base", "--timeout", timeout.String())
	return c
}

func serviceURL(t testing.TB, scheme, namespace string) string {
	t.Helper()
	return kubectl(t, "-n", namespace, "get", "service/kubevirt-redfish", "-o", "jsonpath="+scheme+"://{.spec.clusterIP}:8443")
}

func skipWithoutLab(t testing.TB) {
	t.Helper()
	if labState == "" {
		t.Skip("needs the real lab: make test-real")
	}
}

// prepareCluster sets up everything but the product.
func prepareCluster(t testing.TB, disabled gates) *cluster {
	t.Helper()
	skipWithoutLab(t)
	lab, err := harness.ConnectLab(labKubeconfig)
	require.NoError(t, err)
	c := &cluster{
		lab: lab, virt: kubevirtclient.NewForConfigOrDie(lab.Config),
		namespace: newNamespace(t), quotaNamespace: newNamespace(t), caNamespace: newNamespace(t),
	}
	kubectl(t, "-n", c.caNamespace, "create", "configmap", "ca", "--from-literal", "ca.crt="+c.serveISOs(t))
	setGates(t, disabled)
	return c
}

// setGates changes KubeVirt's configuration. A server that is already running takes minutes to notice.
func setGates(t testing.TB, disabled gates) {
	t.Helper()
	kubectl(t, "-n", "kubevirt", "patch", "kubevirt/kubevirt", "--type=merge", "-p",
		fmt.Sprintf("spec: {configuration: {developerConfiguration: {disabledFeatureGates: %s}}}", disabled))
}

func newNamespace(t testing.TB) string {
	t.Helper()
	name := "test-" + rand.String(5)
	kubectl(t, "create", "namespace", name)
	t.Cleanup(func() { kubectl(t, "delete", "namespace", name, "--wait=false") })
	return name
}

// serveISOs starts the image servers and returns the self-signed certificate of the HTTPS one.
func (c *cluster) serveISOs(t testing.TB) string {
	t.Helper()
	certificate, key := pki.SelfSigned(t, &x509.Certificate{
		Subject: pkix.Name{CommonName: "images"}, IPAddresses: []net.IP{net.ParseIP(bridgeIP)}, IsCA: true, BasicConstraintsValid: true,
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(24 * time.Hour),
	})
	pair, err := tls.X509KeyPair(certificate, key)
	require.NoError(t, err)
	c.keyPair = pair
	files := http.FileServer(http.Dir(filepath.Join(labState, "image/isos")))
	secure := newServerAt(t, bridgeIP+":0", files)
	secure.TLS = &tls.Config{Certificates: []tls.Certificate{pair}}
	secure.StartTLS()
	c.httpsISO = secure.URL + "/installer.iso"
	c.httpISO = serveAt(t, bridgeIP+":0", files) + "/installer.iso"
	return string(certificate)
}

// serveAt serves HTTP until the test ends, and returns the URL.
func serveAt(t testing.TB, address string, handler http.Handler) string {
	t.Helper()
	server := newServerAt(t, address, handler)
	server.Start()
	return server.URL
}

// newServerAt is [harness.NewServer] for pods and guests, which cannot reach the test's loopback.
func newServerAt(t testing.TB, address string, handler http.Handler) *httptest.Server {
	t.Helper()
	listener, err := net.Listen("tcp", address)
	require.NoError(t, err)
	server := harness.NewServer(t, handler)
	require.NoError(t, server.Listener.Close())
	server.Listener = listener
	return server
}

// iso is the HTTP URL of another image of test/lab/real/guest/iso.sh.
func (c *cluster) iso(name string) string { return strings.Replace(c.httpISO, "installer", name, 1) }

func kubectl(t testing.TB, args ...string) string {
	t.Helper()
	return shell.Run(t, "kubectl", args...)
}

func create(t testing.TB, namespace, manifest string) {
	t.Helper()
	kubectl(t, "-n", namespace, "create", "-f", harness.File(t, manifest))
}

// await polls read until done accepts its result, and returns that.
func await[T any](t testing.TB, what string, read func() T, done func(T) bool) T {
	t.Helper()
	for deadline := time.Now().Add(timeout); ; time.Sleep(time.Second) {
		value := read()
		if done(value) {
			return value
		}
		require.True(t, time.Now().Before(deadline), "timed out waiting for %s; last seen: %+v", what, value)
	}
}

// loginFlags log a command in as admin.
func (c *cluster) loginFlags(t testing.TB) []string {
	t.Helper()
	return []string{"--insecure", "--username", "admin", "--password-file", harness.File(t, c.password)}
}
