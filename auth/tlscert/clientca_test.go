package tlscert

import (
	"crypto/tls"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
)

// canConnect reports whether a client that attempts TLS resumption gets a response.
func canConnect(t *testing.T, url string, sessions tls.ClientSessionCache, pairs ...tls.Certificate) bool {
	config := &tls.Config{InsecureSkipVerify: true, Certificates: pairs, ClientSessionCache: sessions}
	client := &http.Client{Transport: &http.Transport{TLSClientConfig: config, DisableKeepAlives: true, ForceAttemptHTTP2: true}}
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	require.NoError(t, err)
	response, err := client.Do(request)
	if err != nil {
		return false
	}
	require.Equal(t, 2, response.ProtoMajor, "mutual TLS keeps HTTP/2")
	require.NoError(t, response.Body.Close())
	require.False(t, response.TLS.DidResume, "the certificate is verified each time")
	return true
}

func TestMutualTLSVerifiesClientsAgainstCurrentCAs(t *testing.T) {
	first, second := pki.NewAuthority(t), pki.NewAuthority(t)
	for _, optional := range []bool{false, true} {
		path := filepath.Join(t.TempDir(), "ca.crt")
		write := func(text []byte) { // atomically, because the file is polled
			require.NoError(t, os.WriteFile(path+".new", text, 0o600))
			require.NoError(t, os.Rename(path+".new", path))
		}
		write(first.PEM())
		reported := make(chan error, 4)
		clients, err := NewClientCAs(t.Context(), ClientCAOptions{File: path, Optional: optional, OnReload: func(err error) { reported <- err }})
		require.NoError(t, err)
		clients.interval = time.Millisecond
		c, err := GeneratedCertificates(t.Context(), &memoryStore{}, testNames, CertificateOptions{Clients: clients})
		require.NoError(t, err)
		url := serveTLS(t, c.TLSConfig(), "127.0.0.1")
		sessions := tls.NewLRUClientSessionCache(8)
		known, other := first.Client(t), second.Client(t)
		require.True(t, canConnect(t, url, sessions, known))
		require.False(t, canConnect(t, url, sessions, other), "a presented certificate must be valid")
		require.Equal(t, optional, canConnect(t, url, sessions))

		var run sync.WaitGroup
		run.Go(func() { clients.Run(t.Context()) })
		write([]byte("no certificate"))
		require.Error(t, <-reported)
		require.True(t, canConnect(t, url, sessions, known), "the last valid bundle stays in use")
		write(second.PEM())
		require.NoError(t, <-reported)
		require.True(t, canConnect(t, url, sessions, other))
		require.False(t, canConnect(t, url, sessions, known))
		t.Cleanup(run.Wait)
	}
	_, err := NewClientCAs(t.Context(), ClientCAOptions{File: filepath.Join(t.TempDir(), "absent")})
	require.ErrorIs(t, err, os.ErrNotExist)
}
