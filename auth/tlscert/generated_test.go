package tlscert

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"net/netip"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
)

var testNames = Names{
	DNS: []string{"localhost", "kubevirt-redfish.kubevirt-redfish.svc"},
	IPs: []netip.Addr{netip.MustParseAddr("127.0.0.1"), netip.MustParseAddr("::1")},
}

// memoryStore is a store that all replicas of a test share.
type memoryStore struct {
	mu      sync.Mutex
	pair    *Pair
	pending []byte
	err     error
	changed chan struct{}
	// raced, if set, is stored by "another replica" just before the next change.
	raced *Pair
	saves int
}

func (s *memoryStore) Changed() <-chan struct{} { return s.changed }

func (s *memoryStore) Load(context.Context) (Material, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.err != nil:
		return Material{}, s.err
	case s.pair == nil:
		return Material{}, ErrNoPair
	}
	return Material{Pair: *s.pair, Pending: s.pending}, nil
}

// set simulates an external change.
func (s *memoryStore) set(pair *Pair, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.pair, s.err = pair, err
}

func (s *memoryStore) Change(_ context.Context, edit func(*Material) error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.err != nil {
		return s.err
	}
	if s.raced != nil {
		s.pair, s.raced = s.raced, nil
	}
	var m Material
	if s.pair != nil {
		m = Material{Pair: *s.pair, Pending: s.pending}
	}
	before := m
	if err := edit(&m); err != nil {
		return err
	}
	if !m.Pair.Equal(before.Pair) {
		s.saves++
	}
	s.pair, s.pending = &m.Pair, m.Pending
	return nil
}

func TestGeneratedCertificateNamesAndValidity(t *testing.T) {
	now := time.Now()
	c, err := GeneratedCertificates(t.Context(), &memoryStore{}, testNames, CertificateOptions{Now: func() time.Time { return now }})
	require.NoError(t, err)
	leaf := servedLeaf(t, c)
	require.Equal(t, elliptic.P256(), leaf.PublicKey.(*ecdsa.PublicKey).Curve)
	roots := x509.NewCertPool()
	roots.AddCert(leaf)
	for _, name := range []string{"localhost", "kubevirt-redfish.kubevirt-redfish.svc", "127.0.0.1", "::1"} {
		for _, at := range []time.Time{now.Add(-time.Minute), now.AddDate(9, 11, 0)} {
			_, err := leaf.Verify(x509.VerifyOptions{Roots: roots, DNSName: name, CurrentTime: at})
			require.NoError(t, err)
		}
	}
	_, err = leaf.Verify(x509.VerifyOptions{Roots: roots, DNSName: "other.example.test", CurrentTime: now})
	require.Error(t, err)
	_, err = GeneratedCertificates(t.Context(), &memoryStore{}, Names{}, CertificateOptions{})
	require.ErrorContains(t, err, "no DNS names or IPs")
}

func TestReplicasAgreeOnOnePair(t *testing.T) {
	other := newPair(t)
	stores := map[string]*memoryStore{
		"already stored":                {pair: &other},
		"another replica wins the race": {raced: &other},
	}
	for name, store := range stores {
		t.Run(name, func(t *testing.T) {
			c, err := GeneratedCertificates(t.Context(), store, testNames, CertificateOptions{})
			require.NoError(t, err)
			require.Equal(t, parseLeaf(t, other), servedLeaf(t, c))
			require.Zero(t, store.saves)
		})
	}
}

func TestOnlyGeneratedPairIsRenewed(t *testing.T) {
	ours := newPair(t)
	end := parseLeaf(t, ours).NotAfter
	foreign, key := pki.SelfSigned(t, &x509.Certificate{
		Subject: pkix.Name{Organization: []string{"Example"}}, DNSNames: []string{"bmc.example.test"}, NotBefore: end.AddDate(-1, 0, 0), NotAfter: end,
	})
	tests := map[string]struct {
		pair    Pair
		now     time.Time
		renewed bool
	}{
		"generated, valid":    {ours, end.Add(-renewBefore - time.Hour), false},
		"generated, expiring": {ours, end.Add(-renewBefore + time.Hour), true},
		"external, expired":   {Pair{foreign, key}, end.AddDate(1, 0, 0), false},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			store := &memoryStore{pair: &test.pair}
			c, err := GeneratedCertificates(t.Context(), store, testNames, CertificateOptions{Now: func() time.Time { return test.now }})
			require.NoError(t, err)
			require.Equal(t, parseLeaf(t, *store.pair), servedLeaf(t, c))
			require.Equal(t, test.renewed, !parseLeaf(t, test.pair).Equal(servedLeaf(t, c)))
		})
	}
}

