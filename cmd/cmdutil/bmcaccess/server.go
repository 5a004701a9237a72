package bmcaccess

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
)

// server is what the caller may read of a trusted installation.
type server struct {
	*install.Workload
	exposure install.Exposure
	// service selects the server's pods, at port.
	service string
	port    int32
	// config and certificate are nil if they cannot be read.
	config      *config.Config
	certificate *x509.Certificate
}

func (f *Finder) findServer(ctx context.Context) (*server, error) {
	if f.server == nil && f.serverErr == nil {
		f.server, f.serverErr = f.readServer(ctx)
	}
	return f.server, f.serverErr
}

// findServerEarly looks for the server if every way to a VM will need it, so that this overlaps with other requests.
func (f *Finder) findServerEarly(ctx context.Context) {
	wantsSharedLogin := f.PreferSharedLogin && f.Login.Authorization == ""
	if !f.isServerGiven() || wantsSharedLogin {
		_, _ = f.findServer(ctx) // the result is remembered
	}
}

func (f *Finder) readServer(ctx context.Context) (*server, error) {
	namespace, err := f.findNamespace(ctx)
	if err != nil {
		return nil, err
	}
	workload, err := install.ReadWorkload(ctx, f.reader, namespace, install.ServerName)
	if err != nil {
		return nil, err
	}
	if workload == nil {
		return nil, fmt.Errorf("there is no Deployment %s/%s (see --server-namespace)", namespace, install.ServerName)
	}
	s := &server{Workload: workload}
	err = parallel.Do(
		func() (err error) {
			s.exposure, err = workload.ReadExposure(ctx)
			return err
		},
		func() error {
			s.config, _ = workload.ReadConfiguration(ctx) // without it, TLS is assumed and tokens are not
			s.certificate = s.readCertificate(ctx)
			return nil
		},
	)
	if !s.chooseService() { // a Service is enough
		return nil, cmp.Or(err, fmt.Errorf("no Service in namespace %s leads to the server", namespace))
	}
	return s, nil
}

func (f *Finder) findNamespace(ctx context.Context) (string, error) {
	if f.Namespace != "" {
		return f.Namespace, nil
	}
	location, err := install.Locate(ctx, f.reader)
	if err != nil {
		return "", fmt.Errorf("%w (see --server-namespace)", err)
	}
	if !location.Trusted && install.IsSimulator(ctx, f.reader) {
		return "", errors.New("the simulator has no installation to find " +
			"(paste its export lines and leave out --kubeconfig, or add --bmc-url, --username and --insecure)")
	}
	if location.IsAbsent {
		return "", fmt.Errorf("%w (install it, or choose another cluster with --context)", install.ErrNotInstalled)
	}
	if !location.Trusted {
		return "", fmt.Errorf("no ClusterRoleBinding %s that you may read says where the server is (see --server-namespace)", install.IdentityBinding)
	}
	return location.Namespace, nil
}

// chooseService prefers the shipped Service, and skips the port of the metrics.
func (s *server) chooseService() (found bool) {
	for _, service := range s.exposure.Services {
		i := slices.IndexFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return p.Name != "metrics" })
		if i >= 0 && (s.service == "" || service.Name == install.ServerName) {
			s.service = service.Name
			s.port = service.Spec.Ports[i].Port
		}
	}
	return s.service != ""
}

// readCertificate drops its errors, because the system's CAs or --ca-file may do. If not, the handshake says so.
func (s *server) readCertificate(ctx context.Context) *x509.Certificate {
	var chain []byte
	if s.config != nil && s.config.Server.TLS.CertFile != "" {
		file, _ := s.ReadFile(ctx, s.config.Server.TLS.CertFile)
		chain = file.Content
	} else {
		data, _ := s.ReadStore(ctx, install.Secret(install.TLSSecret))
		chain = data[corev1.TLSCertKey]
	}
	return bmc.FirstCertificate(chain)
}

func (s *server) usesTLS() bool { return s.config == nil || s.config.Server.TLS.Enabled }

// internalURL resolves only in a pod.
func (s *server) internalURL() bmc.Service {
	entry := install.Entry{Host: s.service + "." + s.Namespace + ".svc", Port: strconv.Itoa(int(s.port)), Termination: install.Direct}
	return s.urlOf(entry)
}

func (s *server) urlOf(e install.Entry) bmc.Service { return bmc.Service(e.URL(s.usesTLS())) }

// externalEntries returns those whose host is known. The chart puts that of a NodePort first in server.tls.hosts.
func (s *server) externalEntries() (entries []install.Entry) {
	for _, e := range s.exposure.Entries {
		if e.Host == "" && s.config != nil && len(s.config.Server.TLS.Hosts) > 0 {
			e.Host = s.config.Server.TLS.Hosts[0]
		}
		if e.Host != "" {
			entries = append(entries, e)
		}
	}
	return entries
}

// publishedURL is the one to give to other clients.
func (s *server) publishedURL() bmc.Service {
	if entries := s.externalEntries(); len(entries) > 0 {
		return s.urlOf(entries[0])
	}
	return s.internalURL()
}

// certifiedName returns host, or another name if the certificate lacks that, as one from a public CA lacks the Service's.
func (s *server) certifiedName(host string) string {
	c := s.certificate
	switch {
	case c == nil || c.VerifyHostname(host) == nil:
		return host
	case len(c.DNSNames) > 0:
		return strings.Replace(c.DNSNames[0], "*", install.ServerName, 1)
	case len(c.IPAddresses) > 0:
		return c.IPAddresses[0].String()
	default:
		return host
	}
}
