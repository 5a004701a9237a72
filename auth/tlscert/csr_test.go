package tlscert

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

var csrTemplate = x509.CertificateRequest{Subject: pkix.Name{CommonName: "bmc.example.test"}, DNSNames: []string{"bmc.example.test"}}

func stores(t *testing.T) map[string]PairStore {
	return map[string]PairStore{"memory": &memoryStore{}, "file": NewFilePairStore(filepath.Join(t.TempDir(), "tls.pem"))}
}

// The new chain is served immediately, and by other replicas after a reload.
func TestSignedCSRReplacesCertificate(t *testing.T) {
	ca := pki.NewAuthority(t)
	for name, store := range stores(t) {
		for _, kind := range []KeyKind{KeyP256, KeyP384, KeyRSA2048} {
			t.Run(name+" "+string(kind), func(t *testing.T) {
				reloads := 0
				c, err := GeneratedCertificates(t.Context(), store, testNames, CertificateOptions{OnReload: func(err error) { require.NoError(t, err); reloads++ }})
				require.NoError(t, err)
				replica, err := GeneratedCertificates(t.Context(), store, testNames, CertificateOptions{})
				require.NoError(t, err)
				request, err := c.Request(t.Context(), &csrTemplate, kind)
				require.NoError(t, err)
				require.Equal(t, servedLeaf(t, c), servedLeaf(t, replica), "a CSR does not change the certificate")

				chain := slices.Concat(ca.Sign(t, request, nil), ca.PEM())
				require.NoError(t, replica.Replace(t.Context(), chain), "any replica accepts the certificate")
				require.Equal(t, "bmc.example.test", servedLeaf(t, replica).Subject.CommonName)
				changed, err := c.refresh(t.Context())
				require.NoError(t, err)
				require.True(t, changed)
				leaf, text := c.Current()
				require.Equal(t, servedLeaf(t, replica), leaf)
				require.Equal(t, string(chain), string(text))
				require.Zero(t, reloads)
				stored, err := store.Load(t.Context())
				require.NoError(t, err)
				require.Empty(t, stored.Pending, "the key is no longer pending")

				renewed := ca.Sign(t, request, func(c *x509.Certificate) { c.SerialNumber = big.NewInt(3) })
				require.NoError(t, c.Replace(t.Context(), renewed), "renewal for the current key")
				require.Equal(t, 1, reloads)
			})
		}
	}
}

func TestInvalidCertificatesAreRejected(t *testing.T) {
	ca := pki.NewAuthority(t)
	c, err := GeneratedCertificates(t.Context(), &memoryStore{}, testNames, CertificateOptions{})
	require.NoError(t, err)
	before := servedLeaf(t, c)
	request, err := c.Request(t.Context(), &csrTemplate, KeyP256)
	require.NoError(t, err)
	good := string(ca.Sign(t, request, nil))
	other, err := GeneratedCertificates(t.Context(), &memoryStore{}, testNames, CertificateOptions{})
	require.NoError(t, err)
	foreign, err := other.Request(t.Context(), &csrTemplate, KeyP256)
	require.NoError(t, err)
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	require.NoError(t, err)
	private, err := encodeKey(key)
	require.NoError(t, err)
	broken := strings.Replace(good, "\n", "\nAAAA", 1)
	cases := map[string]struct {
		chain, wantReason string
		malformed         bool
	}{
		"empty":                    {"", "not in PEM", true},
		"no PEM":                   {"MIIB", "not in PEM", true},
		"broken base64":            {strings.Replace(good, "\n", "\n!", 1), "not in PEM", true},
		"no certificate inside":    {broken, "cannot be read", true},
		"truncated last block":     {good + "-----BEGIN CERTIFICATE-----\nMIIB", "not in PEM", true},
		"with a private key":       {good + string(private), "not a certificate", true},
		"a private key alone":      {string(private), "not a certificate", true},
		"CSR":                      {string(request), "not a certificate", true},
		"too many":                 {strings.Repeat(good, maxChainLength+1), "more than", true},
		"CSR from another service": {string(ca.Sign(t, foreign, nil)), "matches neither", false},
	}
	for name, test := range cases {
		t.Run(name, func(t *testing.T) {
			err := c.Replace(t.Context(), []byte(test.chain))
			var certErr *CertificateError
			require.ErrorAs(t, err, &certErr)
			require.Contains(t, certErr.Reason, test.wantReason)
			require.Equal(t, test.malformed, certErr.Malformed)
			require.Equal(t, before, servedLeaf(t, c))
		})
	}
	require.NoError(t, c.Replace(t.Context(), []byte("some text before\n"+good)), "rejections do not invalidate the CSR")
}

