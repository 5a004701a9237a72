package redfish

import (
	"cmp"
	"crypto/x509"
	"fmt"
	"net"
	"regexp"
	"slices"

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
}

// unsupportedInCSR lists parameters that must be empty: the CA decides them, or nobody uses them.
var unsupportedInCSR = []string{"KeyUsage", "ChallengePassword", "ContactPerson", "GivenName", "Surname", "Initials", "UnstructuredName"}

const (
	// maxSubjectPart is X.520's limit.
	maxSubjectPart = 64
	maxAltNames    = 32
)

var (
	hostPattern    = regexp.MustCompile(`^(\*\.)?[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?(\.[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*$`)
	countryPattern = regexp.MustCompile(`^[A-Z]{2}$`)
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
	for _, name := range unsupportedInCSR {
		if raw, ok := p.values[name]; ok && !isEmpty(raw) {
			return nil, p.notSupported(name)
		}
	}
	return r, p.parseAltNames(r)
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
		case slices.Contains(alternative[:i], name):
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

// keyKind returns the requested key type; default ECDSA P-256.
func (p parameters) keyKind() (tlscert.KeyKind, error) {
	algorithm, curve, length := "", "", 0
	for name, dst := range map[string]any{"KeyPairAlgorithm": &algorithm, "KeyCurveId": &curve, "KeyBitLength": &length} {
		if err := p.optional(name, dst); err != nil {
			return "", err
		}
	}
	rsa := algorithm == algorithmRSA || algorithm == "" && length != 0
	switch {
	case !rsa && algorithm != "" && algorithm != algorithmECDSA:
		return "", p.notInList("KeyPairAlgorithm", algorithmECDSA, algorithmRSA)
	case rsa && curve != "":
		return "", p.notSupported("KeyCurveId")
	case rsa && lengths[cmp.Or(length, defaultLength)] == "":
		return "", p.notInList("KeyBitLength", lengthNames...)
	case rsa:
		return lengths[cmp.Or(length, defaultLength)], nil
	case length != 0:
		return "", p.notSupported("KeyBitLength")
	case curves[cmp.Or(curve, defaultCurve)] == "":
		return "", p.notInList("KeyCurveId", curveNames...)
	}
	return curves[cmp.Or(curve, defaultCurve)], nil
}
