// Package network reads the addresses in a control plane's spec.cluster, and holds the rules for whether a static
// address or a choice of VIPs can work. Preflight reports what snippets would refuse or warn about.
//
// It imports only the API types.
package network

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Role says which subnets a host is in.
type Role int

// The roles.
const (
	Member Role = iota
	Worker
)

// Family is an IP family, named as in nmstate and in OpenStack's network data.
type Family string

// The families.
const (
	IPv4 Family = "ipv4"
	IPv6 Family = "ipv6"
)

// FamilyOf returns the family of a valid address.
func FamilyOf(ip netip.Addr) Family {
	if ip.Is4() {
		return IPv4
	}
	return IPv6
}

// Plan is spec.cluster with parsed addresses.
type Plan struct {
	// Subnets lists the members' subnets, then the other subnets of workers. Families is in the same order. Both are
	// empty unless the members' subnets are known.
	Subnets           []netip.Prefix
	Families          []Family
	VIPs, Nameservers []netip.Addr

	apiVIPs, ingressVIPs []netip.Addr
	userManaged          bool
	subnetsOf            map[Role][]netip.Prefix
	gateways             []netip.Addr
	// static is nil if all hosts use DHCP.
	static map[string][]netip.Addr
}

// Parse fails on addresses that the API server's looser validation has let through.
func Parse(c v1alpha1.Cluster) (*Plan, error) {
	var p parser
	members := p.prefixes(c.MachineNetworks)
	workers := p.prefixes(c.WorkerNetworks)
	if len(workers) == 0 {
		workers = members
	}
	plan := &Plan{
		apiVIPs:     p.addresses(c.APIVIPs),
		ingressVIPs: p.addresses(c.IngressVIPs),
		userManaged: c.LoadBalancer == v1alpha1.UserManaged,
		subnetsOf:   map[Role][]netip.Prefix{Member: members, Worker: workers},
	}
	plan.VIPs = slices.Concat(plan.apiVIPs, plan.ingressVIPs)
	if len(members) > 0 {
		for _, subnet := range slices.Concat(members, workers) {
			plan.Subnets = appendOnce(plan.Subnets, subnet)
			plan.Families = appendOnce(plan.Families, FamilyOf(subnet.Addr()))
		}
	}
	if s := c.StaticAddresses; s != nil {
		plan.gateways = p.addresses(s.Gateways)
		plan.Nameservers = p.addresses(s.Nameservers)
		plan.static = map[string][]netip.Addr{}
		for _, host := range s.Hosts {
			plan.static[host.Name] = p.addresses(host.Addresses)
		}
	}
	return plan, p.err
}

// Contains reports whether ip is in one of the subnets.
func (p *Plan) Contains(ip netip.Addr) bool {
	_, found := subnetOf(p.Subnets, ip)
	return found
}

// Address is a static address with its subnet's prefix length and gateway.
type Address struct {
	IP, Gateway netip.Addr
	Bits        int
}

// StaticAddresses returns a host's addresses in the order of Families, or none if it uses DHCP. The error says why they
// cannot work, and calls the host "it".
func (p *Plan) StaticAddresses(host string, role Role) ([]Address, error) {
	ips := p.static[host]
	if p.static == nil || ips == nil && role == Worker {
		return nil, nil
	}
	var addresses []Address
	for _, family := range p.Families {
		i := slices.IndexFunc(ips, func(ip netip.Addr) bool { return FamilyOf(ip) == family })
		if i < 0 {
			return nil, fmt.Errorf("spec.cluster.staticAddresses.hosts has no %s address for it", family)
		}
		address, err := p.resolve(host, role, ips[i])
		if err != nil {
			return nil, err
		}
		addresses = append(addresses, address)
	}
	if len(addresses) != len(ips) {
		return nil, errors.New("it needs exactly one static address for each IP family of spec.cluster.machineNetworks")
	}
	return addresses, nil
}

// resolve finds the subnet and gateway of a host's address.
func (p *Plan) resolve(host string, role Role, ip netip.Addr) (Address, error) {
	subnet, found := subnetOf(p.subnetsOf[role], ip)
	if !found {
		return Address{}, fmt.Errorf("its address %s is outside its subnets %v in spec.cluster", ip, p.subnetsOf[role])
	}
	if other := p.otherUser(host, ip); other != "" {
		return Address{}, fmt.Errorf("its address %s is also used by %s", ip, other)
	}
	i := slices.IndexFunc(p.gateways, subnet.Contains)
	if i < 0 && ip.Is6() {
		i = slices.IndexFunc(p.gateways, func(a netip.Addr) bool { return a.Is6() && a.IsLinkLocalUnicast() })
	}
	if i < 0 {
		return Address{}, fmt.Errorf("spec.cluster.staticAddresses.gateways has no address in its subnet %s", subnet)
	}
	return Address{IP: ip, Gateway: p.gateways[i], Bits: subnet.Bits()}, nil
}

func (p *Plan) otherUser(host string, ip netip.Addr) string {
	for other, ips := range p.static {
		if other != host && slices.Contains(ips, ip) {
			return "another host"
		}
	}
	if slices.Contains(slices.Concat(p.VIPs, p.gateways, p.Nameservers), ip) {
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

func appendOnce[T comparable](list []T, item T) []T {
	if slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}

// parser collects errors.
type parser struct{ err error }

func (p *parser) prefixes(texts []v1alpha1.CIDR) (prefixes []netip.Prefix) {
	for _, text := range texts {
		prefix, err := netip.ParsePrefix(string(text))
		prefixes = append(prefixes, prefix.Masked())
		p.err = errors.Join(p.err, err)
	}
	return prefixes
}

func (p *parser) addresses(texts []v1alpha1.IP) (addresses []netip.Addr) {
	for _, text := range texts {
		address, err := netip.ParseAddr(string(text))
		addresses = append(addresses, address)
		p.err = errors.Join(p.err, err)
	}
	return addresses
}
