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

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// pairStore keeps a key pair in memory.
type pairStore struct {
	mu   sync.Mutex
	kept auth.Material
	err  error // what every change is answered with
}

func (*pairStore) Changed() <-chan struct{} { return nil }

func (s *pairStore) Load(context.Context) (auth.Material, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.kept.Key == nil {
		return auth.Material{}, auth.ErrNoPair
	}
	return s.kept, nil
}

func (s *pairStore) Change(_ context.Context, edit func(*auth.Material) error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.err != nil {
		return s.err
	}
	next := s.kept
	if err := edit(&next); err != nil {
		return err
	}
	s.kept = next
	return nil
}

// testCertificates are those of all services that do not need their own, valid at the time of the tests.
var testCertificates = sync.OnceValue(func() *auth.Certificates { return certificatesIn(&pairStore{}) })

func certificatesIn(store auth.PairStore) *auth.Certificates {
	names := auth.Names{DNS: []string{"bmc.example.test"}, IPs: []netip.Addr{netip.MustParseAddr("192.0.2.10")}}
	certificates, err := auth.GeneratedCertificates(context.Background(), store, names, auth.CertificateOptions{Now: func() time.Time { return then }})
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

// withCertificates is a service with its own certificate.
func withCertificates(certificates *auth.Certificates) *redfish.Service {
	o := options(odd())
	o.Certificates = certificates
	return redfish.New(o)
}

// params are the parameters of an action; those that are changed to nil are left out.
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
	leastCSR = map[string]any{"CommonName": "bmc.example.test", "CertificateCollection": idRef(path.Dir(certificateURI))}
	replacer = map[string]any{"CertificateUri": idRef(certificateURI), "CertificateType": "PEM"}
)

func idRef(uri string) map[string]string { return map[string]string{"@odata.id": uri} }

