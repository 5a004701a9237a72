package preflight

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

const checkLoadBalancer preflight.Check = "load-balancer"

// checkLoadBalancers observes the Services, because only the cluster's load balancer knows whether it has an address for
// one. It returns nothing if the namespace has no LoadBalancer Service.
func (p *Prober) checkLoadBalancers(ctx context.Context, namespace string) (report preflight.Report) {
	var services corev1.ServiceList
	if err := p.Client.List(ctx, &services, client.InNamespace(namespace)); err != nil {
		return preflight.Report{preflight.NotChecked.Because("Failed to list the Services: %v.", err).WithFix("allow listing Services in the namespace")}
	}
	var served []string
	for i := range services.Items {
		service := &services.Items[i]
		if service.Spec.Type != corev1.ServiceTypeLoadBalancer {
			continue
		}
		if len(service.Status.LoadBalancer.Ingress) > 0 {
			served = append(served, service.Name)
			continue
		}
		report = append(report, preflight.Warning.Because("The LoadBalancer Service %s has no address.", service.Name).
			WithFix("install a load balancer such as MetalLB, or give it a free address; kubectl describe service "+service.Name+" -n "+namespace+" shows its Events"))
	}
	if len(served) > 0 {
		report = append(report, preflight.Passed.Because("These LoadBalancer Services have an address: %s.", text.Join(served, ", ", 6)))
	}
	return report
}
