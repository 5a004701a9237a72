package tlscert

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func newPair(t *testing.T) Pair {
	pair, err := generatePair(testNames, time.Now())
	require.NoError(t, err)
	return pair
}

func servedLeaf(t *testing.T, c *Certificates) *x509.Certificate {
	certificate, err := c.GetCertificate(nil)
	require.NoError(t, err)
	return certificate.Leaf
}

func parseLeaf(t *testing.T, p Pair) *x509.Certificate {
	parsed, err := tls.X509KeyPair(p.Certificate, p.Key)
	require.NoError(t, err)
	return parsed.Leaf
}

// withReloader starts Run in fake time. tick waits one interval and returns what OnReload received.
func withReloader(t *testing.T, start func(CertificateOptions) *Certificates, steps func(c *Certificates, tick func() []error)) {
	synctest.Test(t, func(t *testing.T) {
		reported := make(chan error, 16)
		c := start(CertificateOptions{OnReload: func(err error) { reported <- err }})
		ctx, cancel := context.WithCancel(t.Context())
		var run sync.WaitGroup
		run.Go(func() { c.Run(ctx) })
		steps(c, func() []error {
			time.Sleep(c.interval + time.Millisecond)
			synctest.Wait()
			var errs []error
			for len(reported) > 0 {
				errs = append(errs, <-reported)
			}
			return errs
		})
		cancel()
		run.Wait()
	})
}

func TestFilesAreReloadedUnlessInvalid(t *testing.T) {
	dir := t.TempDir()
	certFile, keyFile := filepath.Join(dir, "tls.crt"), filepath.Join(dir, "tls.key")
	write := func(certificate, key []byte) {
		require.NoError(t, os.WriteFile(certFile, certificate, 0o600))
		require.NoError(t, os.WriteFile(keyFile, key, 0o600))
	}
	first, second := newPair(t), newPair(t)
	write(first.Certificate, first.Key)
	withReloader(t, func(o CertificateOptions) *Certificates {
		c, err := FileCertificates(t.Context(), certFile, keyFile, o)
		require.NoError(t, err)
		return c
	}, func(c *Certificates, tick func() []error) {
		require.Empty(t, tick())
		require.Equal(t, parseLeaf(t, first), servedLeaf(t, c))

		broken := map[string]func(){
			"new certificate, old key": func() { write(second.Certificate, first.Key) },
			"garbage":                  func() { write([]byte("garbage"), []byte("garbage")) },
			"empty key":                func() { write(second.Certificate, nil) },
			"missing":                  func() { require.NoError(t, os.Remove(keyFile)) },
		}
		for name, breakPair := range broken {
			breakPair()
			errs := tick()
			require.Len(t, errs, 1, name)
			require.Error(t, errs[0], name)
			require.Empty(t, tick(), "%s: reported once", name)
			require.Equal(t, parseLeaf(t, first), servedLeaf(t, c), name)
			write(first.Certificate, first.Key)
			require.Empty(t, tick(), "%s: restoring the key pair is not a change", name)
		}

		write(second.Certificate, second.Key)
		require.Equal(t, []error{nil}, tick())
		require.Equal(t, parseLeaf(t, second), servedLeaf(t, c))
	})
}

func TestKubeletSymlinkSwapIsReloaded(t *testing.T) {
	dir := t.TempDir()
	publish := func(version string, p Pair) {
		require.NoError(t, os.Mkdir(filepath.Join(dir, version), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(dir, version, "tls.crt"), p.Certificate, 0o600))
		require.NoError(t, os.WriteFile(filepath.Join(dir, version, "tls.key"), p.Key, 0o600))
		require.NoError(t, os.Symlink(version, filepath.Join(dir, "..tmp")))
		require.NoError(t, os.Rename(filepath.Join(dir, "..tmp"), filepath.Join(dir, "..data")))
	}
	first, second := newPair(t), newPair(t)
	publish("..v1", first)
	for _, name := range []string{"tls.crt", "tls.key"} {
		require.NoError(t, os.Symlink(filepath.Join("..data", name), filepath.Join(dir, name)))
	}
	withReloader(t, func(o CertificateOptions) *Certificates {
		c, err := FileCertificates(t.Context(), filepath.Join(dir, "tls.crt"), filepath.Join(dir, "tls.key"), o)
		require.NoError(t, err)
		return c
	}, func(c *Certificates, tick func() []error) {
		publish("..v2", second)
		require.Equal(t, []error{nil}, tick())
		require.Equal(t, parseLeaf(t, second), servedLeaf(t, c))
	})
}

