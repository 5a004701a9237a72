package e2e

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// The name is spelled out because it is stored.
const ownerAnnotation = "kubevirt-redfish.io/bmc-credentials-owner"

// newEnvWithLogin gives node-0 the login admin:pw-A from the Secret bmc.
func newEnvWithLogin(t *testing.T) *tenantEnv {
	t.Helper()
	env := newTenantEnv(t)
	env.createSecret(bmcSecret("bmc", "admin", "pw-A"))
	env.annotate("node-0", "bmc")
	env.waitStatus(http.StatusOK, "admin", "pw-A", "Systems/cp1.node-0")
	env.waitOwner("node-0", `{"v":1,"vm":"node-0","secret":"bmc"}`)
	return env
}

func (env *tenantEnv) vm(name string) *virtv1.VirtualMachine {
	env.t.Helper()
	vm, err := env.virt.KubevirtV1().VirtualMachines("cp1").Get(env.t.Context(), name, metav1.GetOptions{})
	require.NoError(env.t, err)
	return vm
}

func (env *tenantEnv) waitOwner(vmName, want string) {
	env.t.Helper()
	harness.Eventually(env.t, func() bool { return env.vm(vmName).Annotations[ownerAnnotation] == want }, vmName+" has the record "+want)
}

// patchAnnotations removes the annotations whose value is nil.
func (env *tenantEnv) patchAnnotations(vmName string, annotations map[string]any) {
	env.t.Helper()
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"annotations": annotations}})
	require.NoError(env.t, err)
	_, err = env.virt.KubevirtV1().VirtualMachines("cp1").Patch(env.t.Context(), vmName, types.MergePatchType, patch, metav1.PatchOptions{})
	require.NoError(env.t, err)
}

// clone runs a VirtualMachineClone without filters, and waits until the server has seen the result.
func (env *tenantEnv) clone(source string) (name string) {
	env.t.Helper()
	objects, err := dynamic.NewForConfig(env.cluster.RESTConfig())
	require.NoError(env.t, err)
	c := &copier{flowClient: &flowClient{testVM: &testVM{Product: env.Product, virt: env.virt, namespace: "cp1", name: source}}, objects: objects}
	c.clone(env.t, true)
	return c.name
}

// waitCredentialsPublished relies on the server publishing the logins of all VMs together.
func (env *tenantEnv) waitCredentialsPublished() {
	env.t.Helper()
	env.createSecret(bmcSecret("later", "later", "pw-later"))
	env.annotate("node-2", "later")
	env.waitStatus(http.StatusOK, "later", "pw-later", "Systems/cp1.node-2")
}

// requireOnlySystem requires that a login lists one system, and cannot power the other off.
func (env *tenantEnv) requireOnlySystem(login http.Header, only, other string) {
	env.t.Helper()
	listed := env.Send(env.t, login, "GET /redfish/v1/Systems", nil).Body["Members"]
	require.Equal(env.t, []any{map[string]any{"@odata.id": "/redfish/v1/Systems/cp1." + only}}, listed)
	reset := env.Send(env.t, login, "POST /redfish/v1/Systems/cp1."+other+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": "ForceOff"})
	require.Contains(env.t, []int{http.StatusUnauthorized, http.StatusNotFound}, reset.Status)
}

func (env *tenantEnv) copyEvents() []corev1.Event {
	env.t.Helper()
	list, err := env.kube.CoreV1().Events("cp1").List(env.t.Context(), metav1.ListOptions{})
	require.NoError(env.t, err)
	return slices.DeleteFunc(list.Items, func(e corev1.Event) bool { return e.Reason != "RedfishLoginCopied" })
}

func TestCloneDoesNotAcceptItsOriginalsLogin(t *testing.T) {
	t.Parallel()
	env := newEnvWithLogin(t)
	clone := env.clone("node-0")
	env.waitCredentialsPublished()
	env.requireOnlySystem(harness.Basic("admin", "pw-A"), "node-0", clone)

	harness.Eventually(t, func() bool { return len(env.copyEvents()) > 0 })
	events := env.copyEvents()
	require.Len(t, events, 1)
	require.Equal(t, corev1.EventTypeWarning, events[0].Type)
	require.Equal(t, env.vm(clone).UID, events[0].InvolvedObject.UID)
	require.Contains(t, events[0].Message, "kubectl annotate vm "+clone+" -n cp1 "+ownerAnnotation+"-")

	require.NoError(t, env.virt.KubevirtV1().VirtualMachines("cp1").Delete(t.Context(), "node-0", metav1.DeleteOptions{}))
	env.waitStatus(http.StatusUnauthorized, "admin", "pw-A", "Systems")
}

func TestCloneGetsALoginWhenItsUserAsks(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		change           func(env *tenantEnv, clone string)
		secret, password string
	}{
		"the Event's command": {func(env *tenantEnv, clone string) {
			env.patchAnnotations(clone, map[string]any{ownerAnnotation: nil})
		}, "bmc", "pw-A"},
		"another Secret": {func(env *tenantEnv, clone string) {
			env.createSecret(bmcSecret("other", "admin", "pw-B"))
			env.annotate(clone, "other")
		}, "other", "pw-B"},
		"the same Secret, named anew": {func(env *tenantEnv, clone string) {
			env.patchAnnotations(clone, map[string]any{markers.Credentials: nil})
			env.waitOwner(clone, "")
			env.annotate(clone, "bmc")
		}, "bmc", "pw-A"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := newEnvWithLogin(t)
			clone := env.clone("node-0")
			tc.change(env, clone)
			env.waitOwner(clone, `{"v":1,"vm":"`+clone+`","secret":"`+tc.secret+`"}`)
			env.waitStatus(http.StatusOK, "admin", tc.password, "Systems/cp1."+clone)
			require.Equal(t, http.StatusOK, env.status("admin", "pw-A", "Systems/cp1.node-0"))
		})
	}
}

