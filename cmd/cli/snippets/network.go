package snippets

import (
	"net"
	"net/netip"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy/network"
)

// family holds what snippets print for an IP family.
type family struct {
	Name network.Family
	// Any is the destination of the default route.
	Any netip.Addr
	// Pods, HostPrefix and Services are OpenShift's usual internal networks.
	Pods, Services netip.Prefix
	HostPrefix     int
}

var families = map[network.Family]family{
	network.IPv4: {network.IPv4, netip.IPv4Unspecified(), netip.MustParsePrefix("10.128.0.0/14"), netip.MustParsePrefix("172.30.0.0/16"), 23},
	network.IPv6: {network.IPv6, netip.IPv6Unspecified(), netip.MustParsePrefix("fd01::/48"), netip.MustParsePrefix("fd02::/112"), 64},
}

// timeNote has the same field in AgentConfig and ClusterInstance.
const timeNote = "Hosts without DHCP use public NTP servers. If they cannot reach those, list yours in additionalNTPSources."

// staticConfig configures a host's boot interface. It has at least one address and, as the CRD requires, one nameserver.
type staticConfig struct {
	Addresses   []staticAddress
	Nameservers []netip.Addr
}

type staticAddress struct {
	network.Address
	Family family
}

// Netmask returns the prefix length in the form of an address.
func (a staticAddress) Netmask() string { return net.IP(net.CIDRMask(a.Bits, a.IP.BitLen())).String() }

// staticConfigOf returns nil if the host uses DHCP.
func (s *snippet) staticConfigOf(h *host) (*staticConfig, error) {
	subnets := network.Member
	if h.Role == worker {
		subnets = network.Worker
	}
	addresses, err := s.Network.StaticAddresses(h.Name, subnets)
	if len(addresses) == 0 {
		return nil, err
	}
	config := &staticConfig{Nameservers: s.Network.Nameservers}
	for _, address := range addresses {
		config.Addresses = append(config.Addresses, staticAddress{address, families[network.FamilyOf(address.IP)]})
	}
	return config, nil
}

// dhcpProblem is for a worker that was probably forgotten. The installer would wait for it for ever.
func (s *snippet) dhcpProblem(h *host) string {
	if h.Static != nil || s.Spec.Cluster.StaticAddresses == nil {
		return ""
	}
	return "no address, unless its subnet has a DHCP server; add it to spec.cluster.staticAddresses.hosts of the control plane"
}