// csr is the request for a certificate that the service makes, in PEM.
func csr(t *testing.T, s *redfish.Service, changes map[string]any) []byte {
	t.Helper()
	resp := serve(s, request(http.MethodPost, csrURI, "admin", params(t, leastCSR, changes)))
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

// signed is a certificate of the request, made by an authority.
func signed(t *testing.T, csr []byte, until time.Time) string {
	t.Helper()
	return string(pki.NewAuthority(t).Sign(t, csr, func(c *x509.Certificate) {
		c.SerialNumber, c.NotBefore, c.NotAfter = big.NewInt(0x0a1b), then.Add(-time.Hour), until
		c.KeyUsage = x509.KeyUsageDigitalSignature | x509.KeyUsageKeyEncipherment
	}))
}

// A request is signed elsewhere; its certificate takes the place of the generated one under every manager.
func TestACertificateIsRequestedAndReplaced(t *testing.T) { // SEC_DEFAULT_CERT_REPLACE
	s := withCertificates(certificatesIn(&pairStore{}))
	before := serve(s, get("reader", certificateURI+"x"))
	require.Equal(t, http.StatusNotFound, before.Code)
	etag := serve(s, get("operator", certificateURI)).Header().Get("ETag")
	certificate := signed(t, csr(t, s, nil), then.AddDate(1, 0, 0))
	resp := serve(s, request(http.MethodPost, replaceURI, "admin", params(t, replacer, map[string]any{"CertificateString": certificate})))
	require.Equal(t, http.StatusNoContent, resp.Code, resp.Body.String())
	require.Equal(t, certificateURI, resp.Header().Get("Location"))

	resp = serve(s, get("operator", certificateURI))
	require.Equal(t, http.StatusOK, resp.Code)
	require.NotEqual(t, etag, resp.Header().Get("ETag"))
	var shown map[string]any
	require.NoError(t, json.Unmarshal(resp.Body.Bytes(), &shown))
	for property, want := range map[string]any{
		"CertificateString": certificate, "CertificateType": "PEM", "SerialNumber": "0A:1B", "FingerprintHashAlgorithm": "TPM_ALG_SHA256",
		"ValidNotAfter": then.AddDate(1, 0, 0).UTC().Format(time.RFC3339), "CertificateUsageTypes": []any{"Web"},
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

func TestACertificateRequestSaysWhatWasAskedFor(t *testing.T) {
	s := withCertificates(certificatesIn(&pairStore{}))
	made := pki.ParseRequest(t, csr(t, s, map[string]any{
		"AlternativeNames": []string{"bmc.example.test", "*.bmc.example.test", "192.0.2.10", "2001:db8::10"}, "Organization": "Example", "OrganizationalUnit": "Lab",
		"City": "Bern", "State": "BE", "Country": "CH", "Email": "bmc@example.test", "KeyUsage": []string{}, "Surname": "", "ContactPerson": nil,
	}))
	require.Equal(t, "CN=bmc.example.test,OU=Lab,O=Example,L=Bern,ST=BE,C=CH", made.Subject.String())
	require.Equal(t, []string{"bmc.example.test", "*.bmc.example.test"}, made.DNSNames)
	require.Equal(t, []string{"bmc@example.test"}, made.EmailAddresses)
	require.Len(t, made.IPAddresses, 2)
	require.Empty(t, pki.ParseRequest(t, csr(t, s, map[string]any{"CommonName": "Our BMC"})).DNSNames, "it is no name of a host")

	keys := map[string]struct {
		asked map[string]any
		bits  int // of an RSA key; of a curve otherwise
		rsa   bool
	}{
		"nothing said": {nil, 256, false},
		"ECDSA":        {map[string]any{"KeyPairAlgorithm": "TPM_ALG_ECDSA"}, 256, false},
		"a curve":      {map[string]any{"KeyCurveId": "TPM_ECC_NIST_P384"}, 384, false},
		"RSA":          {map[string]any{"KeyPairAlgorithm": "TPM_ALG_RSA"}, 3072, true},
		"a length":     {map[string]any{"KeyBitLength": 2048}, 2048, true},
		"RSA of 4096":  {map[string]any{"KeyPairAlgorithm": "TPM_ALG_RSA", "KeyBitLength": 4096}, 4096, true},
	}
	for name, test := range keys {
		t.Run(name, func(t *testing.T) {
			if test.bits > 2048 {
				tier.Full(t, "generates a large RSA key")
			}
			switch key := pki.ParseRequest(t, csr(t, s, test.asked)).PublicKey.(type) {
			case *rsa.PublicKey:
				require.True(t, test.rsa)
				require.Equal(t, test.bits, key.N.BitLen())
			case *ecdsa.PublicKey:
				require.False(t, test.rsa)
				require.Equal(t, test.bits, key.Curve.Params().BitSize)
			default:
				require.Fail(t, "a key of another kind", "%T", key)
			}
		})
	}
}

// badAction is a request for an action that is answered with an error.
type badAction struct {
	changes map[string]any
	status  int
	says    []string // in the answer
}

func (r badAction) try(t *testing.T, s *redfish.Service, uri string, base map[string]any) {
	t.Helper()
	resp := serve(s, request(http.MethodPost, uri, "admin", params(t, base, r.changes)))
	require.Equal(t, r.status, resp.Code, resp.Body.String())
	for _, text := range r.says {
		require.Contains(t, resp.Body.String(), text)
	}
}

func TestBadCertificateRequestsAreRefused(t *testing.T) {
	s := withCertificates(certificatesIn(&pairStore{}))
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
		"another resource":      {map[string]any{"CertificateCollection": idRef(manager + "cp1.node-0")}, 400, []string{"ActionParameterValueError", "no link to a CertificateCollection"}},
		"no such machine":       {map[string]any{"CertificateCollection": idRef(strings.Replace(path.Dir(certificateURI), "node-0", "none", 1))}, 400, []string{"ActionParameterValueError"}},
		"long organization":     {map[string]any{"Organization": long}, 400, []string{"ActionParameterValueFormatError", "Organization"}},
		"country by its name":   {map[string]any{"Country": "Switzerland"}, 400, []string{"ActionParameterValueFormatError", "Country"}},
		"email without host":    {map[string]any{"Email": "bmc"}, 400, []string{"ActionParameterValueFormatError", "Email"}},
		"bad alternative name":  {map[string]any{"AlternativeNames": []string{"a b"}}, 400, []string{"ActionParameterValueFormatError", "AlternativeNames"}},
		"many names":            {map[string]any{"AlternativeNames": make([]string, 33)}, 400, []string{"ActionParameterValueError", "too many"}},
		"names as a text":       {map[string]any{"AlternativeNames": "a"}, 400, []string{"ActionParameterValueTypeError"}},
		"unknown algorithm":     {map[string]any{"KeyPairAlgorithm": "TPM_ALG_SM2"}, 400, []string{"ActionParameterValueNotInList", "TPM_ALG_SM2"}},
		"unknown curve":         {map[string]any{"KeyCurveId": "TPM_ECC_BN_P256"}, 400, []string{"ActionParameterValueNotInList"}},
		"short RSA key":         {map[string]any{"KeyBitLength": 1024}, 400, []string{"ActionParameterValueNotInList", "1024"}},
		"a curve for RSA":       {map[string]any{"KeyPairAlgorithm": "TPM_ALG_RSA", "KeyCurveId": "TPM_ECC_NIST_P256"}, 400, []string{"ActionParameterNotSupported"}},
		"a length for ECDSA":    {map[string]any{"KeyPairAlgorithm": "TPM_ALG_ECDSA", "KeyBitLength": 256}, 400, []string{"ActionParameterNotSupported"}},
		"key usage":             {map[string]any{"KeyUsage": []string{"CodeSigning"}}, 400, []string{"ActionParameterNotSupported", "KeyUsage"}},
		"a password":            {map[string]any{"ChallengePassword": "secret-A"}, 400, []string{"ActionParameterNotSupported"}},
		"unknown parameter":     {map[string]any{"Colour": "red"}, 400, []string{"ActionParameterUnknown"}},
	}
	for name, test := range cases {
		t.Run(name, func(t *testing.T) { test.try(t, s, csrURI, leastCSR) })
	}
}

func TestBadReplacementsAreRefusedAndChangeNothing(t *testing.T) {
	s := withCertificates(certificatesIn(&pairStore{}))
	before := serve(s, get("admin", certificateURI)).Body.String()
	good := signed(t, csr(t, s, nil), then.AddDate(1, 0, 0))
	elsewhere := withCertificates(certificatesIn(&pairStore{}))
	private := "-----BEGIN PRIVATE KEY-----\nc2VjcmV0\n-----END PRIVATE KEY-----\n"
	cases := map[string]badAction{
		"nothing":            {nil, 400, []string{"ActionParameterMissing", "CertificateString"}},
		"no type":            {map[string]any{"CertificateString": good, "CertificateType": nil}, 400, []string{"ActionParameterMissing", "CertificateType"}},
		"another form":       {map[string]any{"CertificateString": good, "CertificateType": "PKCS7"}, 400, []string{"ActionParameterValueNotInList", "PKCS7"}},
		"no place":           {map[string]any{"CertificateString": good, "CertificateUri": nil}, 400, []string{"ActionParameterMissing", "CertificateUri"}},
		"another place":      {map[string]any{"CertificateString": good, "CertificateUri": idRef(path.Dir(certificateURI))}, 400, []string{"no link to a Certificate"}},
		"with a password":    {map[string]any{"CertificateString": good, "Password": "secret-A"}, 400, []string{"ActionParameterNotSupported", "Password"}},
		"malformed":          {map[string]any{"CertificateString": "x"}, 400, []string{"ActionParameterValueFormatError", "not in PEM"}},
		"with a private key": {map[string]any{"CertificateString": good + private}, 400, []string{"ActionParameterValueFormatError", "GenerateCSR"}},
		"wrong type":         {map[string]any{"CertificateString": []string{private}}, 400, []string{"ActionParameterValueTypeError"}},
		"for another key":    {map[string]any{"CertificateString": signed(t, csr(t, elsewhere, nil), then.AddDate(1, 0, 0))}, 400, []string{"ActionParameterValueError", "not for a key of this service"}},
		"expired":            {map[string]any{"CertificateString": signed(t, csr(t, s, nil), then.Add(-time.Minute))}, 400, []string{"ActionParameterValueError", "expired"}},
	}
	for name, test := range cases {
		t.Run(name, func(t *testing.T) {
			resp := serve(s, request(http.MethodPost, replaceURI, "admin", params(t, replacer, test.changes)))
			require.NotContains(t, resp.Body.String(), "c2VjcmV0")
			require.NotContains(t, resp.Body.String(), "secret-A")
			test.try(t, s, replaceURI, replacer)
			require.Equal(t, before, serve(s, get("admin", certificateURI)).Body.String())
		})
	}
}

// A certificate that cannot be replaced says why, and so does the answer.
func TestWhereACertificateCannotBeReplaced(t *testing.T) {
	file := filepath.Join(t.TempDir(), "tls.pem")
	kept := auth.NewFilePairStore(file)
	_, err := auth.GeneratedCertificates(t.Context(), kept, auth.Names{DNS: []string{"bmc.example.test"}}, auth.CertificateOptions{})
	require.NoError(t, err)
	given, err := auth.FileCertificates(t.Context(), file, file, auth.CertificateOptions{})
	require.NoError(t, err)
	cases := map[string]struct {
		certificates *auth.Certificates
		refused      badAction
		description  string
	}{
		"given files":      {given, badAction{status: 409, says: []string{"server.tls.cert_file"}}, "server.tls.cert_file"},
		"no right to keep": {certificatesIn(&pairStore{err: auth.ErrNoPairStore}), badAction{status: 501, says: []string{"nowhere to keep"}}, "CertificateService replaces it"},
	}
	for name, test := range cases {
		t.Run(name, func(t *testing.T) {
			s := withCertificates(test.certificates)
			require.Contains(t, serve(s, get("admin", certificateURI)).Body.String(), test.description)
			test.refused.try(t, s, csrURI, leastCSR)
			_, chain := test.certificates.Current()
			test.refused.try(t, s, replaceURI, map[string]any{"CertificateUri": idRef(certificateURI), "CertificateType": "PEM", "CertificateString": string(chain)})
		})
	}
}

// Without TLS nothing is said about certificates.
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

// Neither keys nor certificates get into the log; what was replaced does.
func TestReplacementsAreAudited(t *testing.T) {
	var log bytes.Buffer
	o := options(odd())
	o.Certificates, o.Logger = certificatesIn(&pairStore{}), slog.New(slog.NewJSONHandler(&log, nil))
	s := redfish.New(o)
	certificate := signed(t, csr(t, s, nil), then.AddDate(1, 0, 0))
	require.Equal(t, http.StatusNoContent, serve(s, request(http.MethodPost, replaceURI, "admin", params(t, replacer, map[string]any{"CertificateString": certificate}))).Code)
	require.NotContains(t, log.String(), "-----BEGIN")
	require.Contains(t, log.String(), `"commonName":"bmc.example.test","key":"P-256"`)
	require.Contains(t, log.String(), `"subject":"CN=bmc.example.test"`)
}
