package doctor

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	appsv1 "k8s.io/api/apps/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/component-helpers/auth/rbac/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// objects maps "Kind namespace/name" to a merge patch in YAML, or to gone. The namespace ~ is the installation's.
type objects map[string]string

const (
	gone = "null"

	serverKey     = "Deployment ~/kubevirt-redfish"
	controllerKey = "Deployment ~/kubevirt-redfish-controller"
	serviceKey    = "Service ~/kubevirt-redfish"
	routeKey      = "Route ~/kubevirt-redfish"
	configKey     = "Secret ~/kubevirt-redfish-secret"
	tlsKey        = "Secret ~/kubevirt-redfish-tls"
	webhookKey    = "ValidatingWebhookConfiguration /kubevirt-redfish-guard"
	planeCRDKey   = "CustomResourceDefinition /virtualizedcontrolplanes.kubevirt-redfish.io"
	cdiCRDKey     = "CustomResourceDefinition /datavolumes.cdi.kubevirt.io"
	vmBindingKey  = "ClusterRoleBinding /kubevirt-redfish-binding"
	fencerKey     = "NodeHealthCheck /workers"
	kubeVirtKey   = "KubeVirt kubevirt/kubevirt"

	host        = "redfish.example.com"
	serviceHost = "kubevirt-redfish.kubevirt-redfish.svc"
	password    = "hunter-two"
	available   = "status: {replicas: 2, updatedReplicas: 2, availableReplicas: 2}"
	year        = 365 * 24 * time.Hour
)

var now = time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)

// sound completes manifests/base to a working installation behind a Route.
var sound = objects{
	serverKey:     available,
	controllerKey: "{" + available + ", " + controllerWith("--bmc-url=https://"+host) + "}",
	configKey:     configWith("{}"),
	"Pod ~/running": `{metadata: {labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}},
  spec: {containers: [{name: kubevirt-redfish, image: "bmc:v1"}]}, status: {phase: Running}}`,
	tlsKey:                  keyPair("kubevirt-redfish", year, host, serviceHost),
	routeKey:                "spec: {host: " + host + ", to: {name: kubevirt-redfish}, tls: {termination: passthrough}}",
	webhookKey:              webhookWith(`{"op": "add", "path": "/clientConfig/caBundle", "value": "Y2E="}`),
	"Namespace /site":       "{}",
	"VirtualMachine site/a": `metadata: {labels: {redfish-enabled: "true"}}`,
	kubeVirtKey:             "status: {observedKubeVirtVersion: v1.9.0}",
	"CDI /cdi":              "status: {observedVersion: v1.66.0}",
	cdiCRDKey:               skipsVerificationFor("http"),
	"StorageClass /fast":    `metadata: {annotations: {storageclass.kubernetes.io/is-default-class: "true"}}`,
	fencerKey:               "status: {observedNodes: 3, phase: Enabled}",
	"StorageProfile /fast":  "status: {claimPropertySets: [{accessModes: [ReadWriteOnce], volumeMode: Block}]}",
}

// skipsVerificationFor returns a DataVolume CRD in which one kind of source has the field insecureSkipVerify.
func skipsVerificationFor(source string) string {
	return `spec: {versions: [{name: v1beta1, schema: {openAPIV3Schema: {properties: {spec: {properties: {source: {properties: {` +
		source + `: {properties: {insecureSkipVerify: {type: boolean}}}}}}}}}}}]}`
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func merge(document []byte, patch string) []byte {
	return must(jsonpatch.MergePatch(document, must(yaml.YAMLToJSON([]byte(patch)))))
}

func data(key string, content []byte) string {
	return string(must(json.Marshal(map[string]any{"data": map[string][]byte{key: content}})))
}

func configText(patch string) []byte {
	return merge(merge([]byte("{}"), `{chassis: [{name: site, namespace: site, vm_selector: {labels: {redfish-enabled: "true"}}}],
  authentication: {users: [{username: admin, password: `+password+`, role: Administrator, chassis: ["*"]}]}}`), patch)
}

func configWith(patch string) string { return data("config.yaml", configText(patch)) }

func controllerWith(args string) string {
	return "spec: {template: {spec: {containers: [{name: controller, args: [controller, " + args + "]}]}}}"
}

// serverWith replaces the server's container and volumes.
func serverWith(container, volumes string) string {
	return "spec: {template: {spec: {containers: [{name: sidecar}, {name: kubevirt-redfish, " + container + "}], volumes: [" + volumes + "]}}}"
}

// webhookWith applies JSON patch operations to the shipped webhook.
func webhookWith(operations string) string {
	var configuration struct {
		Webhooks []any `json:"webhooks"`
	}
	must(must(readShipped()).decode(webhookKind, guardName, &configuration))
	patch := must(jsonpatch.DecodePatch([]byte("[" + operations + "]")))
	return `{"webhooks": [` + string(must(patch.Apply(must(json.Marshal(configuration.Webhooks[0]))))) + "]}"
}

func certificatePEM(issuer string, left time.Duration, names ...string) (chain, key []byte) {
	private := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	template := &x509.Certificate{Subject: pkix.Name{Organization: []string{issuer}}, NotBefore: now.Add(left - 2*year), NotAfter: now.Add(left)}
	for _, name := range names {
		if address := net.ParseIP(name); address != nil {
			template.IPAddresses = append(template.IPAddresses, address)
		} else {
			template.DNSNames = append(template.DNSNames, name)
		}
	}
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: must(x509.CreateCertificate(rand.Reader, template, template, private.Public(), private))}),
		pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: must(x509.MarshalPKCS8PrivateKey(private))})
}

