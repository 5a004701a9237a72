package controlplane

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	deletionPolicies = baseManifests + "/controller/deletion-policy.yaml"
	planeRefusal     = "VirtualizedControlPlane cp has spec.deletionProtection set; set it to false first"
	namespaceRefusal = "VirtualizedControlPlane cp has spec.deletionProtection set, and would be deleted with its disks; set it to false first"
)

func (e *env) namespaceObject() *corev1.Namespace {
	return &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: e.namespace}}
}

// waitNamespaceProtected waits for the API server's cache of control planes, and then tries a real deletion.
func (e *env) waitNamespaceProtected() {
	e.Helper()
	e.eventually("the namespace is protected", func() bool {
		err := e.client.Delete(e.ctx(), e.namespaceObject(), client.DryRunAll)
		return err != nil && strings.Contains(err.Error(), namespaceRefusal)
	})
	require.ErrorContains(e, e.client.Delete(e.ctx(), e.namespaceObject()), namespaceRefusal)
}

func (e *env) waitNamespaceUnprotected() {
	e.Helper()
	e.eventually("the namespace can be deleted", func() bool {
		return client.IgnoreNotFound(e.client.Delete(e.ctx(), e.namespaceObject(), client.DryRunAll)) == nil
	})
}

func (e *env) requireOtherNamespaceIsDeleted() {
	e.Helper()
	other := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "other-"}}
	require.NoError(e, e.client.Create(e.ctx(), other))
	require.NoError(e, e.client.Delete(e.ctx(), other))
}

func (e *env) restartAPIServer() {
	e.Helper()
	_, err := harness.LabCommand("restart", "--state", e.lab.State())
	require.NoError(e, err)
	e.eventually("KubeVirt is served again", func() bool { return !e.kubectl("get", "--raw", "/apis/subresources.kubevirt.io/v1").fails() })
}

// withoutDeletionPolicies runs a deletion that gets past the protection, as it does after an uninstallation.
func (p plane) withoutDeletionPolicies(deletion func()) {
	p.Helper()
	p.lab.Kubectl(p, "delete", "-f", deletionPolicies)
	defer func() {
		p.lab.Kubectl(p, "apply", "-f", deletionPolicies)
		p.waitNamespaceProtected()
	}()
	p.eventually("the policies are gone", func() bool { return p.client.Delete(p.ctx(), p.object(), client.DryRunAll) == nil })
	deletion()
}

func TestDeletionProtectionHoldsWithoutTheController(t *testing.T) {
	e := newEnv(t)
	e.controller.Kill()
	p := e.createPlane("cp", "deletionProtection: true")
	before, after := e.createPlane("a"), e.createPlane("z")
	for name, options := range map[string][]client.DeleteOption{
		"plain": nil, "dry run": {client.DryRunAll}, "orphan": {client.PropagationPolicy(metav1.DeletePropagationOrphan)},
	} {
		require.ErrorContains(t, e.client.Delete(e.ctx(), p.object(), options...), planeRefusal, name)
	}
	e.waitNamespaceProtected()
	e.requireOtherNamespaceIsDeleted()
	e.remove(before.object())
	e.remove(after.object())
	require.ErrorContains(t, e.client.DeleteAllOf(e.ctx(), p.object(), client.InNamespace(e.namespace)), planeRefusal)

	t.Log("restart the API server")
	e.restartAPIServer()
	require.ErrorContains(t, e.client.Delete(e.ctx(), p.object()), planeRefusal)
	e.requireOtherNamespaceIsDeleted()
	e.waitNamespaceProtected()

	t.Log("change the protection directly before the deletion")
	p.patchSpec("deletionProtection: false")
	require.NoError(t, e.client.Delete(e.ctx(), p.object(), client.DryRunAll))
	e.waitNamespaceUnprotected()
	p.patchSpec("deletionProtection: true")
	require.ErrorContains(t, e.client.Delete(e.ctx(), p.object()), planeRefusal)
}

func TestDeletionProtectionNeedsNoPermissionToReadControlPlanes(t *testing.T) {
	e := newEnv(t)
	e.controller.Kill()
	p := e.createPlane("cp", "deletionProtection: true")
	e.kubectl("create", "role", "owner", "--verb=delete", "--resource=namespaces").succeeds()
	e.kubectl("create", "rolebinding", "owner", "--role=owner", "--user=owner").succeeds()
	owner := e.dryRunAs("owner")
	e.eventually("the owner is refused", func() bool {
		err := owner.Delete(e.ctx(), e.namespaceObject())
		return err != nil && strings.Contains(err.Error(), namespaceRefusal)
	})
	require.ErrorContains(t, owner.Get(e.ctx(), client.ObjectKeyFromObject(p.object()), p.object()), "cannot get")

	p.patchSpec("deletionProtection: false")
	e.eventually("the owner can delete the namespace", func() bool { return owner.Delete(e.ctx(), e.namespaceObject()) == nil })
}

func TestDeletionProtectionLeavesNamespacesAloneWithoutTheCRDAndReturnsWithIt(t *testing.T) {
	e := newEnv(t)
	e.controller.Kill()
	t.Cleanup(func() { installed.Delete(e.lab) }) // a failure may leave the CRD deleted
	for _, restart := range []bool{false, true} {
		e.createPlane("cp", "deletionProtection: true")
		e.waitNamespaceProtected()
		e.kubectl("delete", planeCRD).succeeds()
		if restart {
			e.restartAPIServer()
		}
		e.waitNamespaceUnprotected()
		e.requireOtherNamespaceIsDeleted()
		e.install(baseManifests)
	}
	p := e.createPlane("cp", "deletionProtection: true")
	require.ErrorContains(t, e.client.Delete(e.ctx(), p.object()), planeRefusal)
	e.waitNamespaceProtected()
}

func TestProtectedControlPlaneThatIsDeletedAnywayKeepsItsMembers(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", "{deletionProtection: true, deletionPolicy: Delete}")
	p.waitManaged()
	identities := p.identities()

	e.controller.Kill()
	p.withoutDeletionPolicies(func() { e.remove(p.object()) })
	require.NoError(t, e.client.Delete(e.ctx(), p.object()), "it is terminating already")
	e.startController()
	e.eventually("the control plane is deleted", func() bool { return p.object().Name == "" })
	p.waitOwners("Namespace")
	require.Equal(t, identities, p.identities())
}

func TestTerminatingNamespaceTakesItsProtectedControlPlaneWithIt(t *testing.T) {
	e := newEnv(t)
	e.controller.Kill()
	doomed := e.forSubtest(t)
	doomed.namespace += "-doomed"
	require.NoError(t, e.client.Create(e.ctx(), doomed.namespaceObject()))
	p := doomed.createPlane("cp")
	e.patch(p.object(), "metadata: {finalizers: [example.com/hold]}")
	e.remove(doomed.namespaceObject())
	p.patchSpec("deletionProtection: true") // usually before Kubernetes begins to empty the namespace, 5 s later

	e.eventually("the control plane is terminating", func() bool { return p.object().DeletionTimestamp != nil })
	require.NoError(t, e.client.Delete(e.ctx(), doomed.namespaceObject()), "it is terminating already")
	e.patch(p.object(), "metadata: {finalizers: null}")
	e.eventually("the namespace is gone", func() bool { return get[corev1.Namespace](e, doomed.namespace).Name == "" })
}
