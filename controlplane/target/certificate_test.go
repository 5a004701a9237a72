package target

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"net"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// balancer is one address with several API servers behind it. Each connection gets the certificate that is selected.
type balancer struct {
	*testEnv
	selected atomic.Pointer[tls.Certificate]
}

// newBalancer connects the control plane to API servers whose certificates expire in so many days.
func newBalancer(t *testing.T, days ...int) (*balancer, []*tls.Certificate) {
	b := &balancer{testEnv: newTestEnv(t)}
	var certificates []*tls.Certificate
	var trusted []byte
	for _, left := range days {
		public, private, err := ed25519.GenerateKey(nil)
		require.NoError(t, err)
		end := time.Now().AddDate(0, 0, left)
		template := &x509.Certificate{NotBefore: end.AddDate(-1, 0, 0), NotAfter: end, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}}
		der, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
		require.NoError(t, err)
		certificates = append(certificates, &tls.Certificate{Certificate: [][]byte{der}, PrivateKey: private, Leaf: template})
		trusted = append(trusted, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})...)
	}
	server := httptest.NewUnstartedServer(handler(b.target.to))
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.TLS = &tls.Config{GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) {
		return &tls.Config{Certificates: []tls.Certificate{*b.selected.Load()}}, nil
	}}
	server.StartTLS()
	t.Cleanup(server.Close)
	ca := base64.StdEncoding.EncodeToString(trusted)
	b.kubeconfig = kubeconfig(fmt.Sprintf("server: %q, certificate-authority-data: %s", server.URL, ca), "token: s3cret")
	require.NoError(t, b.client.Update(t.Context(), b.secret()))
	b.certificates.Clear()
	return b, certificates
}

// pollWith returns the certificate that is stored after a poll of the API server that has c.
func (b *balancer) pollWith(c *tls.Certificate) quorum.Certificate {
	b.selected.Store(c)
	return b.verdicts()[0].Certificate
}

func validityOf(c *tls.Certificate) quorum.Certificate {
	return quorum.Certificate{NotBefore: c.Leaf.NotBefore.Unix(), NotAfter: c.Leaf.NotAfter.Unix()}
}

func TestFirstCertificateToExpireIsStoredWithoutAWriteForEachAPIServer(t *testing.T) {
	b, c := newBalancer(t, 300, 20)
	require.Equal(t, validityOf(c[0]), b.pollWith(c[0]))
	since := b.verdicts()[0].Since
	require.Equal(t, validityOf(c[1]), b.pollWith(c[1]))
	require.Equal(t, since, b.verdicts()[0].Since, "the stabilization period must not start again")

	patches := b.patches
	for _, next := range []int{0, 1, 0, 0} {
		require.Equal(t, validityOf(c[1]), b.pollWith(c[next]))
	}
	b.electLeader()
	require.Equal(t, validityOf(c[1]), b.pollWith(c[0]), "a new leader goes on from the stored one")
	require.Equal(t, patches, b.patches)
}

func TestCertificateStaysWhileTheTargetDoesNotAnswer(t *testing.T) {
	b, c := newBalancer(t, 1, -1)
	b.pollWith(c[0])
	require.Equal(t, validityOf(c[0]), b.pollWith(c[1]))
	require.True(t, b.verdicts()[0].Unknown)
}

func TestCertificateIsForgottenOnlyOnceNoAPIServerCanHaveIt(t *testing.T) {
	old, renewed := quorum.Certificate{NotAfter: 1}, quorum.Certificate{NotAfter: 2}
	showsRenewed := &poll{state: &snapshot{certificate: renewed}}
	for name, c := range map[string]struct {
		between *poll
		want    quorum.Certificate
	}{
		"all are renewed":         {showsRenewed, renewed},
		"one poll fails":          {&poll{err: connectionError(io.EOF)}, renewed},
		"one server still has it": {&poll{state: &snapshot{certificate: old}}, old},
		"it has expired on one":   {&poll{err: connectionError(&tls.CertificateVerificationError{})}, old},
	} {
		watch := certificateWatch{first: old}
		for range maxCertificateMisses - 1 {
			watch.observe(showsRenewed)
		}
		require.Equal(t, old, watch.first, name)
		watch.observe(c.between)
		watch.observe(showsRenewed)
		require.Equal(t, c.want, watch.first, name)
	}
}
