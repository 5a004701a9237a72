package auth

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"math/big"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

var asked = x509.CertificateRequest{Subject: pkix.Name{CommonName: "bmc.example.test"}, DNSNames: []string{"bmc.example.test"}}

// stores are the kinds of stores that are here.
func stores(t *testing.T) map[string]PairStore {
	return map[string]PairStore{"memory": &memoryStore{}, "file": NewFilePairStore(filepath.Join(t.TempDir(), "tls.pem"))}
}

// A signed request is served at once with its chain, also by another replica, and its key is the only one that works.
func TestARequestedCertificateTakesThePlaceOfTheOldOne(t *testing.T) {
	ca := pki.NewAuthority(t)
	for name, store := range stores(t) {
		for _, kind := range []KeyKind{KeyP256, KeyP384, KeyRSA2048} {
			t.Run(name+" "+string(kind), func(t *testing.T) {
				reloads := 0
				c, err := GeneratedCertificates(t.Context(), store, testNames, CertificateOptions{OnReload: func(err error) { require.NoError(t, err); reloads++ }})
				require.NoError(t, err)
				replica, err := GeneratedCertificates(t.Context(), store, testNames, CertificateOptions{})
				require.NoError(t, err)
				request, err := c.Request(t.Context(), &asked, kind)
				require.NoError(t, err)
				require.Equal(t, served(t, c), served(t, replica), "a request changes nothing")

				chain := slices.Concat(ca.Sign(t, request, nil), ca.PEM())
				require.NoError(t, replica.Replace(t.Context(), chain), "any replica takes it")
				require.Equal(t, "bmc.example.test", served(t, replica).Subject.CommonName)
				changed, err := c.refresh(t.Context())
				require.NoError(t, err)
				require.True(t, changed)
				leaf, text := c.Current()
				require.Equal(t, served(t, replica), leaf)
				require.Equal(t, string(chain), string(text))
				require.Zero(t, reloads)
				kept, err := store.Load(t.Context())
				require.NoError(t, err)
				require.Empty(t, kept.Pending, "the key is no longer pending")

				renewed := ca.Sign(t, request, func(c *x509.Certificate) { c.SerialNumber = big.NewInt(3) })
				require.NoError(t, c.Replace(t.Context(), renewed), "for the key in use, too")
				require.Equal(t, 1, reloads)
			})
		}
	}
}

func TestUnusableCertificatesAreRefused(t *testing.T) {
	ca := pki.NewAuthority(t)
	c, err := GeneratedCertificates(t.Context(), &memoryStore{}, testNames, CertificateOptions{})
	require.NoError(t, err)
	before := served(t, c)
	request, err := c.Request(t.Context(), &asked, KeyP256)
	require.NoError(t, err)
	good := string(ca.Sign(t, request, nil))
	other, err := GeneratedCertificates(t.Context(), &memoryStore{}, testNames, CertificateOptions{})
	require.NoError(t, err)
	foreign, err := other.Request(t.Context(), &asked, KeyP256)
	require.NoError(t, err)
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	require.NoError(t, err)
	private, err := encodeKey(key)
	require.NoError(t, err)
	broken := strings.Replace(good, "\n", "\nAAAA", 1)
	cases := map[string]struct {
		chain, says string
		malformed   bool
	}{
		"empty":                       {"", "not in PEM", true},
		"no PEM":                      {"MIIB", "not in PEM", true},
		"broken base64":               {strings.Replace(good, "\n", "\n!", 1), "not in PEM", true},
		"no certificate inside":       {broken, "cannot be read", true},
		"a broken one at the end":     {good + "-----BEGIN CERTIFICATE-----\nMIIB", "not in PEM", true},
		"with a private key":          {good + string(private), "no certificate", true},
		"a private key alone":         {string(private), "no certificate", true},
		"the request":                 {string(request), "no certificate", true},
		"too many":                    {strings.Repeat(good, longestChain+1), "more than", true},
		"expired":                     {string(ca.Sign(t, request, func(c *x509.Certificate) { c.NotAfter = time.Now().Add(-time.Second) })), "expired", false},
		"not valid yet":               {string(ca.Sign(t, request, func(c *x509.Certificate) { c.NotBefore = time.Now().Add(time.Hour) })), "not valid before", false},
		"for clients":                 {string(ca.Sign(t, request, func(c *x509.Certificate) { c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth} })), "not for servers", false},
		"of a request made elsewhere": {string(ca.Sign(t, foreign, nil)), "not for a key", false},
		"the authority's first":       {string(ca.PEM()) + good, "not for a key", false},
	}
	for name, test := range cases {
		t.Run(name, func(t *testing.T) {
			err := c.Replace(t.Context(), []byte(test.chain))
			var refused *CertificateError
			require.ErrorAs(t, err, &refused)
			require.Contains(t, refused.Reason, test.says)
			require.Equal(t, test.malformed, refused.Malformed)
			require.Equal(t, before, served(t, c))
		})
	}
	require.NoError(t, c.Replace(t.Context(), []byte("some text before\n"+good)), "none of that made the request useless")
}

