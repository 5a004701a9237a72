package bmcaccess

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
)

// ErrNoServer means that the caller sees no installation that it can trust.
var ErrNoServer = errors.New("found no server")

// FindServer returns [ErrNoServer] with its cause, or nil. It does not connect to the server.
func (f *Finder) FindServer(ctx context.Context) error {
	if _, err := f.findServer(ctx); err != nil {
		return fmt.Errorf("%w: %w", ErrNoServer, err)
	}
	return nil
}

// CheckInstalled fails only if the user has named no server, and the cluster is known to have none.
func (f *Finder) CheckInstalled(ctx context.Context) error {
	if f.Service != "" { // there may be no kubeconfig
		return nil
	}
	if _, err := f.findServer(ctx); f.hasNoServer(err) {
		return err
	}
	return nil
}

// Certificate returns the one that the installation serves.
func (f *Finder) Certificate(ctx context.Context) (*x509.Certificate, error) {
	if err := f.FindServer(ctx); err != nil {
		return nil, err
	}
	if f.server.certificate == nil {
		return nil, fmt.Errorf("cannot read the certificate of the server in namespace %s", f.server.Namespace)
	}
	return f.server.certificate, nil
}

// knownCertificate returns the installation's certificate, or else the one in the PEM of a control plane's status, or nil.
// The installation's comes first, because the status follows a rotation later.
func (f *Finder) knownCertificate(published string) *x509.Certificate {
	if f.server != nil && f.server.certificate != nil {
		return f.server.certificate
	}
	return bmc.FirstCertificate([]byte(published))
}

// SelfSignedCertificate returns the installation's certificate if a client of service can keep it as its CA. One from
// an issuer does not qualify, because it is replaced whenever it is renewed. published is the PEM in a control
// plane's status, or "".
func (f *Finder) SelfSignedCertificate(ctx context.Context, service bmc.Service, published string) (*x509.Certificate, error) {
	_, err := f.Certificate(ctx)
	c := f.knownCertificate(published)
	if c == nil {
		return nil, err
	}
	if f.server != nil {
		for _, e := range f.server.externalEntries() {
			if e.Host == service.Hostname() && !e.ShowsServerCertificate() {
				return nil, fmt.Errorf("%s ends TLS with a certificate of its own", e)
			}
		}
	}
	if err := c.VerifyHostname(service.Hostname()); err != nil {
		return nil, fmt.Errorf("the server's certificate is not valid for %s: %w", service.Hostname(), err)
	}
	if c.CheckSignature(c.SignatureAlgorithm, c.RawTBSCertificate, c.Signature) != nil {
		return nil, fmt.Errorf("the server's certificate is from the issuer %s", c.Issuer)
	}
	return c, nil
}