// keyPair returns a TLS Secret whose certificate expires after left.
func keyPair(issuer string, left time.Duration, names ...string) string {
	chain, key := certificatePEM(issuer, left, names...)
	return string(merge([]byte(data("tls.crt", chain)), data("tls.key", key)))
}

// withUnrelatedCA returns a TLS Secret in which another certificate follows the one for the names.
func withUnrelatedCA(names ...string) string {
	chain, key := certificatePEM("our CA", year, names...)
	other, _ := certificatePEM("another CA", year)
	return string(merge([]byte(data("tls.crt", append(chain, other...))), data("tls.key", key)))
}

var apiVersions = map[string]string{
	"Deployment": "apps/v1", "Route": "route.openshift.io/v1", "Ingress": "networking.k8s.io/v1", "StorageClass": "storage.k8s.io/v1",
	"KubeVirt": "kubevirt.io/v1", "VirtualMachine": "kubevirt.io/v1", "CDI": "cdi.kubevirt.io/v1beta1", "StorageProfile": "cdi.kubevirt.io/v1beta1",
	clusterRole: "rbac.authorization.k8s.io/v1", "ClusterRoleBinding": "rbac.authorization.k8s.io/v1",
	policyKind: "admissionregistration.k8s.io/v1", policyKind + "Binding": "admissionregistration.k8s.io/v1",
	"RoleBinding": "rbac.authorization.k8s.io/v1", crdKind: "apiextensions.k8s.io/v1", "VirtualizedControlPlane": v1alpha1.GroupVersion.String(),
	"NodeHealthCheck": "remediation.medik8s.io/v1alpha1", "MachineHealthCheck": "machine.openshift.io/v1beta1",
}

// cluster is a fake API server that answers SubjectAccessReviews from its roles and bindings.
type cluster struct {
	objects map[string]*unstructured.Unstructured
	// fail has the error for all requests about a kind.
	fail map[string]error
	// rules maps "subject namespace" to the rules of its bindings.
	rules   map[string][]boundRules
	reviews sync.Map
}

// boundRules come with the reason that the RBAC authorizer gives for them.
type boundRules struct {
	rules  []rbacv1.PolicyRule
	reason string
}

// newCluster installs manifests/base and applies sound, then the changes.
func newCluster(changes ...objects) *cluster {
	c := &cluster{objects: map[string]*unstructured.Unstructured{}, fail: map[string]error{}}
	for _, m := range must(readShipped()) {
		if strings.HasPrefix(m.file, "manifests/base/") && m.GetName() != "" {
			c.objects[m.GetKind()+" "+strings.Replace(m.GetNamespace(), defaultNamespace, "~", 1)+"/"+m.GetName()] = &m.Unstructured
		}
	}
	for _, layer := range append([]objects{sound}, changes...) {
		for key, patch := range layer {
			c.apply(key, patch)
		}
	}
	return c
}

func (c *cluster) apply(key, patch string) {
	if patch == gone {
		delete(c.objects, key)
		return
	}
	kind, name, _ := strings.Cut(strings.Replace(key, "~", defaultNamespace, 1), " ")
	namespace, name, _ := strings.Cut(name, "/")
	text := fmt.Appendf(nil, `{"apiVersion": %q, "kind": %q, "metadata": {"namespace": %q, "name": %q}}`, cmp.Or(apiVersions[kind], "v1"), kind, namespace, name)
	if o := c.objects[key]; o != nil {
		text = must(o.MarshalJSON())
	}
	c.objects[key] = must(runtime.Decode(unstructured.UnstructuredJSONScheme, merge(text, patch))).(*unstructured.Unstructured)
}

func (c *cluster) resolveBindings(t *testing.T) {
	c.rules = map[string][]boundRules{}
	for key, o := range c.objects {
		var binding rbacv1.RoleBinding
		var granted rbacv1.Role
		if !strings.Contains(key, "RoleBinding ") {
			continue
		}
		require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &binding))
		if o := c.objects[map[string]string{clusterRole: "ClusterRole /", role: "Role ~/"}[binding.RoleRef.Kind]+binding.RoleRef.Name]; o != nil {
			require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &granted))
		}
		name := strings.TrimSuffix(binding.Name+"/"+binding.Namespace, "/")
		reason := fmt.Sprintf("RBAC: allowed by %s %q of %s %q to somebody", binding.Kind, name, binding.RoleRef.Kind, binding.RoleRef.Name)
		for _, s := range binding.Subjects {
			subject := s.Name + " " + binding.Namespace
			if s.Kind == rbacv1.ServiceAccountKind {
				subject = "system:serviceaccount:" + s.Namespace + ":" + subject
			}
			c.rules[subject] = append(c.rules[subject], boundRules{granted.Rules, reason})
		}
	}
}

