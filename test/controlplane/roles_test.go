package controlplane

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// bind gives a new service account a ClusterRole in the test's namespace, and returns kubectl's flag to act as it.
func (e *env) bind(role string) string {
	e.create("{apiVersion: v1, kind: ServiceAccount, metadata: {name: %s}}", role)
	e.kubectl("create", "rolebinding", role, "--clusterrole="+role, "--serviceaccount="+e.namespace+":"+role).succeeds()
	return "--as=system:serviceaccount:" + e.namespace + ":" + role
}

func TestRolesGrantOnlyWhatTheirUsersNeed(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	can := func(as string, args ...string) bool {
		return !e.kubectl(append([]string{"auth", "can-i", as}, args...)...).fails()
	}

	t.Log("view and admin")
	viewer, admin := e.bind("view"), e.bind("admin")
	e.eventually("the roles are aggregated", func() bool { return can(viewer, "watch", "vcp") && can(admin, "create", "vcp") })
	require.False(t, can(viewer, "patch", "vcp"))
	require.False(t, can(admin, "patch", "vcp", "--subresource=status"))
	require.NotContains(t, e.kubectl("get", "clusterrole", "admin", "-o", "json").succeeds(), "hostmaintenances")
	e.run(0, "snippets", "abi", "cp", "-n", e.namespace, admin)
	p.patchSpec("paused: true") // so that the requested restarts do not happen
	e.run(0, "rolling-restart", "cp", "-n", e.namespace, "--member", "cp-0", "--timeout", "0", admin)
	// The lab lacks the roles that CDI aggregates to admin.
	e.kubectl("create", "role", "cdi", "--resource=datavolumes", "--verb=get,list,patch,delete").succeeds()
	e.kubectl("create", "rolebinding", "cdi", "--role=cdi", "--serviceaccount="+e.namespace+":admin").succeeds()
	e.createMasters(markers.Cluster+": hand", "hand")
	e.run(0, "adopt", "hand", "-n", e.namespace, "--selector", markers.Cluster+"=hand", admin)

	t.Log("maintainer")
	e.asMaintainer().run(0, "rolling-restart", "cp", "-n", e.namespace, "--member", "cp-1", "--timeout", "0")
	for _, patch := range []string{
		"spec: {cpu: 1}", "metadata: {labels: {a: b}}", "metadata: {annotations: {a: b}}", "metadata: {finalizers: [example.com/a]}",
	} {
		change := []string{"patch", "vcp", "cp", "--dry-run=server", "--type=merge", "--patch", string(e.json(patch))}
		e.kubectl(append(change, admin)...).succeeds()
		k := e.kubectl(append(change, "--as=system:serviceaccount:"+e.namespace+":maintainer")...)
		require.True(t, k.fails(), patch)
		require.Contains(t, k.Text(), "a maintainer may only request a restart")
	}
}

// waitPolicyDenies waits, because a new admission policy takes a moment to apply.
func (e *env) waitPolicyDenies(message string, change ...string) {
	e.Helper()
	e.eventually("the policy denies "+strings.Join(change, " "), func() bool {
		k := e.kubectl(append(change, "--dry-run=server", asController)...)
		return k.fails() && strings.Contains(k.Text(), message)
	})
}

func TestControllerChangesOnlyTheMetadataOfForeignClaims(t *testing.T) {
	e := newEnv(t)
	e.create("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: absent, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}")
	e.waitPolicyDenies("only the metadata and the size of claims", "patch", "pvc", "data", "--patch", `{"spec": {"volumeName": "other"}}`)
	e.kubectl("annotate", "pvc", "data", "a=b", asController).succeeds()
}

func TestControllerChangesOnlyTheTolerationsOfPendingLaunchers(t *testing.T) {
	const denial, toleration = "only the tolerations of launcher pods", `[{"op": "add", "path": "/spec/tolerations/-", "value": {"key": "a", "operator": "Exists"}}]`
	e := newEnv(t)
	e.eventually("pods can be created", func() bool { return get[corev1.ServiceAccount](e, "default").Name != "" })
	for _, name := range []string{"virt-launcher-a", "other"} {
		e.create("{apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {nodeSelector: {absent: label}, containers: [{name: a, image: a}]}}", name)
	}
	e.waitPolicyDenies(denial, "patch", "pod", "other", "--type=json", "--patch", toleration)
	e.waitPolicyDenies(denial, "set", "image", "pod/virt-launcher-a", "a=b")
	e.waitPolicyDenies(denial, "label", "pod", "virt-launcher-a", "a=b")
	e.kubectl("patch", "pod", "virt-launcher-a", "--type=json", "--patch", toleration, asController).succeeds()
}
