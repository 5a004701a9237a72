package hosting

import (
	"context"
	"fmt"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// NamespacesAnnotation lists the namespaces whose control planes the controller manages, as [CoversNamespace] reads them.
const NamespacesAnnotation = markers.Prefix + "namespaces"

// HealthLeases holds every Lease that may be the controller's [markers.TargetHealthLease], from which the guard, drains and
// commands learn that it is limited to some namespaces. A controller without a limit and without a target cluster has none.
type HealthLeases []coordinationv1.Lease

// ReadHealthLeases makes one list call. The cache has only the controller's Lease. The CLI also finds tenants' Leases of that name,
// and then makes a second call to tell them apart.
func ReadHealthLeases(ctx context.Context, r client.Reader) (HealthLeases, error) {
	var leases coordinationv1.LeaseList
	// The cache ignores Raw. It would need an index for a field selector.
	named := &client.ListOptions{Raw: &metav1.ListOptions{FieldSelector: "metadata.name=" + markers.TargetHealthLease}}
	if err := r.List(ctx, &leases, named, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("failed to read Lease %s: %w", markers.TargetHealthLease, err)
	}
	found := slices.DeleteFunc(leases.Items, func(l coordinationv1.Lease) bool { return l.Name != markers.TargetHealthLease })
	if len(found) > 1 {
		namespace := controllerNamespace(ctx, r)
		if i := slices.IndexFunc(found, func(l coordinationv1.Lease) bool { return l.Namespace == namespace }); i >= 0 {
			found = found[i : i+1]
		}
	}
	return found, nil
}

// controllerNamespace reads it from the guard's webhook, which tenants cannot change. It returns "" if that fails.
func controllerNamespace(ctx context.Context, r client.Reader) string {
	var config admissionv1.ValidatingWebhookConfiguration
	err := r.Get(ctx, client.ObjectKey{Name: markers.Product + "-guard"}, &config)
	if err != nil || len(config.Webhooks) == 0 || config.Webhooks[0].ClientConfig.Service == nil {
		return ""
	}
	return config.Webhooks[0].ClientConfig.Service.Namespace
}

// Excludes reports whether the controller is limited to other namespaces.
func (all HealthLeases) Excludes(namespace string) bool {
	return slices.ContainsFunc(all, func(l coordinationv1.Lease) bool {
		return !CoversNamespace(l.Annotations[NamespacesAnnotation], namespace)
	})
}

// CoversNamespace reports whether a list of namespaces, separated by commas, has this one. An empty list stands for all.
func CoversNamespace(list, namespace string) bool {
	return list == "" || slices.Contains(strings.Split(list, ","), namespace)
}
