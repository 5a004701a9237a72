package preflight

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// staticAddressesOf returns the canonical addresses of members and workers.
func staticAddressesOf(plane *v1alpha1.VirtualizedControlPlane) (addresses []string) {
	if static := plane.Spec.Cluster.StaticAddresses; static != nil {
		for _, host := range static.Hosts {
			addresses = append(addresses, canonicalIPs(host.Addresses)...)
		}
	}
	return addresses
}

func (f *Facts) checkStaticAddresses() Report {
	static := f.plane.Spec.Cluster.StaticAddresses
	if static == nil {
		return nil
	}
	r := f.reportUnread(kindNodes, kindServices, kindPlanes)
	for _, vm := range f.members {
		if !slices.ContainsFunc(static.Hosts, func(h v1alpha1.HostAddresses) bool { return h.Name == vm.Name }) {
			r = append(r, Failed.Because("%s has no static address.", vm.Name).WithFix("add it to spec.cluster.staticAddresses.hosts"))
		}
	}
	taken := slices.Concat(vipsOf(f.plane), canonicalIPs(static.Gateways))
	for _, host := range static.Hosts {
		for _, address := range canonicalIPs(host.Addresses) {
			r = append(r, f.checkStaticAddress(host.Name, address, taken)...)
			taken = append(taken, address)
		}
	}
	return r.orPassed("The static addresses are in their subnets and not otherwise in use.")
}

func (f *Facts) checkStaticAddress(host, address string, taken []string) Report {
	subnets := f.workerNetworks()
	if vmpolicy.IndexOf(f.plane, host) >= 0 {
		subnets = f.plane.Spec.Cluster.MachineNetworks
	}
	switch others := append(f.otherOwners(address).names(), f.otherPlanes[address]...); {
	case !inSubnets(address, subnets):
		return Report{Failed.Because("Address %s of %s is not in its subnet %v.", address, host, subnets).WithFix(fixAddress)}
	case slices.Contains(taken, address):
		return Report{Failed.Because("Address %s of %s is also a VIP, a gateway or another host's address.", address, host).WithFix(fixAddress)}
	case len(others) > 0:
		return Report{Failed.Because("Address %s of %s belongs to a node, a Service or another control plane.", address, host).WithFix(fixAddress).withDetail(joinTruncated(others))}
	default:
		return nil
	}
}
