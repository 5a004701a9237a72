package doctor

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// certificate is a certificate that clients see.
type certificate struct {
	*x509.Certificate
	store install.Store
}

// hostName is a name or address that a certificate must cover.
type hostName struct {
	host, usedBy string
	ifMissing    preflight.Status
}

func (in *installation) checkCertificate(ctx context.Context) (r report) {
	if err := cmp.Or(in.exposureErr, in.controllerErr); err != nil { // some names are unknown
		r = in.notChecked(err)
	}
	if in.config.Server.TLS.Enabled {
		r = append(r, in.checkServerCertificate(ctx)...)
	}
	for _, e := range in.exposure.Entries {
		if e.TLSSecret == "" || in.sharesCertificate(e) {
			continue
		}
		if data, err := in.server.ReadStore(ctx, install.Secret(e.TLSSecret)); err != nil {
			r = append(r, in.notChecked(err)...)
		} else {
			r = append(r, in.checkKeyPair(install.Secret(e.TLSSecret), data[corev1.TLSCertKey], data[corev1.TLSPrivateKeyKey], []hostName{{e.Host, e.String(), failed}})...)
		}
	}
	return r
}

func (in *installation) checkServerCertificate(ctx context.Context) report {
	if settings := &in.config.Server.TLS; settings.CertFile != "" {
		chain, chainErr := in.server.ReadFile(ctx, settings.CertFile)
		key, keyErr := in.server.ReadFile(ctx, settings.KeyFile)
		switch err := cmp.Or(chainErr, keyErr); {
		case errors.Is(err, install.ErrNotMounted):
			return report{notMounted("server.tls.cert_file or key_file")}
		case err != nil:
			return in.notChecked(err)
		}
		return in.checkServerKeyPair(chain.Store, chain.Content, key.Content)
	}
	data, err := in.server.ReadStore(ctx, install.Secret(install.TLSSecret))
	if err != nil {
		return in.notChecked(err)
	}
	if len(data) == 0 {
		return report{warning.Because("Secret %s does not exist: the server has not started, or it generates a new certificate at each start.", install.TLSSecret).
			WithFix("resolve the results of server and server-rbac, or create it with your own certificate in tls.crt and its key in tls.key")}
	}
	return in.checkServerKeyPair(install.Secret(install.TLSSecret), data[corev1.TLSCertKey], data[corev1.TLSPrivateKeyKey])
}

// checkServerKeyPair also requires a key that the configured cipher suites can use.
func (in *installation) checkServerKeyPair(s install.Store, chain, key []byte) report {
	if pair, err := tls.X509KeyPair(chain, key); err == nil {
		if err := in.config.Server.TLS.Policy().CheckKey(pair.Leaf.PublicKeyAlgorithm); err != nil {
			return report{failed.Because("The server refuses the certificate in %s: server.tls.cipher_suites %s.", s, err).WithFix("add that suite, and restart the server")}
		}
	}
	return in.checkKeyPair(s, chain, key, in.serverNames())
}

// serverNames returns the names under which clients see the server's own certificate.
func (in *installation) serverNames() (names []hostName) {
	add := func(host, usedBy string, ifMissing preflight.Status) {
		if host != "" && !slices.ContainsFunc(names, func(n hostName) bool { return n.host == host }) {
			names = append(names, hostName{host, usedBy, ifMissing})
		}
	}
	for _, host := range in.config.Server.TLS.Hosts {
		add(host, "server.tls.hosts", failed)
	}
	if in.controller != nil && in.exposureErr == nil {
		if u, err := in.bmcURL(); err == nil && u.UsesTLS() && !in.isProxied(u.Hostname()) {
			add(u.Hostname(), "the controller's --bmc-url", failed)
		}
	}
	named := slices.ContainsFunc(names, in.mayNameLoadBalancer)
	for _, e := range in.exposure.Entries {
		if e.Termination == install.Passthrough || in.sharesCertificate(e) {
			add(e.Host, e.String(), failed)
		} else if e.Termination == install.Direct && !named {
			add(e.Host, e.String(), warning)
		}
	}
	return names
}

// sharesCertificate reports whether an Ingress presents the certificate from the server's Secret, as the chart's does.
func (in *installation) sharesCertificate(e install.Entry) bool {
	settings := &in.config.Server.TLS
	if settings.CertFile == "" {
		return settings.Enabled && e.TLSSecret == install.TLSSecret
	}
	return settings.Enabled && slices.ContainsFunc(in.server.FilesAt(settings.CertFile), func(f install.File) bool { return f.Store == install.Secret(e.TLSSecret) })
}

