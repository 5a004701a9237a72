package process

import (
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
)

// keyPair returns a self-signed key pair in PEM.
func keyPair(t testing.TB, name string) (certificate, key string) {
	t.Helper()
	c, k := pki.SelfSigned(t, &x509.Certificate{Subject: pkix.Name{CommonName: name}, DNSNames: []string{name}, NotAfter: time.Now().Add(time.Hour)})
	return string(c), string(k)
}

func servedCertificate(t testing.TB, s harness.Server) *x509.Certificate {
	t.Helper()
	dialer := tls.Dialer{Config: &tls.Config{InsecureSkipVerify: true}}
	conn, err := dialer.DialContext(t.Context(), "tcp", strings.TrimPrefix(s.URL, "https://"))
	require.NoError(t, err)
	defer func() { require.NoError(t, conn.Close()) }()
	return conn.(*tls.Conn).ConnectionState().PeerCertificates[0]
}

// New connections use the new key pair and open ones keep working. A mismatched or invalid pair is ignored.
func TestAReplacedKeyPairIsUsedWithoutARestart(t *testing.T) {
	t.Parallel()
	certificate, key := keyPair(t, "first")
	certFile := harness.File(t, certificate)
	keyFile := harness.File(t, key)
	c := startCluster(t, configYAML("password-A")+"server: {tls: {enabled: true, cert_file: "+certFile+", key_file: "+keyFile+"}}\n")
	s := c.serve(t)
	require.Equal(t, "first", servedCertificate(t, s).Subject.CommonName)
	open := s.Client
	open.HTTP = &http.Client{Transport: &http.Transport{MaxConnsPerHost: 1, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}
	read := func() string {
		response, err := open.Open(t.Context(), "GET /redfish/v1/", nil)
		require.NoError(t, err)
		_, err = io.Copy(io.Discard, response.Body) // lets the connection be reused
		require.NoError(t, err)
		require.NoError(t, response.Body.Close())
		return response.TLS.PeerCertificates[0].Subject.CommonName
	}
	require.Equal(t, "first", read())

	certificate, key = keyPair(t, "second")
	writeFile(t, certFile, certificate)
	waitForOutput(t, s.Log, "failed to reload TLS certificate")
	require.Equal(t, "first", servedCertificate(t, s).Subject.CommonName)
	writeFile(t, keyFile, key)
	harness.Eventually(t, func() bool { return servedCertificate(t, s).Subject.CommonName == "second" })
	require.Equal(t, "first", read(), "an open connection keeps working")

	writeFile(t, certFile, "garbage")
	waitForMetric(t, s, `kubevirt_redfish_certificate_reloads_total{result="refused"} 2`)
	require.Equal(t, "second", servedCertificate(t, s).Subject.CommonName)
}

func TestGeneratedKeyPairSurvivesARestart(t *testing.T) {
	t.Parallel()
	home := t.TempDir()
	peer := func() []byte {
		s := harness.Product(t).Serve(t, []string{"HOME=" + home, "XDG_CONFIG_HOME=" + home}, "--simulate")
		certificate := servedCertificate(t, s)
		require.Equal(t, x509.ECDSA, certificate.PublicKeyAlgorithm)
		require.NoError(t, certificate.VerifyHostname("localhost"))
		require.NoError(t, certificate.VerifyHostname("::1"))
		require.Equal(t, 0, s.Terminate(t))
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
	file := harness.File(t, "open sesame")
	_, port, err := net.SplitHostPort(harness.FreeAddress(t))
	require.NoError(t, err)
	s := harness.Product(t).Listen(t, "0.0.0.0:"+port, nil, "serve", "--simulate", "--admin-password-file", file)
	s.WaitReady(t)
	for _, host := range []string{"127.0.0.1", "[::1]"} {
		s.URL = "https://" + host + ":" + port
		require.NotContains(t, login(s, "admin", "open sesame").Get(t, "/Systems").Text, host)
	}
}

// This is for Routes that terminate TLS.
func TestPlainHTTPWhenTLSIsDisabled(t *testing.T) {
	t.Parallel()
	c := startCluster(t, configYAML("password-A")+"server: {tls: {enabled: \"False\"}}\n")
	s := c.serve(t)
	s.URL = strings.Replace(s.URL, "https://", "http://", 1)
	operator(s).Get(t, "/Systems")
}

func TestClientCertificatesAreRequiredAndCAsReload(t *testing.T) {
	t.Parallel()
	ca := pki.NewAuthority(t)
	caFile := harness.File(t, string(ca.PEM()))
	c := startCluster(t, configYAML("password-A")+"server: {tls: {client_ca_file: "+caFile+"}}\n")
	s := c.serve(t)

	pair := ca.Client(t)
	status := func(password string, pairs ...tls.Certificate) int {
		transport := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true, Certificates: pairs}, DisableKeepAlives: true}
		client := login(s, "operator1", password)
		client.HTTP = &http.Client{Transport: transport}
		return client.Try(t, "GET /Systems", nil).Status
	}
	require.Equal(t, http.StatusOK, status("password-A", pair))
	require.Equal(t, http.StatusUnauthorized, status("wrong", pair), "a certificate does not replace the password")
	require.Zero(t, status("password-A"), "the handshake must fail")
	text := s.Metrics.Get(t, "/metrics").Text
	require.Contains(t, text, "\nkubevirt_redfish_certificate_expiry_timestamp_seconds 2.", "ten years from now")
	writeFile(t, caFile, string(pki.NewAuthority(t).PEM()))
	harness.Eventually(t, func() bool { return status("password-A", pair) == 0 })
	require.Equal(t, 0, s.Terminate(t))
}
