package members

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// family holds what differs between IPv4 and IPv6.
type family struct {
	// Name is the key in nmstate and the network type in OpenStack's network data.
	Name string
	// Any is the destination of the default route.
	Any netip.Addr
	// Pods, HostPrefix and Services are OpenShift's usual internal networks.
	Pods, Services netip.Prefix
	HostPrefix     int
}

func familyOf(a netip.Addr) family {
	if a.Is4() {
		return family{"ipv4", netip.IPv4Unspecified(), netip.MustParsePrefix("10.128.0.0/14"), netip.MustParsePrefix("172.30.0.0/16"), 23}
	}
	return family{"ipv6", netip.IPv6Unspecified(), netip.MustParsePrefix("fd01::/48"), netip.MustParsePrefix("fd02::/112"), 64}
}

// network is spec.cluster with parsed addresses.
type network struct {
	// Subnets lists the members' subnets, then the other subnets of workers. Families is in the same order.
	Subnets  []netip.Prefix
	Families []family

	subnetsOf                   map[role][]netip.Prefix
	vips, gateways, nameservers []netip.Addr
	// static is nil if all hosts use DHCP.
	static map[string][]netip.Addr
}

// staticConfig configures a host's boot interface.
type staticConfig struct {
	Addresses   []staticAddress
	Nameservers []netip.Addr
}

type staticAddress struct {
	Family      family
	IP, Gateway netip.Addr
	Bits        int
}

// Netmask returns the prefix length in the form of an address.
func (a staticAddress) Netmask() string { return net.IP(net.CIDRMask(a.Bits, a.IP.BitLen())).String() }

// parser collects errors, which the API server's looser validation of addresses can let through.
type parser struct{ err error }

func (p *parser) prefixes(texts []v1alpha1.CIDR) (prefixes []netip.Prefix) {
	for _, text := range texts {
		prefix, err := netip.ParsePrefix(string(text))
		prefixes, p.err = append(prefixes, prefix.Masked()), errors.Join(p.err, err)
	}
	return prefixes
}

func (p *parser) addresses(texts []v1alpha1.IP) (addresses []netip.Addr) {
	for _, text := range texts {
		address, err := netip.ParseAddr(string(text))
		addresses, p.err = append(addresses, address), errors.Join(p.err, err)
	}
	return addresses
}

func parseNetwork(c v1alpha1.Cluster) (*network, error) {
	var p parser
	members, workers := p.prefixes(c.MachineNetworks), p.prefixes(c.WorkerNetworks)
	if len(workers) == 0 {
		workers = members
	}
	n := &network{subnetsOf: map[role][]netip.Prefix{master: members, worker: workers}, vips: p.addresses(slices.Concat(c.APIVIPs, c.IngressVIPs))}
	if len(members) > 0 { // without them the list would be incomplete
		for _, subnet := range slices.Concat(members, workers) {
			n.Subnets, n.Families = appendOnce(n.Subnets, subnet), appendOnce(n.Families, familyOf(subnet.Addr()))
		}
	}
	if s := c.StaticAddresses; s != nil {
		n.gateways, n.nameservers, n.static = p.addresses(s.Gateways), p.addresses(s.Nameservers), map[string][]netip.Addr{}
		for _, h := range s.Hosts {
			n.static[h.Name] = p.addresses(h.Addresses)
		}
	}
	return n, p.err
}

func appendOnce[T comparable](list []T, item T) []T {
	if slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}

// staticConfigOf returns nil if the host uses DHCP. Its addresses are in the order of the cluster's IP families.
func (n *network) staticConfigOf(h *host) (*staticConfig, error) {
	addresses := n.static[h.Name]
	if n.static == nil || addresses == nil && h.Role == worker {
		return nil, nil
	}
	config := &staticConfig{Nameservers: n.nameservers}
	for _, f := range n.Families {
		i := slices.IndexFunc(addresses, func(a netip.Addr) bool { return familyOf(a) == f })
		if i < 0 {
			return nil, fmt.Errorf("spec.cluster.staticAddresses.hosts has no %s address for it", f.Name)
		}
		address, err := n.resolve(h, addresses[i])
		if err != nil {
			return nil, err
		}
		config.Addresses = append(config.Addresses, address)
	}
	if len(config.Addresses) != len(addresses) {
		return nil, errors.New("it needs exactly one static address for each IP family of spec.cluster.machineNetworks")
	}
	return config, nil
}

// resolve finds the subnet and gateway of a host's address.
func (n *network) resolve(h *host, ip netip.Addr) (staticAddress, error) {
	subnet, found := subnetOf(n.subnetsOf[h.Role], ip)
	if !found {
		return staticAddress{}, fmt.Errorf("its address %s is outside its subnets %v in spec.cluster", ip, n.subnetsOf[h.Role])
	}
	if other := n.otherUser(h.Name, ip); other != "" {
		return staticAddress{}, fmt.Errorf("its address %s is also used by %s", ip, other)
	}
	i := slices.IndexFunc(n.gateways, subnet.Contains)
	if i < 0 && ip.Is6() {
		i = slices.IndexFunc(n.gateways, func(a netip.Addr) bool { return a.Is6() && a.IsLinkLocalUnicast() })
	}
	if i < 0 {
		return staticAddress{}, fmt.Errorf("spec.cluster.staticAddresses.gateways has no address in its subnet %s", subnet)
	}
	return staticAddress{Family: familyOf(ip), IP: ip, Gateway: n.gateways[i], Bits: subnet.Bits()}, nil
}

func (n *network) otherUser(name string, ip netip.Addr) string {
	for other, addresses := range n.static {
		if other != name && slices.Contains(addresses, ip) {
			return "another host"
		}
	}
	if slices.Contains(slices.Concat(n.vips, n.gateways, n.nameservers), ip) {
		return "a VIP, gateway or name server"
	}
	return ""
}

func subnetOf(subnets []netip.Prefix, ip netip.Addr) (subnet netip.Prefix, found bool) {
	for _, subnet := range subnets {
		if subnet.Contains(ip) {
			return subnet, true
		}
	}
	return subnet, false
}
