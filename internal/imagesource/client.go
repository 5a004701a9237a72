package imagesource

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"net/http"
	"net/netip"
	"syscall"
)

// newClient returns an HTTP client that enforces the policy.
func (p *Prober) newClient(s Source) (client *http.Client, closeIdle func()) {
	tlsConfig := &tls.Config{InsecureSkipVerify: s.Unverified} //nolint:gosec // what the client or the configuration asks for
	if len(s.Roots) > 0 {
		if tlsConfig.RootCAs, _ = x509.SystemCertPool(); tlsConfig.RootCAs == nil {
			tlsConfig.RootCAs = x509.NewCertPool()
		}
		tlsConfig.RootCAs.AppendCertsFromPEM(s.Roots)
	}
	direct := &http.Transport{TLSClientConfig: tlsConfig, DialContext: p.Policy.Dial, DisableCompression: true, DisableKeepAlives: true}
	proxied := &http.Transport{TLSClientConfig: tlsConfig, Proxy: p.Proxy, DisableCompression: true, DisableKeepAlives: true}
	client = &http.Client{
		Transport: roundTripper(func(r *http.Request) (*http.Response, error) {
			if p.Proxy != nil {
				if proxy, err := p.Proxy(r); proxy != nil || err != nil {
					return sendByProxy(proxied, r)
				}
			}
			return direct.RoundTrip(r)
		}),
		CheckRedirect: func(r *http.Request, via []*http.Request) error {
			if len(via) >= maxRedirects {
				return unusable("The source redirects too often.")
			}
			if !mayGetLogin(via[0].URL, r.URL) { // net/http would send it to other ports and to subdomains
				r.Header.Del("Authorization")
			}
			return p.checkSource(r.Context(), Source{URL: r.URL.String()})
		},
	}
	return client, func() { direct.CloseIdleConnections(); proxied.CloseIdleConnections() }
}

// sendByProxy hides the type of a certificate error, because the certificate may be the proxy's and not the source's.
func sendByProxy(transport *http.Transport, r *http.Request) (*http.Response, error) {
	response, err := transport.RoundTrip(r)
	if errors.As(err, new(*tls.CertificateVerificationError)) {
		return nil, errors.New(err.Error())
	}
	return response, err
}

// Dial checks the address that it actually connects to, which defeats DNS rebinding. Use it for transports without a
// proxy.
func (p *Policy) Dial(ctx context.Context, network, target string) (net.Conn, error) {
	host, _, err := net.SplitHostPort(target)
	if err != nil {
		return nil, err
	}
	dialer := net.Dialer{Control: func(_, address string, _ syscall.RawConn) error {
		remote, err := netip.ParseAddrPort(address)
		if err != nil {
			return err
		}
		return p.checkAddress(host, remote.Addr())
	}}
	return dialer.DialContext(ctx, network, target)
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }
