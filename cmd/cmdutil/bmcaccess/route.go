package bmcaccess

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

const (
	// probeTimeout is how long an address behind a firewall delays the next one.
	probeTimeout = 5 * time.Second
	// forwardTimeout allows for the requests to the API server and the kubelet.
	forwardTimeout = 30 * time.Second
)

// route is one way to the server.
type route struct {
	service   bmc.Service
	transport bmcclient.Transport
	forwarded bool
	// published is the URL for other clients, if that may differ.
	published bmc.Service
	// pool is nil until the route is probed or chosen. The transport must not change after that.
	pool *bmcclient.Pool
}

func (r *route) open() {
	if r.pool == nil {
		r.pool = bmcclient.NewPool(r.service, r.transport)
	}
}

func (r route) String() string {
	if r.forwarded {
		return string(r.service) + " (port-forward)"
	}
	return string(r.service)
}

// routeKey holds all that makes the routes of two VMs differ.
type routeKey struct {
	// member and certificate are the URL and the PEM in the control plane's status. They are set only for a member's own login.
	member      bmc.Service
	certificate string
	borrowed    bool
}

// chosenRoute also remembers a failure, which could otherwise cost a timeout for each control plane.
type chosenRoute struct {
	route
	err error
}

func (f *Finder) findRoute(ctx context.Context, key routeKey) (route, error) {
	chosen, found := f.routes[key]
	if !found {
		if chosen.route, chosen.err = f.chooseRoute(ctx, key); chosen.err == nil {
			chosen.open()
		}
		f.routes[key] = chosen
	}
	return chosen.route, chosen.err
}

func (f *Finder) chooseRoute(ctx context.Context, key routeKey) (route, error) {
	if f.isServerGiven() && !key.borrowed || f.reader == nil {
		return f.direct(f.Service), nil
	}
	err := f.FindServer(ctx)
	switch {
	case f.Service != "" && key.borrowed:
		return f.provenRoute(ctx)
	case f.Service != "":
		return f.trusting(f.Service, f.knownCertificate(key.certificate)), nil
	case key.member != "":
		return f.memberRoute(ctx, key)
	case err != nil:
		return route{}, fmt.Errorf("%w; or give its URL with --bmc-url", err)
	}
	r, err := firstToAnswer(ctx, f.serverRoutes())
	if err != nil {
		return route{}, fmt.Errorf("cannot reach the server (see `kubevirt-redfish doctor`, or --bmc-url): %w", err)
	}
	return r, nil
}

// provenRoute keeps a borrowed login from a URL that is mistyped, or is that of another cluster's server.
func (f *Finder) provenRoute(ctx context.Context) (route, error) {
	for _, r := range f.serverRoutes() {
		if r.service == f.Service && !r.forwarded {
			return r, nil
		}
	}
	if f.Service.UsesTLS() && f.server.certificate != nil {
		if r := f.pinned(f.Service); !bmcclient.IsUntrusted(r.probe(ctx)) {
			return r, nil
		}
	}
	return route{}, fmt.Errorf("%s does not have the certificate of the server in namespace %s, so it needs --username or --token-file", f.Service, f.server.Namespace)
}

// memberRoute prefers the installation, because a copied control plane still has the address of the original's server.
// It falls back on that address, which needs no permission outside the member's namespace.
func (f *Finder) memberRoute(ctx context.Context, key routeKey) (route, error) {
	service := key.member
	failure := f.serverErr
	if f.server != nil {
		r, err := firstToAnswer(ctx, f.serverRoutes())
		if err == nil {
			return r, nil
		}
		failure = err
	}
	if !service.UsesTLS() {
		return route{}, fmt.Errorf("the member's BMC address does not use TLS; to send its password anyway, use --bmc-url %s (cannot use the installation: %w)", service, failure)
	}
	named := f.trusting(service, f.knownCertificate(key.certificate))
	unlikely := bmc.IsInCluster(service.Hostname()) && !f.cluster.InPod
	if unlikely || f.server != nil && named.probe(ctx) != nil { // the command is about to fail
		f.report("cannot use the installation: " + failure.Error())
	}
	return named, nil
}

