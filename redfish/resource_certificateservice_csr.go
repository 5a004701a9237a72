package redfish

import (
	"cmp"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"fmt"
	"net"
	"regexp"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
)

// Key types, as named in the TCG algorithm registry.
const (
	algorithmECDSA = "TPM_ALG_ECDSA"
	algorithmRSA   = "TPM_ALG_RSA"

	defaultCurve  = "TPM_ECC_NIST_P256"
	defaultLength = 3072
)

var (
	curves  = map[string]tlscert.KeyKind{defaultCurve: tlscert.KeyP256, "TPM_ECC_NIST_P384": tlscert.KeyP384}
	lengths = map[int]tlscert.KeyKind{2048: tlscert.KeyRSA2048, defaultLength: tlscert.KeyRSA3072, 4096: tlscert.KeyRSA4096}

	curvesByLength = map[int]string{256: defaultCurve, 384: "TPM_ECC_NIST_P384"}

	curveNames  = []string{defaultCurve, "TPM_ECC_NIST_P384"}
	lengthNames = []string{"2048", "3072", "4096"}
)

var csrParameters = []actionParameter{
	{Name: "CertificateCollection", Required: true, DataType: typeObject},
	{Name: "CommonName", Required: true, DataType: typeString},
	{Name: "AlternativeNames", DataType: typeStrings},
	{Name: "Organization", DataType: typeString},
	{Name: "OrganizationalUnit", DataType: typeString},
	{Name: "City", DataType: typeString},
	{Name: "State", DataType: typeString},
	{Name: "Country", DataType: typeString},
	{Name: "Email", DataType: typeString},
	{Name: "KeyPairAlgorithm", DataType: typeString, Allowed: []string{algorithmECDSA, algorithmRSA}},
	{Name: "KeyCurveId", DataType: typeString, Allowed: curveNames},
	{Name: "KeyBitLength", DataType: typeNumber, Numbers: lengthNames},
	{Name: "KeyUsage", DataType: typeStrings},
	{Name: "ContactPerson", DataType: typeString},
	{Name: "GivenName", DataType: typeString},
	{Name: "Surname", DataType: typeString},
	{Name: "Initials", DataType: typeString},
	{Name: "UnstructuredName", DataType: typeString},
}

// tlsKeyUsages are those of a TLS certificate. They are accepted, but left to the CA.
var tlsKeyUsages = []string{
	"DigitalSignature", "NonRepudiation", "KeyEncipherment", "DataEncipherment", "KeyAgreement", "ServerAuthentication", "ClientAuthentication",
}

// personalParts are the subject's attributes that pkix.Name has no field for (X.520 and PKCS #9).
var personalParts = []struct {
	name string
	oid  asn1.ObjectIdentifier
}{
	{"ContactPerson", []int{2, 5, 4, 41}}, {"GivenName", []int{2, 5, 4, 42}}, {"Surname", []int{2, 5, 4, 4}},
	{"Initials", []int{2, 5, 4, 43}}, {"UnstructuredName", []int{1, 2, 840, 113549, 1, 9, 2}},
}

const (
	// maxSubjectPart is X.520's limit.
	maxSubjectPart = 64
	maxAltNames    = 32
)

var (
	hostPattern    = regexp.MustCompile(`^(\*\.)?[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?(\.[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*$`)
	countryPattern = regexp.MustCompile(`^[A-Za-z]{2}$`)
	emailPattern   = regexp.MustCompile(`^[!-?A-~]+@[A-Za-z0-9.-]+$`)
	partPattern    = regexp.MustCompile(`^\PC+$`)
)

// csrTemplate parses the subject and names. The common name is also an alternative name, since clients check only
// those.
func (p parameters) csrTemplate() (*x509.CertificateRequest, error) {
	common, err := p.required("CommonName")
	if err != nil {
		return nil, err
	}
	if len(common) > maxSubjectPart || !partPattern.MatchString(common) {
		return nil, p.formatError("CommonName", common)
	}
	r := &x509.CertificateRequest{}
	r.Subject.CommonName = common
	var email []string
	for _, part := range []struct {
		name    string
		dst     *[]string
		pattern *regexp.Regexp
	}{
		{"Organization", &r.Subject.Organization, partPattern}, {"OrganizationalUnit", &r.Subject.OrganizationalUnit, partPattern},
		{"City", &r.Subject.Locality, partPattern}, {"State", &r.Subject.Province, partPattern},
		{"Country", &r.Subject.Country, countryPattern}, {"Email", &email, emailPattern},
	} {
		if err := p.parseSubjectPart(part.name, part.dst, part.pattern); err != nil {
			return nil, err
		}
	}
	r.EmailAddresses = email
	for i, country := range r.Subject.Country {
		r.Subject.Country[i] = strings.ToUpper(country)
	}
	if err := p.parsePersonalParts(&r.Subject); err != nil {
		return nil, err
	}
	if err := p.parseAltNames(r); err != nil {
		return nil, err
	}
	if err := p.checkLeftToCA(); err != nil {
		return nil, err
	}
	return r, nil
}