// The newest requests count, so that abandoned ones do not add up.
func TestPendingKeysAreBounded(t *testing.T) {
	ca, store := pki.NewAuthority(t), &memoryStore{}
	c, err := GeneratedCertificates(t.Context(), store, testNames, CertificateOptions{})
	require.NoError(t, err)
	var requests [][]byte
	for range maxPending + 2 {
		request, err := c.Request(t.Context(), &asked, KeyP256)
		require.NoError(t, err)
		requests = append(requests, request)
		require.LessOrEqual(t, len(splitKeys(store.pending)), maxPending)
	}
	require.Error(t, c.Replace(t.Context(), ca.Sign(t, requests[1], nil)))
	require.NoError(t, c.Replace(t.Context(), ca.Sign(t, requests[2], nil)))
	require.NoError(t, c.Replace(t.Context(), ca.Sign(t, requests[maxPending+1], nil)))
	require.Len(t, splitKeys(store.pending), maxPending-2)
	require.Error(t, c.Replace(t.Context(), ca.Sign(t, requests[2], nil)), "the key of a replaced certificate is gone")
}

func TestGivenCertificatesAreNotReplaced(t *testing.T) {
	pair, folder := newPair(t), t.TempDir()
	path := filepath.Join(folder, "pair.pem")
	require.NoError(t, NewFilePairStore(path).Change(t.Context(), func(m *Material) error { m.Pair = pair; return nil }))
	c, err := FileCertificates(t.Context(), path, path, CertificateOptions{})
	require.NoError(t, err)
	require.True(t, c.Given())
	_, err = c.Request(t.Context(), &asked, KeyP256)
	require.ErrorIs(t, err, ErrGivenCertificate)
	require.ErrorIs(t, c.Replace(t.Context(), pair.Certificate), ErrGivenCertificate)
}

// A store that tells of changes is followed at once, not by the clock.
func TestAToldChangeActsAtOnce(t *testing.T) {
	store := &memoryStore{changed: make(chan struct{}, 1)}
	c, err := GeneratedCertificates(t.Context(), store, testNames, CertificateOptions{})
	require.NoError(t, err)
	before := c.pair
	var run sync.WaitGroup
	run.Go(func() { c.Run(t.Context()) })
	t.Cleanup(run.Wait)
	next := newPair(t)
	store.set(&next, nil)
	store.changed <- struct{}{}
	poll.Until(t, func() bool { return served(t, c).Equal(leafOf(t, next)) }, 60*time.Second, time.Millisecond)
	require.False(t, before.Equal(next))
}

func TestAFailingStoreKeepsTheCertificate(t *testing.T) {
	ca, store, trouble := pki.NewAuthority(t), &memoryStore{}, errors.New("trouble")
	c, err := GeneratedCertificates(t.Context(), store, testNames, CertificateOptions{})
	require.NoError(t, err)
	before := served(t, c)
	request, err := c.Request(t.Context(), &asked, KeyP256)
	require.NoError(t, err)
	store.set(store.pair, trouble)
	require.ErrorIs(t, c.Replace(t.Context(), ca.Sign(t, request, nil)), trouble)
	require.Equal(t, before, served(t, c))
}

func FuzzParseChain(f *testing.F) {
	f.Add("-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n")
	f.Add("")
	f.Fuzz(func(t *testing.T, text string) {
		certificates, err := parseChain([]byte(text))
		require.Equal(t, err == nil, len(certificates) > 0)
	})
}
