package controlplane

import (
	"testing"

	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const membersRole = "kubevirt-redfish-members"

// allowServerBindings installs the chart's permissions for --server-role. The role is a stand-in, with a permission that
// neither account has otherwise.
func (e *env) allowServerBindings() {
	e.Helper()
	rendered := e.lab.Helm(e, "template", "../../manifests/chart", "--namespace", markers.Product,
		"--kube-version=1.30.0", "--set=namespaces={default},image.repository=a", "--show-only=templates/controller/server-binding.yaml")
	manifests := harness.File(e, rendered+`
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: `+membersRole+`},
  rules: [{apiGroups: [""], resources: [podtemplates], verbs: [list]}]}`)
	e.kubectl("apply", "-f", manifests).succeeds()
	e.Cleanup(func() {
		e.controller.Kill()
		e.kubectl("delete", "-f", manifests).succeeds()
	})
}

func TestControllerBindsTheServerBesideControlPlanes(t *testing.T) {
	e := newEnv(t)
	binding := func() *rbacv1.RoleBinding { return get[rbacv1.RoleBinding](e, membersRole) }
	start := func() { e.controller = e.startReplica(e.guard, "--leader-elect=false", "--server-role="+membersRole) }
	e.controller.Kill()
	start()

	t.Log("without the permissions, the failure is reported and everything else works")
	p := e.createPlane("cp", "replicas: 1")
	require.Contains(t, p.waitCondition(v1alpha1.Provisioned, "False", v1alpha1.ReasonRequestFailed), "failed to create RoleBinding "+membersRole)
	e.eventually("the password is published", func() bool { return e.vm("cp-0").Name != "" && p.countHashes() == 1 })
	require.NotContains(t, e.run(0, "status"), "does not reach the eviction guard")

	t.Log("with them")
	e.controller.Kill()
	e.allowServerBindings()
	e.requireDenied(e.dryRunAs(controllerUser), e.bindingDenials())
	e.proxy.forbidden = harness.Log{}
	start()
	e.eventually("the server has the role", func() bool {
		return !e.kubectl("auth", "can-i", "list", "podtemplates", "--as=system:serviceaccount:kubevirt-redfish:kubevirt-redfish").fails()
	})
	p.waitCondition(v1alpha1.Provisioned, "True", v1alpha1.ReasonProvisioned)

	t.Log("it is restored and repaired")
	e.remove(binding())
	e.eventually("the binding is back", func() bool { return binding().Name != "" })
	e.patch(binding(), "subjects: null")
	e.eventually("the binding has its subject", func() bool { return len(binding().Subjects) == 1 })

	t.Log("it ends with the last control plane, even if that is deleted while the controller is down")
	paused, uid := e.createPlane("paused", "{replicas: 1, paused: true}"), binding().UID
	e.remove(p.object(), client.PropagationPolicy(metav1.DeletePropagationForeground))
	e.eventually("the first control plane is gone", func() bool { return p.object().Name == "" })
	paused.waitCondition(v1alpha1.Progressing, "True", v1alpha1.ReasonPaused)
	require.Equal(t, uid, binding().UID)
	e.controller.Kill()
	e.patch(paused.object(), "metadata: {finalizers: null}")
	e.remove(paused.object())
	start()
	e.eventually("the binding is gone", func() bool { return binding().Name == "" })
}

func (e *env) bindingDenials() map[string]denial {
	const (
		binding = "{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {%s}, roleRef: {kind: ClusterRole, name: %s}, subjects: [%s]}"
		labels  = ", labels: {app.kubernetes.io/managed-by: kubevirt-redfish}"
		ours    = "name: " + membersRole + labels
		server  = "{kind: ServiceAccount, name: kubevirt-redfish, namespace: kubevirt-redfish}"
		itself  = "{kind: ServiceAccount, name: kubevirt-redfish-controller, namespace: kubevirt-redfish}"
	)
	foreign := e.create(binding, "name: foreign"+labels, "view", "{kind: User, name: a}")
	return map[string]denial{
		"bind another role":      {e.creation(binding, ours, "admin", server), byRBAC},
		"bind a role it has":     {e.creation(binding, ours, "kubevirt-redfish-preflight", server), "bindings: only the ClusterRole"},
		"bind itself":            {e.creation(binding, ours, membersRole, server+", "+itself), "bindings: the server's service account"},
		"bind a namesake":        {e.creation(binding, ours, membersRole, "{kind: ServiceAccount, name: kubevirt-redfish}"), "bindings: the server's service account"},
		"bind a group":           {e.creation(binding, ours, membersRole, "{kind: Group, name: kubevirt-redfish}"), "bindings: the server's service account"},
		"bind in kube-system":    {e.creation(binding, "namespace: kube-system, "+ours, membersRole, server), "bindings: the namespaces of Kubernetes"},
		"use another name":       {e.creation(binding, "name: a"+labels, membersRole, server), "bindings: only its own RoleBinding"},
		"change another binding": {e.change(foreign, "subjects: null"), byRBAC},
		"delete another binding": {e.deletion(foreign), byRBAC},
	}
}