// isProxied reports whether a Route or Ingress presents its own certificate for host.
func (in *installation) isProxied(host string) bool {
	return slices.ContainsFunc(in.exposure.Entries, func(e install.Entry) bool { return e.Host == host && !e.ShowsServerCertificate() })
}

// mayNameLoadBalancer is true for an external DNS name that no Route or Ingress has. Clients then do not use the address.
func (in *installation) mayNameLoadBalancer(n hostName) bool {
	_, err := netip.ParseAddr(n.host)
	return err != nil && !bmc.IsInCluster(n.host) && !slices.ContainsFunc(in.exposure.Entries, func(e install.Entry) bool { return e.Host == n.host })
}

func (in *installation) checkKeyPair(s install.Store, chain, key []byte, names []hostName) report {
	pair, err := tls.X509KeyPair(chain, key)
	if err != nil { // its text can quote the input
		return report{failed.Because("%s does not hold a certificate with its private key.", s).WithFix("store both in it as PEM")}
	}
	c := certificate{pair.Leaf, s}
	r := in.checkValidity(c)
	for _, n := range names {
		if c.VerifyHostname(n.host) != nil {
			r = append(r, n.ifMissing.Because("The certificate in %s does not cover %s (%s).", s, n.host, n.usedBy).WithFix(in.nameFix(c, n.host)))
		}
	}
	if len(r) == 0 { // the results above have more specific fixes
		r = in.checkChain(s, pair.Certificate)
	}
	return orPassed(r, "The certificate in %s is valid until %s for %s.", s, c.NotAfter.Format(time.DateOnly), strings.Join(c.names(), ", "))
}

// checkChain only warns, because a client that has the right intermediate itself, or pins the certificate, still connects.
func (in *installation) checkChain(s install.Store, chain [][]byte) report {
	refusal, ok := errors.AsType[*tlscert.CertificateError](tlscert.Verify(chain, in.now))
	if !ok {
		return nil
	}
	return report{warning.Because("Clients may be unable to verify the certificate in %s. %s", s, refusal.Reason).WithFix("store a corrected chain in " + s.String())}
}

func (in *installation) checkValidity(c certificate) report {
	fix := "store a renewed certificate in " + c.store.String()
	if c.isGenerated() {
		fix = in.regenerate()
	}
	// An issuer of short-lived certificates renews them with a third of their lifetime left.
	notice := min(30*24*time.Hour, c.NotAfter.Sub(c.NotBefore)/4)
	switch {
	case in.now.Before(c.NotBefore):
		return report{failed.Because("The certificate in %s is not valid before %s.", c.store, c.NotBefore.Format(time.RFC3339)).WithFix("check the clocks, or " + fix)}
	case in.now.After(c.NotAfter):
		return report{failed.Because("The certificate in %s expired on %s.", c.store, c.NotAfter.Format(time.DateOnly)).WithFix(fix)}
	case in.now.Add(notice).After(c.NotAfter):
		return report{warning.Because("The certificate in %s expires on %s.", c.store, c.NotAfter.Format(time.DateOnly)).WithFix(fix)}
	}
	return nil
}

func (in *installation) nameFix(c certificate, host string) string {
	switch {
	case !c.isGenerated() || in.config.Server.TLS.CertFile != "":
		return fmt.Sprintf("have a certificate issued that also covers %s, and store it in %s", host, c.store)
	case slices.Contains(in.config.Server.TLS.Hosts, host):
		return "restart the server, then " + in.regenerate()
	}
	return fmt.Sprintf("add %s to server.tls.hosts, restart the server, then %s", host, in.regenerate())
}

func (in *installation) regenerate() string {
	return fmt.Sprintf("have a new certificate generated, which clients must trust anew: kubectl delete secret %s -n %s", install.TLSSecret, in.namespace)
}

// isGenerated is true only if deleting the Secret loses nothing that the server cannot generate again.
func (c certificate) isGenerated() bool {
	return c.store == install.Secret(install.TLSSecret) && bytes.Equal(c.RawIssuer, c.RawSubject) && slices.Equal(c.Issuer.Organization, []string{markers.Product})
}

func (c certificate) names() []string {
	names := slices.Clone(c.DNSNames)
	for _, address := range c.IPAddresses {
		names = append(names, address.String())
	}
	return names
}
