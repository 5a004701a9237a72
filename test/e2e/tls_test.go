package e2e

import (
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"io"
	"net"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// keyPair returns a self-signed key pair in PEM.
func keyPair(t testing.TB, name string) (certificate, key string) {
	t.Helper()
	c, k := pki.SelfSigned(t, &x509.Certificate{Subject: pkix.Name{CommonName: name}, DNSNames: []string{name}, NotAfter: time.Now().Add(time.Hour)})
	return string(c), string(k)
}

func (e Endpoint) servedCommonName(t testing.TB) string {
	t.Helper()
	dialer := tls.Dialer{Config: &tls.Config{InsecureSkipVerify: true}}
	conn, err := dialer.DialContext(t.Context(), "tcp", strings.TrimPrefix(e.URL, "https://"))
	require.NoError(t, err)
	defer func() { require.NoError(t, conn.Close()) }()
	return conn.(*tls.Conn).ConnectionState().PeerCertificates[0].Subject.CommonName
}

// New connections use the new key pair and open ones keep working. A mismatched or invalid pair is ignored.
func TestAReplacedKeyPairIsUsedWithoutARestart(t *testing.T) {
	t.Parallel()
	_, kubeconfig := startOddCluster(t)
	dir := t.TempDir()
	certFile, keyFile, config := filepath.Join(dir, "tls.crt"), filepath.Join(dir, "tls.key"), filepath.Join(dir, "config.yaml")
	certificate, key := keyPair(t, "first")
	writeFile(t, certFile, certificate)
	writeFile(t, keyFile, key)
	writeFile(t, config, configYAML("password-A")+"server: {tls: {enabled: true, cert_file: "+certFile+", key_file: "+keyFile+"}}\n")
	p, e := Serving(t, nil, "--config", config, "--kubeconfig", kubeconfig)
	require.Equal(t, "first", e.servedCommonName(t))
	open := &http.Client{Transport: &http.Transport{MaxConnsPerHost: 1, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}
	read := func() string {
		response, err := open.Get(e.URL + "/redfish/v1/")
		require.NoError(t, err)
		_, err = io.Copy(io.Discard, response.Body) // lets the connection be reused
		require.NoError(t, err)
		require.NoError(t, response.Body.Close())
		return response.TLS.PeerCertificates[0].Subject.CommonName
	}
	require.Equal(t, "first", read())

	certificate, key = keyPair(t, "second")
	writeFile(t, certFile, certificate)
	poll.Until(t, func() bool { return strings.Contains(p.Log.String(), "failed to reload TLS certificate") }, waitTimeout, 50*time.Millisecond, "mismatched key pair")
	require.Equal(t, "first", e.servedCommonName(t))
	writeFile(t, keyFile, key)
	poll.Until(t, func() bool { return e.servedCommonName(t) == "second" }, waitTimeout, 50*time.Millisecond)
	require.Equal(t, "first", read(), "an open connection keeps working")

	writeFile(t, certFile, "garbage")
	poll.Until(t, func() bool {
		_, text := e.get(t, e.Metrics+"/metrics", "", "")
		return strings.Contains(text, `kubevirt_redfish_certificate_reloads_total{result="refused"} 2`)
	}, waitTimeout, 50*time.Millisecond)
	require.Equal(t, "second", e.servedCommonName(t))
}

func TestGeneratedKeyPairSurvivesARestart(t *testing.T) {
	t.Parallel()
	home := t.TempDir()
	peer := func() []byte {
		p, e := Serving(t, []string{"HOME=" + home, "XDG_CONFIG_HOME=" + home}, "--simulate")
		dialer := tls.Dialer{Config: &tls.Config{InsecureSkipVerify: true}}
		conn, err := dialer.DialContext(t.Context(), "tcp", strings.TrimPrefix(e.URL, "https://"))
		require.NoError(t, err)
		certificate := conn.(*tls.Conn).ConnectionState().PeerCertificates[0]
		require.NoError(t, conn.Close())
		require.Equal(t, x509.ECDSA, certificate.PublicKeyAlgorithm)
		require.NoError(t, certificate.VerifyHostname("localhost"))
		require.NoError(t, certificate.VerifyHostname("::1"))
		require.Equal(t, 0, p.Terminate(t))
		return certificate.Raw
	}
	first := peer()
	require.Equal(t, first, peer())
}

// Responses must not contain the listen address.
func TestWildcardAddressServesIPv4AndIPv6(t *testing.T) {
	t.Parallel()
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "[::1]:0")
	if err != nil {
		t.Skip("this host has no IPv6 loopback")
	}
	require.NoError(t, listener.Close())
	file := filepath.Join(t.TempDir(), "password")
	writeFile(t, file, "open sesame")
	_, port, err := net.SplitHostPort(FreeAddress(t))
	require.NoError(t, err)
	metrics := FreeAddress(t)
	Run(t, nil, "serve", "--simulate", "--admin-password-file", file, "--listen", "0.0.0.0:"+port, "--metrics-listen", metrics)
	Endpoint{Metrics: "http://" + metrics}.waitReady(t)
	for _, host := range []string{"127.0.0.1", "[::1]"} {
		e := Endpoint{URL: "https://" + host + ":" + port}
		status, text := e.get(t, e.URL+"/redfish/v1/Systems", "admin", "open sesame")
		require.Equal(t, http.StatusOK, status)
		require.NotContains(t, text, host)
	}
}

// This is for Routes that terminate TLS.
func TestPlainHTTPWhenTLSIsDisabled(t *testing.T) {
	t.Parallel()
	_, kubeconfig := startOddCluster(t)
	path := filepath.Join(t.TempDir(), "config.yaml")
	writeFile(t, path, configYAML("password-A")+"server: {tls: {enabled: \"False\"}}\n")
	_, e := Serving(t, nil, "--config", path, "--kubeconfig", kubeconfig)
	e.URL = strings.Replace(e.URL, "https://", "http://", 1)
	require.Equal(t, http.StatusOK, e.Status(t, "/Systems", "operator1", "password-A"))
}
