package preflight

import (
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy/network"
)

func canonicalIPs(ips []v1alpha1.IP) (addresses []string) {
	for _, ip := range ips {
		addresses = append(addresses, canonical(string(ip)))
	}
	return addresses
}

func vipsOf(plane *v1alpha1.VirtualizedControlPlane) []string {
	return canonicalIPs(slices.Concat(plane.Spec.Cluster.APIVIPs, plane.Spec.Cluster.IngressVIPs))
}

// addressesOf returns the VIPs and static addresses, or nil.
func addressesOf(plane *v1alpha1.VirtualizedControlPlane) []string {
	return append(vipsOf(plane), staticAddressesOf(plane)...)
}

// otherPlanesWith names those that declare a canonical address. It prefers the specs that are being checked to the stored ones.
func (f *Facts) otherPlanesWith(address string) (names []string) {
	isOwn := func(key client.ObjectKey) bool { return key == client.ObjectKeyFromObject(f.plane) }
	keys := slices.DeleteFunc(slices.Clone(f.together.declaredBy[address]), isOwn)
	for _, key := range append(keys, slices.DeleteFunc(slices.Clone(f.cluster.declaredBy[address]), f.isChecked)...) {
		names = append(names, "VirtualizedControlPlane "+key.String())
	}
	return names
}

func (f *Facts) isUserManaged() bool {
	return f.plane.Spec.Cluster.LoadBalancer == v1alpha1.UserManaged
}

// isServed reports whether a Service that may be this control plane's load balancer holds the VIP.
func (f *Facts) isServed(vip string) bool {
	return slices.ContainsFunc(f.cluster.owners[vip], func(o addressOwner) bool {
		return o.isService() && (f.isUserManaged() || o.plane == client.ObjectKeyFromObject(f.plane))
	})
}

const fixAddress = "choose another address in spec.cluster"

func (f *Facts) checkVIPs() Report {
	vips := vipsOf(f.plane)
	if vips == nil {
		return nil
	}
	r := f.reportUnread(kindNodes, kindServices, kindPlanes)
	for i, vip := range vips {
		if !slices.Contains(vips[:i], vip) {
			r = append(r, f.checkVIP(vip)...)
		}
	}
	// These are warnings because the control plane may be meant for another installer.
	if plan, err := network.Parse(f.plane.Spec.Cluster); err == nil {
		for _, problem := range plan.VIPProblems() {
			r = append(r, Warning.Because("For OpenShift, %s.", problem.Cause).WithFix(problem.Fix))
		}
	}
	return r.orPassed("No node, unrelated Service or other control plane uses the VIPs.")
}

// checkVIP lets a Service be the user's load balancer. It needs no selector, as members are rarely on the pod network.
func (f *Facts) checkVIP(vip string) Report {
	var conflicts, elsewhere addressOwners
	for _, o := range f.otherOwners(vip) {
		if !o.isService() || !f.isUserManaged() || o.plane.Name != "" {
			conflicts = append(conflicts, o)
		} else if o.key.Namespace != f.plane.Namespace {
			elsewhere = append(elsewhere, o)
		}
	}
	switch names := append(conflicts.names(), f.otherPlanesWith(vip)...); {
	case len(names) > 0:
		return Report{Failed.Because("%s belongs to a node, a Service or another control plane.", vip).WithFix(fixAddress).withDetail(joinTruncated(names))}
	case len(elsewhere) > 0:
		return Report{Warning.Because("%s belongs to a Service in another namespace.", vip).
			WithFix("unless that is your load balancer, " + fixAddress).withDetail(joinTruncated(elsewhere.names()))}
	default:
		return nil
	}
}
