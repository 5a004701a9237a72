package guard

import (
	"context"
	"fmt"
	"log/slog"
	"slices"

	"github.com/prometheus/client_golang/prometheus"
	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// deletionGuard refuses to delete the namespace of a protected control plane, and a CRD or RoleBinding that is in use. It
// passes other requests to next.
type deletionGuard struct {
	cache, live client.Reader
	logger      *slog.Logger
	failures    prometheus.Counter
	next        admission.Handler
}

// deleted holds what the guard reads of the object. The request has no name if a whole collection is deleted.
type deleted struct {
	Metadata metav1.ObjectMeta `json:"metadata"`
}

// Handle implements [admission.Handler].
func (g *deletionGuard) Handle(ctx context.Context, request admission.Request) admission.Response {
	if request.Operation != admissionv1.Delete || request.Resource.Resource == "pods" {
		return g.next.Handle(ctx, request)
	}
	ctx, cancel := context.WithTimeout(ctx, decisionTimeout)
	defer cancel()
	reason, err := g.refusal(ctx, request)
	if err != nil {
		g.failures.Inc()
		g.logger.Error("failed to evaluate deletion", "resource", request.Resource.Resource, "namespace", request.Namespace, "name", request.Name, "err", err)
		return admission.Denied("failed to check whether the deletion is safe; try again")
	}
	if reason != "" {
		return admission.Denied(reason)
	}
	return admission.Allowed("")
}

func (g *deletionGuard) refusal(ctx context.Context, request admission.Request) (string, error) {
	var o deleted
	if err := json.Unmarshal(request.OldObject.Raw, &o); err != nil {
		return "", fmt.Errorf("failed to decode object: %w", err)
	}
	isCRD := request.Resource.Resource == "customresourcedefinitions"
	switch {
	case o.Metadata.DeletionTimestamp != nil: // too late to refuse
		return "", nil
	case request.Resource.Resource == "namespaces":
		return g.namespaceRefusal(ctx, o.Metadata.Name)
	case request.Resource.Resource == "rolebindings":
		return g.bindingRefusal(ctx, o.Metadata.Namespace)
	case isCRD && o.Metadata.Name == "virtualizedcontrolplanes."+v1alpha1.GroupVersion.Group:
		return g.planesRefusal(ctx)
	case isCRD && o.Metadata.Name == "hostmaintenances."+v1alpha1.GroupVersion.Group:
		return g.maintenancesRefusal(ctx)
	default:
		return "", nil
	}
}

// namespaceRefusal asks the cache first, so that a failing API call blocks only namespaces that have a control plane.
// It then reads live, because the deletion may directly follow a change of the protection.
func (g *deletionGuard) namespaceRefusal(ctx context.Context, namespace string) (string, error) {
	var cached, live v1alpha1.VirtualizedControlPlaneList
	if err := g.cache.List(ctx, &cached, client.InNamespace(namespace), client.UnsafeDisableDeepCopy); err != nil || len(cached.Items) == 0 {
		return "", err
	}
	if err := g.live.List(ctx, &live, client.InNamespace(namespace)); err != nil {
		return "", err
	}
	for _, plane := range live.Items {
		if plane.Spec.DeletionProtection {
			return "VirtualizedControlPlane " + plane.Name + " has spec.deletionProtection set, and would be deleted with its disks; set it to false first", nil
		}
	}
	return "", nil
}

// bindingRefusal keeps the RoleBinding of a limited controller in a terminating namespace, until the controller has
// removed its finalizers there. The namespace would otherwise never go away. Kubernetes retries the deletion.
func (g *deletionGuard) bindingRefusal(ctx context.Context, namespace string) (string, error) {
	var planes v1alpha1.VirtualizedControlPlaneList
	if err := g.cache.List(ctx, &planes, client.InNamespace(namespace), client.UnsafeDisableDeepCopy); err != nil {
		return "", err
	}
	i := slices.IndexFunc(planes.Items, func(p v1alpha1.VirtualizedControlPlane) bool { return slices.Contains(p.Finalizers, markers.Finalizer) })
	if i < 0 {
		return "", nil
	}
	var n corev1.Namespace
	if err := g.live.Get(ctx, client.ObjectKey{Name: namespace}, &n); err != nil || n.DeletionTimestamp == nil {
		return "", err
	}
	return "the controller needs this RoleBinding until it has finalized VirtualizedControlPlane " + planes.Items[i].Name, nil
}

// reinstallHint is needed because kubectl delete -k goes on to delete the controller after a refusal.
const reinstallHint = "make sure that the controller runs (apply the manifests again if it is gone), and run "

func (g *deletionGuard) planesRefusal(ctx context.Context) (string, error) {
	var all v1alpha1.VirtualizedControlPlaneList
	if err := g.cache.List(ctx, &all, client.UnsafeDisableDeepCopy); err != nil || len(all.Items) == 0 {
		return "", err
	}
	return fmt.Sprintf("the CRD is kept because VirtualizedControlPlanes exist (%d); to remove them and keep their VMs, "+
		reinstallHint+"`kubectl delete vcp --all --all-namespaces --cascade=orphan`", len(all.Items)), nil
}

func (g *deletionGuard) maintenancesRefusal(ctx context.Context) (string, error) {
	var all v1alpha1.HostMaintenanceList
	err := g.cache.List(ctx, &all, client.UnsafeDisableDeepCopy)
	unfinished := slices.DeleteFunc(all.Items, func(m v1alpha1.HostMaintenance) bool {
		return m.Status.Phase.Ended() && !slices.Contains(m.Finalizers, markers.Finalizer)
	})
	if err != nil || len(unfinished) == 0 {
		return "", err
	}
	return fmt.Sprintf("the CRD is kept because HostMaintenances are unfinished (%d); to abort them and uncordon their nodes, "+
		reinstallHint+"`kubectl delete hm --all`", len(unfinished)), nil
}
