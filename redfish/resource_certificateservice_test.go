package redfish_test

import (
	"bytes"
	"context"
	"crypto/ecdsa"
	"crypto/rsa"
	"crypto/x509"
	"encoding/json"
	"log/slog"
	"maps"
	"math/big"
	"net/http"
	"net/netip"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// pairStore keeps a key pair in memory.
type pairStore struct {
	mu     sync.Mutex
	stored tlscert.Material
	err    error // returned by Change
}

func (*pairStore) Changed() <-chan struct{} { return nil }

func (s *pairStore) Load(context.Context) (tlscert.Material, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.stored.Key == nil {
		return tlscert.Material{}, tlscert.ErrNoPair
	}
	return s.stored, nil
}

func (s *pairStore) Change(_ context.Context, edit func(*tlscert.Material) error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.err != nil {
		return s.err
	}
	next := s.stored
	if err := edit(&next); err != nil {
		return err
	}
	s.stored = next
	return nil
}

// testCertificates is shared by the tests that do not replace it. It is valid at testTime.
var testCertificates = sync.OnceValue(func() *tlscert.Certificates { return newCertificates(&pairStore{}) })

func newCertificates(store tlscert.PairStore) *tlscert.Certificates {
	names := tlscert.Names{DNS: []string{"bmc.example.test"}, IPs: []netip.Addr{netip.MustParseAddr("192.0.2.10")}}
	certificates, err := tlscert.GeneratedCertificates(context.Background(), store, names, tlscert.CertificateOptions{Now: func() time.Time { return testTime }})
	if err != nil {
		panic(err)
	}
	return certificates
}

const (
	certificateURI = manager + "cp1.node-0/NetworkProtocol/HTTPS/Certificates/1"
	csrURI         = "/redfish/v1/CertificateService/Actions/CertificateService.GenerateCSR"
	replaceURI     = "/redfish/v1/CertificateService/Actions/CertificateService.ReplaceCertificate"
)

func withCertificates(certificates *tlscert.Certificates) *redfish.Service {
	o := options(newBackend())
	o.Certificates = certificates
	return redfish.New(o)
}

// params merges changes into base and encodes the result. A nil value removes a parameter.
func params(t *testing.T, base map[string]any, changes map[string]any) string {
	t.Helper()
	all := maps.Clone(base)
	maps.Copy(all, changes)
	maps.DeleteFunc(all, func(_ string, v any) bool { return v == nil })
	text, err := json.Marshal(all)
	require.NoError(t, err)
	return string(text)
}

var (
	minimalCSR    = map[string]any{"CommonName": "bmc.example.test", "CertificateCollection": idRef(path.Dir(certificateURI))}
	replaceParams = map[string]any{"CertificateUri": idRef(certificateURI), "CertificateType": "PEM"}
)

func idRef(uri string) map[string]string { return map[string]string{"@odata.id": uri} }

// generateCSR calls the action and returns the PEM CSR.
func generateCSR(t *testing.T, s *redfish.Service, changes map[string]any) []byte {
	t.Helper()
	resp := serve(s, request(http.MethodPost, csrURI, "admin", params(t, minimalCSR, changes)))
	require.Equal(t, http.StatusOK, resp.Code, resp.Body.String())
	require.NotContains(t, resp.Body.String(), "PRIVATE")
	var body struct {
		CSRString             string
		CertificateCollection map[string]string
	}
	require.NoError(t, json.Unmarshal(resp.Body.Bytes(), &body))
	require.Equal(t, idRef(path.Dir(certificateURI)), body.CertificateCollection)
	return []byte(body.CSRString)
}

func signCSR(t *testing.T, csr []byte, until time.Time) string {
	t.Helper()
	return string(pki.NewAuthority(t).Sign(t, csr, func(c *x509.Certificate) {
		c.SerialNumber, c.NotBefore, c.NotAfter = big.NewInt(0x0a1b), testTime.Add(-time.Hour), until
		c.KeyUsage = x509.KeyUsageDigitalSignature | x509.KeyUsageKeyEncipherment
	}))
}

// The replacement shows under every manager.
func TestGenerateCSRAndReplaceCertificate(t *testing.T) { // SEC_DEFAULT_CERT_REPLACE
	s := withCertificates(newCertificates(&pairStore{}))
	before := serve(s, get("reader", certificateURI+"x"))
	require.Equal(t, http.StatusNotFound, before.Code)
	etag := serve(s, get("operator", certificateURI)).Header().Get("ETag")
	certificate := signCSR(t, generateCSR(t, s, nil), testTime.AddDate(1, 0, 0))
	resp := serve(s, request(http.MethodPost, replaceURI, "admin", params(t, replaceParams, map[string]any{"CertificateString": certificate})))
	require.Equal(t, http.StatusNoContent, resp.Code, resp.Body.String())
	require.Equal(t, certificateURI, resp.Header().Get("Location"))

	resp = serve(s, get("operator", certificateURI))
	require.Equal(t, http.StatusOK, resp.Code)
	require.NotEqual(t, etag, resp.Header().Get("ETag"))
	var shown map[string]any
	require.NoError(t, json.Unmarshal(resp.Body.Bytes(), &shown))
	for property, want := range map[string]any{
		"CertificateString": certificate, "CertificateType": "PEM", "SerialNumber": "0A:1B", "FingerprintHashAlgorithm": "TPM_ALG_SHA256",
		"ValidNotAfter": testTime.AddDate(1, 0, 0).UTC().Format(time.RFC3339), "CertificateUsageTypes": []any{"Web"},
		"KeyUsage": []any{"DigitalSignature", "KeyEncipherment", "ServerAuthentication"},
		"Subject":  map[string]any{"CommonName": "bmc.example.test", "DisplayString": "CN=bmc.example.test", "AlternativeNames": []any{"bmc.example.test"}},
		"Issuer":   map[string]any{"CommonName": "Test CA", "Organization": "Example", "DisplayString": "CN=Test CA,O=Example"},
	} {
		require.Equal(t, want, shown[property], property)
	}
	require.Len(t, shown["Fingerprint"], 32*3-1)
	other := serve(s, get("admin", strings.Replace(certificateURI, "cp1.node-0", "cp2.node-0", 1)))
	require.Contains(t, other.Body.String(), `"0A:1B"`)
}

func TestCSRReflectsParameters(t *testing.T) {
	s := withCertificates(newCertificates(&pairStore{}))
	parsed := pki.ParseRequest(t, generateCSR(t, s, map[string]any{
		"AlternativeNames": []string{"bmc.example.test", "*.bmc.example.test", "192.0.2.10", "2001:db8::10"}, "Organization": "Example", "OrganizationalUnit": "Lab",
		"City": "Bern", "State": "BE", "Country": "CH", "Email": "bmc@example.test", "KeyUsage": []string{}, "Surname": "", "ContactPerson": nil,
	}))
	require.Equal(t, "CN=bmc.example.test,OU=Lab,O=Example,L=Bern,ST=BE,C=CH", parsed.Subject.String())
	require.Equal(t, []string{"bmc.example.test", "*.bmc.example.test"}, parsed.DNSNames)
	require.Equal(t, []string{"bmc@example.test"}, parsed.EmailAddresses)
	require.Len(t, parsed.IPAddresses, 2)
	require.Empty(t, pki.ParseRequest(t, generateCSR(t, s, map[string]any{"CommonName": "Our BMC"})).DNSNames, "the common name is not a host name")
	personal := pki.ParseRequest(t, generateCSR(t, s, map[string]any{
		"Country": "ch", "ContactPerson": "Operations", "KeyUsage": []string{"ServerAuthentication"}, "AlternativeNames": []string{""}, "KeyBitLength": "",
	}))
	require.Equal(t, []string{"CH"}, personal.Subject.Country)
	require.Contains(t, personal.Subject.String(), "2.5.4.41=")

	keys := map[string]struct {
		params map[string]any
		bits   int // of an RSA key; of a curve otherwise
		rsa    bool
	}{
		"default":                 {nil, 256, false},
		"ECDSA":                   {map[string]any{"KeyPairAlgorithm": "TPM_ALG_ECDSA"}, 256, false},
		"a curve":                 {map[string]any{"KeyCurveId": "TPM_ECC_NIST_P384"}, 384, false},
		"RSA":                     {map[string]any{"KeyPairAlgorithm": "TPM_ALG_RSA"}, 3072, true},
		"a length":                {map[string]any{"KeyBitLength": 2048}, 2048, true},
		"RSA with a curve":        {map[string]any{"KeyPairAlgorithm": "TPM_ALG_RSA", "KeyBitLength": 2048, "KeyCurveId": "TPM_ECC_NIST_P256"}, 2048, true},
		"ECDSA with RSA's length": {map[string]any{"KeyPairAlgorithm": "TPM_ALG_ECDSA", "KeyBitLength": 2048}, 256, false},
		"a curve's length":        {map[string]any{"KeyBitLength": 384}, 384, false},
		"RSA of 4096":             {map[string]any{"KeyPairAlgorithm": "TPM_ALG_RSA", "KeyBitLength": 4096}, 4096, true},
	}
	for name, test := range keys {
		t.Run(name, func(t *testing.T) {
			if test.bits > 2048 {
				tier.Full(t, "generates a large RSA key")
			}
			switch key := pki.ParseRequest(t, generateCSR(t, s, test.params)).PublicKey.(type) {
			case *rsa.PublicKey:
				require.True(t, test.rsa)
				require.Equal(t, test.bits, key.N.BitLen())
			case *ecdsa.PublicKey:
				require.False(t, test.rsa)
				require.Equal(t, test.bits, key.Curve.Params().BitSize)
			default:
				require.Fail(t, "unexpected key type", "%T", key)
			}
		})
	}
}

// badAction is an action request and its expected error.
type badAction struct {
	changes   map[string]any
	status    int
	wantTexts []string
}

func (r badAction) run(t *testing.T, s *redfish.Service, uri string, base map[string]any) {
	t.Helper()
	resp := serve(s, request(http.MethodPost, uri, "admin", params(t, base, r.changes)))
	require.Equal(t, r.status, resp.Code, resp.Body.String())
	for _, text := range r.wantTexts {
		require.Contains(t, resp.Body.String(), text)
	}
}

func TestInvalidCSRParametersAreRejected(t *testing.T) {
	s := withCertificates(newCertificates(&pairStore{}))
	long := strings.Repeat("x", 65)
	cases := map[string]badAction{
		"no name":               {map[string]any{"CommonName": nil}, 400, []string{"ActionParameterMissing", "CommonName"}},
		"empty name":            {map[string]any{"CommonName": ""}, 400, []string{"ActionParameterValueFormatError"}},
		"name with a newline":   {map[string]any{"CommonName": "a\nb"}, 400, []string{"ActionParameterValueFormatError"}},
		"long name":             {map[string]any{"CommonName": long}, 400, []string{"ActionParameterValueFormatError"}},
		"number for a name":     {map[string]any{"CommonName": 1}, 400, []string{"ActionParameterValueTypeError"}},
		"no collection":         {map[string]any{"CertificateCollection": nil}, 400, []string{"ActionParameterMissing"}},
		"text for a collection": {map[string]any{"CertificateCollection": "x"}, 400, []string{"ActionParameterValueError"}},
		"list for a collection": {map[string]any{"CertificateCollection": []string{"x"}}, 400, []string{"ActionParameterValueTypeError"}},
		"another resource":      {map[string]any{"CertificateCollection": idRef(manager + "cp1.node-0")}, 400, []string{"ActionParameterValueError", "must link to a CertificateCollection"}},
		"no such machine":       {map[string]any{"CertificateCollection": idRef(strings.Replace(path.Dir(certificateURI), "node-0", "none", 1))}, 400, []string{"ActionParameterValueError"}},
		"long organization":     {map[string]any{"Organization": long}, 400, []string{"ActionParameterValueFormatError", "Organization"}},
		"country by its name":   {map[string]any{"Country": "Switzerland"}, 400, []string{"ActionParameterValueFormatError", "Country"}},
		"email without host":    {map[string]any{"Email": "bmc"}, 400, []string{"ActionParameterValueFormatError", "Email"}},
		"bad alternative name":  {map[string]any{"AlternativeNames": []string{"a b"}}, 400, []string{"ActionParameterValueFormatError", "AlternativeNames"}},
		"many names":            {map[string]any{"AlternativeNames": make([]string, 33)}, 400, []string{"ActionParameterValueError", "At most 32 names"}},
		"names as a text":       {map[string]any{"AlternativeNames": "a"}, 400, []string{"ActionParameterValueTypeError"}},
		"unknown algorithm":     {map[string]any{"KeyPairAlgorithm": "TPM_ALG_SM2"}, 400, []string{"ActionParameterValueNotInList", "TPM_ALG_SM2"}},
		"unknown curve":         {map[string]any{"KeyCurveId": "TPM_ECC_BN_P256"}, 400, []string{"ActionParameterValueNotInList"}},
		"short RSA key":         {map[string]any{"KeyBitLength": 1024}, 400, []string{"ActionParameterValueNotInList", "1024"}},
		"two kinds of key":      {map[string]any{"KeyBitLength": 2048, "KeyCurveId": "TPM_ECC_NIST_P256"}, 400, []string{"ActionParameterNotSupported", "KeyBitLength"}},
		"key usage":             {map[string]any{"KeyUsage": []string{"CodeSigning"}}, 400, []string{"ActionParameterNotSupported", "KeyUsage"}},
		"a password":            {map[string]any{"ChallengePassword": "secret-A"}, 400, []string{"ActionParameterNotSupported"}},
		"unknown parameter":     {map[string]any{"Colour": "red"}, 400, []string{"ActionParameterUnknown"}},
	}
	for name, test := range cases {
		t.Run(name, func(t *testing.T) { test.run(t, s, csrURI, minimalCSR) })
	}
}

func TestInvalidReplacementKeepsCertificate(t *testing.T) {
	s := withCertificates(newCertificates(&pairStore{}))
	before := serve(s, get("admin", certificateURI)).Body.String()
	good := signCSR(t, generateCSR(t, s, nil), testTime.AddDate(1, 0, 0))
	other := withCertificates(newCertificates(&pairStore{}))
	private := "-----BEGIN PRIVATE KEY-----\nc2VjcmV0\n-----END PRIVATE KEY-----\n"
	cases := map[string]badAction{
		"nothing":            {nil, 400, []string{"ActionParameterMissing", "CertificateString"}},
		"no type":            {map[string]any{"CertificateString": good, "CertificateType": nil}, 400, []string{"ActionParameterMissing", "CertificateType"}},
		"another form":       {map[string]any{"CertificateString": good, "CertificateType": "PKCS7"}, 400, []string{"ActionParameterValueNotInList", "PKCS7"}},
		"no URI":             {map[string]any{"CertificateString": good, "CertificateUri": nil}, 400, []string{"ActionParameterMissing", "CertificateUri"}},
		"wrong URI":          {map[string]any{"CertificateString": good, "CertificateUri": idRef(path.Dir(certificateURI))}, 400, []string{"must link to a Certificate"}},
		"malformed":          {map[string]any{"CertificateString": "x"}, 400, []string{"ActionParameterValueFormatError", "not in PEM"}},
		"with a private key": {map[string]any{"CertificateString": good + private}, 400, []string{"ActionParameterValueFormatError", "GenerateCSR"}},
		"wrong type":         {map[string]any{"CertificateString": []string{private}}, 400, []string{"ActionParameterValueTypeError"}},
		"for another key":    {map[string]any{"CertificateString": signCSR(t, generateCSR(t, other, nil), testTime.AddDate(1, 0, 0))}, 400, []string{"ActionParameterValueError", "matches neither the current key"}},
		"expired":            {map[string]any{"CertificateString": signCSR(t, generateCSR(t, s, nil), testTime.Add(-time.Minute))}, 400, []string{"ActionParameterValueError", "expired"}},
	}
	for name, test := range cases {
		t.Run(name, func(t *testing.T) {
			resp := serve(s, request(http.MethodPost, replaceURI, "admin", params(t, replaceParams, test.changes)))
			require.NotContains(t, resp.Body.String(), "c2VjcmV0")
			require.NotContains(t, resp.Body.String(), "secret-A")
			test.run(t, s, replaceURI, replaceParams)
			require.Equal(t, before, serve(s, get("admin", certificateURI)).Body.String())
		})
	}
}

func TestUnreplaceableCertificateExplainsWhy(t *testing.T) {
	file := filepath.Join(t.TempDir(), "tls.pem")
	store := tlscert.NewFilePairStore(file)
	_, err := tlscert.GeneratedCertificates(t.Context(), store, tlscert.Names{DNS: []string{"bmc.example.test"}}, tlscert.CertificateOptions{})
	require.NoError(t, err)
	fromFiles, err := tlscert.FileCertificates(t.Context(), file, file, tlscert.CertificateOptions{})
	require.NoError(t, err)
	cases := map[string]struct {
		certificates *tlscert.Certificates
		action       badAction
		description  string
		blocker      string
	}{
		"loaded from files":      {fromFiles, badAction{status: 409, wantTexts: []string{"server.tls.cert_file"}}, "server.tls.cert_file", "FromFile"},
		"no access to the store": {newCertificates(&pairStore{err: tlscert.ErrNoPairStore}), badAction{status: 501, wantTexts: []string{"Cannot store a private key"}}, "cannot store a private key", "NoKeyStore"},
	}
	for name, test := range cases {
		t.Run(name, func(t *testing.T) {
			s := withCertificates(test.certificates)
			body := serve(s, get("admin", certificateURI)).Body.String()
			require.Contains(t, body, test.description)
			require.Contains(t, body, `"ReplacementBlocker":"`+test.blocker+`"`)
			test.action.run(t, s, csrURI, minimalCSR)
			_, chain := test.certificates.Current()
			test.action.run(t, s, replaceURI, map[string]any{"CertificateUri": idRef(certificateURI), "CertificateType": "PEM", "CertificateString": string(chain)})
		})
	}
}

func TestWithoutTLSThereAreNoCertificates(t *testing.T) {
	s := withCertificates(nil)
	for _, uri := range []string{
		certificateURI, path.Dir(certificateURI), "/redfish/v1/CertificateService", "/redfish/v1/CertificateService/CertificateLocations",
		"/redfish/v1/CertificateService/GenerateCSRActionInfo",
	} {
		require.Equal(t, http.StatusNotFound, serve(s, get("admin", uri)).Code, uri)
	}
	for _, uri := range []string{csrURI, replaceURI} {
		require.Equal(t, http.StatusNotFound, serve(s, request(http.MethodPost, uri, "admin", "{}")).Code, uri)
	}
	require.NotContains(t, serve(s, get("admin", "/redfish/v1/")).Body.String(), "CertificateService")
	protocols := serve(s, get("admin", manager+"cp1.node-0/NetworkProtocol")).Body.String()
	require.Contains(t, protocols, `"HTTP":{"ProtocolEnabled":true,"Port":8443},"HTTPS":{"ProtocolEnabled":false,"Port":null}`)
}

// The log names the subject but contains no key or certificate.
func TestReplacementsAreAudited(t *testing.T) {
	var log bytes.Buffer
	o := options(newBackend())
	o.Certificates, o.Logger = newCertificates(&pairStore{}), slog.New(slog.NewJSONHandler(&log, nil))
	s := redfish.New(o)
	certificate := signCSR(t, generateCSR(t, s, nil), testTime.AddDate(1, 0, 0))
	require.Equal(t, http.StatusNoContent, serve(s, request(http.MethodPost, replaceURI, "admin", params(t, replaceParams, map[string]any{"CertificateString": certificate}))).Code)
	require.NotContains(t, log.String(), "-----BEGIN")
	require.Contains(t, log.String(), `"commonName":"bmc.example.test","key":"P-256"`)
	require.Contains(t, log.String(), `"subject":"CN=bmc.example.test"`)
}
