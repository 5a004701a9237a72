package preflight

import (
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

func vipsOf(plane *v1alpha1.VirtualizedControlPlane) (vips []string) {
	for _, ip := range slices.Concat(plane.Spec.Cluster.APIVIPs, plane.Spec.Cluster.IngressVIPs) {
		vips = append(vips, canonical(string(ip)))
	}
	return vips
}

func (f *Facts) addOtherVIPs(other *v1alpha1.VirtualizedControlPlane) {
	if key := client.ObjectKeyFromObject(other); key != client.ObjectKeyFromObject(f.plane) {
		for _, vip := range vipsOf(other) {
			f.otherVIPs[vip] = append(f.otherVIPs[vip], "VirtualizedControlPlane "+key.String())
		}
	}
}

func (f *Facts) checkVIPs() Report {
	vips := vipsOf(f.plane)
	if vips == nil {
		return nil
	}
	const fix = "choose another address in spec.cluster"
	r := f.reportUnread(kindNodes, kindServices, kindPlanes)
	for i, vip := range vips {
		switch others := append(f.otherOwners(vip), f.otherVIPs[vip]...); {
		case slices.Contains(vips[:i], vip):
			r = append(r, Warning.Because("%s is listed twice, which requires your own load balancer.", vip).WithFix(fix))
		case len(others) > 0:
			r = append(r, Failed.Because("%s belongs to a node, a Service or another control plane.", vip).WithFix(fix).withDetail(joinTruncated(others)))
		}
	}
	return r.orPassed("No node, Service or other control plane uses the VIPs.")
}