// serverRoutes returns the installation's, best first. Only the forward, which the API server encrypts, may lack TLS.
func (f *Finder) serverRoutes() (routes []route) {
	s := f.server
	if f.cluster.InPod {
		routes = append(routes, f.toPod(s.internalURL()))
	}
	for _, e := range s.externalEntries() {
		if e.ShowsServerCertificate() {
			routes = append(routes, f.toPod(s.urlOf(e)))
		} else {
			routes = append(routes, f.direct(s.urlOf(e)))
		}
	}
	routes = slices.DeleteFunc(routes, func(r route) bool { return !r.service.UsesTLS() })

	forward := f.toPod(s.internalURL())
	forward.forwarded = true
	forward.transport.Proxy = nil
	forward.transport.Dial = f.forward(f.cluster.Config, s.Namespace, s.service, s.port)
	forward.transport.TLS.ServerName = s.certifiedName(forward.service.Hostname())
	routes = append(routes, forward)
	for i := range routes {
		routes[i].published = s.publishedURL()
	}
	return routes
}

// isServerGiven reports whether the user has said where the server is, and how to verify it.
func (f *Finder) isServerGiven() bool { return f.Service != "" && f.hasTrustFlag() }

func (f *Finder) hasTrustFlag() bool {
	return f.Transport.TLS.RootCAs != nil || f.Transport.TLS.InsecureSkipVerify
}

// direct trusts what the flags say, or else the system's CAs and the installation's certificate.
func (f *Finder) direct(service bmc.Service) route {
	return f.trusting(service, f.knownCertificate(""))
}

// trusting is [Finder.direct] with another certificate, which may be nil.
func (f *Finder) trusting(service bmc.Service, certificate *x509.Certificate) route {
	r := f.newRoute(service)
	if f.hasTrustFlag() || certificate == nil {
		return r
	}
	roots, err := x509.SystemCertPool()
	if err != nil {
		roots = x509.NewCertPool()
	}
	roots.AddCert(certificate)
	r.transport.TLS.RootCAs = roots
	return r
}

// toPod is for a URL at which the server itself ends TLS.
func (f *Finder) toPod(service bmc.Service) route {
	if f.hasTrustFlag() || f.server.certificate == nil {
		return f.newRoute(service)
	}
	return f.pinned(service)
}

// pinned trusts only the installation's certificate, whichever names it has.
func (f *Finder) pinned(service bmc.Service) route {
	r := f.newRoute(service)
	settings := r.transport.TLS
	settings.InsecureSkipVerify = false
	settings.RootCAs = x509.NewCertPool()
	settings.RootCAs.AddCert(f.server.certificate)
	settings.ServerName = f.server.certifiedName(service.Hostname())
	return r
}

func (f *Finder) newRoute(service bmc.Service) route {
	r := route{service: service, transport: f.Transport}
	r.transport.TLS = f.Transport.TLS.Clone()
	return r
}

func firstToAnswer(ctx context.Context, routes []route) (route, error) {
	var failures []error
	for _, r := range routes {
		err := r.probe(ctx)
		if err == nil {
			return r, nil
		}
		failures = append(failures, fmt.Errorf("%s: %w", r, err))
	}
	return route{}, errors.Join(failures...)
}

// probe reads the service root, without credentials. Later requests reuse its connection.
func (r *route) probe(ctx context.Context) error {
	timeout := probeTimeout
	if r.forwarded {
		timeout = forwardTimeout
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	r.open()
	err := r.pool.Client("").Get(ctx, bmc.ServiceRoot, &struct{}{})
	if err != nil {
		r.pool.Close()
		r.pool = nil // a route that is used anyway gets the longer timeout of a request
	}
	if failure, ok := errors.AsType[*url.Error](err); ok {
		return failure.Err // the caller names the route
	}
	return err
}
