package credentials

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// bindingLookup returns the RoleBinding of [Reconciler.ServerRole] in a namespace, or nil if it is absent or unknown. It
// makes no API call.
type bindingLookup func(ctx context.Context, namespace string) *rbacv1.RoleBinding

// watchServerBindings uses a cache of its own that nothing waits for. The manager would stop, and with it the guard, if
// one of its informers lacked a permission.
func (r *Reconciler) watchServerBindings(mgr manager.Manager, b *builder.Builder) error {
	if r.ServerRole == "" {
		return nil
	}
	bindings, err := cache.New(mgr.GetConfig(), cache.Options{
		HTTPClient: mgr.GetHTTPClient(), Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper(),
		DefaultFieldSelector: fields.OneTermEqualSelector("metadata.name", r.ServerRole),
	})
	if err != nil {
		return fmt.Errorf("failed to create the cache of RoleBindings: %w", err)
	}
	r.cachedBinding = lookupIn(bindings, r.ServerRole)
	b.WatchesRawSource(source.Func(func(ctx context.Context, queue managed.Queue) error {
		informer, err := bindingInformer(ctx, bindings)
		if err != nil {
			return fmt.Errorf("failed to watch RoleBindings: %w", err)
		}
		return (&source.Informer{Informer: informer, Handler: handler.EnqueueRequestsFromMapFunc(r.requestsOfBinding)}).Start(ctx, queue)
	}))
	return mgr.Add(manager.RunnableFunc(bindings.Start))
}

func bindingInformer(ctx context.Context, bindings cache.Cache) (cache.Informer, error) {
	return bindings.GetInformer(ctx, &rbacv1.RoleBinding{}, cache.BlockUntilSynced(false))
}

func lookupIn(bindings cache.Cache, name string) bindingLookup {
	return func(ctx context.Context, namespace string) *rbacv1.RoleBinding {
		if informer, err := bindingInformer(ctx, bindings); err != nil || !informer.HasSynced() { // Get would block
			return nil
		}
		binding := &rbacv1.RoleBinding{}
		if bindings.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, binding) != nil {
			return nil
		}
		return binding
	}
}

// requestsOfBinding names a control plane that does not exist if the namespace has none, which deletes the binding.
func (r *Reconciler) requestsOfBinding(ctx context.Context, binding client.Object) []reconcile.Request {
	if requests := r.RequestsIn(ctx, binding.GetNamespace()); len(requests) > 0 {
		return requests
	}
	return []reconcile.Request{{NamespacedName: client.ObjectKeyFromObject(binding)}}
}

// serverBinding has no owners. All control planes of the namespace share it, and the garbage collector would keep it
// after a deletion with --cascade=orphan.
func (r *Reconciler) serverBinding(namespace string) *rbacv1.RoleBinding {
	return &rbacv1.RoleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: r.ServerRole, Labels: map[string]string{markers.ManagedBy: markers.Product}},
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: r.ServerRole},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: r.ServerNamespace, Name: markers.Product}},
	}
}

// bindServer lets the BMC server manage VMs in the namespace. It replaces a wrong binding, because roleRef is immutable.
func (r *Reconciler) bindServer(ctx context.Context, namespace string) error {
	if r.ServerRole == "" {
		return nil
	}
	want := r.serverBinding(namespace)
	if have := r.cachedBinding(ctx, namespace); have != nil {
		if have.RoleRef == want.RoleRef && slices.Equal(have.Subjects, want.Subjects) {
			return nil
		}
		if !isGeneratedBinding(have) {
			return managed.NameTaken("RoleBinding", have.Name)
		}
		if err := hosting.Delete(ctx, r.Client, have); err != nil {
			return fmt.Errorf("failed to replace RoleBinding %s: %w", have.Name, err)
		}
	}
	err := client.IgnoreAlreadyExists(r.Client.Create(ctx, want)) // the watch delivers the existing one
	if err != nil && !apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		return fmt.Errorf("failed to create RoleBinding %s, which lets the BMC server manage the members: %w", want.Name, err)
	}
	return nil
}

// unbindServer deletes the binding unless the namespace has a control plane.
func (r *Reconciler) unbindServer(ctx context.Context, namespace string) error {
	if r.ServerRole == "" {
		return nil
	}
	binding := r.cachedBinding(ctx, namespace)
	if binding == nil || !isGeneratedBinding(binding) {
		return nil
	}
	var planes v1alpha1.VirtualizedControlPlaneList
	if err := r.Live.List(ctx, &planes, client.InNamespace(namespace), client.Limit(1)); err != nil {
		return fmt.Errorf("failed to list control planes: %w", err)
	}
	if len(planes.Items) > 0 {
		return nil
	}
	if err := hosting.Delete(ctx, r.Client, binding); err != nil {
		return fmt.Errorf("failed to delete RoleBinding %s: %w", binding.Name, err)
	}
	return nil
}

func isGeneratedBinding(binding *rbacv1.RoleBinding) bool {
	return binding.Labels[markers.ManagedBy] == markers.Product
}
