package serve

import (
	"cmp"
	"context"
	"crypto/x509"
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
)

// startCertificates loads the configured key pair, or a generated one shared by all replicas, and reloads it until ctx
// is done. It returns nil if TLS is off.
func (s *server) startCertificates(ctx context.Context, h *hostingCluster, running *sync.WaitGroup) (*tlscert.Certificates, error) {
	if !s.config.Server.TLS.Enabled {
		return nil, nil
	}
	reloads := prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "kubevirt_redfish_certificate_reloads_total", Help: "Reloads of the TLS certificate and client CAs, by result.",
	}, []string{"result"})
	s.registry.MustRegister(reloads)
	onReload := func(success, failure string) func(error) {
		return func(err error) {
			if err != nil {
				reloads.WithLabelValues("refused").Inc()
				s.logger.Error(failure, "err", err)
				return
			}
			reloads.WithLabelValues("used").Inc()
			s.logger.Info(success)
		}
	}
	options := tlscert.CertificateOptions{
		ReadFile: inputfile.ReadPEM,
		Check:    keyCheck(s.config.Server.TLS.Policy()),
		OnReload: onReload("TLS certificate reloaded", "failed to reload TLS certificate; keeping the previous one"),
		OnUnverifiable: func(err error) {
			s.logger.Warn("clients may be unable to verify the TLS certificate; replace it", "err", err)
		},
	}
	if file := s.config.Server.TLS.ClientCAFile; file != "" {
		clients, err := tlscert.NewClientCAs(ctx, tlscert.ClientCAOptions{
			File: file, ReadFile: inputfile.ReadPEM, Optional: s.config.Server.TLS.ClientAuth == config.ClientAuthOptional,
			OnReload: onReload("client CAs reloaded", "failed to reload client CAs; keeping the previous ones"),
		})
		if err != nil {
			return nil, fmt.Errorf("server.tls: %w", err)
		}
		running.Go(func() { clients.Run(ctx) })
		options.Clients = clients
	}
	certificates, err := s.loadCertificates(ctx, h, options, running)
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

// keyCheck rejects a certificate that the configured cipher suites cannot use.
func keyCheck(policy tlscert.Policy) func(*x509.Certificate) error {
	return func(leaf *x509.Certificate) error {
		if err := policy.CheckKey(leaf.PublicKeyAlgorithm); err != nil {
			return fmt.Errorf("cipher_suites %w", err)
		}
		return nil
	}
}

func (s *server) loadCertificates(ctx context.Context, h *hostingCluster, o tlscert.CertificateOptions, running *sync.WaitGroup) (*tlscert.Certificates, error) {
	if files := s.config.Server.TLS; files.CertFile != "" {
		return tlscert.FileCertificates(ctx, files.CertFile, files.KeyFile, o)
	}
	if !h.inCluster() {
		dir, err := os.UserConfigDir()
		if dir = cmp.Or(s.embedded.ConfigDir, dir); dir == "" {
			return nil, fmt.Errorf("no directory for the generated key pair; set cert_file and key_file: %w", err)
		}
		store := tlscert.NewFilePairStore(filepath.Join(dir, "kubevirt-redfish", "tls.pem"))
		return tlscert.GeneratedCertificates(ctx, store, certificateNames(h, s.config.Server.TLS.Hosts), o)
	}
	client, err := kubernetes.NewForConfig(h.config)
	if err != nil {
		return nil, fmt.Errorf("failed to create API client: %w", err)
	}
	store := kubevirt.NewPairSecret(client, h.namespace, s.logger)
	running.Go(func() { store.Run(ctx) })
	return tlscert.GeneratedCertificates(ctx, store, certificateNames(h, s.config.Server.TLS.Hosts), o)
}

// checkHosts warns about configured hosts that the certificate lacks. It is not replaced, because clients may pin it.
func (s *server) checkHosts(certificates *tlscert.Certificates) {
	leaf, _ := certificates.Current()
	for _, host := range s.config.Server.TLS.Hosts {
		if leaf.VerifyHostname(host) != nil {
			s.logger.Warn("the TLS certificate lacks a name of server.tls.hosts; replace it, or delete the generated key pair", "host", host)
		}
	}
}

func certificateNames(h *hostingCluster, configured []string) tlscert.Names {
	n := tlscert.Names{DNS: []string{"localhost"}, IPs: append(hostAddresses(), netip.MustParseAddr("127.0.0.1"), netip.IPv6Loopback())}
	if host, err := os.Hostname(); err == nil && !h.inCluster() {
		n.DNS = append(n.DNS, host) // a pod's hostname is short-lived
	}
	if h.inCluster() {
		service := serviceName(h)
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

func serviceName(h *hostingCluster) string { return "kubevirt-redfish." + h.namespace + ".svc" }

// hostName returns the Service name in a cluster, because clients cannot resolve a pod's hostname.
func hostName(h *hostingCluster) string {
	if h.inCluster() {
		return serviceName(h)
	}
	name, _ := os.Hostname() // optional
	return name
}

// hostPrefixes returns the host's global addresses with their subnets.
func hostPrefixes() []netip.Prefix {
	var list []netip.Prefix
	all, _ := net.InterfaceAddrs() // optional
	for _, a := range all {
		prefix, err := netip.ParsePrefix(a.String())
		if err == nil && prefix.Addr().IsGlobalUnicast() {
			list = append(list, prefix)
		}
	}
	return list
}

func hostAddresses() (list []netip.Addr) {
	for _, prefix := range hostPrefixes() {
		list = append(list, prefix.Addr())
	}
	return list
}

func hostCIDRs() (list []string) {
	for _, prefix := range hostPrefixes() {
		list = append(list, prefix.String())
	}
	return list
}
