// Package pki creates certificates for tests. It imports nothing from this project, so any test can use it.
package pki

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"math/big"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Authority signs certificates.
type Authority struct {
	Certificate *x509.Certificate
	key         crypto.Signer
}

// NewAuthority returns a CA named "CN=Test CA,O=Example" that is valid for a year.
func NewAuthority(t testing.TB) Authority {
	t.Helper()
	key := newKey(t)
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "Test CA", Organization: []string{"Example"}},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().AddDate(1, 0, 0),
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	}
	certificate, err := x509.ParseCertificate(create(t, template, template, key.Public(), key))
	require.NoError(t, err)
	return Authority{certificate, key}
}

// Intermediate returns a CA that a has signed. change, if set, edits the template.
func (a Authority) Intermediate(t testing.TB, name string, change func(*x509.Certificate)) Authority {
	t.Helper()
	key := newKey(t)
	template := &x509.Certificate{
		SerialNumber: big.NewInt(4), Subject: pkix.Name{CommonName: name}, NotBefore: a.Certificate.NotBefore, NotAfter: a.Certificate.NotAfter,
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	}
	if change != nil {
		change(template)
	}
	certificate, err := x509.ParseCertificate(create(t, template, a.Certificate, key.Public(), a.key))
	require.NoError(t, err)
	return Authority{certificate, key}
}

// PEM returns the CA certificate.
func (a Authority) PEM() []byte { return encode("CERTIFICATE", a.Certificate.Raw) }

// Sign issues a PEM server certificate for a PEM CSR. change, if set, edits the template.
func (a Authority) Sign(t testing.TB, request []byte, change func(*x509.Certificate)) []byte {
	t.Helper()
	csr := ParseRequest(t, request)
	template := &x509.Certificate{
		SerialNumber: big.NewInt(2), Subject: csr.Subject, DNSNames: csr.DNSNames, IPAddresses: csr.IPAddresses,
		NotBefore: time.Now().Add(-time.Minute), NotAfter: time.Now().AddDate(0, 3, 0), ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	if change != nil {
		change(template)
	}
	return encode("CERTIFICATE", create(t, template, a.Certificate, csr.PublicKey, a.key))
}

// ParseRequest parses a single PEM CSR and verifies its signature.
func ParseRequest(t testing.TB, request []byte) *x509.CertificateRequest {
	t.Helper()
	block, rest := pem.Decode(request)
	require.NotNil(t, block, "not in PEM")
	require.Empty(t, rest)
	require.Equal(t, "CERTIFICATE REQUEST", block.Type)
	csr, err := x509.ParseCertificateRequest(block.Bytes)
	require.NoError(t, err)
	require.NoError(t, csr.CheckSignature())
	return csr
}

// Client issues a client certificate with a new key.
func (a Authority) Client(t testing.TB) tls.Certificate {
	t.Helper()
	key := newKey(t)
	template := &x509.Certificate{
		SerialNumber: big.NewInt(3), Subject: pkix.Name{CommonName: "client"}, NotBefore: time.Now().Add(-time.Minute), NotAfter: time.Now().AddDate(0, 3, 0),
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
	}
	return tls.Certificate{Certificate: [][]byte{create(t, template, a.Certificate, key.Public(), a.key)}, PrivateKey: key}
}

// SelfSigned returns a self-signed certificate and its new key, both in PEM.
func SelfSigned(t testing.TB, template *x509.Certificate) (certificate, key []byte) {
	t.Helper()
	private := newKey(t)
	template.SerialNumber = big.NewInt(1)
	encoded, err := x509.MarshalPKCS8PrivateKey(private)
	require.NoError(t, err)
	return encode("CERTIFICATE", create(t, template, template, private.Public(), private)), encode("PRIVATE KEY", encoded)
}

func newKey(t testing.TB) crypto.Signer {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	return key
}

func create(t testing.TB, template, parent *x509.Certificate, public any, signer crypto.Signer) []byte {
	t.Helper()
	der, err := x509.CreateCertificate(rand.Reader, template, parent, public, signer)
	require.NoError(t, err)
	return der
}

func encode(kind string, der []byte) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der})
}
