package controlplane

import (
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// namespacedRequests are what a limited controller may request only in its listed namespaces. NS is the namespace.
var namespacedRequests = []string{
	"GET /api/v1/namespaces/NS/secrets/cp-0-bmc",
	"GET /api/v1/namespaces/NS/secrets",
	"PATCH /api/v1/namespaces/NS/secrets/cp-0-bmc",
	"DELETE /api/v1/namespaces/NS/secrets/cp-0-bmc",
	"PATCH /api/v1/namespaces/NS/pods/any",
	"DELETE /api/v1/namespaces/NS/pods/any",
	"PATCH /api/v1/namespaces/NS/persistentvolumeclaims/cp-0-root",
	"POST /apis/kubevirt.io/v1/namespaces/NS/virtualmachines",
	"PATCH /apis/kubevirt.io/v1/namespaces/NS/virtualmachines/cp-0",
	"DELETE /apis/kubevirt.io/v1/namespaces/NS/virtualmachines/cp-0",
	"DELETE /apis/kubevirt.io/v1/namespaces/NS/virtualmachineinstances/cp-0",
	"POST /apis/cdi.kubevirt.io/v1beta1/namespaces/NS/datavolumes",
	"DELETE /apis/cdi.kubevirt.io/v1beta1/namespaces/NS/datavolumes/cp-0-root",
	"POST /apis/policy/v1/namespaces/NS/poddisruptionbudgets",
	"PATCH /apis/policy/v1/namespaces/NS/poddisruptionbudgets/cp",
	"DELETE /apis/policy/v1/namespaces/NS/poddisruptionbudgets/cp",
	"PATCH /apis/kubevirt-redfish.io/v1alpha1/namespaces/NS/virtualizedcontrolplanes/cp",
	"PATCH /apis/kubevirt-redfish.io/v1alpha1/namespaces/NS/virtualizedcontrolplanes/cp/status",
	"PUT /apis/kubevirt-redfish.io/v1alpha1/namespaces/NS/virtualizedcontrolplanes/cp/status",
}

// rbacDenies sends a request as the controller, as a dry run. RBAC decides before the body is read, so it has none.
func (e *env) rbacDenies(request, namespace string) bool {
	config := rest.CopyConfig(e.lab.Config)
	config.Impersonate.UserName = strings.TrimPrefix(asController, "--as=")
	method, path, _ := strings.Cut(strings.Replace(request, "NS", namespace, 1), " ")
	err := kubernetes.NewForConfigOrDie(config).CoreV1().RESTClient().Verb(method).AbsPath(path).Param("dryRun", metav1.DryRunAll).Do(e.ctx()).Error()
	return apierrors.IsForbidden(err) && strings.Contains(err.Error(), `" cannot `)
}

// limitControllerRole applies the patch of the kustomize component, and binds the controller in a new namespace.
func (e *env) limitControllerRole() (listed *env) {
	e.Helper()
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "listed-"}}
	require.NoError(e, e.client.Create(e.ctx(), namespace))
	listed = new(*e)
	listed.namespace = namespace.Name
	e.Cleanup(func() { e.remove(namespace) })
	listed.kubectl("apply", "-f", "../../manifests/rbac/controller-namespace.yaml").succeeds()

	text, err := os.ReadFile("../../manifests/components/controller-namespaces/kustomization.yaml")
	require.NoError(e, err)
	var component struct{ Patches []struct{ Patch string } }
	require.NoError(e, yaml.Unmarshal(text, &component))
	e.Cleanup(func() { e.kubectl("apply", "-f", controllerRoles, "--namespace", markers.Product).succeeds() })
	e.kubectl("patch", "clusterrole", "kubevirt-redfish-controller", "--type=json", "--patch", component.Patches[0].Patch).succeeds()
	e.eventually("the role is limited", func() bool { return e.rbacDenies(namespacedRequests[0], e.namespace) })
	return listed
}

func TestLimitedControllerManagesItsNamespacesAndStillGuardsTheOthers(t *testing.T) {
	e := newEnv(t)
	outside := e.createHealthyPlane("cp")
	outside.waitManaged()
	require.Zero(t, e.controller.Terminate(t))
	listed := e.limitControllerRole()
	outside.patchSpec("cpu: 1")
	before := outside.object()
	r := e.launchReplica(harness.Product(t), e.guard, "--leader-elect=false", "--namespaces", listed.namespace+",absent")
	e.waitReadiness(r, http.StatusOK, "")

	t.Log("a listed namespace is managed")
	inside := listed.createPlane("cp", "{replicas: 1, cpu: 2, memory: 4Gi}")
	inside.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	listed.kubectl("wait", "vcp/cp", "--timeout=3m", `--for=jsonpath={.status.conditions[?(@.type=="PreflightPassed")].reason}`).succeeds()

	t.Log("permissions end there")
	for _, request := range namespacedRequests {
		require.False(t, e.rbacDenies(request, listed.namespace), request)
		for _, namespace := range []string{e.namespace, metav1.NamespaceSystem, markers.Product} {
			require.True(t, e.rbacDenies(request, namespace), "%s in %s", request, namespace)
		}
	}
	require.True(t, e.rbacDenies("POST /api/v1/namespaces/NS/secrets", e.namespace))
	for _, path := range []string{"secrets", "secrets/kubevirt-redfish-secret", "secrets/kubevirt-redfish-tls", "secrets/kubevirt-redfish-sessions"} {
		require.True(t, e.rbacDenies("GET /api/v1/namespaces/NS/"+path, markers.Product), path)
	}
	require.Empty(t, e.proxy.forbidden.String())
	e.remove(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: listed.namespace}}) // this takes a while, so it starts now

	t.Log("a control plane elsewhere is reported and guarded, but not changed")
	e.waitEvents("OutOfScope")
	e.eventually("its passwords are revoked", func() bool { return outside.countHashes() == 0 })
	e.eventually("status names it", func() bool { return strings.Contains(e.run(0, "status"), e.namespace+"/cp: guarded but not managed") })
	e.waitEvictable("cp-0")
	e.annotateGuest("cp-1", guest.KeyAgent, "false")
	e.waitDenied("cp-0", deniedByGuard+"member cp-1 of cp is unhealthy")
	e.maintain("hosts: [%s], "+noHold, outside.host(0)).waitMessage("member cp-1 of cp is unhealthy")
	require.Empty(t, e.cordoned())
	require.Equal(t, before, outside.object())

	t.Log("a listed namespace can be deleted with its control plane")
	e.eventually("the namespace is gone", func() bool { return get[corev1.Namespace](e, listed.namespace).Name == "" })
	e.waitReadiness(r, http.StatusOK, "")
	e.waitDenied("cp-0", deniedByGuard)
	require.Zero(t, r.Terminate(t))
	require.NotContains(t, r.Log.String(), "permissions are missing")
	require.NotContains(t, e.proxy.forbidden.String(), e.namespace)
	e.proxy.forbidden = harness.Log{} // a last reconcile may have crossed the deletion of the RoleBinding
}