func TestMissingFilesAtStartAreAnError(t *testing.T) {
	missing := filepath.Join(t.TempDir(), "tls.crt")
	_, err := FileCertificates(t.Context(), missing, missing, CertificateOptions{})
	require.ErrorIs(t, err, os.ErrNotExist)
	require.ErrorContains(t, err, "failed to read TLS certificate")
}

func TestRotationAffectsOnlyNewConnections(t *testing.T) {
	for _, host := range []string{"127.0.0.1", "::1"} {
		t.Run(host, func(t *testing.T) {
			store := &memoryStore{}
			c, err := GeneratedCertificates(t.Context(), store, testNames, CertificateOptions{})
			require.NoError(t, err)
			url := serveTLS(t, c.TLSConfig(), host)
			old := clientTrusting(t, servedLeaf(t, c))
			before := fetchCertificate(t, old, url)

			pair := newPair(t)
			store.pair = &pair
			changed, err := c.refresh(t.Context())
			require.NoError(t, err)
			require.True(t, changed)
			require.True(t, before.Equal(fetchCertificate(t, old, url)), "the open connection survives")
			require.True(t, parseLeaf(t, pair).Equal(fetchCertificate(t, clientTrusting(t, servedLeaf(t, c)), url)))
		})
	}
}

// serveTLS starts a server that always responds 200 and returns its URL.
func serveTLS(t *testing.T, config *tls.Config, host string) string {
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", net.JoinHostPort(host, "0"))
	if err != nil && host == "::1" {
		t.Skip("this machine has no IPv6 loopback")
	}
	require.NoError(t, err)
	server := &http.Server{
		TLSConfig:         config,
		ReadHeaderTimeout: time.Minute,
		Handler:           http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}),
	}
	var serve sync.WaitGroup
	serve.Go(func() { _ = server.ServeTLS(listener, "", "") })
	t.Cleanup(func() { require.NoError(t, server.Close()); serve.Wait() })
	return "https://" + listener.Addr().String()
}

// clientTrusting verifies names and addresses, and trusts nothing but the certificate.
func clientTrusting(t *testing.T, certificate *x509.Certificate) *http.Client {
	roots := x509.NewCertPool()
	roots.AddCert(certificate)
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, ForceAttemptHTTP2: true}
	t.Cleanup(transport.CloseIdleConnections)
	return &http.Client{Transport: transport}
}

// fetchCertificate sends a request and returns the server's certificate.
func fetchCertificate(t *testing.T, client *http.Client, url string) *x509.Certificate {
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	require.NoError(t, err)
	response, err := client.Do(request)
	require.NoError(t, err)
	require.NoError(t, response.Body.Close())
	require.Equal(t, 2, response.ProtoMajor)
	return response.TLS.PeerCertificates[0]
}

func TestOldTLSVersionsAreRejected(t *testing.T) {
	c, err := GeneratedCertificates(t.Context(), &memoryStore{}, testNames, CertificateOptions{})
	require.NoError(t, err)
	for version, accepted := range map[uint16]bool{tls.VersionTLS11: false, tls.VersionTLS12: true, tls.VersionTLS13: true} {
		left, right := net.Pipe()
		var server sync.WaitGroup
		server.Go(func() {
			_ = tls.Server(left, c.TLSConfig()).HandshakeContext(t.Context())
			_ = left.Close()
		})
		client := tls.Client(right, &tls.Config{
			InsecureSkipVerify: true, // only the version is of interest
			MinVersion:         tls.VersionTLS10,
			MaxVersion:         version,
		})
		err := client.HandshakeContext(t.Context())
		require.Equal(t, accepted, err == nil, "%x: %v", version, err)
		_ = right.Close()
		server.Wait()
	}
}
