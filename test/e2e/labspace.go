package e2e

import (
	"context"
	_ "embed"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	clientcache "k8s.io/client-go/tools/cache"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

// ClusterRole names the ClusterRole that a server has on the lab.
type ClusterRole string

const (
	// ShippedRole is the role in the shipped manifests.
	ShippedRole ClusterRole = "kubevirt-redfish-role"
	// LegacyRole is the legacy role, which installations keep if they only replace the image.
	LegacyRole ClusterRole = "documented"
)

//go:embed testdata/documented-clusterrole.yaml
var documentedRole string

// policiesLabel marks the namespaces in which sharedPolicies apply.
const policiesLabel = "e2e-policies"

// sharedNames renames cluster-wide objects that tests share, so that other tests can install the product beside them.
var sharedNames = strings.NewReplacer("name: kubevirt-redfish-", "name: e2e-", "policyName: kubevirt-redfish-", "policyName: e2e-")

// sharedPolicies returns the server's admission policies, and the importer's role that is their parameter. Every server
// with the shipped role runs under them.
func sharedPolicies() string {
	var documents []string
	for _, name := range []string{"importer-role", "secret-policy", "volume-policy", "vm-policy", "pod-policy"} {
		documents = append(documents, simcluster.Manifest(name))
	}
	const actions = "  validationActions:"
	selector := "  matchResources: {namespaceSelector: {matchLabels: {" + policiesLabel + ": enforced}}}\n"
	return strings.ReplaceAll(sharedNames.Replace(strings.Join(documents, "---\n")), actions, selector+actions)
}

// Space is one test's namespace on the lab or on a simulator. It holds the VMs and the server's service account.
type Space struct {
	*Lab
	// Name is the name of the namespace and of its chassis.
	Name string
	// Account authenticates as the server's service account.
	Account *rest.Config

	role      ClusterRole
	vms, vmis objectCache
}

// NewSpace creates a namespace for the test. It skips the test if there is no lab.
func NewSpace(t *testing.T, role ClusterRole) *Space {
	t.Helper()
	s := newEmptySpace(t)
	s.role = role
	s.install(t)
	s.Account = s.login(t)
	s.waitPermissions(t, watchVMsAccess(s.Name), createSecretsAccess(s.Name))
	return s
}

// newEmptySpace is like [NewSpace], but without a service account for the server.
func newEmptySpace(t *testing.T) *Space {
	t.Helper()
	sharedLab(t)
	return lab.newNamespace(t)
}

func (l *Lab) newNamespace(t *testing.T) *Space {
	t.Helper()
	namespaces := l.kube.CoreV1().Namespaces()
	created, err := namespaces.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "e2e-"}}, metav1.CreateOptions{})
	require.NoError(t, err)
	s := &Space{Lab: l, Name: created.Name}
	t.Cleanup(func() {
		if !s.isSimulated() && !s.cluster.Temporary {
			require.NoError(t, namespaces.Delete(context.WithoutCancel(t.Context()), s.Name, metav1.DeleteOptions{}))
		}
	})
	s.vms = s.watch(t, "virtualmachines", &virtv1.VirtualMachine{})
	s.vmis = s.watch(t, "virtualmachineinstances", &virtv1.VirtualMachineInstance{})
	return s
}

// install applies the shipped RBAC manifests with the test's namespace and role.
func (s *Space) install(t *testing.T) {
	t.Helper()
	for _, text := range []string{s.withNamespace(simcluster.Manifest("serviceaccount")), s.withNamespace(simcluster.Manifest("own")), s.bindingIn(s.Name)} {
		require.NoError(t, s.apply(t.Context(), text))
	}
	if s.role == ShippedRole {
		require.NoError(t, s.apply(t.Context(), "{apiVersion: v1, kind: Namespace, metadata: {name: "+s.Name+", labels: {"+policiesLabel+": enforced}}}"))
	}
}

// bindingIn returns a RoleBinding that grants the role in namespace.
func (s *Space) bindingIn(namespace string) string {
	text := strings.Replace(s.withNamespace(simcluster.Manifest("bind-namespace")), string(ShippedRole), string(s.role), 1)
	return strings.Replace(text, "metadata:\n", "metadata:\n  namespace: "+namespace+"\n", 1)
}

