package e2e

import (
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	chartDir         = "../../manifests/chart"
	imageRepository  = "registry.example.com/kubevirt-redfish"
	releaseName      = "bmc"
	releaseNamespace = "bmc-system"
	releaseHost      = "bmc.example.test"
	guardName        = "kubevirt-redfish-guard"
	// namespaceAdmin and namespaceViewer have the roles admin and view in the control plane's namespace.
	namespaceAdmin, namespaceViewer = "namespace-admin", "namespace-viewer"

	installedPlane = `
apiVersion: kubevirt-redfish.io/v1alpha1
kind: VirtualizedControlPlane
metadata: {name: cp}
spec:
  start: true
  cpu: 2
  memory: 4Gi
  deletionPolicy: Delete
  health: {stabilization: 1s}
  template: {metadata: {annotations: {` + guest.KeyContentOf + `root: os}}}
`
)

// Each step starts from the one before. The VMs are an installer's, in its own namespace, and a control plane's members.
func TestLabHelmInstallUpgradeAndUninstallKeepVMsRunning(t *testing.T) {
	yieldShippedRole(t)
	r := newRelease(t)

	t.Log("install")
	r.install(t)
	r.vm = r.machines.createTestVM(t, "master-0", enabledVM())
	require.NotContains(t, readSecret(t, releaseNamespace, "kubevirt-redfish-admin"), "password", "the server generates it")
	r.runPods(t)
	first := r.credentials(t)
	r.login(t, first)
	r.requireServerConfined(t)
	r.createPlaneAsNamespaceAdmin(t)

	t.Log("installer flow")
	runAgentInstall(t, newFlowClient(t, r.vm, r.machines.hasRebootPolicy(t, r.vm.name)))
	r.vm.reset(t, "On")
	r.vm.waitRunning(t)
	r.requirePlaneManaged(t, "2s")
	running, caBundle := r.runningVMIs(t), guardCABundle(t)
	require.NotEmpty(t, caBundle)

	t.Log("upgrade")
	r.stopPods(t)
	restoreGuardService(t, releaseNamespace)
	runHelm(t, releaseNamespace, "upgrade", releaseName, chartDir, "--reuse-values")
	runHelm(t, releaseNamespace, "rollback", releaseName, "1") // to a revision from before the password existed
	runHelm(t, releaseNamespace, "upgrade", releaseName, chartDir, "--reuse-values", "--set", "image.tag=next")
	require.Equal(t, caBundle, guardCABundle(t), "without it, evictions bypass the guard")
	r.runPods(t)
	require.Equal(t, imageRepository+":next", r.server.container.Image)
	require.Equal(t, first, r.credentials(t))
	r.login(t, first)
	r.requirePlaneManaged(t, "3s")
	require.Equal(t, running, r.runningVMIs(t))

	t.Log("uninstall")
	runHelm(t, releaseNamespace, "uninstall", releaseName)
	r.stopPods(t)
	require.Empty(t, kubectl(t, "get", "deployments,services,serviceaccounts,roles,rolebindings,clusterrolebindings,validatingwebhookconfigurations",
		"-A", "-l", "app.kubernetes.io/managed-by=Helm", "-o", "name"))
	require.Empty(t, kubectl(t, "get", "validatingadmissionpolicies,validatingadmissionpolicybindings", "-l", "app.kubernetes.io/managed-by=Helm", "-o", "name"))
	require.Empty(t, r.planeField(t, ".metadata.deletionTimestamp"))
	require.Equal(t, running, r.runningVMIs(t))

	t.Log("reinstall")
	r.install(t)
	r.runPods(t)
	r.login(t, credentials{r.credentials(t).password, first.certificate})
	r.requirePlaneManaged(t, "4s")
	require.Equal(t, running, r.runningVMIs(t))
	r.vm.reset(t, "ForceOff")
	r.machines.waitStopped(t, r.vm.name)
}

// release is an installation of the chart with permissions in two namespaces.
type release struct {
	machines, site     *Space
	vm                 *testVM
	server, controller *localPod
}

func newRelease(t *testing.T) *release {
	t.Helper()
	r := &release{machines: newEmptySpace(t), site: newEmptySpace(t)}
	t.Cleanup(func() {
		runHelm(t, releaseNamespace, "uninstall", releaseName, "--ignore-not-found")
		kubectl(t, "delete", "namespace", releaseNamespace, "--ignore-not-found", "--wait=false")
		kubectl(t, "delete", "-f", chartDir+"/files/crd", "--ignore-not-found", "--timeout", harness.Timeout.String())
		kubectl(t, "delete", "priorityclass", markers.MemberPriorityClass, "--ignore-not-found")
		kubectl(t, "delete", "vm", "--all", "-n", r.site.Name)
		// The next test installs into this namespace, which takes nothing new while it is terminating.
		kubectl(t, "wait", "--for=delete", "namespace/"+releaseNamespace, "--timeout", harness.Timeout.String())
	})
	return r
}

