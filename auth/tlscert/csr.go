package tlscert

import (
	"bytes"
	"context"
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"
)

// KeyKind is the algorithm and size of a CSR's key.
type KeyKind string

// Supported keys.
const (
	KeyP256    KeyKind = "P-256"
	KeyP384    KeyKind = "P-384"
	KeyRSA2048 KeyKind = "RSA 2048"
	KeyRSA3072 KeyKind = "RSA 3072"
	KeyRSA4096 KeyKind = "RSA 4096"
)

const (
	// maxPending limits outstanding CSRs. One more invalidates the oldest.
	maxPending     = 4
	maxChainLength = 10
)

// ErrGivenCertificate rejects replacing a certificate that comes from files.
var ErrGivenCertificate = errors.New("certificate is loaded from files")

// CertificateError says what is wrong with a certificate chain. Reason is shown to the client.
type CertificateError struct {
	Reason string
	// Malformed means that it could not be parsed.
	Malformed bool
}

// Error implements error.
func (e *CertificateError) Error() string { return "invalid certificate: " + e.Reason }

// Request generates a private key, saves it with one store write and returns a PEM CSR with the template's subject and
// names. The key is never disclosed.
func (c *Certificates) Request(ctx context.Context, template *x509.CertificateRequest, kind KeyKind) ([]byte, error) {
	if c.Given() {
		return nil, ErrGivenCertificate
	}
	key, err := newKey(kind)
	if err != nil {
		return nil, fmt.Errorf("failed to generate private key: %w", err)
	}
	request, err := x509.CreateCertificateRequest(rand.Reader, template, key)
	if err != nil {
		return nil, fmt.Errorf("failed to create CSR: %w", err)
	}
	encoded, err := encodeKey(key)
	if err != nil {
		return nil, err
	}
	err = c.generator.store.Change(ctx, func(m *Material) error {
		if m.Key == nil {
			return ErrNoPair // deleted, and about to be regenerated
		}
		m.Pending = joinKeys(append([][]byte{encoded}, splitKeys(m.Pending)...))
		return nil
	})
	return pem.EncodeToMemory(&pem.Block{Type: pemRequest, Bytes: request}), err
}

func newKey(kind KeyKind) (crypto.Signer, error) {
	switch kind {
	case KeyP384:
		return ecdsa.GenerateKey(elliptic.P384(), rand.Reader)
	case KeyRSA2048:
		return rsa.GenerateKey(rand.Reader, 2048)
	case KeyRSA3072:
		return rsa.GenerateKey(rand.Reader, 3072)
	case KeyRSA4096:
		return rsa.GenerateKey(rand.Reader, 4096)
	default:
		return ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	}
}

// Replace installs a PEM chain, leaf first, for the current key or that of a pending CSR. It makes one store write,
// which other replicas pick up. It returns a [*CertificateError] or the store's error.
func (c *Certificates) Replace(ctx context.Context, chain []byte) error {
	if c.Given() {
		return ErrGivenCertificate
	}
	certificates, err := parseChain(chain)
	if err != nil {
		return err
	}
	if err := verifyChain(certificates, c.now()); err != nil {
		return err
	}
	if err := c.check(certificates[0]); err != nil {
		return refuse("The certificate does not fit the configuration: %s.", err)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	var pair Pair
	err = c.generator.store.Change(ctx, func(m *Material) error {
		pair, err = m.replace(certificates)
		return err
	})
	if err != nil {
		return err
	}
	changed, err := c.setPair(pair)
	if changed {
		c.onReload(nil)
	}
	return err
}

// parseChain accepts only certificate blocks.
func parseChain(chain []byte) ([]*x509.Certificate, error) {
	malformed := func(reason string) error { return &CertificateError{Reason: reason, Malformed: true} }
	var certificates []*x509.Certificate
	rest := chain
	for block, after := pem.Decode(rest); block != nil; block, after = pem.Decode(rest) {
		if rest = after; block.Type != pemCertificate {
			return nil, malformed("A PEM block is not a certificate. Do not upload a private key or a request: have your CA sign the request from GenerateCSR.")
		}
		parsed, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, malformed("A PEM block cannot be read as an X.509 certificate.")
		}
		certificates = append(certificates, parsed)
	}
	switch {
	case len(certificates) == 0 || bytes.Contains(rest, []byte("-----BEGIN")):
		return nil, malformed("The certificate is not in PEM format.")
	case len(certificates) > maxChainLength:
		return nil, malformed(fmt.Sprintf("The chain has more than %d certificates.", maxChainLength))
	}
	return certificates, nil
}

// replace pairs the chain with its key and removes that key from Pending.
func (m *Material) replace(chain []*x509.Certificate) (Pair, error) {
	pending := splitKeys(m.Pending)
	candidates := append(pending, m.Key)
	at := slices.IndexFunc(candidates, func(key []byte) bool { return keyMatches(key, chain[0]) })
	if at < 0 {
		return Pair{}, &CertificateError{Reason: "The certificate matches neither the current key nor a recent GenerateCSR request."}
	}
	der := make([][]byte, len(chain))
	for i := range chain {
		der[i] = chain[i].Raw
	}
	m.Pair = Pair{Certificate: encodeChain(der), Key: candidates[at]}
	if at < len(pending) {
		m.Pending = joinKeys(slices.Delete(slices.Clone(pending), at, at+1))
	}
	return m.Pair, nil
}

func keyMatches(key []byte, certificate *x509.Certificate) bool {
	_, err := tls.X509KeyPair(encodeChain([][]byte{certificate.Raw}), key)
	return err == nil
}

func splitKeys(text []byte) [][]byte {
	var keys [][]byte
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		keys = append(keys, pem.EncodeToMemory(block))
	}
	return keys
}

// joinKeys concatenates the first maxPending keys.
func joinKeys(keys [][]byte) []byte {
	return bytes.Join(keys[:min(len(keys), maxPending)], nil)
}
