package preflight

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy/network"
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
	plan, err := network.Parse(f.plane.Spec.Cluster)
	if err != nil {
		return Report{Failed.Because("spec.cluster has an invalid address: %v.", err).WithFix("correct it")}
	}
	r := f.reportUnread(kindNodes, kindServices, kindPlanes)
	for _, vm := range f.members { // a worker without an entry uses DHCP, but a member needs one
		if !slices.ContainsFunc(static.Hosts, func(h v1alpha1.HostAddresses) bool { return h.Name == vm.Name }) {
			r = append(r, f.checkHostAddresses(plan, vm.Name)...)
		}
	}
	for _, host := range static.Hosts {
		r = append(r, f.checkHostAddresses(plan, host.Name)...)
	}
	return r.orPassed("The static addresses are in their subnets, have gateways, and are not otherwise in use.")
}

// checkHostAddresses adds to the rules of the spec itself what the hosting cluster knows about an address.
func (f *Facts) checkHostAddresses(plan *network.Plan, host string) (r Report) {
	role := network.Worker
	if vmpolicy.IndexOf(f.plane, host) >= 0 {
		role = network.Member
	}
	addresses, err := plan.StaticAddresses(host, role)
	if err != nil {
		return Report{Failed.Because("VM %s: %v.", host, err).WithFix("correct spec.cluster.staticAddresses, or the networks in spec.cluster")}
	}
	for _, address := range addresses {
		ip := canonical(address.IP.String())
		if others := append(f.otherOwners(ip).names(), f.otherPlanesWith(ip)...); len(others) > 0 {
			r = append(r, Failed.Because("Address %s of %s belongs to a node, a Service or another control plane.", ip, host).
				WithFix(fixAddress).withDetail(joinTruncated(others)))
		}
	}
	return r
}
