package tlscert

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"time"
)

// Pair is a certificate chain and its private key, both in PEM.
type Pair struct{ Certificate, Key []byte }

// Equal reports whether both have the same bytes.
func (p Pair) Equal(other Pair) bool {
	return bytes.Equal(p.Certificate, other.Certificate) && bytes.Equal(p.Key, other.Key)
}

// CertificateOptions configures [Certificates].
type CertificateOptions struct {
	// Now is the clock; default time.Now.
	Now func() time.Time
	// OnReload, if set, gets nil after a reload, or an error if the new key pair is unusable and the old one stays. A
	// lasting failure is reported once.
	OnReload func(error)
	// OnUnverifiable, if set, gets the error of [Verify] when a stored or mounted chain that fails it comes into use. Such
	// a chain is served anyway, because clients that pin it or verify nothing depend on the server.
	OnUnverifiable func(error)
	// Clients, if set, enables mutual TLS.
	Clients *ClientCAs
	// ReadFile reads a PEM file for [FileCertificates]; default os.ReadFile.
	ReadFile func(path string) ([]byte, error)
	// Check, if set, can reject a serving certificate, at the start and whenever it is replaced.
	Check func(leaf *x509.Certificate) error
}

// Certificates holds the serving certificate. Replacing it does not affect open connections.
type Certificates struct {
	reloader
	current   atomic.Pointer[tls.Certificate]
	load      func(context.Context) (Pair, error)
	generator *generator // nil for FileCertificates
	clients   *ClientCAs
	check     func(*x509.Certificate) error
	warn      func(error)
	now       func() time.Time

	mu   sync.Mutex // serializes reloads
	pair Pair
}

// FileCertificates serves and reloads the key pair in the files. It fails if they are unusable now.
func FileCertificates(ctx context.Context, certFile, keyFile string, o CertificateOptions) (*Certificates, error) {
	if o.ReadFile == nil {
		o.ReadFile = os.ReadFile
	}
	c := newCertificates(o)
	c.interval = filesInterval
	c.load = func(context.Context) (Pair, error) { return readPair(o.ReadFile, certFile, keyFile) }
	_, err := c.refresh(ctx)
	return c, err
}

func readPair(readFile func(string) ([]byte, error), certFile, keyFile string) (Pair, error) {
	certificate, err := readFile(certFile)
	if err != nil {
		return Pair{}, fmt.Errorf("failed to read TLS certificate: %w", err)
	}
	key, err := readFile(keyFile)
	if err != nil {
		return Pair{}, fmt.Errorf("failed to read TLS private key: %w", err)
	}
	return Pair{Certificate: certificate, Key: key}, nil
}

func newCertificates(o CertificateOptions) *Certificates {
	if o.OnReload == nil {
		o.OnReload = func(error) {}
	}
	if o.OnUnverifiable == nil {
		o.OnUnverifiable = func(error) {}
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Check == nil {
		o.Check = func(*x509.Certificate) error { return nil }
	}
	c := &Certificates{clients: o.Clients, check: o.Check, warn: o.OnUnverifiable, now: o.Now}
	c.reload, c.onReload = c.refresh, o.OnReload
	return c
}

// refresh reloads the key pair and reports whether it changed. On error the current one stays.
func (c *Certificates) refresh(ctx context.Context) (bool, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	pair, err := c.load(ctx)
	if err != nil {
		return false, err
	}
	return c.setPair(pair)
}

// setPair starts serving pair. The caller holds mu.
func (c *Certificates) setPair(pair Pair) (bool, error) {
	if c.current.Load() != nil && pair.Equal(c.pair) {
		return false, nil
	}
	certificate, err := tls.X509KeyPair(pair.Certificate, pair.Key)
	if err != nil {
		return false, fmt.Errorf("invalid TLS key pair: %w", err)
	}
	if err := c.check(certificate.Leaf); err != nil {
		return false, err
	}
	if err := Verify(certificate.Certificate, c.now()); err != nil {
		c.warn(err)
	}
	c.current.Store(&certificate)
	c.pair = pair
	return true, nil
}

// Given reports whether the certificate comes from files and can only be replaced there.
func (c *Certificates) Given() bool { return c.generator == nil }

// InMemory reports whether the last reload found the store unusable, so that there is no place for the key of a CSR or
// for a new certificate. A store that can be read and has a key pair is not known to refuse writes until one is tried.
func (c *Certificates) InMemory() bool { return !c.Given() && c.generator.inMemory.Load() }

// Current returns the serving certificate and its PEM chain, leaf first.
func (c *Certificates) Current() (leaf *x509.Certificate, chain []byte) {
	served := c.current.Load()
	return served.Leaf, encodeChain(served.Certificate)
}

func encodeChain(certificates [][]byte) []byte {
	var chain []byte
	for _, der := range certificates {
		chain = append(chain, pem.EncodeToMemory(&pem.Block{Type: pemCertificate, Bytes: der})...)
	}
	return chain
}

// GetCertificate implements the [tls.Config] callback.
func (c *Certificates) GetCertificate(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	return c.current.Load(), nil
}

// TLSConfig returns the listener's configuration: TLS 1.2 or newer, HTTP/2 and, if enabled, mutual TLS.
func (c *Certificates) TLSConfig() *tls.Config {
	config := &tls.Config{
		MinVersion:     tls.VersionTLS12,
		NextProtos:     []string{"h2", "http/1.1"},
		GetCertificate: c.GetCertificate,
	}
	if c.clients != nil {
		c.clients.configure(config)
	}
	return config
}
