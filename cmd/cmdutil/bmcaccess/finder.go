package bmcaccess

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"sync/atomic"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/portforward"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/prefetch"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/trace"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

// Options holds what the user has given. Everything else is found.
type Options struct {
	// Service is the server's URL.
	Service bmc.Service
	// Namespace is that of the installation.
	Namespace string
	// Transport must have TLS settings. Their RootCAs or InsecureSkipVerify replace the installation's certificate.
	Transport bmcclient.Transport
	Login     Login
	// PreferSharedLogin reads a VM's own Secret only if there is no login for all VMs.
	PreferSharedLogin bool
	// Report gets a line for each combination of server and login, and for what was passed over.
	Report func(line string)
	// Quiet leaves the server and the login to the trace.
	Quiet bool
}

// Finder remembers what it has read. It is not safe for concurrent use.
type Finder struct {
	Options
	// reader is nil without Kubernetes.
	reader  *prefetch.Reader
	cluster kubeconfig.Cluster
	// forward is replaced in tests.
	forward func(config *rest.Config, namespace, service string, port int32) dialFunc

	// server and serverErr are both nil until the installation is needed. The same goes for the shared login.
	server    *server
	serverErr error
	shared    *Login
	sharedErr error
	routes    map[routeKey]chosenRoute
	reported  map[string]bool
	outcomes  outcomes
}

// outcomes records how the reads of the selected VMs have ended.
type outcomes struct {
	// hasMatch is true once the server has shown one of them.
	hasMatch atomic.Bool
	// hasFailure is true once a read has failed without saying anything about its VM, as with a wrong password.
	hasFailure atomic.Bool
}

type dialFunc = func(ctx context.Context, network, address string) (net.Conn, error)

// NewFinder makes no request. c may be nil if the options have a service and a login.
func NewFinder(c client.Reader, cluster kubeconfig.Cluster, o Options) *Finder {
	f := &Finder{Options: o, cluster: cluster, forward: portforward.Dialer, routes: map[routeKey]chosenRoute{}, reported: map[string]bool{}}
	if c != nil {
		f.reader = prefetch.New(c)
	}
	return f
}

// Close ends the connections that the finder's accesses share. f may be nil.
func (f *Finder) Close() {
	if f == nil {
		return
	}
	for _, r := range f.routes {
		if r.err == nil {
			r.pool.Close()
		}
	}
}

// Prepare reads at once what [Finder.Find] would read for one target after another. Find reports any error.
func (f *Finder) Prepare(ctx context.Context, targets []Target) {
	if len(targets) == 0 || f.reader == nil || f.preferredLogin(ctx) != nil {
		return
	}
	secrets := make([]client.ObjectKey, len(targets))
	for i, t := range targets {
		name, _, _ := t.ownSecret()
		secrets[i] = client.ObjectKey{Namespace: t.VM.Namespace, Name: name}
	}
	f.reader.Load(ctx, prefetch.BMCSecrets, secrets)
}

// Find returns the way to a VM's BMC. It sends no credentials, so it does not tell whether the VM is exposed.
func (f *Finder) Find(ctx context.Context, t Target) (*Access, error) {
	login, err := f.findLogin(ctx, t)
	if err != nil {
		return nil, err
	}
	key := routeKey{borrowed: login.origin == borrowed}
	published := t.Status().BMCAddress
	if published != "" && login.origin == own {
		address, err := bmc.ParseAddress(published)
		if err != nil {
			return nil, fmt.Errorf("bmcAddress: %w", err)
		}
		key.member = address.Service
		key.certificate = t.Plane.Status.BMCCertificate
	}
	r, err := f.findRoute(ctx, key)
	if err != nil {
		return nil, err
	}
	f.announce(ctx, r, login)
	return &Access{
		Address:   bmc.AddressOf(r.service, t.VM.Namespace, t.VM.Name),
		Published: cmp.Or(published, bmc.AddressOf(cmp.Or(r.published, r.service), t.VM.Namespace, t.VM.Name).String()),
		Login:     login, route: r, target: t, server: f.server, outcomes: &f.outcomes,
	}, nil
}

// MayBeOtherCluster reports whether the server has shown none of the selected VMs, and no failure explains that. f may be nil.
func (f *Finder) MayBeOtherCluster() bool {
	return f == nil || !f.outcomes.hasMatch.Load() && !f.outcomes.hasFailure.Load()
}

// Connect returns a client for the server as a whole, with connections of its own.
func (f *Finder) Connect(ctx context.Context) (*bmcclient.Client, error) {
	r, login, err := f.findForAll(ctx)
	if err != nil {
		return nil, err
	}
	return bmcclient.NewClient(r.service, login.Authorization, r.transport), nil
}

// sharedClient is [Finder.Connect] on the connection that the accesses share.
func (f *Finder) sharedClient(ctx context.Context) (*bmcclient.Client, error) {
	r, login, err := f.findForAll(ctx)
	if err != nil {
		return nil, err
	}
	return r.pool.Client(login.Authorization), nil
}

// findForAll returns a route and a login that are not tied to one VM.
func (f *Finder) findForAll(ctx context.Context) (r route, login *Login, err error) {
	login = &f.Login
	if login.Authorization == "" {
		login, err = f.sharedLogin(ctx)
		if f.hasNoServer(err) {
			return r, nil, fmt.Errorf("%w, because %w", ErrNoLogin, err)
		}
		if err != nil {
			return r, nil, fmt.Errorf("%w: %w; use --username, or name a VM that has its own Secret", ErrNoLogin, err)
		}
	}
	if r, err = f.findRoute(ctx, routeKey{borrowed: login.origin == borrowed}); err == nil {
		f.announce(ctx, r, *login)
	}
	return r, login, err
}

func (f *Finder) announce(ctx context.Context, r route, login Login) {
	line := fmt.Sprintf("using server %s with %s", r, login.Description)
	if f.Quiet {
		trace.Print(ctx, line)
	} else {
		f.report(line)
	}
}

func (f *Finder) report(line string) {
	if !f.reported[line] {
		f.reported[line] = true
		f.Report(line)
	}
}
