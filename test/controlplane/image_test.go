package controlplane

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const startedMembers = "{start: true, cpu: 2, memory: 4Gi, health: {stabilization: 2s}, dataDisks: [{name: etcd, size: 1Gi}]}"

func fromImage(url string) string {
	return fmt.Sprintf("rootDisk: {size: 10Gi, source: {http: {url: %q}}}", url)
}

func (e *env) missingImage() string {
	return harness.Serve(e, http.NotFoundHandler()).URL + "/os.qcow2"
}

func (e *env) createUserData(name string) client.Object {
	return e.create("{apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {userdata: '#cloud-config'}}", name)
}

// waitProvisioned waits until that condition has the reason, and a message that contains the text.
func (p plane) waitProvisioned(reason, text string) {
	p.Helper()
	p.eventually(fmt.Sprint(p.name, " has ", reason, ": ", text), func() bool {
		o := p.object()
		c := meta.FindStatusCondition(o.Status.Conditions, v1alpha1.Provisioned)
		return c != nil && c.ObservedGeneration == o.Generation && c.Reason == reason && strings.Contains(c.Message, text)
	})
}

func TestCorrectedSourceRepairsAFailedImport(t *testing.T) {
	e := newEnv(t)
	missing, image := fromImage(e.missingImage()), fromImage(harness.ServeImage(t, "os"))
	const overnight = "health: {installTimeout: 1s}" // the import fails for longer than that
	shared := e.createPlane("shared", startedMembers, overnight, missing)
	local := e.createPlane("local", startedMembers, overnight, missing, "rootDisk: {storageClassName: lab-local}")
	again := e.createPlane("again", startedMembers, overnight, missing)
	planes := []plane{shared, local, again}
	for _, p := range planes {
		p.waitProvisioned("ImportFailed", "got 404")
	}
	e.eventually("status prints it", func() bool { return strings.Contains(e.run(0, "status"), "failed to populate DataVolume shared-") })
	vm := e.vm("shared-0").UID

	e.kubectl("delete", "vcp", "again").succeeds()
	e.createPlane("again", startedMembers, image)
	for _, p := range planes {
		p.patchSpec("{health: {installTimeout: 3h}, " + image + "}")
	}
	for _, p := range planes {
		p.waitHealthy()
		p.waitCondition(v1alpha1.Progressing, "False", "UpToDate")
		require.Empty(t, p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned"))
	}
	require.Equal(t, vm, e.vm("shared-0").UID)
}

func TestImageAndUserDataReachOnlyNewDisksAndNewStarts(t *testing.T) {
	e := newEnv(t)
	p := e.createPlane("cp", startedMembers, fromImage(harness.ServeImage(t, "os")), "userData: {secretNames: [a, b, c]}")
	p.waitProvisioned("UserDataUnusable", "cp-0 cannot start: its user data Secret a does not exist")
	a, b := e.createUserData("a"), e.createUserData("b")
	e.createUserData("c")
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	p.waitHealthy()
	require.Equal(t, "b", e.kubectl("get", "vm", "cp-1", "-o", "jsonpath={.spec..cloudInitNoCloud.secretRef.name}").succeeds())
	identities, old := p.identities(), e.claim("cp-0-root")

	t.Log("a member without its Secret would not come back")
	replace := []string{"replace", "cp-0", "-n", e.namespace, "--left-etcd", "--yes"}
	e.patch(b, "stringData: {userdata: changed}")
	e.remove(a)
	e.waitDenied("cp-0", "its user data Secret a does not exist")
	require.Contains(t, e.run(1, replace...), "user data Secret a does not exist")
	e.createUserData("a")

	t.Log("another source changes no disk")
	p.patchSpec(fromImage(e.missingImage()))
	p.waitProvisioned("Provisioned", "cp-0, cp-1, cp-2: the source of rootDisk applies only to new disks")
	require.Contains(t, e.run(1, replace...), "correct the source of rootDisk")
	require.Equal(t, identities, p.identities())

	t.Log("replace uses it, and starts the member")
	p.patchSpec("{start: false, " + fromImage(harness.Serve(t, harness.GuestImage("os").Padded(1)).URL) + "}")
	output := e.run(0, replace...)
	require.Contains(t, output, "must join the existing cluster")
	require.Contains(t, output, "replaced and healthy")
	require.NotEqual(t, old.Annotations[guest.KeyContentSHA256], e.claim("cp-0-root").Annotations[guest.KeyContentSHA256])
	require.Regexp(t, "^cp-1, cp-2: the source", p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned"))

	p.patchSpec("deletionPolicy: Delete")
	e.kubectl("delete", "vcp", "cp").succeeds()
	e.eventually("the disks are deleted", func() bool { return get[cdiv1.DataVolume](e, "cp-1-root").Name == "" })
}

func TestReplaceChecksThatTheControllerMayClone(t *testing.T) {
	e := newEnv(t)
	images := e.create("{apiVersion: v1, kind: Namespace, metadata: {name: %s-images}}", e.namespace)
	t.Cleanup(func() { e.remove(images) })
	namespace := images.GetName()
	e.create("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: %s, name: os}, "+
		"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}", namespace)
	p := e.createHealthyPlane("cp")
	p.patchSpec("rootDisk: {source: {pvc: {name: os, namespace: " + namespace + "}}}")
	p.waitProvisioned("Provisioned", "applies only to new disks")
	replace := []string{"replace", "cp-0", "-n", e.namespace, "--left-etcd", "--dry-run"}
	require.Contains(t, e.run(1, replace...), controllerUser+" may not create datavolumes/source in namespace "+namespace)

	e.create("{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {namespace: %s, name: clone}, "+
		"rules: [{apiGroups: [cdi.kubevirt.io], resources: [datavolumes/source], verbs: [create]}]}", namespace)
	e.kubectl("create", "rolebinding", "clone", "--namespace", namespace, "--role", "clone", "--group", "system:serviceaccounts").succeeds()
	require.Contains(t, e.run(0, replace...), "no check has failed")
}

func TestMistypedSizeCanBeTakenBack(t *testing.T) {
	e := newEnv(t)
	e.create("{apiVersion: v1, kind: ResourceQuota, metadata: {name: storage}, spec: {hard: {requests.storage: 100Gi}}}")
	e.eventually("the quota is in force", func() bool { return len(get[corev1.ResourceQuota](e, "storage").Status.Used) > 0 })
	p := e.createPlane("cp", installedSpec, startedMembers, "rootDisk: {size: 200Gi}")
	p.waitProvisioned("AwaitingDisks", "exceeded quota")
	p.patchSpec("rootDisk: {size: 10Gi}")
	p.waitHealthy()
	identities := p.identities()

	e.proxy.expectsQuotaDenials.Store(true)
	p.patchSpec("rootDisk: {size: 200Gi}")
	p.waitCondition(v1alpha1.Provisioned, "False", "RequestFailed")
	require.Contains(t, e.run(1, "replace", "cp-0", "-n", e.namespace, "--left-etcd", "--yes"), "ResourceQuota storage lacks")

	p.patchSpec("rootDisk: {size: 20Gi}")
	require.Empty(t, p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned"))
	for _, claim := range []string{"cp-0-root", "cp-1-root", "cp-2-root"} {
		e.eventually(claim+" grows", func() bool { return e.claim(claim).Spec.Resources.Requests.Storage().Value() >= 20<<30 })
	}
	p.patchSpec("rootDisk: {size: 10Gi}")
	p.waitProvisioned("Provisioned", "and its expansion to 21708Mi is pending")
	e.patchClaimStatus("cp-0-root", "capacity: {storage: 21708Mi}")
	p.waitProvisioned("Provisioned", "cp-0-root is larger than 10Gi")
	require.Equal(t, identities, p.identities())
}

// The API server decides which requests may be lowered.
func TestSizeThatTheStorageRejectsCanBeTakenBack(t *testing.T) {
	e := newEnv(t)
	p := e.createPlane("cp", "{replicas: 1}")
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	requestedGi := func() int64 { return e.claim("cp-0-root").Spec.Resources.Requests.Storage().Value() >> 30 }
	p.patchSpec("rootDisk: {size: 2000Gi}")
	e.eventually("the request is raised", func() bool { return requestedGi() == 2120 })

	e.patchClaimStatus("cp-0-root", "allocatedResourceStatuses: {storage: ControllerResizeInfeasible}")
	p.waitProvisioned("Provisioned", "PersistentVolumeClaim cp-0-root cannot get")
	p.patchSpec("rootDisk: {size: 120Gi}")
	e.eventually("the request is withdrawn", func() bool { return requestedGi() < 130 })
}

// patchClaimStatus answers for the storage, because the lab has no resizer.
func (e *env) patchClaimStatus(name, status string) {
	e.kubectl("patch", "pvc", name, "--subresource=status", "--type=merge", "--patch", "status: {"+status+"}").succeeds()
}

func TestSourceNeedsTheAuthorsOwnPermissions(t *testing.T) {
	e := newEnv(t)
	images := e.create("{apiVersion: v1, kind: Namespace, metadata: {name: %s-images}}", e.namespace)
	t.Cleanup(func() { e.remove(images) })
	grant := func(namespace, name, rule string) {
		e.create("{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {namespace: %s, name: %s}, rules: [%s]}", namespace, name, rule)
		e.kubectl("create", "rolebinding", name, "--namespace", namespace, "--role", name, "--user", "author").succeeds()
	}
	author := e.dryRunAs("author")
	try := func(source string) error {
		return author.Create(e.ctx(), e.parse(e.manifest("cp", "rootDisk: {"+source+"}")))
	}
	waitAllowed := func(source string) {
		e.eventually("the author may use "+source, func() bool { return try(source) == nil })
	}
	local := []string{"source: {http: {url: 'https://images.example.com/os'}}", "source: {pvc: {name: os}}", "sourceRef: {name: os}"}
	var foreign []string
	for _, format := range []string{"source: {pvc: {%s}}", "source: {snapshot: {%s}}", "sourceRef: {%s}"} {
		foreign = append(foreign, fmt.Sprintf(format, "name: os, namespace: "+images.GetName()))
	}

	grant(e.namespace, "planes", "{apiGroups: [kubevirt-redfish.io], resources: [virtualizedcontrolplanes], verbs: [create, patch]}")
	waitAllowed("")
	for _, source := range local {
		require.ErrorContains(t, try(source), "permission to create DataVolumes")
	}
	existing := e.createPlane("existing", "{paused: true, rootDisk: {"+foreign[0]+"}}").object()
	require.NoError(t, e.change(existing, "spec: {cpu: 2}")(author), "the source is not new")

	grant(e.namespace, "volumes", "{apiGroups: [cdi.kubevirt.io], resources: [datavolumes], verbs: [create]}")
	for _, source := range local {
		waitAllowed(source)
	}
	for _, source := range foreign {
		require.ErrorContains(t, try(source), "datavolumes/source")
	}
	require.ErrorContains(t, e.change(existing, "spec: {rootDisk: {source: {pvc: {name: other}}}}")(author), "datavolumes/source")

	grant(images.GetName(), "clone", "{apiGroups: [cdi.kubevirt.io], resources: [datavolumes/source], verbs: [create]}")
	for _, source := range foreign {
		waitAllowed(source)
	}

	t.Log("a DataSource does not lead around that")
	e.create("{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataSource, metadata: {name: os}, spec: {source: {pvc: {namespace: default, name: os}}}}")
	e.createPlane("cp", "rootDisk: {sourceRef: {name: os}}").waitProvisioned("ImportFailed", "names no PVC or snapshot in its own namespace")
	require.Empty(t, get[cdiv1.DataVolume](e, "cp-0-root").Name)
}