func runHelm(t *testing.T, namespace string, args ...string) string {
	t.Helper()
	return lab.cluster.Helm(t, append(args, "--namespace", namespace)...)
}

func (r *release) install(t *testing.T) {
	t.Helper()
	runHelm(t, releaseNamespace, "install", releaseName, chartDir, "--create-namespace",
		"--set", "image.repository="+imageRepository+",expose.type=NodePort,expose.host="+releaseHost,
		"--set", "rbac.clusterWide=false,namespaces={"+r.machines.Name+","+r.site.Name+"}",
		"--set", "config.datavolume.sources.networks={127.0.0.1/32}") // the lab's CDI downloads only from loopback
}

func (r *release) runPods(t *testing.T) {
	t.Helper()
	r.runPodsOf(t, "")
}

// runPodsOf runs the pods with another program than this source tree's, unless that is "".
func (r *release) runPodsOf(t *testing.T, program harness.Program) {
	t.Helper()
	r.server = newLocalPod(t, releaseNamespace, "kubevirt-redfish")
	r.controller = newLocalPod(t, releaseNamespace, "kubevirt-redfish-controller")
	r.server.program, r.controller.program = program, program
	r.server.run(t)
	lab.cluster.RouteWebhooks(t, r.controller.behind(t, guardName))
	r.controller.run(t)
}

// restoreGuardService leaves the webhook as Helm wrote it. No controller may be running: it probes the guard, and the API
// server would dial a cluster IP on the host's network.
func restoreGuardService(t *testing.T, namespace string) {
	t.Helper()
	clientConfig := `{"url": null, "service": {"namespace": "` + namespace + `", "name": "` + guardName + `"}}`
	patch := `{"webhooks": [{"name": "guard.kubevirt-redfish.io", "clientConfig": ` + clientConfig + `}]}`
	_, err := lab.kube.AdmissionregistrationV1().ValidatingWebhookConfigurations().Patch(t.Context(), guardName, types.StrategicMergePatchType, []byte(patch), metav1.PatchOptions{})
	require.NoError(t, err)
}

func (r *release) stopPods(t *testing.T) {
	t.Helper()
	r.server.Terminate(t)
	_ = r.controller.Signal(syscall.SIGTERM) // after an uninstall it may have lost the election and exited
	r.controller.Exit(t)
	// After an uninstall the controller cannot release its Lease. This saves waiting for the expiry.
	require.NoError(t, lab.kube.CoordinationV1().Leases(releaseNamespace).Delete(t.Context(), "kubevirt-redfish-controller", metav1.DeleteOptions{}))
}

// credentials are what a client needs from the release's Secrets.
type credentials struct{ password, certificate string }

func (r *release) credentials(t *testing.T) credentials {
	t.Helper()
	return credentials{readSecret(t, releaseNamespace, "kubevirt-redfish-admin")["password"], readSecret(t, releaseNamespace, "kubevirt-redfish-tls")["tls.crt"]}
}

func readSecret(t *testing.T, namespace, name string) map[string]string {
	t.Helper()
	secret, err := lab.kube.CoreV1().Secrets(namespace).Get(t.Context(), name, metav1.GetOptions{})
	require.NoError(t, err)
	data := map[string]string{}
	for key, value := range secret.Data {
		data[key] = string(value)
	}
	return data
}

// login connects r.vm to the current server pod. The client trusts only the certificate, for the exposed host name.
func (r *release) login(t *testing.T, c credentials) {
	t.Helper()
	r.vm.Product = r.client(t, string(Admin), c)
	r.vm.waitVisible(t)
}

func (r *release) client(t *testing.T, user string, c credentials) *Product {
	t.Helper()
	roots := x509.NewCertPool()
	require.True(t, roots.AppendCertsFromPEM([]byte(c.certificate)))
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots, ServerName: releaseHost}}
	return r.server.redfish(t, "https", loginTransport{user, c.password, transport})
}

// loginTransport replaces the credentials of each request.
type loginTransport struct {
	user, password string
	next           http.RoundTripper
}

func (b loginTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.SetBasicAuth(b.user, b.password)
	return b.next.RoundTrip(r)
}

func allowed(t *testing.T, user string, access authorizationv1.ResourceAttributes) bool {
	t.Helper()
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{User: user, ResourceAttributes: &access}}
	review, err := lab.kube.AuthorizationV1().SubjectAccessReviews().Create(t.Context(), review, metav1.CreateOptions{})
	require.NoError(t, err)
	return review.Status.Allowed
}