func (c *cluster) review(r *authorizationv1.SubjectAccessReview) {
	a := r.Spec.ResourceAttributes
	c.reviews.Store(r, a.Namespace)
	asked := rbacv1.PolicyRule{Verbs: []string{a.Verb}, APIGroups: []string{a.Group}, Resources: []string{strings.TrimSuffix(a.Resource+"/"+a.Subresource, "/")}, ResourceNames: strings.Fields(a.Name)}
	for _, subject := range append([]string{r.Spec.User}, r.Spec.Groups...) {
		for _, bound := range slices.Concat(c.rules[subject+" "], c.rules[subject+" "+a.Namespace]) {
			if covered, _ := validation.Covers(bound.rules, []rbacv1.PolicyRule{asked}); covered {
				r.Status = authorizationv1.SubjectAccessReviewStatus{Allowed: true, Reason: bound.reason}
			}
		}
	}
}

var (
	// The fake client adds kinds to its scheme, so tests that share it cannot run in parallel.
	scheme = hosting.Scheme()
	// fixedScheme can be read while another request adds a kind to scheme.
	fixedScheme  = hosting.Scheme()
	errForbidden = apierrors.NewForbidden(schema.GroupResource{Resource: "things"}, "", errors.New("not for you"))
)

// client permits no write but reviews and the guard's probe.
func (c *cluster) client(t *testing.T) client.Client {
	c.resolveBindings(t)
	b := fake.NewClientBuilder().WithScheme(scheme).WithObjectTracker(clienttesting.NewObjectTracker(scheme, serializer.NewCodecFactory(scheme).UniversalDecoder())).
		WithIndex(&appsv1.Deployment{}, "metadata.name", func(o client.Object) []string { return []string{o.GetName()} })
	for _, o := range c.objects {
		if o.GetKind() != crdKind { // large, so they are served without the tracker's conversions
			b.WithObjects(o.DeepCopy())
		}
	}
	failure := func(o runtime.Object) error {
		return c.fail[strings.TrimSuffix(must(apiutil.GVKForObject(o, fixedScheme)).Kind, "List")]
	}
	return readOnly{b.WithInterceptorFuncs(interceptor.Funcs{
		Get: func(ctx context.Context, inner client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
			if crd := c.objects[crdKind+" "+key.String()]; crd != nil {
				o.(*unstructured.Unstructured).Object = crd.Object
				return failure(o)
			}
			if err := failure(o); err != nil {
				return err
			}
			return inner.Get(ctx, key, o)
		},
		List: func(ctx context.Context, inner client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if err := failure(list); err != nil {
				return err
			}
			return inner.List(ctx, list, options...)
		},
		Create: func(_ context.Context, _ client.WithWatch, o client.Object, _ ...client.CreateOption) error {
			c.review(o.(*authorizationv1.SubjectAccessReview))
			return failure(o)
		},
		SubResourceCreate: func(context.Context, client.Client, string, client.Object, client.Object, ...client.SubResourceCreateOption) error {
			return cmp.Or(c.fail["Eviction"], errors.New("denied the request: the eviction guard is reachable"))
		},
	}).Build()}
}

// readOnly panics on the writes that the interceptors do not cover.
type readOnly struct{ client.Client }

func (readOnly) Update(context.Context, client.Object, ...client.UpdateOption) error { panic("update") }
func (readOnly) Delete(context.Context, client.Object, ...client.DeleteOption) error { panic("delete") }
func (readOnly) Patch(context.Context, client.Object, client.Patch, ...client.PatchOption) error {
	panic("patch")
}

// run leaves out the checks for broad permissions, which manifests/base has.
func (c *cluster) run(t *testing.T) report {
	t.Helper()
	return slices.DeleteFunc(c.runAll(t), func(r result) bool { return strings.HasSuffix(string(r.Check), "-scope") })
}

// runAll requires what holds for every report: each problem has a fix, and nothing secret or unprintable is shown.
func (c *cluster) runAll(t *testing.T) report {
	t.Helper()
	r, err := runChecks(t.Context(), c.client(t), "")
	require.NoError(t, err)
	for _, result := range r {
		require.Equal(t, result.Status != passed, result.Fix != "", result)
		require.NotRegexp(t, "hunter|PRIVATE KEY|[[:cntrl:]]", fmt.Sprint(result))
	}
	return r
}

func runChecks(ctx context.Context, c client.Client, namespace string) (report, error) {
	in, err := readInstallation(ctx, c, namespace, now)
	if err != nil {
		return nil, err
	}
	in.version = "v1"
	in.readLog = func(context.Context, *corev1.Pod, string) ([]byte, error) { return nil, nil }
	return in.runChecks(ctx)
}
