package network

import (
	"fmt"
	"net/netip"
	"slices"
)

// VIPProblem is a choice of VIPs that OpenShift's installers refuse. Other installers may accept it, so it is no rule of the API.
type VIPProblem struct {
	// Cause and Fix are lowercase clauses.
	Cause, Fix string
	// AssistedOnly is true if installer-provisioned infrastructure accepts it.
	AssistedOnly bool
}

// VIPProblems does not report missing VIPs, or those outside the subnets.
func (p *Plan) VIPProblems() []VIPProblem {
	problems := slices.Concat(p.familyProblems("apiVIPs", p.apiVIPs), p.familyProblems("ingressVIPs", p.ingressVIPs))
	if len(p.apiVIPs) > 0 && len(p.ingressVIPs) > 0 && len(p.apiVIPs) != len(p.ingressVIPs) {
		problems = append(problems, VIPProblem{
			Cause: "the Agent-based Installer and ZTP need as many apiVIPs as ingressVIPs", Fix: "add or remove one in spec.cluster", AssistedOnly: true,
		})
	}
	if !p.userManaged {
		problems = append(problems, p.addressProblems()...)
	}
	return problems
}

// familyProblems requires at most one VIP for each family, in the order of the subnets.
func (p *Plan) familyProblems(field string, vips []netip.Addr) []VIPProblem {
	var cause string
	switch {
	case len(vips) == 2 && FamilyOf(vips[0]) == FamilyOf(vips[1]):
		cause = fmt.Sprintf("%s has two %s addresses", field, FamilyOf(vips[0]))
	case len(vips) > 0 && len(p.Families) > 1 && FamilyOf(vips[0]) != p.Families[0]:
		cause = fmt.Sprintf("%s must begin with an %s address", field, p.Families[0])
	default:
		return nil
	}
	return []VIPProblem{{Cause: cause, Fix: "list one VIP for each IP family, in the order of spec.cluster.machineNetworks"}}
}

// addressProblems is for VIPs that the cluster's own nodes announce.
func (p *Plan) addressProblems() (problems []VIPProblem) {
	const fix = "choose another address in spec.cluster"
	for _, vip := range p.apiVIPs {
		if slices.Contains(p.ingressVIPs, vip) {
			problems = append(problems, VIPProblem{
				Cause: fmt.Sprintf("%s is listed twice, which requires your own load balancer", vip), Fix: fix + ", or set its loadBalancer to UserManaged",
			})
		}
	}
	for _, vip := range p.VIPs {
		if slices.Contains(p.gateways, vip) {
			problems = append(problems, VIPProblem{Cause: fmt.Sprintf("%s is the address of a gateway", vip), Fix: fix})
		}
		if subnet, found := subnetOf(p.Subnets, vip); found && vip.Is4() && !subnet.Contains(vip.Next()) {
			problems = append(problems, VIPProblem{Cause: fmt.Sprintf("%s is the broadcast address of %s", vip, subnet), Fix: fix, AssistedOnly: true})
		}
	}
	return problems
}
