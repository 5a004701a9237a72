package app

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
)

// startCertificates makes the TLS certificate of the service, which is followed until ctx ends: the configured one, else
// a generated one that all replicas share. It is nil without TLS.
func (s *serving) startCertificates(ctx context.Context, t *target, running *sync.WaitGroup) (*auth.Certificates, error) {
	if !s.config.Server.TLS.Enabled {
		return nil, nil //nolint:nilnil // there is none
	}
	reloads := prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "kubevirt_redfish_certificate_reloads_total", Help: "Changes of the TLS certificate and of the authorities of clients, by whether the new ones could be used.",
	}, []string{"result"})
	s.registry.MustRegister(reloads)
	told := func(used, refused string) func(error) {
		return func(err error) {
			if err != nil {
				reloads.WithLabelValues("refused").Inc()
				s.logger.Error(refused, "err", err)
				return
			}
			reloads.WithLabelValues("used").Inc()
			s.logger.Info(used)
		}
	}
	options := auth.CertificateOptions{OnReload: told("TLS certificate reloaded", "the TLS certificate stays as it was: the new one is not usable")}
	if file := s.config.Server.TLS.ClientCAFile; file != "" {
		clients, err := auth.NewClientCAs(ctx, auth.ClientCAOptions{
			File: file, Optional: s.config.Server.TLS.ClientAuth == config.ClientAuthOptional,
			OnReload: told("authorities of clients reloaded", "the authorities of clients stay as they were: the new ones are not usable"),
		})
		if err != nil {
			return nil, fmt.Errorf("server.tls: %w", err)
		}
		running.Go(func() { clients.Run(ctx) })
		options.Clients = clients
	}
	certificates, err := s.certificates(ctx, t, options, running)
	if err != nil {
		return nil, fmt.Errorf("server.tls: %w", err)
	}
	s.checkHosts(certificates)
	running.Go(func() { certificates.Run(ctx) })
	s.registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "kubevirt_redfish_certificate_expiry_timestamp_seconds", Help: "When the TLS certificate expires, in Unix seconds.",
	}, func() float64 {
		leaf, _ := certificates.Current()
		return float64(leaf.NotAfter.Unix())
	}))
	return certificates, nil
}

func (s *serving) certificates(ctx context.Context, t *target, o auth.CertificateOptions, running *sync.WaitGroup) (*auth.Certificates, error) {
	if files := s.config.Server.TLS; files.CertFile != "" {
		return auth.FileCertificates(ctx, files.CertFile, files.KeyFile, o) //nolint:wrapcheck // by the caller
	}
	if !t.inCluster() {
		folder, err := os.UserConfigDir()
		if err != nil {
			return nil, fmt.Errorf("no place to keep the generated key pair; set cert_file and key_file: %w", err)
		}
		store := auth.NewFilePairStore(filepath.Join(folder, "kubevirt-redfish", "tls.pem"))
		return auth.GeneratedCertificates(ctx, store, names(t, s.config.Server.TLS.Hosts), o) //nolint:wrapcheck // by the caller
	}
	client, err := kubernetes.NewForConfig(t.config)
	if err != nil {
		return nil, fmt.Errorf("cluster: %w", err)
	}
	store := kubevirt.NewPairSecret(client, t.namespace, s.logger)
	running.Go(func() { store.Run(ctx) })
	return auth.GeneratedCertificates(ctx, store, names(t, s.config.Server.TLS.Hosts), o) //nolint:wrapcheck // by the caller
}

// checkHosts warns about configured hosts that the certificate lacks. It is not replaced, because clients may pin it.
func (s *serving) checkHosts(certificates *auth.Certificates) {
	leaf, _ := certificates.Current()
	for _, host := range s.config.Server.TLS.Hosts {
		if leaf.VerifyHostname(host) != nil {
			s.logger.Warn("the TLS certificate lacks a name of server.tls.hosts; replace it, or delete the generated key pair", "host", host)
		}
	}
}

// names are those under which the service can be reached.
func names(t *target, configured []string) auth.Names {
	n := auth.Names{DNS: []string{"localhost"}, IPs: append(addresses(), netip.MustParseAddr("127.0.0.1"), netip.IPv6Loopback())}
	if host, err := os.Hostname(); err == nil && !t.inCluster() {
		n.DNS = append(n.DNS, host) // in a cluster it is that of one replica, soon replaced
	}
	if t.inCluster() {
		service := serviceName(t)
		n.DNS = append(n.DNS, strings.TrimSuffix(service, ".svc"), service, service+".cluster.local")
	}
	for _, host := range configured {
		if address, err := netip.ParseAddr(host); err == nil {
			n.IPs = append(n.IPs, address)
		} else {
			n.DNS = append(n.DNS, host)
		}
	}
	return n
}

// serviceName is the name of our Service in the cluster.
func serviceName(t *target) string { return "kubevirt-redfish." + t.namespace + ".svc" }

// hostName is the name under which the service is reached: in a cluster that of the Service, since a replica's own
// leads nowhere and is soon another one.
func hostName(t *target) string {
	if t.inCluster() {
		return serviceName(t)
	}
	name, _ := os.Hostname() // none is an answer, too
	return name
}

// addresses are those of this host but the loopback ones.
func addresses() []netip.Addr {
	var list []netip.Addr
	all, _ := net.InterfaceAddrs() // none is an answer, too
	for _, a := range all {
		prefix, err := netip.ParsePrefix(a.String())
		if err == nil && prefix.Addr().IsGlobalUnicast() {
			list = append(list, prefix.Addr())
		}
	}
	return list
}

func addressTexts() []string {
	var texts []string
	for _, a := range addresses() {
		texts = append(texts, a.String())
	}
	return texts
}