func (r *release) requireServerConfined(t *testing.T) {
	t.Helper()
	const server = "system:serviceaccount:" + releaseNamespace + ":kubevirt-redfish"
	require.True(t, allowed(t, server, watchVMsAccess(r.machines.Name)))
	require.False(t, allowed(t, server, watchVMsAccess("default")))
	require.False(t, allowed(t, server, createSecretsAccess("default")))
}

// createPlaneAsNamespaceAdmin also checks the limits of the aggregated roles.
func (r *release) createPlaneAsNamespaceAdmin(t *testing.T) {
	t.Helper()
	access := func(verb, resource string) authorizationv1.ResourceAttributes {
		resource, subresource, _ := strings.Cut(resource, "/")
		return authorizationv1.ResourceAttributes{Namespace: r.site.Name, Verb: verb, Group: "kubevirt-redfish.io", Resource: resource, Subresource: subresource}
	}
	for user, role := range map[string]string{namespaceAdmin: "admin", namespaceViewer: "view"} {
		kubectl(t, "create", "rolebinding", user, "-n", r.site.Name, "--clusterrole", role, "--user", user)
		harness.Eventually(t, func() bool { return allowed(t, user, access("list", "virtualizedcontrolplanes")) }, user+" may list control planes")
	}
	require.False(t, allowed(t, namespaceViewer, access("create", "virtualizedcontrolplanes")))
	require.False(t, allowed(t, namespaceAdmin, access("patch", "virtualizedcontrolplanes/status")))
	// Asking in the namespace tests the role itself, which might also be bound cluster-wide.
	require.False(t, allowed(t, namespaceAdmin, access("create", "hostmaintenances")))

	manifest := harness.File(t, installedPlane)
	r.asNamespaceAdmin(t, "create", "-f", manifest)
	t.Cleanup(func() { // the controller has stopped by then
		kubectl(t, "patch", "vcp/cp", "-n", r.site.Name, "--type=merge", "-p", "metadata: {finalizers: null}")
	})
}

func (r *release) asNamespaceAdmin(t *testing.T, args ...string) string {
	t.Helper()
	return kubectl(t, append(args, "-n", r.site.Name, "--as", namespaceAdmin)...)
}

func (r *release) planeField(t *testing.T, path string) string {
	t.Helper()
	return kubectl(t, "get", "vcp/cp", "-n", r.site.Name, "-o", "jsonpath={"+path+"}")
}

// requirePlaneManaged requires the controller to reconcile a new stabilization time, and a member's BMC credentials to work.
func (r *release) requirePlaneManaged(t *testing.T, stabilization string) {
	t.Helper()
	generation := r.asNamespaceAdmin(t, "patch", "vcp/cp", "--type=merge", "-p", "spec: {health: {stabilization: "+stabilization+"}}", "-o", "jsonpath={.metadata.generation}")
	r.asNamespaceAdmin(t, "wait", "vcp/cp", "--timeout", harness.Timeout.String(), "--for", "jsonpath={.status.observedGeneration}="+generation)
	r.asNamespaceAdmin(t, "wait", "vcp/cp", "--timeout", harness.Timeout.String(), "--for", "jsonpath={.status.healthyMembers}=3")
	system := "/redfish/v1/Systems/" + r.site.Name + ".cp-0"
	require.Contains(t, r.planeField(t, ".status.members[0]"), "https://"+releaseHost+":30443"+system)
	login := readSecret(t, r.site.Name, "cp-0-bmc")
	member := r.client(t, login["username"], credentials{login["password"], r.credentials(t).certificate})
	require.Equal(t, "On", member.Get(t, Admin, system)["PowerState"])
}

// runningVMIs returns the UIDs by name. It reads from the API server, because a cache could hide a deletion.
func (r *release) runningVMIs(t *testing.T) map[string]types.UID {
	t.Helper()
	uids := map[string]types.UID{}
	for _, s := range []*Space{r.machines, r.site} {
		vmis, err := s.virt.KubevirtV1().VirtualMachineInstances(s.Name).List(t.Context(), metav1.ListOptions{})
		require.NoError(t, err)
		for _, vmi := range vmis.Items {
			require.True(t, vmi.IsRunning() && vmi.DeletionTimestamp == nil, vmi.Name)
			uids[vmi.Name] = vmi.UID
		}
	}
	require.Len(t, uids, 4)
	return uids
}

func guardCABundle(t *testing.T) []byte {
	t.Helper()
	config, err := lab.kube.AdmissionregistrationV1().ValidatingWebhookConfigurations().Get(t.Context(), guardName, metav1.GetOptions{})
	require.NoError(t, err)
	return config.Webhooks[0].ClientConfig.CABundle
}
