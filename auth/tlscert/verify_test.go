package tlscert

import (
	"crypto/x509"
	"crypto/x509/pkix"
	"net"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
)

type edit = func(*x509.Certificate)

func withoutNames(c *x509.Certificate) { c.DNSNames = nil }
func expired(c *x509.Certificate)      { c.NotAfter = time.Now().Add(-time.Second) }
func future(c *x509.Certificate)       { c.NotBefore = time.Now().Add(time.Hour) }
func forClients(c *x509.Certificate)   { c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth} }
func withSHA1(c *x509.Certificate)     { c.SignatureAlgorithm = x509.ECDSAWithSHA1 }

func TestOnlyAChainThatClientsCanVerifyIsInstalled(t *testing.T) {
	c, err := GeneratedCertificates(t.Context(), &memoryStore{}, testNames, CertificateOptions{})
	require.NoError(t, err)
	request, err := c.Request(t.Context(), &csrTemplate, KeyP256)
	require.NoError(t, err)
	root := pki.NewAuthority(t)
	issuer, unrelated := root.Intermediate(t, "Issuer", nil), root.Intermediate(t, "Other", nil)
	good := issuer.Sign(t, request, nil)
	leaf := func(change edit) [][]byte { return [][]byte{issuer.Sign(t, request, change)} }
	issuedBy := func(change edit) [][]byte {
		ca := root.Intermediate(t, "Issuer", change)
		return [][]byte{ca.Sign(t, request, nil), ca.PEM()}
	}
	critical := []pkix.Extension{{Id: []int{1, 2, 3, 4}, Critical: true, Value: []byte{5, 0}}}

	for name, test := range map[string]struct {
		chain [][]byte
		// refusal is empty if the chain is accepted.
		refusal string
	}{
		"leaf alone":            {leaf(nil), ""},
		"whole chain":           {[][]byte{good, issuer.PEM(), root.PEM()}, ""},
		"CAs in any order":      {[][]byte{good, root.PEM(), issuer.PEM()}, ""},
		"leaf twice":            {[][]byte{good, good, issuer.PEM()}, ""},
		"wildcard":              {leaf(func(c *x509.Certificate) { c.DNSNames = []string{"*.example.test"} }), ""},
		"only an IP address":    {leaf(func(c *x509.Certificate) { c.DNSNames, c.IPAddresses = nil, []net.IP{{192, 0, 2, 1}} }), ""},
		"no extended usage":     {leaf(func(c *x509.Certificate) { c.ExtKeyUsage = nil }), ""},
		"CA's clock ahead":      {issuedBy(func(c *x509.Certificate) { c.NotBefore = time.Now().Add(time.Minute) }), ""},
		"no names":              {leaf(withoutNames), "subject alternative name"},
		"only an email address": {leaf(func(c *x509.Certificate) { c.DNSNames, c.EmailAddresses = nil, []string{"a@example.test"} }), "subject alternative name"},
		"IP address as DNS":     {leaf(func(c *x509.Certificate) { c.DNSNames = []string{"192.0.2.1"} }), "subject alternative name"},
		"expired":               {leaf(expired), "^The certificate expired"},
		"not valid yet":         {leaf(future), "^The certificate is not valid before"},
		"for clients":           {leaf(forClients), "server authentication"},
		"key not for TLS":       {leaf(func(c *x509.Certificate) { c.KeyUsage = x509.KeyUsageCRLSign }), "digital signature"},
		"SHA-1":                 {leaf(withSHA1), "SHA1"},
		"unknown extension":     {leaf(func(c *x509.Certificate) { c.ExtraExtensions = critical }), "critical extension"},
		"unrelated CA":          {[][]byte{good, unrelated.PEM()}, `^Certificate 2 .*"Other".* has not issued`},
		"unrelated CA last":     {[][]byte{good, issuer.PEM(), unrelated.PEM()}, "^Certificate 3 .* has not issued"},
		"CA with another key":   {[][]byte{good, root.Intermediate(t, "Issuer", nil).PEM()}, "has not issued"},
		"gap":                   {[][]byte{good, root.PEM()}, "missing"},
		"reversed":              {[][]byte{root.PEM(), issuer.PEM(), good}, "wrong order"},
		"reversed with a gap":   {[][]byte{root.PEM(), good}, "wrong order"},
		"expired CA":            {issuedBy(expired), "^Certificate 2 .* expired"},
		"CA not valid yet":      {issuedBy(future), "^Certificate 2 .* not valid before"},
		"CA signed with SHA-1":  {issuedBy(withSHA1), "^Certificate 2 .*SHA1"},
		"CA for clients":        {issuedBy(forClients), "server authentication"},
		"issuer is no CA":       {issuedBy(func(c *x509.Certificate) { c.IsCA = false }), "is not a CA"},
		"CA for other names":    {issuedBy(func(c *x509.Certificate) { c.PermittedDNSDomains = []string{"other.test"} }), "not permitted"},
	} {
		t.Run(name, func(t *testing.T) {
			before := servedLeaf(t, c)
			err := c.Replace(t.Context(), slices.Concat(test.chain...))
			if test.refusal == "" {
				require.NoError(t, err)
				return
			}
			var refusal *CertificateError
			require.ErrorAs(t, err, &refusal)
			require.Regexp(t, test.refusal, refusal.Reason)
			require.False(t, refusal.Malformed)
			require.Equal(t, before, servedLeaf(t, c))
		})
	}
}

func TestAnExistingChainThatClientsCannotVerifyIsServedWithAWarning(t *testing.T) {
	nameless, key := pki.SelfSigned(t, &x509.Certificate{NotAfter: time.Now().Add(time.Hour)})
	good := newPair(t)
	for name, test := range map[string]struct {
		pair     Pair
		warnings int
	}{
		"generated":     {good, 0},
		"no names":      {Pair{nameless, key}, 1},
		"unrelated CA":  {Pair{slices.Concat(good.Certificate, pki.NewAuthority(t).PEM()), good.Key}, 1},
		"unreadable CA": {Pair{slices.Concat(good.Certificate, encodeChain([][]byte{{1}})), good.Key}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "tls.pem")
			require.NoError(t, os.WriteFile(path, slices.Concat(test.pair.Certificate, test.pair.Key), 0o600))
			warnings := 0
			options := CertificateOptions{OnUnverifiable: func(error) { warnings++ }}
			mounted, err := FileCertificates(t.Context(), path, path, options)
			require.NoError(t, err)
			stored, err := GeneratedCertificates(t.Context(), &memoryStore{pair: &test.pair}, testNames, options)
			require.NoError(t, err)
			for _, c := range []*Certificates{mounted, stored} {
				_, err := c.refresh(t.Context())
				require.NoError(t, err)
				_, served := c.Current()
				require.Equal(t, test.pair.Certificate, served)
			}
			require.Equal(t, 2*test.warnings, warnings, "a reload does not repeat the warning")
		})
	}
}
