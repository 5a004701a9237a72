package real

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	productImage     = "registry.example.com/kubevirt-redfish"
	chartDir         = "../../manifests/chart"
	releaseNamespace = "bmc-system"

	singleMemberManifest = `
apiVersion: kubevirt-redfish.io/v1alpha1
kind: VirtualizedControlPlane
metadata: {name: single}
spec:
  replicas: 1
  cpu: 1
  memory: 1Gi
  rootDisk: {size: 1Gi}
  networks: [{name: pod}]
  health: {stabilization: 5s}
`
)

func TestGuestKeepsRunningThroughHelmUpgradeAndUninstall(t *testing.T) {
	c := newClusterWithoutProduct(t, gatesOn)
	t.Cleanup(func() {
		runHelm(t, "uninstall", "bmc", "--ignore-not-found")
		kubectl(t, "delete", "namespace", releaseNamespace, "--ignore-not-found")
	})
	t.Log(runHelm(t, "install", "bmc", chartDir, "--create-namespace", "--set", "image.repository="+productImage+",rbac.clusterWide=false,namespaces={"+c.namespace+"}"))
	c.bmc, c.password = serviceURL(t, "https", releaseNamespace), releaseSecret(t, "kubevirt-redfish-admin", "password")
	certificate := releaseSecret(t, "kubevirt-redfish-tls", "tls.crt")

	create(t, c.namespace, singleMemberManifest)
	kubectl(t, "-n", c.namespace, "wait", "vcp/single", "--for", "condition=Provisioned", "--timeout", timeout.String())
	v := &vm{t, c, c.namespace, "single-0"}
	v.install(object{"Image": c.httpsISO, "VerifyCertificate": false}, uefi) // takes the product's own importer
	kubectl(t, "-n", c.namespace, "wait", "vcp/single", "--for", "jsonpath={.status.healthyMembers}=1", "--timeout", timeout.String())
	uid, log := v.vmi().UID, v.bootLog()
	v.requireGuarded()
	requireDoctorPasses(t)

	runHelm(t, "upgrade", "bmc", chartDir, "--reuse-values", "--set", "image.tag=next")
	upgraded := strings.TrimSpace(strings.Repeat(productImage+":next\n", 4))
	await(t, "the old pods to end", func() string { return releaseImages(t) }, func(images string) bool { return images == upgraded })
	require.Equal(t, "On", v.system().PowerState)
	require.Equal(t, certificate, releaseSecret(t, "kubevirt-redfish-tls", "tls.crt"))
	v.requireGuarded()

	runHelm(t, "uninstall", "bmc")
	await(t, "all pods to end", func() string { return releaseImages(t) }, func(images string) bool { return images == "" })
	require.Empty(t, kubectl(t, "-n", c.namespace, "get", "vcp/single", "-o", "jsonpath={.metadata.deletionTimestamp}"))
	vmi := v.vmi()
	require.Equal(t, uid, vmi.UID)
	require.Nil(t, vmi.DeletionTimestamp)
	require.Equal(t, log, v.bootLog())
	// Only a guest that still runs can report a shutdown.
	kubectl(t, "-n", c.namespace, "patch", "vm", v.name, "--type=merge", "-p", "spec: {runStrategy: Halted}")
	v.awaitGuest("shutdown")
}

// runHelm waits for the release's objects.
func runHelm(t *testing.T, args ...string) string {
	t.Helper()
	path, err := harness.Helm()
	require.NoError(t, err)
	return shell.Run(t, path, append(args, "--namespace", releaseNamespace, "--wait", "--timeout", timeout.String())...)
}

func releaseSecret(t *testing.T, name, key string) string {
	t.Helper()
	return kubectl(t, "-n", releaseNamespace, "get", "secret", name, "-o", `go-template={{index .data "`+key+`" | base64decode}}`)
}

// releaseImages has a line for each pod.
func releaseImages(t *testing.T) string {
	t.Helper()
	return kubectl(t, "-n", releaseNamespace, "get", "pods", "-o", `jsonpath={range .items[*]}{.spec.containers[0].image}{"\n"}{end}`)
}

// requireDoctorPasses allows only the warnings about the controller, which is not limited to namespaces, and the lab's emulation
// and lack of fencing.
func requireDoctorPasses(t *testing.T) {
	t.Helper()
	report := shell.Run(t, "kubevirt-redfish", "doctor")
	require.Equal(t, []string{"Warning     controller-scope:", "Warning     kubevirt:", "Warning     fencing:"},
		regexp.MustCompile(`(?m)^(Failed|Warning|NotChecked) +\S+`).FindAllString(report, -1), report)
	require.Contains(t, report, "A dry-run eviction reached the guard")
	require.Contains(t, report, "the built-in importer has its permissions")
}

// requireGuarded requires the guard, rather than the PodDisruptionBudget, to deny a dry-run eviction.
func (v *vm) requireGuarded() {
	v.t.Helper()
	pod := kubectl(v.t, "-n", v.namespace, "get", "pods", "-l", kubevirtv1.CreatedByLabel+"="+string(v.vmi().UID), "-o", "jsonpath={.items[0].metadata.name}")
	eviction := harness.File(v.t, `{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "`+pod+`"}}`)
	out, err := shell.Command(v.t.Context(), "kubectl", "create", "--raw", "/api/v1/namespaces/"+v.namespace+"/pods/"+pod+"/eviction?dryRun=All", "-f", eviction).CombinedOutput()
	require.Error(v.t, err)
	require.Contains(v.t, string(out), `admission webhook "guard.kubevirt-redfish.io" denied the request`)
}

// install runs an installer's flow once the VM is served, and requires the guest to end up in the installed system.
func (v *vm) install(media object, firmware string) {
	v.t.Helper()
	await(v.t, "the system", func() int { return v.request(http.MethodGet, "", nil).Status }, func(status int) bool { return status != http.StatusNotFound })
	v.bootOnce(media)
	v.awaitAgent("system")
	require.Equal(v.t, []string{"boot installer " + firmware, "installed", "boot system " + firmware}, v.bootLog())
}
