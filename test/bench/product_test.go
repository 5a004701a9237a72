package bench

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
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
	address, metrics string
	client           *http.Client
}

// buildDir holds the binary once it is built.
var buildDir string

// binary builds the program once, with the flags of the Makefile.
var binary = sync.OnceValues(func() (path string, err error) {
	if buildDir, err = os.MkdirTemp("", "kubevirt-redfish-bench"); err != nil {
		return "", err
	}
	path = filepath.Join(buildDir, "kubevirt-redfish")
	build := exec.Command("go", "build", "-ldflags", "-s -w", "-o", path, "../../cmd/kubevirt-redfish")
	if text, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("failed to build the binary: %w: %s", err, text)
	}
	return path, nil
})

// startProduct starts the program with these flags. It does not wait until it is ready.
func startProduct(b *testing.B, flags ...string) *product {
	b.Helper()
	path, err := binary()
	require.NoError(b, err)
	p := &product{address: freeAddress(b), metrics: freeAddress(b)}
	log, err := os.Create(filepath.Join(b.TempDir(), "log"))
	require.NoError(b, err)
	defer func() { _ = log.Close() }()
	cmd := exec.Command(path, append([]string{"serve", "--listen", p.address, "--metrics-listen", p.metrics}, flags...)...)
	cmd.Stderr = log
	p.process = start(b, cmd)
	transport := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}
	b.Cleanup(transport.CloseIdleConnections)
	p.client = &http.Client{Transport: transport}
	return p
}

func freeAddress(b *testing.B) string {
	b.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(b, err)
	defer func() { _ = listener.Close() }()
	return listener.Addr().String()
}

const (
	// startTimeout bounds a start on a busy machine.
	startTimeout = 2 * time.Minute
	// pollInterval is the resolution of startup times.
	pollInterval = 5 * time.Millisecond
)

// waitReady waits until the cache has synced.
func (p *product) waitReady(b *testing.B) {
	b.Helper()
	ctx, cancel := context.WithTimeout(b.Context(), startTimeout)
	defer cancel()
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	for range ticker.C {
		r, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+p.metrics+"/readyz", nil)
		require.NoError(b, err)
		response, err := p.client.Do(r)
		require.NoError(b, ctx.Err(), "the server did not become ready")
		if err == nil {
			_ = response.Body.Close()
			if response.StatusCode == http.StatusOK {
				return
			}
		}
	}
}

// do sends a request as user and returns the status and body.
func (p *product) do(b *testing.B, method, path, user, body string) (int, []byte) {
	b.Helper()
	r, err := http.NewRequestWithContext(b.Context(), method, "https://"+p.address+path, strings.NewReader(body))
	require.NoError(b, err)
	r.SetBasicAuth(user, password)
	r.Header.Set("Content-Type", "application/json")
	response, err := p.client.Do(r)
	require.NoError(b, err)
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	require.NoError(b, err)
	return response.StatusCode, text
}

// logIn returns the token of a new session.
func (p *product) logIn(b *testing.B) string {
	b.Helper()
	response, err := p.client.Post("https://"+p.address+sessionsPath, "application/json", strings.NewReader(loginBody))
	require.NoError(b, err)
	defer func() { _ = response.Body.Close() }()
	require.Equal(b, http.StatusCreated, response.StatusCode)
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
	path = filepath.Join(b.TempDir(), "config.yaml")
	require.NoError(b, os.WriteFile(path, text, 0o600))
	return path
}

// keyPair holds the paths of a certificate and its key.
type keyPair struct{ certificate, key string }

// newKeyPair uses ECDSA P-256, like the certificate that the server generates.
func newKeyPair(b *testing.B) keyPair {
	b.Helper()
	certificate, key := pki.SelfSigned(b, &x509.Certificate{DNSNames: []string{"localhost"}, NotAfter: time.Now().Add(time.Hour)})
	dir := b.TempDir()
	write := func(name string, text []byte) string {
		path := filepath.Join(dir, name)
		require.NoError(b, os.WriteFile(path, text, 0o600))
		return path
	}
	return keyPair{write("tls.crt", certificate), write("tls.key", key)}
}
