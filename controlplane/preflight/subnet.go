package preflight

import (
	"net/netip"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// checkSubnets requires each VIP in the subnet of the nodes that announce it.
func (f *Facts) checkSubnets() (r Report) {
	c := f.plane.Spec.Cluster
	switch {
	case vipsOf(f.plane) == nil:
		return nil
	case f.isUserManaged():
		return Report{Passed.Because("The VIPs of a user-managed load balancer can be in any subnet.")}
	case len(c.MachineNetworks) == 0:
		return Report{NotChecked.Because("Without spec.cluster.machineNetworks the subnets of the VIPs are unknown.").WithFix("set it to the members' subnet")}
	}
	const fix = "choose an address in that subnet, correct the networks in spec.cluster, or set spec.cluster.loadBalancer to UserManaged"
	for _, vip := range c.APIVIPs {
		if !inSubnets(string(vip), c.MachineNetworks) {
			r = append(r, Failed.Because("API VIP %s is not in the members' subnet %v.", vip, c.MachineNetworks).WithFix(fix))
		}
	}
	workers := f.workerNetworks()
	for _, vip := range c.IngressVIPs {
		if !inSubnets(string(vip), workers) {
			r = append(r, Failed.Because("Ingress VIP %s is not in the workers' subnet %v.", vip, workers).WithFix(fix))
		} else if !inSubnets(string(vip), c.MachineNetworks) {
			r = append(r, Warning.Because("Ingress VIP %s is in another subnet than the members. The assisted installer (Agent-based Installer, ZTP) refuses that.", vip).
				WithFix("use an external load balancer and set spec.cluster.loadBalancer to UserManaged, or use installer-provisioned infrastructure"))
		}
	}
	return r.orPassed("The API VIPs are in the members' subnet, and the ingress VIPs in the workers'.")
}

func (f *Facts) workerNetworks() []v1alpha1.CIDR {
	if networks := f.plane.Spec.Cluster.WorkerNetworks; len(networks) > 0 {
		return networks
	}
	return f.plane.Spec.Cluster.MachineNetworks
}

func inSubnets(address string, subnets []v1alpha1.CIDR) bool {
	return slices.ContainsFunc(subnets, func(s v1alpha1.CIDR) bool { return inCIDR(address, string(s)) })
}

// inCIDR is false if either is invalid.
func inCIDR(address, cidr string) bool {
	ip, _ := netip.ParseAddr(address)
	prefix, _ := netip.ParsePrefix(cidr)
	return prefix.Contains(ip.Unmap())
}
