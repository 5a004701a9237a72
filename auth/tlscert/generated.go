package tlscert

import (
	"bytes"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"sync/atomic"
	"time"
)

const (
	// generatedValidity matches hardware BMCs: clients pin self-signed certificates, so a renewal locks them out.
	generatedValidity = 10 * 365 * 24 * time.Hour
	renewBefore       = 30 * 24 * time.Hour
	// generatedBy marks our own certificates, the only ones renewed automatically.
	generatedBy = "kubevirt-redfish"
)

var (
	// ErrNoPair means that the store is empty.
	ErrNoPair = errors.New("no key pair is stored")
	// ErrNoPairStore means that key pairs cannot be stored.
	ErrNoPairStore = errors.New("no key pair store available")
)

// Material is the content of a [PairStore].
type Material struct {
	Pair
	// Pending holds the PEM private keys of outstanding CSRs, newest first.
	Pending []byte
}

// PairStore shares the generated key pair across replicas and restarts.
type PairStore interface {
	// Load may return ErrNoPair or ErrNoPairStore.
	Load(context.Context) (Material, error)
	// Change applies edit, again after a conflict, and wraps its error. It may return ErrNoPairStore.
	Change(ctx context.Context, edit func(*Material) error) error
	// Changed signals changes by any writer. It is nil if the store cannot watch.
	Changed() <-chan struct{}
}

// Names are a generated certificate's alternative names. To apply new ones, delete the stored key pair.
type Names struct {
	DNS []string
	IPs []netip.Addr
}

// GeneratedCertificates serves the stored key pair. It generates one (self-signed, ECDSA P-256, ten years) if there is
// none or its own expires within 30 days; it never renews others. If nothing can be stored, the key pair stays in
// memory.
func GeneratedCertificates(ctx context.Context, store PairStore, names Names, o CertificateOptions) (*Certificates, error) {
	c := newCertificates(o)
	c.generator = &generator{store: store, names: names, now: c.now}
	c.interval, c.changed, c.load = storeInterval, store.Changed(), c.generator.load
	_, err := c.refresh(ctx)
	return c, err
}

type generator struct {
	store PairStore
	names Names
	now   func() time.Time

	last     Pair        // the last result of load
	inMemory atomic.Bool // last could not be stored
}

func (g *generator) load(ctx context.Context) (Pair, error) {
	stored, err := g.store.Load(ctx)
	switch {
	case err == nil && !g.mustRenew(stored.Pair):
		g.last = stored.Pair
		g.inMemory.Store(false)
		return g.last, nil
	case errors.Is(err, ErrNoPairStore):
		g.inMemory.Store(true)
	case err != nil && !errors.Is(err, ErrNoPair):
		return Pair{}, fmt.Errorf("failed to load TLS key pair: %w", err)
	}
	if g.inMemory.Load() && g.last.Key != nil && !g.mustRenew(g.last) {
		return g.last, nil
	}
	if err := g.renew(ctx); err != nil {
		return Pair{}, err
	}
	return g.last, nil
}

// renew generates and stores a key pair, unless another replica was first.
func (g *generator) renew(ctx context.Context) error {
	pair, err := generatePair(g.names, g.now())
	if err != nil {
		return err
	}
	err = g.store.Change(ctx, func(m *Material) error {
		if m.Key == nil || g.mustRenew(m.Pair) {
			m.Pair = pair
		}
		g.last = m.Pair
		return nil
	})
	isUnstored := errors.Is(err, ErrNoPairStore)
	g.inMemory.Store(isUnstored)
	if isUnstored {
		g.last = pair
		return nil
	}
	if err != nil {
		return fmt.Errorf("failed to save TLS key pair: %w", err)
	}
	return nil
}

// mustRenew is false for an invalid key pair, which is reported, not overwritten.
func (g *generator) mustRenew(p Pair) bool {
	parsed, err := tls.X509KeyPair(p.Certificate, p.Key)
	if err != nil {
		return false
	}
	leaf := parsed.Leaf
	ours := bytes.Equal(leaf.RawIssuer, leaf.RawSubject) &&
		len(leaf.Subject.Organization) == 1 && leaf.Subject.Organization[0] == generatedBy
	return ours && g.now().Add(renewBefore).After(leaf.NotAfter)
}

// generatePair always uses crypto/rand, even in tests.
func generatePair(names Names, now time.Time) (Pair, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return Pair{}, fmt.Errorf("failed to generate private key: %w", err)
	}
	template, err := certificateTemplate(names, now, &key.PublicKey)
	if err != nil {
		return Pair{}, err
	}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	if err != nil {
		return Pair{}, fmt.Errorf("failed to generate certificate: %w", err)
	}
	encodedKey, err := encodeKey(key)
	if err != nil {
		return Pair{}, err
	}
	return Pair{Certificate: encodeChain([][]byte{certificate}), Key: encodedKey}, nil
}

// PEM block types.
const (
	pemCertificate = "CERTIFICATE"
	pemKey         = "PRIVATE KEY"
	pemRequest     = "CERTIFICATE REQUEST"
)

func encodeKey(key any) ([]byte, error) {
	der, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, fmt.Errorf("failed to encode private key: %w", err)
	}
	return pem.EncodeToMemory(&pem.Block{Type: pemKey, Bytes: der}), nil
}

func certificateTemplate(names Names, now time.Time, key *ecdsa.PublicKey) (*x509.Certificate, error) {
	if len(names.DNS)+len(names.IPs) == 0 {
		return nil, errors.New("failed to generate certificate: no DNS names or IPs")
	}
	public, err := key.Bytes()
	if err != nil {
		return nil, fmt.Errorf("failed to encode public key: %w", err)
	}
	id := sha256.Sum256(public)
	addresses := make([]net.IP, len(names.IPs))
	for i, address := range names.IPs {
		addresses[i] = net.IP(address.Unmap().WithZone("").AsSlice())
	}
	return &x509.Certificate{
		Subject:     pkix.Name{Organization: []string{generatedBy}, CommonName: generatedBy},
		NotBefore:   now.Add(-time.Hour), // for clients whose clock is behind
		NotAfter:    now.Add(generatedValidity),
		DNSNames:    names.DNS,
		IPAddresses: addresses,
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		// Strict clients require both, even when self-signed.
		BasicConstraintsValid: true,
		SubjectKeyId:          id[:20],
	}, nil
}
