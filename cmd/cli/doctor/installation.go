package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// The chart, the manifests and the legacy installation all use these names.
const (
	defaultNamespace = markers.Product
	serverName       = install.ServerName
	controllerName   = install.ControllerName
)

// installation holds what several checks need. Each input comes with the error that kept it from being read.
type installation struct {
	client    client.Client
	namespace string
	now       time.Time
	manifests shipped
	platform  *preflight.Platform
	// version is that of this command.
	version string
	readLog logReader
	// isSimulated is true if there is only the platform.
	isSimulated bool

	server    *install.Workload
	serverErr error
	// controller is nil in a server-only installation.
	controller    *install.Workload
	controllerErr error
	config        *config.Config
	configResults report
	configErr     error
	exposure      install.Exposure
	exposureErr   error
	// planes are the VirtualizedControlPlanes. The server exposes their members even without a chassis.
	planes    []v1alpha1.VirtualizedControlPlane
	planesErr error
	// bindings are the RoleBindings of all namespaces.
	bindings    []rbacv1.RoleBinding
	bindingsErr error

	// reviews caches the answers of SubjectAccessReviews.
	reviews map[access]authorizationv1.SubjectAccessReviewStatus
	// err ends the run.
	err error
}

// readInstallation finds the namespace if that is empty.
func readInstallation(ctx context.Context, c client.Client, namespace string, now time.Time) (_ *installation, err error) {
	if install.IsSimulator(ctx, c) {
		platform, err := preflight.ReadPlatform(ctx, c)
		return &installation{client: c, platform: platform, isSimulated: true}, err
	}
	if namespace == "" {
		location, err := install.Locate(ctx, c)
		if errors.As(err, new(install.AmbiguousError)) {
			return nil, fmt.Errorf("%w; choose one with --namespace", err)
		}
		if err != nil {
			return nil, err
		}
		namespace = cmp.Or(location.Namespace, defaultNamespace)
	}
	in := &installation{client: c, namespace: namespace, now: now, reviews: map[access]authorizationv1.SubjectAccessReviewStatus{}}
	if in.manifests, err = readShipped(); err != nil {
		return nil, err
	}
	if in.platform, err = preflight.ReadPlatform(ctx, c); err != nil {
		return nil, err
	}
	in.planes, in.planesErr = in.listPlanes(ctx)
	var bindings rbacv1.RoleBindingList
	in.bindingsErr = c.List(ctx, &bindings)
	in.bindings = bindings.Items
	in.controller, in.controllerErr = install.ReadWorkload(ctx, c, namespace, controllerName)
	if in.server, in.serverErr = install.ReadWorkload(ctx, c, namespace, serverName); in.server == nil {
		in.serverErr = cmp.Or[error](in.serverErr, blockedBy("server"))
		in.configErr = in.serverErr
		return in, nil
	}
	if in.config, in.configResults = in.readConfiguration(ctx); in.config == nil {
		in.configErr = blockedBy("configuration")
	}
	in.exposure, in.exposureErr = in.server.ReadExposure(ctx)
	return in, in.err
}

// get reads an object of the installation's namespace.
func (in *installation) get(ctx context.Context, name string, into client.Object) error {
	return in.client.Get(ctx, client.ObjectKey{Namespace: in.namespace, Name: name}, into)
}

// listMetadata returns no objects for a kind that the cluster lacks.
func (in *installation) listMetadata(ctx context.Context, kind schema.GroupVersionKind, namespace string) ([]metav1.PartialObjectMetadata, error) {
	var list metav1.PartialObjectMetadataList
	list.SetGroupVersionKind(kind)
	if err := in.client.List(ctx, &list, client.InNamespace(namespace)); err != nil && !isAbsent(err) {
		return nil, err
	}
	return list.Items, nil
}

// listPlanes returns none if the cluster lacks the CRD.
func (in *installation) listPlanes(ctx context.Context) ([]v1alpha1.VirtualizedControlPlane, error) {
	var list v1alpha1.VirtualizedControlPlaneList
	if err := in.client.List(ctx, &list); err != nil && !isAbsent(err) {
		return nil, err
	}
	return list.Items, nil
}

func (in *installation) planeNamespaces() []string {
	return distinct(in.planes, func(plane v1alpha1.VirtualizedControlPlane) string { return plane.Namespace })
}

// controllerNamespaces returns nothing if there is no controller, or if it is not limited.
func (in *installation) controllerNamespaces() []string {
	if in.controller == nil {
		return nil
	}
	return strings.FieldsFunc(strings.Join(in.controller.Flags("namespaces"), ","), func(r rune) bool { return r == ',' })
}

// isManaged is false if the controller is limited to other namespaces.
func (in *installation) isManaged(namespace string) bool {
	listed := in.controllerNamespaces()
	return len(listed) == 0 || slices.Contains(listed, namespace)
}

// scope is a namespace with exposed VMs, and the import settings of some of them.
type scope struct{ namespace, storageClass, caBundle string }

// scopes returns the distinct scopes of all chassis and control planes. The report says if the latter are unknown.
func (in *installation) scopes() (scopes []scope, incomplete report) {
	defaults := &in.config.DataVolume
	for _, c := range in.config.Chassis {
		scopes = append(scopes, scope{c.Namespace, cmp.Or(c.DataVolume.StorageClass, defaults.StorageClass), cmp.Or(c.DataVolume.CertConfigMap, defaults.CertConfigMap)})
	}
	for _, namespace := range in.planeNamespaces() {
		if in.isManaged(namespace) && !slices.ContainsFunc(scopes, func(s scope) bool { return s.namespace == namespace }) {
			scopes = append(scopes, scope{namespace, defaults.StorageClass, defaults.CertConfigMap})
		}
	}
	if in.planesErr != nil && (in.controller != nil || in.controllerErr != nil) {
		incomplete = in.notChecked(in.planesErr)
	}
	return distinct(scopes, func(s scope) scope { return s }), incomplete
}

// vmNamespaces returns the namespaces of [installation.scopes].
func (in *installation) vmNamespaces() (namespaces []string, incomplete report) {
	scopes, incomplete := in.scopes()
	return distinct(scopes, func(s scope) string { return s.namespace }), incomplete
}

// distinct returns the keys of items without repetitions, in order.
func distinct[T any, K comparable](items []T, key func(T) K) (keys []K) {
	for _, item := range items {
		if k := key(item); !slices.Contains(keys, k) {
			keys = append(keys, k)
		}
	}
	return keys
}
