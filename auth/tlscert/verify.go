package tlscert

import (
	"bytes"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
	"time"
)

// clockSkew is how far a CA's clock may be ahead.
const clockSkew = 5 * time.Minute

// brokenSignatures are rejected by current clients, except on a root, whose signature nobody checks.
var brokenSignatures = []x509.SignatureAlgorithm{x509.MD5WithRSA, x509.SHA1WithRSA, x509.DSAWithSHA1, x509.ECDSAWithSHA1}

// Verify returns a [*CertificateError] if clients cannot verify a server with this DER chain, even if they trust its CA.
// The chain must not be empty. It may end before the root, because the clients' CAs are unknown. For the same reason, a
// missing intermediate is noticed only if its issuer is in the chain.
func Verify(der [][]byte, now time.Time) error {
	chain, err := x509.ParseCertificates(slices.Concat(der...))
	if err != nil {
		return &CertificateError{Reason: "The chain has a certificate that cannot be read as X.509.", Malformed: true}
	}
	return verifyChain(chain, now)
}

func verifyChain(chain []*x509.Certificate, now time.Time) error {
	if startsWithCA(chain) {
		return refuse("The chain is in the wrong order. Put the server's certificate first, followed by the CA that issued it.")
	}
	if err := verifyLeaf(chain[0]); err != nil {
		return err
	}
	validAt := now
	for i, c := range chain {
		if err := verifyCertificate(c, describe(chain, i), now); err != nil {
			return err
		}
		if c.NotBefore.After(validAt) { // by clockSkew at most
			validAt = c.NotBefore
		}
	}
	for i := range chain {
		if err := verifyPath(chain, i, validAt); err != nil {
			return err
		}
	}
	return nil
}

// startsWithCA reports whether the server's certificate seems to come later. The CA flag alone does not tell, because
// "openssl req -x509" sets it in a server's certificate too.
func startsWithCA(chain []*x509.Certificate) bool {
	first := chain[0]
	return first.IsCA && slices.ContainsFunc(chain[1:], func(c *x509.Certificate) bool {
		return !c.IsCA || !c.Equal(first) && c.CheckSignatureFrom(first) == nil
	})
}

func verifyLeaf(leaf *x509.Certificate) error {
	const tlsUsages = x509.KeyUsageDigitalSignature | x509.KeyUsageKeyEncipherment | x509.KeyUsageKeyAgreement
	// An IP address that is entered as a DNS name matches nothing.
	hasDNSName := slices.ContainsFunc(leaf.DNSNames, func(name string) bool { return leaf.VerifyHostname(name) == nil })
	if !hasDNSName && len(leaf.IPAddresses) == 0 {
		return refuse("The certificate has no DNS name or IP address as a subject alternative name, and clients ignore the common name. " +
			"Put the server's names into the signing request, and have your CA copy the request's extensions.")
	}
	if leaf.KeyUsage != 0 && leaf.KeyUsage&tlsUsages == 0 {
		return refuse("The certificate's key usage must include digital signature.")
	}
	return nil
}

// verifyCertificate checks what the leaf and the CAs have in common. name begins a sentence.
func verifyCertificate(c *x509.Certificate, name string, now time.Time) error {
	hasUsages := len(c.ExtKeyUsage)+len(c.UnknownExtKeyUsage) > 0
	isForServers := slices.Contains(c.ExtKeyUsage, x509.ExtKeyUsageServerAuth) || slices.Contains(c.ExtKeyUsage, x509.ExtKeyUsageAny)
	isRoot := bytes.Equal(c.RawIssuer, c.RawSubject)
	switch {
	case now.After(c.NotAfter):
		return refuse("%s expired on %s.", name, c.NotAfter.UTC().Format(time.RFC3339))
	case c.NotBefore.After(now.Add(clockSkew)):
		return refuse("%s is not valid before %s.", name, c.NotBefore.UTC().Format(time.RFC3339))
	case hasUsages && !isForServers:
		return refuse("%s has an extended key usage that does not include server authentication.", name)
	case !isRoot && slices.Contains(brokenSignatures, c.SignatureAlgorithm):
		return refuse("%s is signed with %s, which clients reject. Have your CA use SHA-256.", name, c.SignatureAlgorithm)
	}
	return nil
}

// verifyPath verifies the leaf as a client would that trusts only chain[trusted].
func verifyPath(chain []*x509.Certificate, trusted int, now time.Time) error {
	options := x509.VerifyOptions{Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool(), CurrentTime: now}
	options.Roots.AddCert(chain[trusted])
	for _, c := range chain[1:] {
		options.Intermediates.AddCert(c)
	}
	_, err := chain[0].Verify(options)
	if _, isUnrelated := errors.AsType[x509.UnknownAuthorityError](err); isUnrelated {
		return refuse("%s has not issued the server's certificate, or is not a CA that may do so. "+
			"Remove it, or add the intermediate that is missing between them.", describe(chain, trusted))
	}
	if err != nil {
		return refuse("Clients reject the certificate: %s.", err)
	}
	return nil
}

// describe names chain[i] at the start of a sentence.
func describe(chain []*x509.Certificate, i int) string {
	if i == 0 {
		return "The certificate"
	}
	return fmt.Sprintf("Certificate %d of the chain (%.64q)", i+1, chain[i].Subject.CommonName)
}

func refuse(format string, args ...any) error {
	return &CertificateError{Reason: fmt.Sprintf(format, args...)}
}
