package bench

import (
	"crypto/x509"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// userAll sees every VM, userFew one in a hundred.
const (
	userAll  = "all"
	userFew  = "few"
	password = "correct horse battery staple"
)

// product is the real binary, logging to a file.
type product struct {
	*process
	address         string
	client, metrics harness.Client
}

// productCommand has the same environment as the roles, so that a setting of Go's runtime applies to the baselines too.
func productCommand(t testing.TB, args ...string) *exec.Cmd {
	t.Helper()
	return harness.Host().Command(t.Context(), string(harness.Product(t)), args...)
}

// pollInterval is the resolution of startup times.
const pollInterval = 5 * time.Millisecond

// startProduct starts the server with these flags, and waits until its cache has synced.
func startProduct(t testing.TB, flags ...string) *product {
	t.Helper()
	address := harness.FreeAddress(t)
	metrics := harness.FreeAddress(t)
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	require.NoError(t, err)
	defer func() { _ = log.Close() }()
	cmd := productCommand(t, append([]string{"serve", "--listen", address, "--metrics-listen", metrics}, flags...)...)
	cmd.Stderr = log
	p := &product{
		process: start(t, cmd),
		address: address,
		client:  harness.Client{URL: "https://" + address}.KeepAlive(t),
		metrics: harness.Client{URL: "http://" + metrics}.KeepAlive(t),
	}
	isReady := func() bool { return p.metrics.Try(t, "GET /readyz", nil).Status == http.StatusOK }
	poll.Until(t, isReady, harness.Timeout, pollInterval, "the server did not become ready")
	return p
}

// logIn returns the token of a new session.
func (p *product) logIn(b *testing.B) string {
	b.Helper()
	response := p.client.Do(b, "POST "+sessionsPath, harness.Raw(loginBody))
	require.Equal(b, http.StatusCreated, response.Status)
	return response.Header.Get("X-Auth-Token")
}

// writeConfig writes a config with two chassis per namespace: one with all VMs, and one with those of userFew.
func writeConfig(b *testing.B, namespaces []string, pair keyPair) (path string) {
	b.Helper()
	var chassis []map[string]any
	var few []string
	for _, namespace := range namespaces {
		chassis = append(chassis,
			map[string]any{"name": namespace, "namespace": namespace},
			map[string]any{"name": "few-" + namespace, "namespace": namespace, "vm_selector": map[string]any{"labels": map[string]string{"share": "0"}}})
		few = append(few, "few-"+namespace)
	}
	text, err := yaml.Marshal(map[string]any{
		"server":               map[string]any{"host": "127.0.0.1", "tls": map[string]any{"enabled": true, "cert_file": pair.certificate, "key_file": pair.key}},
		"system_id_convention": "enhanced",
		"console":              map[string]any{"enabled": true},
		"chassis":              chassis,
		"authentication": map[string]any{"users": []map[string]any{
			{"username": userAll, "password": password, "chassis": []string{"*"}},
			{"username": userFew, "password": password, "chassis": few},
		}},
	})
	require.NoError(b, err)
	return harness.File(b, string(text))
}

// keyPair holds the paths of a certificate and its key.
type keyPair struct{ certificate, key string }

// newKeyPair uses ECDSA P-256, like the certificate that the server generates.
func newKeyPair(b *testing.B) keyPair {
	b.Helper()
	certificate, key := pki.SelfSigned(b, &x509.Certificate{DNSNames: []string{"localhost"}, NotAfter: time.Now().Add(time.Hour)})
	return keyPair{harness.File(b, string(certificate)), harness.File(b, string(key))}
}
