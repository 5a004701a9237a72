package controlplane

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	baseManifests = "../../manifests/base"
	planeCRD      = "crd/virtualizedcontrolplanes.kubevirt-redfish.io"
	asController  = "--as=system:serviceaccount:kubevirt-redfish:kubevirt-redfish-controller"
)

// install applies a kustomization and prepares the API proxy and the webhook for a new controller process.
func (e *env) install(kustomization string) {
	e.Helper()
	e.lab.Install(e, kustomization)
	e.proxy = e.newProxy(markers.Product, "kubevirt-redfish-controller")
	e.lab.RouteWebhooks(e, e.guard)
	// The admission policy lets the controller create only what looks like a member's Secret.
	owned := harness.File(e, `{apiVersion: v1, kind: Secret, type: kubernetes.io/basic-auth, stringData: {username: a}, metadata: {
  name: owned-bmc, labels: {vcp-cluster: cp, app.kubernetes.io/managed-by: kubevirt-redfish}, ownerReferences: [
  {apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: cp, uid: any, blockOwnerDeletion: true}]}}`)
	e.eventually("the API server has discovered the CRD for owner references", func() bool {
		return !e.kubectl("create", "-f", owned, "--dry-run=server", asController).fails()
	})
}

// uninstall runs kubectl delete -k while the controller runs, as in a cluster.
func (e *env) uninstall(args ...string) *kubectl {
	e.Helper()
	k := e.kubectl(append([]string{"delete", "-k", baseManifests, "--namespace", markers.Product}, args...)...)
	k.ExitWithin(e, 2*harness.Timeout)
	e.controller.Kill()
	e.proxy.Close()
	e.proxy.forbidden = harness.Log{} // it lost its permissions before it stopped
	e.eventually("the namespace is deleted", func() bool { return get[corev1.Namespace](e, markers.Product).Name == "" })
	return k
}

// dependents returns the PDB, the VMs and the generated Secrets.
func (p plane) dependents() []client.Object {
	all := []client.Object{p.pdb()}
	for _, name := range []string{"cp-0", "cp-1", "cp-2"} {
		all = append(all, p.vm(name), get[corev1.Secret](p.env, name+"-bmc"))
	}
	return all
}

// identities returns the UIDs of the dependents, VMIs and disks, none of which may be missing or terminating.
func (p plane) identities() (uids []string) {
	p.Helper()
	all := p.dependents()
	for _, name := range []string{"cp-0", "cp-1", "cp-2"} {
		all = append(all, p.vmi(name), get[cdiv1.DataVolume](p.env, name+"-root"))
	}
	for _, o := range all {
		require.NotEmpty(p, o.GetUID(), "a %T was deleted", o)
		require.Nil(p, o.GetDeletionTimestamp(), "%T %s is being deleted", o, o.GetName())
		uids = append(uids, string(o.GetUID()))
	}
	return uids
}

// waitOwners waits until every dependent has owners of exactly these kinds, in alphabetical order.
func (p plane) waitOwners(want ...string) {
	p.Helper()
	p.eventually("the owners are "+strings.Join(want, " and "), func() bool {
		p.identities()
		return !slices.ContainsFunc(p.dependents(), func(o client.Object) bool {
			var kinds []string
			for _, owner := range o.GetOwnerReferences() {
				kinds = append(kinds, owner.Kind)
			}
			slices.Sort(kinds)
			return !slices.Equal(kinds, want)
		})
	})
}

func (p plane) waitManaged() {
	p.Helper()
	p.waitOwners("Namespace", "VirtualizedControlPlane")
	p.eventually("the passwords are published", func() bool {
		return !p.kubectl("get", "secret", "-n", markers.Product, markers.CredentialsSecret).fails() && p.countHashes() == 3
	})
	p.waitHealthy()
}

// These are the longest tests. As subtests they would queue behind all others, and leave labs idle at the end.
// test/compat covers what the releases in between have stored.
func TestMembersSurviveUpgradeUninstallAndReinstall_Oldest(t *testing.T) {
	upgradeUninstallAndReinstall(t, harness.OldestRelease, "VirtualizedControlPlane")
}

func TestMembersSurviveUpgradeUninstallAndReinstall_Latest(t *testing.T) {
	upgradeUninstallAndReinstall(t, harness.Baseline, "Namespace", "VirtualizedControlPlane")
}

