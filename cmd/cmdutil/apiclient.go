package cmdutil

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus/promhttp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/transport"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// knownKinds need no discovery, which takes two or more round trips and blocks all other requests meanwhile. They are the
// kinds that the commands for many VMs use. Each one's resource must be its regular plural.
var knownKinds = map[string]struct{ namespaced, clusterWide []string }{
	"v1": {
		namespaced:  []string{"ConfigMap", "PersistentVolumeClaim", "Pod", "Secret", "Service"},
		clusterWide: []string{"Node", "PersistentVolume"},
	},
	"apps/v1":                              {namespaced: []string{"Deployment"}},
	"authorization.k8s.io/v1":              {clusterWide: []string{"SelfSubjectAccessReview"}},
	"coordination.k8s.io/v1":               {namespaced: []string{"Lease"}},
	"networking.k8s.io/v1":                 {namespaced: []string{"Ingress"}},
	"policy/v1":                            {namespaced: []string{"PodDisruptionBudget"}},
	"rbac.authorization.k8s.io/v1":         {clusterWide: []string{"ClusterRoleBinding"}},
	"storage.k8s.io/v1":                    {clusterWide: []string{"StorageClass"}},
	"kubevirt.io/v1":                       {namespaced: []string{"KubeVirt", "VirtualMachine", "VirtualMachineInstance"}},
	"machineconfiguration.openshift.io/v1": {clusterWide: []string{"MachineConfigPool"}},
	"route.openshift.io/v1":                {namespaced: []string{"Route"}},
	v1alpha1.GroupVersion.String():         {namespaced: []string{"VirtualizedControlPlane"}, clusterWide: []string{"HostMaintenance"}},
}

// apiClient assumes that the cluster has the [knownKinds]. If it lacks one, the error is still that of discovery.
type apiClient struct {
	client.WithWatch
	discovery meta.RESTMapper
}

// newClient ends discovery requests with ctx. controller-runtime sends them without the caller's context.
func newClient(ctx context.Context, config *rest.Config) (client.WithWatch, error) {
	discovery := rest.CopyConfig(config)
	discovery.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return promhttp.RoundTripperFunc(func(r *http.Request) (*http.Response, error) { return next.RoundTrip(r.WithContext(ctx)) })
	})
	httpClient, err := rest.HTTPClientFor(discovery)
	if err != nil {
		return nil, err
	}
	mapper, err := apiutil.NewDynamicRESTMapper(discovery, httpClient)
	if err != nil {
		return nil, err
	}
	c, err := client.NewWithWatch(config, client.Options{Scheme: hosting.Scheme(), Mapper: newShortcutMapper(mapper)})
	return &apiClient{WithWatch: c, discovery: mapper}, err
}

// shortcutMapper asks its embedded mapper only about kinds that are not known.
type shortcutMapper struct {
	meta.RESTMapper
	known *meta.DefaultRESTMapper
}

func newShortcutMapper(discovery meta.RESTMapper) shortcutMapper {
	known := meta.NewDefaultRESTMapper(nil)
	for apiVersion, kinds := range knownKinds {
		for _, kind := range kinds.namespaced {
			known.Add(schema.FromAPIVersionAndKind(apiVersion, kind), meta.RESTScopeNamespace)
		}
		for _, kind := range kinds.clusterWide {
			known.Add(schema.FromAPIVersionAndKind(apiVersion, kind), meta.RESTScopeRoot)
		}
	}
	return shortcutMapper{RESTMapper: discovery, known: known}
}

// RESTMapping implements [meta.RESTMapper].
func (m shortcutMapper) RESTMapping(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	if mapping, err := m.known.RESTMapping(kind, versions...); err == nil {
		return mapping, nil
	}
	return m.RESTMapper.RESTMapping(kind, versions...)
}

// RESTMapper assumes nothing, because its callers want to know what the cluster has.
func (c *apiClient) RESTMapper() meta.RESTMapper { return c.discovery }

// Get implements [client.Reader].
func (c *apiClient) Get(ctx context.Context, key client.ObjectKey, into client.Object, options ...client.GetOption) error {
	return c.explain(into, c.WithWatch.Get(ctx, key, into, options...), true)
}

// List implements [client.Reader].
func (c *apiClient) List(ctx context.Context, into client.ObjectList, options ...client.ListOption) error {
	return c.explain(into, c.WithWatch.List(ctx, into, options...), true)
}

// Create implements [client.Writer].
func (c *apiClient) Create(ctx context.Context, object client.Object, options ...client.CreateOption) error {
	return c.explain(object, c.WithWatch.Create(ctx, object, options...), false)
}

// Patch implements [client.Writer].
func (c *apiClient) Patch(ctx context.Context, object client.Object, patch client.Patch, options ...client.PatchOption) error {
	return c.explain(object, c.WithWatch.Patch(ctx, object, patch, options...), false)
}

// explain returns what discovery would have said before the request: that the credentials are wrong, or that the cluster
// does not have the object's kind.
func (c *apiClient) explain(object runtime.Object, err error, isRead bool) error {
	if isRead && apierrors.IsUnauthorized(err) { // the API server's message is only that word
		return apierrors.NewUnauthorized("the API server does not accept your credentials")
	}
	isDenied := apierrors.IsForbidden(err)
	if !isDenied && !isUnknownPath(err) {
		return err
	}
	kind, _ := c.GroupVersionKindFor(object) // the request has needed it too
	if meta.IsListType(object) {
		kind.Kind = strings.TrimSuffix(kind.Kind, "List")
	}
	// Only a read's 404 tells. The API server checks the permission before it looks at the path, and a webhook can refuse a
	// write with any status.
	if !isDenied && isRead {
		return &meta.NoKindMatchError{GroupKind: kind.GroupKind(), SearchedVersions: []string{kind.Version}}
	}
	if _, lookup := c.discovery.RESTMapping(kind.GroupKind(), kind.Version); meta.IsNoMatchError(lookup) {
		return lookup
	}
	return err
}

// isUnknownPath is true for a 404 that is not about an object, which the API server would name.
func isUnknownPath(err error) bool {
	refusal, ok := errors.AsType[*apierrors.StatusError](err)
	if !ok || !apierrors.IsNotFound(err) {
		return false
	}
	details := refusal.ErrStatus.Details
	return apierrors.IsUnexpectedServerError(err) || details == nil || details.Name == ""
}

// patience is how long a request to the API server may take before the command says that it is waiting.
const patience = 5 * time.Second

// noticeDelay calls notify once, when the first request has had no response for the length of [patience].
func noticeDelay(notify func()) transport.WrapperFunc {
	notify = sync.OnceFunc(notify)
	return func(next http.RoundTripper) http.RoundTripper {
		return promhttp.RoundTripperFunc(func(r *http.Request) (*http.Response, error) {
			defer time.AfterFunc(patience, notify).Stop()
			return next.RoundTrip(r)
		})
	}
}
