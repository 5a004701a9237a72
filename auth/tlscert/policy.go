package tlscert

import (
	"crypto/fips140"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Policy restricts a listener. The zero value accepts TLS 1.2 and later with Go's default cipher suites.
type Policy struct {
	minVersion uint16
	suites     []uint16
}

// ErrVersion is the error of [ParsePolicy] that concerns the version. All others concern the cipher suites.
var ErrVersion = errors.New("must be 1.2 or 1.3")

// ParsePolicy takes "1.2", "1.3" or "", and the IANA names of TLS 1.2 cipher suites. An error's text follows the name of the
// setting.
func ParsePolicy(minVersion string, suites []string) (Policy, error) {
	var p Policy
	switch minVersion {
	case "", "1.2":
	case "1.3":
		p.minVersion = tls.VersionTLS13
	default:
		return Policy{}, fmt.Errorf("%w, not %q", ErrVersion, minVersion)
	}
	if len(suites) == 0 {
		return p, nil
	}
	if p.minVersion == tls.VersionTLS13 {
		return Policy{}, errors.New("has no effect with the minimum version 1.3, whose cipher suites cannot be configured")
	}
	for _, name := range suites {
		id, err := parseSuite(name)
		if err != nil {
			return Policy{}, err
		}
		p.suites = append(p.suites, id)
	}
	if !slices.Contains(p.suites, http2WithECDSA) && !slices.Contains(p.suites, http2WithRSA) {
		return Policy{}, fmt.Errorf("must include %s or %s, which HTTP/2 requires", tls.CipherSuiteName(http2WithECDSA), tls.CipherSuiteName(http2WithRSA))
	}
	return p, nil
}

// HTTP/2 requires the one of these suites that fits the certificate's key (RFC 9113, section 9.2.2).
const (
	http2WithECDSA = tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
	http2WithRSA   = tls.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256
)

func parseSuite(name string) (uint16, error) {
	hasName := func(suite *tls.CipherSuite) bool { return suite.Name == name }
	if slices.ContainsFunc(tls.InsecureCipherSuites(), hasName) {
		return 0, fmt.Errorf("must not include %s, which is insecure", name)
	}
	secure := tls.CipherSuites()
	i := slices.IndexFunc(secure, hasName)
	if i < 0 {
		return 0, fmt.Errorf("has the unknown name %q; use IANA names such as %s", name, tls.CipherSuiteName(http2WithECDSA))
	}
	if !slices.Contains(secure[i].SupportedVersions, tls.VersionTLS12) {
		return 0, fmt.Errorf("must not include %s: the cipher suites of TLS 1.3 cannot be configured", name)
	}
	// In FIPS mode Go would drop the suite silently. Of the secure suites, it keeps those with AES-GCM.
	if fips140.Enabled() && !strings.Contains(name, "_GCM_") {
		return 0, fmt.Errorf("must not include %s, which is not approved in FIPS mode", name)
	}
	return secure[i].ID, nil
}

// Apply sets the version and the cipher suites of config.
func (p Policy) Apply(config *tls.Config) {
	config.MinVersion = max(p.minVersion, tls.VersionTLS12)
	config.CipherSuites = slices.Clone(p.suites)
}

// CheckKey fails if clients could not use HTTP/2 over TLS 1.2 with a certificate that has this kind of key. The error's
// text follows the name of the setting.
func (p Policy) CheckKey(algorithm x509.PublicKeyAlgorithm) error {
	required := http2WithECDSA // also for Ed25519
	if algorithm == x509.RSA {
		required = http2WithRSA
	}
	if p.suites == nil || slices.Contains(p.suites, required) {
		return nil
	}
	return fmt.Errorf("must include %s for a certificate with an %s key", tls.CipherSuiteName(required), algorithm)
}