func (p parameters) parsePersonalParts(subject *pkix.Name) error {
	for _, part := range personalParts {
		var values []string
		if err := p.parseSubjectPart(part.name, &values, partPattern); err != nil {
			return err
		}
		for _, value := range values {
			subject.ExtraNames = append(subject.ExtraNames, pkix.AttributeTypeAndValue{Type: part.oid, Value: value})
		}
	}
	return nil
}

// checkLeftToCA checks the parameters that do not go into the request.
func (p parameters) checkLeftToCA() error {
	var usages []string
	if err := p.optional("KeyUsage", &usages); err != nil {
		return err
	}
	if slices.ContainsFunc(usages, func(usage string) bool { return !slices.Contains(tlsKeyUsages, usage) }) {
		return p.notSupported("KeyUsage", allowedHint("Each KeyUsage", tlsKeyUsages))
	}
	if raw, ok := p.values["ChallengePassword"]; ok && !isEmpty(raw) {
		return p.notSupported("ChallengePassword", "The request cannot carry a challenge password.")
	}
	return nil
}

func (p parameters) parseSubjectPart(name string, dst *[]string, pattern *regexp.Regexp) error {
	var value string
	if err := p.optional(name, &value); err != nil || value == "" {
		return err
	}
	if len(value) > maxSubjectPart || !pattern.MatchString(value) {
		return p.formatError(name, value)
	}
	*dst = []string{value}
	return nil
}

func (p parameters) parseAltNames(r *x509.CertificateRequest) error {
	var alternative []string
	if err := p.optional("AlternativeNames", &alternative); err != nil {
		return err
	}
	if len(alternative) > maxAltNames {
		return p.invalid("AlternativeNames", fmt.Sprintf("At most %d names are allowed.", maxAltNames))
	}
	if common := r.Subject.CommonName; hostPattern.MatchString(common) || net.ParseIP(common) != nil {
		alternative = append([]string{common}, alternative...)
	}
	for i, name := range alternative {
		address := net.ParseIP(name)
		switch {
		case name == "", slices.Contains(alternative[:i], name):
		case address != nil:
			r.IPAddresses = append(r.IPAddresses, address)
		case hostPattern.MatchString(name) && len(name) <= 253:
			r.DNSNames = append(r.DNSNames, name)
		default:
			return p.formatError("AlternativeNames", name)
		}
	}
	return nil
}

// keyKind returns the requested key type; default ECDSA P-256. It ignores a parameter of another algorithm than the
// given one.
func (p parameters) keyKind() (tlscert.KeyKind, error) {
	algorithm, curve, length := "", "", 0
	for name, dst := range map[string]any{"KeyPairAlgorithm": &algorithm, "KeyCurveId": &curve, "KeyBitLength": &length} {
		if err := p.optional(name, dst); err != nil {
			return "", err
		}
	}
	rsa := cmp.Or(algorithm, impliedAlgorithm(curve, length)) == algorithmRSA
	curve = cmp.Or(curve, curvesByLength[length], defaultCurve)
	switch {
	case !rsa && algorithm != "" && algorithm != algorithmECDSA:
		return "", p.notInList("KeyPairAlgorithm", algorithmECDSA, algorithmRSA)
	case rsa && lengths[cmp.Or(length, defaultLength)] == "":
		return "", p.notInList("KeyBitLength", lengthNames...)
	case rsa:
		return lengths[cmp.Or(length, defaultLength)], nil
	case algorithm == "" && length != 0 && curvesByLength[length] != curve:
		return "", p.notSupported("KeyBitLength", "KeyBitLength and KeyCurveId describe different keys. Set KeyPairAlgorithm to choose.")
	case curves[curve] == "":
		return "", p.notInList("KeyCurveId", curveNames...)
	}
	return curves[curve], nil
}

func impliedAlgorithm(curve string, length int) string {
	if curve == "" && length != 0 && curvesByLength[length] == "" {
		return algorithmRSA
	}
	return algorithmECDSA
}
