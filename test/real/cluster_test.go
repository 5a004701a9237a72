package real

import (
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/client-go/tools/clientcmd"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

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
  users: [{username: admin, password: %s, chassis: ["*"]}]
console: {enabled: true} # without the role, until a test binds it
`

// cluster is the lab, with the product deployed for one top-level test.
type cluster struct {
	virt     kubevirtclient.Interface
	bmc      string // URL of the product's Service
	password string // of the user admin
	// Each namespace is a chassis. Only caNamespace has the certificate of httpsISO in its CA bundle.
	namespace, quotaNamespace, caNamespace string
	httpISO, httpsISO                      string
}

func newCluster(t testing.TB, disabled gates) *cluster {
	t.Helper()
	return newClusterWithConfig(t, disabled, "")
}

// newClusterWithConfig adds top-level keys to the product's configuration.
func newClusterWithConfig(t testing.TB, disabled gates, more string) *cluster {
	t.Helper()
	c := prepareCluster(t, disabled)
	run(t, deployScript, tempFile(t, fmt.Sprintf(productConfig, c.namespace, c.quotaNamespace, c.caNamespace, password)+more))
	c.bmc, c.password = serviceURL(t, "https", "kubevirt-redfish"), password
	return c
}

// newClusterWithoutProduct removes manifests/base until the test ends, so that the test can install the product itself.
func newClusterWithoutProduct(t testing.TB, disabled gates) *cluster {
	t.Helper()
	c := prepareCluster(t, disabled)
	await(t, "the deletion of earlier tests' control planes", func() string { return kubectl(t, "get", "vcp", "-A", "-o", "name") }, func(names string) bool { return names == "" })
	t.Cleanup(func() { run(t, deployScript, "../lab/real/config.yaml") })
	kubectl(t, "delete", "-k", "../../manifests/base", "--timeout", timeout.String())
	return c
}

func serviceURL(t testing.TB, scheme, namespace string) string {
	t.Helper()
	return kubectl(t, "-n", namespace, "get", "service/kubevirt-redfish", "-o", "jsonpath="+scheme+"://{.spec.clusterIP}:8443")
}

// prepareCluster sets up everything but the product.
func prepareCluster(t testing.TB, disabled gates) *cluster {
	t.Helper()
	if labState == "" {
		t.Skip("needs the real lab: make test-real")
	}
	config, err := clientcmd.BuildConfigFromFlags("", os.Getenv("KUBECONFIG"))
	require.NoError(t, err)
	config.QPS = -1 // a rate limit would slow the baselines of the benchmarks
	c := &cluster{
		virt: kubevirtclient.NewForConfigOrDie(config), namespace: newNamespace(t), quotaNamespace: newNamespace(t), caNamespace: newNamespace(t),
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
	serve := func(start func(*httptest.Server)) string {
		listener, err := net.Listen("tcp", bridgeIP+":0")
		require.NoError(t, err)
		server := &httptest.Server{Listener: listener, TLS: &tls.Config{Certificates: []tls.Certificate{pair}}, Config: &http.Server{
			Handler: http.FileServer(http.Dir(filepath.Join(labState, "image/isos"))), ErrorLog: log.New(io.Discard, "", 0),
		}}
		start(server)
		t.Cleanup(server.Close)
		return server.URL + "/installer.iso"
	}
	c.httpISO, c.httpsISO = serve((*httptest.Server).Start), serve((*httptest.Server).StartTLS)
	return string(certificate)
}

// iso is the HTTP URL of another image of test/lab/real/guest/iso.sh.
func (c *cluster) iso(name string) string { return strings.Replace(c.httpISO, "installer", name, 1) }

// run returns the standard output of a program that has to succeed.
func run(t testing.TB, program string, args ...string) string {
	t.Helper()
	var stderr strings.Builder
	cmd := exec.Command(program, args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	require.NoError(t, err, "%s\n%s%s", cmd, out, &stderr)
	return string(out)
}

func kubectl(t testing.TB, args ...string) string {
	t.Helper()
	return run(t, "kubectl", args...)
}

func create(t testing.TB, namespace, manifest string) {
	t.Helper()
	kubectl(t, "-n", namespace, "create", "-f", tempFile(t, manifest))
}

func tempFile(t testing.TB, text string) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "file.yaml")
	require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
	return name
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
	return []string{"--insecure", "--username", "admin", "--password-file", tempFile(t, c.password)}
}
