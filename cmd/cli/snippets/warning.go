package snippets

import (
	"crypto/x509"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

// warn reports the reasons why the snippet may not install.
func (s *snippet) warn() {
	warnings := s.hostWarnings(func(h *host) string { return h.bmcProblem })
	if s.bmcErr != nil {
		warnings = append(warnings, "failed to check the BMCs: "+s.bmcErr.Error())
	}
	if !s.SecretsOnly {
		warnings = append(warnings, s.installationWarnings()...)
	}
	for _, warning := range warnings {
		if warning != "" {
			s.Warn(warning)
		}
	}
}

func (s *snippet) installationWarnings() []string {
	warnings := slices.Concat(s.leftOutWarnings(), s.provisionedWarnings(), s.hostWarnings(s.writtenProblem))
	warnings = append(warnings, s.etcdWarning(), s.namespaceWarning())
	if s.HasBMC() {
		warnings = append(warnings, s.addressWarning(), s.certificateWarning())
	}
	if s.NewCluster() && s.For("abi", "ipi", "ztp") {
		warnings = append(warnings, s.clusterWarnings()...)
	}
	if s.For("abi", "ipi", "ztp", "hosted") {
		warnings = append(warnings, s.hostWarnings(s.sizeProblem)...)
	}
	return slices.Concat(warnings, s.hostWarnings(s.macProblem), s.hostWarnings((*host).efiProblem), s.hostWarnings(s.dhcpProblem))
}

// hostWarnings returns one warning for all hosts that have the same problem.
func (s *snippet) hostWarnings(problemOf func(*host) string) (warnings []string) {
	var problems text.Groups
	for _, h := range s.Hosts {
		if problem := problemOf(h); problem != "" {
			problems.Add(h.Name, problem)
		}
	}
	for _, problem := range problems.Keys() {
		warnings = append(warnings, text.Join(problems.Names(problem), ", ", 10)+": "+problem)
	}
	slices.Sort(warnings)
	return warnings
}

func (s *snippet) etcdWarning() string {
	hasDisk := func(h *host) bool {
		_, present := h.etcdDevice()
		return present
	}
	if s.EtcdDevice() == "" && slices.ContainsFunc(s.Hosts[:len(s.Members)], hasDisk) {
		return "etcd will use the root disk: the disk named etcd must be a virtio disk with the same serial on every member"
	}
	return ""
}

func (s *snippet) addressWarning() string {
	if service := s.Hosts[0].Address.Service; bmc.IsInCluster(service.Hostname()) {
		return "the BMC address " + service.Hostname() + " resolves only inside the hosting cluster; use --bmc-url, or set spec.bmc.url"
	}
	return ""
}

func (s *snippet) certificateWarning() string {
	service := s.Hosts[0].Address.Service
	now := time.Now()
	current := slices.DeleteFunc(slices.Clone(s.CAs), func(c *x509.Certificate) bool { return now.Before(c.NotBefore) || now.After(c.NotAfter) })
	// A certificate with names is the server's own, so it must match. Any other may have signed one that does.
	mayVerify := func(c *x509.Certificate) bool {
		return len(c.DNSNames)+len(c.IPAddresses) == 0 || c.VerifyHostname(service.Hostname()) == nil
	}
	switch {
	case s.needsCA() && bmcclient.IsForAnotherName(s.caErr):
		return "the installer will reject the BMC's certificate, which is not valid for " + service.Hostname() +
			". Unless a proxy of your own ends TLS there, " + bmcclient.FixCertificateName
	case s.needsCA():
		const warning = "the installer will reject the BMC's certificate unless it already trusts its CA; " +
			"use --ca-file, or --insecure if the installer cannot be given a CA"
		if s.caErr != nil {
			return warning + " (" + s.caErr.Error() + ")"
		}
		return warning
	case len(s.CAs) == 0 || !service.UsesTLS():
		return ""
	case len(current) == 0:
		return "verification will fail: the certificate for the BMC has expired or is not valid yet"
	case !slices.ContainsFunc(current, mayVerify):
		return "verification will fail: the certificate in --ca-file is not valid for " + service.Hostname() + "; " + bmcclient.FixCertificateName
	case !s.For("abi", "ipi"):
		return "this kind has no field for the CA; give it to Ironic as the comment in the output says"
	default:
		return ""
	}
}