func TestCloneOfAMemberDoesNotAcceptItsLogin(t *testing.T) {
	t.Parallel()
	env := newTenantEnv(t)
	env.storeHashes(map[string][2]string{"node-0": {"member", "pw-0"}})
	env.waitStatus(http.StatusOK, "member", "pw-0", "Systems/cp1.node-0")
	clone := env.clone("node-0")
	env.waitCredentialsPublished()
	env.requireOnlySystem(harness.Basic("member", "pw-0"), "node-0", clone)
}

func TestRestoredVMKeepsItsLogin(t *testing.T) {
	t.Parallel()
	for _, namespace := range []string{"cp1", serverNamespace} {
		t.Run(namespace, func(t *testing.T) {
			t.Parallel()
			env := newEnvWithLogin(t)
			saved := env.vm("node-0")
			require.NoError(t, env.virt.KubevirtV1().VirtualMachines("cp1").Delete(t.Context(), "node-0", metav1.DeleteOptions{}))
			env.waitStatus(http.StatusNotFound, string(Admin), Password, "Systems/cp1.node-0")
			if namespace != "cp1" {
				_, err := env.serverSecrets.Create(t.Context(), bmcSecret("bmc", "admin", "pw-A"), metav1.CreateOptions{})
				require.NoError(t, err)
				env.config.Chassis = []auth.Chassis{{Name: "rack", Namespace: namespace}}
				env.Product = Start(t, env.config)
			}
			restored := &virtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Name: saved.Name, Annotations: saved.Annotations}, Spec: saved.Spec}
			_, err := env.virt.KubevirtV1().VirtualMachines(namespace).Create(t.Context(), restored, metav1.CreateOptions{})
			require.NoError(t, err)
			env.waitStatus(http.StatusOK, "admin", "pw-A", "Systems/"+namespace+".node-0")
			require.Empty(t, env.copyEvents())
		})
	}
}

func TestSharedSecretWorksForEachVMThatNamesIt(t *testing.T) {
	t.Parallel()
	env := newEnvWithLogin(t)
	env.annotate("node-1", "bmc")
	env.waitOwner("node-1", `{"v":1,"vm":"node-1","secret":"bmc"}`)
	env.waitStatus(http.StatusOK, "admin", "pw-A", "Systems/cp1.node-1")
	require.Equal(t, http.StatusOK, env.status("admin", "pw-A", "Systems/cp1.node-0"))
}

func TestLoginWorksWhileItsOwnerCannotBeRecorded(t *testing.T) {
	t.Parallel()
	env := newTenantEnv(t)
	env.createSecret(bmcSecret("bmc", "admin", "pw-A"))
	allow := env.cluster.Faults().Add(sim.Rule{Verb: "patch", Resource: "virtualmachines", Deny: true})
	harness.Eventually(t, func() bool { // an update conflicts with the simulator's writes of the status
		vm := env.vm("node-0")
		metav1.SetMetaDataAnnotation(&vm.ObjectMeta, markers.Credentials, "bmc")
		_, err := env.virt.KubevirtV1().VirtualMachines("cp1").Update(t.Context(), vm, metav1.UpdateOptions{})
		return err == nil
	})
	harness.Eventually(t, func() bool { return strings.Contains(env.Log.String(), "failed to reconcile VirtualMachine") })
	env.waitStatus(http.StatusOK, "admin", "pw-A", "Systems/cp1.node-0")
	require.NotContains(t, env.vm("node-0").Annotations, ownerAnnotation)

	allow()
	env.waitOwner("node-0", `{"v":1,"vm":"node-0","secret":"bmc"}`)
}

// A GitOps tool that replaces the VM's annotations removes the record each time.
func TestLoginWorksWhileAnotherToolRemovesItsOwner(t *testing.T) {
	t.Parallel()
	env := newEnvWithLogin(t)
	for range 2 {
		env.patchAnnotations("node-0", map[string]any{ownerAnnotation: nil})
		require.Equal(t, http.StatusOK, env.status("admin", "pw-A", "Systems/cp1.node-0"))
		env.waitOwner("node-0", `{"v":1,"vm":"node-0","secret":"bmc"}`)
	}
	harness.Eventually(t, func() bool {
		return strings.Contains(env.Log.String(), "keeps reverting a change to the VM; backing off")
	})
}