// withNamespace moves a manifest to the test's namespace.
func (s *Space) withNamespace(text string) string {
	return strings.ReplaceAll(text, "namespace: kubevirt-redfish", "namespace: "+s.Name)
}

// login returns a client configuration with a service account token.
func (s *Space) login(t *testing.T) *rest.Config {
	t.Helper()
	return s.cluster.Login(t, s.Name, "kubevirt-redfish")
}

// waitPermissions waits for RBAC bindings to take effect.
func (s *Space) waitPermissions(t *testing.T, needed ...authorizationv1.ResourceAttributes) {
	t.Helper()
	client, err := kubernetes.NewForConfig(s.Account)
	require.NoError(t, err)
	for _, permission := range needed {
		review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: &permission}}
		harness.Eventually(t, func() bool {
			resp, err := client.AuthorizationV1().SelfSubjectAccessReviews().Create(t.Context(), review, metav1.CreateOptions{})
			return err == nil && resp.Status.Allowed
		}, "%s: %s is still denied", permission.Resource, permission.Verb)
	}
}

// watchVMsAccess and createSecretsAccess each probe one of the two bindings.
func watchVMsAccess(namespace string) authorizationv1.ResourceAttributes {
	return authorizationv1.ResourceAttributes{Namespace: namespace, Verb: "watch", Group: "kubevirt.io", Resource: "virtualmachines"}
}

func createSecretsAccess(namespace string) authorizationv1.ResourceAttributes {
	return authorizationv1.ResourceAttributes{Namespace: namespace, Verb: "create", Resource: "secrets"}
}

// objectCache is an informer cache. Polling the API server instead would slow the lab down.
type objectCache struct {
	namespace string
	store     clientcache.Store
}

// get returns the named object, or nil.
func (w objectCache) get(name string) any {
	object, _, _ := w.store.GetByKey(w.namespace + "/" + name) // never fails
	return object
}

func (s *Space) watch(t *testing.T, resource string, kind runtime.Object) objectCache {
	t.Helper()
	store, controller := clientcache.NewInformerWithOptions(clientcache.InformerOptions{
		ListerWatcher: clientcache.NewListWatchFromClient(s.virt.KubevirtV1().RESTClient(), resource, s.Name, fields.Everything()),
		ObjectType:    kind, Handler: clientcache.ResourceEventHandlerFuncs{},
	})
	ctx, cancel := context.WithCancel(context.WithoutCancel(t.Context()))
	done := make(chan struct{})
	go func() { defer close(done); controller.RunWithContext(ctx) }()
	t.Cleanup(func() { cancel(); <-done })
	require.True(t, clientcache.WaitForCacheSync(t.Context().Done(), controller.HasSynced))
	return objectCache{s.Name, store}
}

// Serve starts a server for the namespace, using its service account.
func (s *Space) Serve(t *testing.T) *Product {
	t.Helper()
	p := Start(t, Config{
		Cluster: s.Account,
		Chassis: []auth.Chassis{{Name: auth.ChassisName(s.Name), Namespace: s.Name}},
		Users:   []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},

		TakeOverAfter: time.Second,
	})
	t.Cleanup(func() {
		if !t.Failed() {
			return
		}
		for line := range strings.Lines(p.Log.String()) {
			if !strings.Contains(line, `"method":"GET"`) {
				t.Log(line)
			}
		}
	})
	return p
}

// reset is [Product.Reset], but without its time limit on the lab, which other tests load.
func (s *Space) reset(t *testing.T, p *Product, id, resetType string) Response {
	t.Helper()
	if s.isSimulated() {
		return p.Reset(t, Admin, id, resetType)
	}
	return p.Do(t, Admin, http.MethodPost, "/redfish/v1/Systems/"+id+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": resetType})
}

// patchNode applies a merge patch.
func (l *Lab) patchNode(ctx context.Context, name, patch string) error {
	_, err := l.kube.CoreV1().Nodes().Patch(ctx, name, types.MergePatchType, []byte(patch), metav1.PatchOptions{})
	return err
}