func TestStoreErrorKeepsCurrentPair(t *testing.T) {
	store := &memoryStore{}
	withReloader(t, func(o CertificateOptions) *Certificates {
		c, err := GeneratedCertificates(t.Context(), store, testNames, o)
		require.NoError(t, err)
		return c
	}, func(c *Certificates, tick func() []error) {
		before := servedLeaf(t, c)
		store.set(nil, errors.New("forbidden"))
		require.Len(t, tick(), 1)
		require.Empty(t, tick(), "reported once")
		require.Equal(t, before, servedLeaf(t, c))

		store.set(nil, nil) // deleted to force a new one
		require.Equal(t, []error{nil}, tick())
		require.NotEqual(t, before, servedLeaf(t, c))
	})
}

func TestUnusableStoredPairIsLeftAlone(t *testing.T) {
	store := &memoryStore{pair: &Pair{Certificate: []byte("x"), Key: []byte("y")}}
	_, err := GeneratedCertificates(t.Context(), store, testNames, CertificateOptions{})
	require.ErrorContains(t, err, "invalid TLS key pair")
	require.Zero(t, store.saves)
}

// storeIfEmpty returns the store's content afterwards.
func storeIfEmpty(t *testing.T, store PairStore, pair Pair) Material {
	var result Material
	err := store.Change(t.Context(), func(m *Material) error {
		if m.Key == nil {
			m.Pair = pair
		}
		result = *m
		return nil
	})
	if err != nil {
		t.Error(err)
	}
	return result
}

func TestFilePairStore(t *testing.T) {
	path := filepath.Join(t.TempDir(), "state", "tls.pem")
	store, ctx := NewFilePairStore(path), t.Context()
	_, err := store.Load(ctx)
	require.ErrorIs(t, err, ErrNoPair)

	first, second := newPair(t), newPair(t)
	require.Equal(t, first, storeIfEmpty(t, store, first).Pair)
	require.Equal(t, first, storeIfEmpty(t, store, second).Pair, "the first one stays")
	errEdit := errors.New("refused")
	require.ErrorIs(t, store.Change(ctx, func(m *Material) error { m.Pair = second; return errEdit }), errEdit)
	require.Equal(t, first, storeIfEmpty(t, store, second).Pair, "an error changes nothing")
	whole := Material{Pair: second, Pending: joinKeys([][]byte{first.Key, newPair(t).Key})}
	require.NoError(t, store.Change(ctx, func(m *Material) error { *m = whole; return nil }))
	loaded, err := store.Load(ctx)
	require.NoError(t, err)
	require.Equal(t, whole, loaded)

	info, err := os.Stat(path)
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o600), info.Mode().Perm())
	entries, err := os.ReadDir(filepath.Dir(path))
	require.NoError(t, err)
	require.Len(t, entries, 1, "no temporary file is left")
}

func TestProcessesThatStartTogetherShareThePairFile(t *testing.T) {
	for range 20 {
		path := filepath.Join(t.TempDir(), "tls.pem")
		var processes sync.WaitGroup
		begin := make(chan struct{})
		result := make([]Material, 8)
		for i := range result {
			pair := newPair(t)
			processes.Go(func() {
				<-begin
				result[i] = storeIfEmpty(t, NewFilePairStore(path), pair)
			})
		}
		close(begin)
		processes.Wait()
		stored, err := NewFilePairStore(path).Load(t.Context())
		require.NoError(t, err)
		for _, m := range result {
			require.Equal(t, stored, m)
		}
	}
}

// The current key pair also survives losing access to the store.
func TestPairStaysInMemoryWithoutStore(t *testing.T) {
	store := &memoryStore{err: ErrNoPairStore}
	c, err := GeneratedCertificates(t.Context(), store, testNames, CertificateOptions{})
	require.NoError(t, err)
	before := servedLeaf(t, c)
	for _, state := range []struct {
		pair *Pair
		err  error
	}{{nil, ErrNoPairStore}, {&c.pair, nil}, {nil, ErrNoPairStore}} {
		store.set(state.pair, state.err)
		changed, err := c.refresh(t.Context())
		require.NoError(t, err)
		require.False(t, changed)
		require.Equal(t, before, servedLeaf(t, c))
		require.Equal(t, state.err != nil, c.InMemory())
	}
	_, err = c.Request(t.Context(), &x509.CertificateRequest{}, KeyP256)
	require.ErrorIs(t, err, ErrNoPairStore)

	stored := newPair(t)
	store.set(&stored, nil)
	_, err = c.refresh(t.Context())
	require.NoError(t, err)
	store.set(nil, ErrNoPairStore)
	changed, err := c.refresh(t.Context())
	require.NoError(t, err)
	require.False(t, changed)
	require.Equal(t, parseLeaf(t, stored), servedLeaf(t, c))
}
