package snippets

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy/network"
)

// clusterWarnings returns what OpenShift's installers refuse in a new cluster. The snippet is still printed, because
// the user may edit it, or have templates or a release that accept it.
func (s *snippet) clusterWarnings() []string {
	warnings := append(s.sshKeyWarnings(), s.singleNodeWarning(), s.architectureWarning(), s.overlapWarning())
	if s.Spec.Replicas == 1 && s.isAssisted() { // the platform none has no VIPs
		return warnings
	}
	for _, problem := range s.Network.VIPProblems() {
		if s.isAssisted() || !problem.AssistedOnly {
			warnings = append(warnings, problem.Cause+"; "+problem.Fix)
		}
	}
	return append(warnings, s.vipWarning(), s.loadBalancerWarning())
}

// assistedKeyTypes are the SSH keys that assisted-service accepts.
var assistedKeyTypes = []string{"ssh-ed25519", "ssh-rsa", "ecdsa-sha2-nistp256", "ecdsa-sha2-nistp384", "ecdsa-sha2-nistp521", "ssh-dss"}

func (s *snippet) sshKeyWarnings() (warnings []string) {
	if s.SSHKey == "" || !s.isAssisted() {
		return nil
	}
	keys := strings.Split(s.SSHKey, "\n")
	for i, key := range keys {
		if keyType, _, _ := strings.Cut(key, " "); !slices.Contains(assistedKeyTypes, keyType) {
			warnings = append(warnings, fmt.Sprintf("this installer refuses key %d of --ssh-key, whose type is %s; use an ed25519, RSA or ECDSA key "+
				"that is neither a hardware key nor a certificate", i+1, keyType))
		}
	}
	if s.For("ztp") && len(keys) > 1 {
		warnings = append(warnings, "only the first key of --ssh-key will work, because the hub's default templates join the keys into one line")
	}
	return warnings
}

// isAssisted reports whether assisted-service installs the cluster.
func (s *snippet) isAssisted() bool { return s.For("abi", "ztp") }

// namespaceWarning needs the cluster's real name, which a selection of workers alone does not tell.
func (s *snippet) namespaceWarning() string {
	if s.For("ztp") && s.Spec.Replicas > 0 && s.TargetNamespace != s.ClusterName {
		return "the hub's default templates look for the Secrets and the ConfigMap in the namespace " + s.ClusterName + "; leave out --target-namespace"
	}
	return ""
}

func (s *snippet) singleNodeWarning() string {
	if s.isAssisted() && s.Spec.Replicas == 1 && len(s.Workers) > 0 {
		return "this installer cannot install a single member together with workers; install it without --selector, and add them afterwards"
	}
	return ""
}

func (s *snippet) architectureWarning() string {
	members := s.Hosts[0].Architecture
	switch {
	case members == "s390x" && s.For("ztp"):
		return "ClusterInstance has no value for the architecture s390x"
	case members == "s390x" && s.For("abi") && s.HasBMC():
		return "on s390x this installer allows only the platform none, which needs your own load balancer and the hosts in agent-config.yaml"
	case slices.ContainsFunc(s.Hosts, func(h *host) bool { return h.Architecture != members }):
		return "the installer refuses workers of another architecture than the members; add them afterwards, with a multi-architecture release"
	default:
		return ""
	}
}

// ovnSubnets are the default join and transit subnets of OVN-Kubernetes.
var ovnSubnets = []netip.Prefix{
	netip.MustParsePrefix("100.64.0.0/16"), netip.MustParsePrefix("100.88.0.0/16"), netip.MustParsePrefix("fd98::/64"), netip.MustParsePrefix("fd97::/64"),
}

func (s *snippet) overlapWarning() string {
	for _, subnet := range s.Network.Subnets {
		if f := families[network.FamilyOf(subnet.Addr())]; subnet.Overlaps(f.Pods) || subnet.Overlaps(f.Services) {
			return fmt.Sprintf("%s overlaps the printed clusterNetwork or serviceNetwork; change those", subnet)
		}
		if i := slices.IndexFunc(ovnSubnets, subnet.Overlaps); i >= 0 {
			return fmt.Sprintf("%s overlaps %s, which OVN-Kubernetes uses internally; choose another subnet, or move that of OVN-Kubernetes", subnet, ovnSubnets[i])
		}
	}
	return ""
}

// vipWarning applies to user-managed load balancers too: OpenShift's network operator wants every VIP in a machine network.
func (s *snippet) vipWarning() string {
	for _, vip := range s.Network.VIPs {
		if !s.Network.Contains(vip) {
			return fmt.Sprintf("the VIP %s is in no subnet of spec.cluster; machineNetwork must list its subnet", vip)
		}
	}
	return ""
}

// loadBalancerWarning holds the limits of assisted-service.
func (s *snippet) loadBalancerWarning() string {
	isSmall := func(subnet netip.Prefix) bool { return subnet.Addr().BitLen()-subnet.Bits() < 4 }
	switch n := s.Network; {
	case !s.isAssisted():
		return ""
	case !s.UserManaged() && len(n.Subnets) > len(n.Families):
		return "this installer needs all hosts and VIPs in one subnet unless spec.cluster.loadBalancer is UserManaged"
	case !s.UserManaged() && slices.ContainsFunc(n.Subnets, isSmall):
		return "this installer needs a subnet of at least 16 addresses unless spec.cluster.loadBalancer is UserManaged"
	case s.UserManaged() && len(n.Families) > 1:
		return "this installer rejects a user-managed load balancer in a dual-stack cluster; use one IP family, or the kind ipi"
	case s.UserManaged() && s.For("ztp"):
		return "ClusterInstance has no field for a user-managed load balancer; change the cluster template as the comment in the output says"
	default:
		return ""
	}
}