// upgradeUninstallAndReinstall starts from a release that gives the members' objects owners of these kinds.
func upgradeUninstallAndReinstall(t *testing.T, version string, owners ...string) {
	e := newEnv(t)
	source, program := harness.Release(t, version)
	t.Cleanup(func() { installed.Delete(e.lab) }) // a failure may leave the product uninstalled
	e.controller.Kill()
	e.install(filepath.Join(source, "manifests/base"))
	released := e.launchReplica(program, e.guard, "--leader-elect=false")
	p := e.createHealthyPlane("cp", "{deletionPolicy: Delete, acceptedRules: null}")
	p.waitOwners(owners...)
	identities, vm := p.identities(), e.vm("cp-0")
	state := e.stateUIDs()

	t.Log("upgrade")
	released.Kill()
	e.install(baseManifests)
	e.startController()
	p.waitManaged()
	require.Equal(t, vm.Spec, e.vm("cp-0").Spec)
	require.Equal(t, vm.Labels, e.vm("cp-0").Labels)
	e.eventually("the disks are recorded", func() bool {
		annotations := e.claim("cp-2-root").Annotations
		return strings.Contains(annotations[markers.Prefix+"disk"], "Installed") && strings.Contains(annotations[markers.Prefix+"member-disk"], string(p.object().UID))
	})
	p.waitCondition(v1alpha1.Drainable, "False", "TargetClusterNotConnected")
	p.patchSpec("{acceptedRules: [etcd-health], bmc: {resetProtection: null}}") // as the release notes of 0.7.0 say
	require.Empty(t, p.object().Spec.BMC.ResetProtection)
	e.eventually("the guard allows a drain", func() bool { return e.evict("cp-0", metav1.DryRunAll) == nil })
	p.waitCondition(v1alpha1.Progressing, "False", "UpToDate")
	p.waitCondition(v1alpha1.Drainable, "True", "NoMemberBlocked")
	require.Equal(t, identities, p.identities(), "no member has restarted")
	require.Contains(t, e.kubectl("get", planeCRD, "-o", "jsonpath={.metadata.annotations}").succeeds(), `"helm.sh/resource-policy":"keep"`)

	t.Log("uninstall: the webhook keeps the CRD")
	refused := e.uninstall()
	require.True(t, refused.fails())
	require.Contains(t, refused.Text(), "the CRD is kept because VirtualizedControlPlanes exist (1)")
	require.Nil(t, p.object().DeletionTimestamp)
	require.NotContains(t, e.kubectl("get", "validatingadmissionpolicies,validatingadmissionpolicybindings").succeeds(), "-protected-")
	require.NoError(t, e.evict("cp-0", metav1.DryRunAll), "the PDB must still work")
	e.kubectl("get", "priorityclass", markers.MemberPriorityClass).succeeds()
	e.install(baseManifests)
	e.startController()
	p.waitManaged()

	t.Log("delete the CRD while the webhook is down, then start the controller")
	e.controller.Kill()
	e.kubectl("delete", planeCRD, "--wait=false").succeeds()
	e.eventually("the control plane is terminating", func() bool { return p.object().DeletionTimestamp != nil })
	e.startController()
	p.waitOwners("Namespace")
	e.kubectl("wait", "--for=delete", "--timeout=3m", planeCRD).succeeds()
	e.uninstall("--ignore-not-found").succeeds()

	t.Log("reinstall and create the control plane again")
	e.install(baseManifests)
	e.startController()
	e.createPlane("cp", installedSpec, "deletionPolicy: Delete").waitManaged()

	t.Log("remove the finalizer")
	e.controller.Kill()
	e.remove(p.object())
	e.patch(p.object(), "metadata: {finalizers: null}")
	p.waitOwners("Namespace")
	require.Equal(t, identities, p.identities())

	t.Log("Retain keeps the EFI state of the members that the release created")
	e.startController()
	e.createPlane("cp", installedSpec).waitManaged()
	p.requireRetainKeepsState(state, "background")
}

func TestControllerCannotChangeOtherSecrets(t *testing.T) {
	e := newEnv(t)
	e.create("{apiVersion: v1, kind: Secret, metadata: {name: database}}")
	for _, change := range [][]string{{"delete", "secret", "database"}, {"label", "secret", "database", markers.Cluster + "=cp", markers.ManagedBy + "=" + markers.Product}} {
		e.waitPolicyDenies("the controller changes only the Secrets that it generated", change...)
	}
}