func TestCheckRejectsAReplacement(t *testing.T) {
	store := &memoryStore{}
	c, err := GeneratedCertificates(t.Context(), store, testNames, CertificateOptions{Check: func(leaf *x509.Certificate) error {
		if leaf.Subject.CommonName != generatedBy {
			return errors.New("unusable")
		}
		return nil
	}})
	require.NoError(t, err)
	before := servedLeaf(t, c)
	request, err := c.Request(t.Context(), &csrTemplate, KeyP256)
	require.NoError(t, err)
	chain := pki.NewAuthority(t).Sign(t, request, nil)
	require.Equal(t, &CertificateError{Reason: "The certificate does not fit the configuration: unusable."}, c.Replace(t.Context(), chain))

	unchecked, err := GeneratedCertificates(t.Context(), store, testNames, CertificateOptions{})
	require.NoError(t, err)
	require.NoError(t, unchecked.Replace(t.Context(), chain))
	_, err = c.refresh(t.Context())
	require.EqualError(t, err, "unusable")
	require.Equal(t, before, servedLeaf(t, c))
}

func TestPendingKeysAreBounded(t *testing.T) {
	ca, store := pki.NewAuthority(t), &memoryStore{}
	c, err := GeneratedCertificates(t.Context(), store, testNames, CertificateOptions{})
	require.NoError(t, err)
	var requests [][]byte
	for range maxPending + 2 {
		request, err := c.Request(t.Context(), &csrTemplate, KeyP256)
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

func TestFileCertificatesCannotBeReplaced(t *testing.T) {
	pair, dir := newPair(t), t.TempDir()
	path := filepath.Join(dir, "pair.pem")
	require.NoError(t, NewFilePairStore(path).Change(t.Context(), func(m *Material) error { m.Pair = pair; return nil }))
	c, err := FileCertificates(t.Context(), path, path, CertificateOptions{})
	require.NoError(t, err)
	require.True(t, c.Given())
	_, err = c.Request(t.Context(), &csrTemplate, KeyP256)
	require.ErrorIs(t, err, ErrGivenCertificate)
	require.ErrorIs(t, c.Replace(t.Context(), pair.Certificate), ErrGivenCertificate)
}

func TestStoreNotificationTriggersReload(t *testing.T) {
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
	poll.Until(t, func() bool { return servedLeaf(t, c).Equal(parseLeaf(t, next)) }, poll.Timeout, time.Millisecond)
	require.False(t, before.Equal(next))
}

func TestFailedReplaceKeepsCertificate(t *testing.T) {
	ca, store, errStore := pki.NewAuthority(t), &memoryStore{}, errors.New("store failed")
	c, err := GeneratedCertificates(t.Context(), store, testNames, CertificateOptions{})
	require.NoError(t, err)
	before := servedLeaf(t, c)
	request, err := c.Request(t.Context(), &csrTemplate, KeyP256)
	require.NoError(t, err)
	store.set(store.pair, errStore)
	require.ErrorIs(t, c.Replace(t.Context(), ca.Sign(t, request, nil)), errStore)
	require.Equal(t, before, servedLeaf(t, c))
}

func FuzzParseChain(f *testing.F) {
	f.Add("-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n")
	f.Add("")
	f.Fuzz(func(t *testing.T, text string) {
		certificates, err := parseChain([]byte(text))
		require.Equal(t, err == nil, len(certificates) > 0)
	})
}
