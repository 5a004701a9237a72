package snippets

import (
	"crypto/x509"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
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
	warnings := slices.Concat(s.leftOutWarnings(), s.usedWarnings(), s.hostWarnings(s.writtenProblem))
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
	return slices.Concat(warnings, s.hostWarnings((*host).efiProblem), s.hostWarnings(s.dhcpProblem))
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

// leftOutWarnings returns a command for each host, so that a consent to erase one VM covers no other.
func (s *snippet) leftOutWarnings() (warnings []string) {
	const format = "left out %[1]s, because its disks may contain data (%[2]s). If it is registered already, keep its BareMetalHost. " +
		"To register it and let Metal3 erase its disks, use: %[3]s --member %[1]s --reinstall"
	for _, h := range s.Hosts {
		if s.isLeftOut(h) {
			warnings = append(warnings, fmt.Sprintf(format, h.Name, h.DataReason, s.Command))
		}
	}
	return warnings
}

// usedWarnings returns one warning for each reason. It names every printed host, however many there are.
func (s *snippet) usedWarnings() (warnings []string) {
	if s.For("abi") {
		return nil
	}
	format := "printed as externallyProvisioned, because their disks may contain data: %s (%s); use --reinstall to let Metal3 overwrite them"
	if s.For("ipi", "ztp") {
		format = "the installer will overwrite the disks of %s, which may contain data (%s); select others with --member"
	}
	var used text.Grouped[record.DataReason]
	for _, h := range s.newHosts() {
		if h.Used {
			used.Add(h.Name, h.DataReason)
		}
	}
	for _, reason := range used.Keys() {
		warnings = append(warnings, fmt.Sprintf(format, strings.Join(used.Names(reason), ", "), reason))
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
	case s.needsCA() && bmc.IsForAnotherName(s.caErr):
		return "the installer will reject the BMC's certificate, which is not valid for " + service.Hostname() +
			". Unless a proxy of your own ends TLS there, " + bmc.FixCertificateName
	case s.needsCA():
		const warning = "the installer will reject the BMC's certificate unless it already trusts its CA; use --ca-file or --insecure"
		if s.caErr != nil {
			return warning + " (" + s.caErr.Error() + ")"
		}
		return warning
	case len(s.CAs) == 0 || !service.UsesTLS():
		return ""
	case len(current) == 0:
		return "verification will fail: the certificate for the BMC has expired or is not valid yet"
	case !slices.ContainsFunc(current, mayVerify):
		return "verification will fail: the certificate in --ca-file is not valid for " + service.Hostname() + "; " + bmc.FixCertificateName
	case !s.For("abi", "ipi"):
		return "this kind has no field for the CA; give it to Ironic as the comment in the output says"
	default:
		return ""
	}
}
