package neighbours

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// followRecipe commits the directory site/machines, and applies the manual's example with the command that it gives.
func (a *argoCD) followRecipe() {
	a.Helper()
	const example = "manifests/examples/gitops/argocd.yaml"
	a.commit()
	a.write(example, a.replace(a.read(example), "https://git.example.com/site.git", a.repoURL))
	recipe := a.between(a.read("docs/guides/gitops.md"), "\n## Argo CD\n", "\n## ")
	a.shell.Run(a, "sh", "-ec", a.between(recipe, "```sh\n", "```"))
	a.waitSynced()
}

// change is a Redfish request, and the value that it gives a field of the VM. Redfish itself would not show every loss,
// because it reports overrides and media from annotations.
type change struct{ method, path, body, field, want string }

// everyWrite returns changes that together write the fields that docs/reference/restores.md lists. They start from a running VM.
func everyWrite(image string) []change {
	const (
		post, patch = http.MethodPost, http.MethodPatch
		domain      = "{.spec.template.spec.domain"
		volumes     = "{.spec.template.spec.volumes[*].name}"
	)
	override := func(target, enabled string) string {
		return fmt.Sprintf(`{"Boot": {"BootSourceOverrideTarget": %q, "BootSourceOverrideEnabled": %q}}`, target, enabled)
	}
	return []change{
		{post, reset, `{"ResetType": "ForceOff"}`, "{.spec.runStrategy}", "Halted"},
		{post, insertMedia, `{"Image": "` + image + `"}`, volumes, "root kubevirt-redfish-cd"},
		{patch, "", override("Cd", "Once"), domain + ".rebootPolicy}", "Terminate"},
		{patch, "", `{"Boot": {"BootSourceOverrideMode": "UEFI"}}`, domain + ".firmware.bootloader.efi.secureBoot}", "false"},
		{patch, "/SecureBoot", `{"SecureBootEnable": true}`, domain + ".features.smm.enabled}", "true"},
		{patch, "", `{"AssetTag": "rack-7"}`, domain + ".chassis.asset}", "rack-7"},
		{patch, "", override("Pxe", "Continuous"), domain + ".devices.interfaces[0].bootOrder}", "1"},
		{post, cd + "/Actions/VirtualMedia.EjectMedia", `{}`, volumes, "root"},
		{patch, "", override("Hdd", "Continuous"), domain + ".devices.disks[0].bootOrder}", "1"},
		{post, reset, `{"ResetType": "On"}`, "{.spec.runStrategy}", "Always"},
	}
}

func TestArgoCDUndoesNoneOf100ChangesDuringSyncsOfOtherObjects(t *testing.T) {
	a := newCluster(t).startArgoCD("machines")
	b := a.install("cp1", "")
	gate := a.newSyncGate()
	changes := everyWrite(harness.ServeUnsharedImage(t, "os"))
	names := make([]string, 100/len(changes))
	for i := range names {
		names[i] = fmt.Sprint("node-", i)
		a.write("site/machines/"+names[i]+".yaml", a.tutorialVM(names[i]))
	}
	a.followRecipe()
	waitAllOn := func() {
		for _, name := range names {
			b.waitFor("cp1."+name, "{.PowerState}", "On")
		}
	}
	waitAllOn()

	for _, c := range changes {
		t.Log(c.method, c.path, c.body)
		gate.duringSync(func() {
			for _, name := range names {
				require.NotEqual(t, c.want, a.field(vmObject("cp1", name), c.field), "the request would change nothing")
				b.send(c.method, "cp1."+name+c.path, c.body)
			}
			for _, name := range names {
				a.waitFor(vmObject("cp1", name), c.field, c.want)
			}
		})
		for _, name := range names {
			require.Equal(t, c.want, a.field(vmObject("cp1", name), c.field), "the sync has undone the change of %s", name)
		}
		// If Argo CD's cache lags, self-healing adds a second sync that finds nothing to apply.
		require.Contains(t, []string{"ConfigMap", ""}, a.field(a.application, "{.status.operationState.syncResult.resources[*].kind}"))
	}
	waitAllOn()
	a.waitSynced()
}

func TestArgoCDSyncsAChangedVMAndKeepsItsBMCSettings(t *testing.T) {
	a := newCluster(t).startArgoCD("machines")
	b := a.install("cp1", "")
	vm, manifest := vmObject("cp1", "node-1"), a.tutorialVM("node-1")
	a.write("site/machines/vm.yaml", manifest)
	a.followRecipe()
	b.waitFor("cp1.node-1", "{.PowerState}", "On")

	for i, c := range everyWrite(harness.ServeUnsharedImage(t, "os")) {
		t.Log(c.method, c.path, c.body)
		b.send(c.method, "cp1.node-1"+c.path, c.body)
		a.waitFor(vm, c.field, c.want)
		a.write("site/machines/vm.yaml", a.replace(manifest, "labels: {", fmt.Sprintf("labels: {commit: '%d', ", i)))
		a.commit()
		a.waitSynced()
		require.Equal(t, fmt.Sprint(i, " ", c.want), a.field(vm, "{.metadata.labels.commit} "+c.field))
	}

	t.Log("a new disk and network are ignored, and do not fail the sync of the rest")
	for list, item := range map[string]string{
		"dataVolumeTemplates:\n": "    - {metadata: {name: data}, spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 1Gi}}}}}\n",
		"volumes: [":             "{name: data, dataVolume: {name: data}}, ",
		"disks: [":               "{name: data, disk: {bus: virtio}}, ",
		"networks: [":            "{name: vlan, multus: {networkName: vlan}}, ",
		"interfaces: [":          "{name: vlan, bridge: {}}, ",
	} {
		manifest = a.replace(manifest, list, list+item)
	}
	a.write("site/machines/vm.yaml", manifest)
	a.commit()
	a.waitSynced()
	require.Empty(t, a.field(vm, "{.metadata.labels.commit}"))
	require.Equal(t, "root pod", a.field(vm, "{.spec.template.spec['volumes', 'networks'][*].name}"))
}

func TestArgoCDShowsTheHealthOfAControlPlane(t *testing.T) {
	a := newCluster(t).startArgoCD("machines")
	b := a.install("cp1", "")
	requireHealth := func(available, health string) {
		t.Helper()
		a.waitFor(planeObject("cp1"), `{.status.conditions[?(@.type=="Available")].reason}`, available)
		a.refresh()
		a.waitFor(a.application, "{.status.sync.status} {.status.resources[0].health.status}", "Synced "+health)
	}
	a.write("site/machines/plane.yaml", a.read(planeExample))
	a.followRecipe()
	requireHealth("", "Progressing")
	a.runController()
	requireHealth("Healthy", "Healthy")
	for _, step := range []struct{ member, available, health string }{
		{"demo-0", "QuorumHeld", "Degraded"},
		{"demo-1", "QuorumLost", "Degraded"},
		{"demo-2", "Stopped", "Suspended"},
	} {
		b.send(http.MethodPost, "cp1."+step.member+reset, `{"ResetType": "ForceOff"}`)
		requireHealth(step.available, step.health)
	}
}

const chartApplication = `
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: kubevirt-redfish}
spec:
  project: default
  source: {repoURL: %q, targetRevision: main, path: chart, helm: {valueFiles: [../values.yaml]}}
  destination: {server: "https://kubernetes.default.svc", namespace: kubevirt-redfish}
  syncPolicy: {automated: {selfHeal: true, prune: true}}
`

func TestArgoCDNarrowsTheServerWhenTheLastNamespaceIsRemoved(t *testing.T) {
	c := newCluster(t)
	t.Cleanup(func() { // after Argo CD has stopped
		c.shell.Run(c, "bash", "-euo", "pipefail", "-c", "helm template site/chart -n "+product+" --kube-version 1.30.0 -f site/values.yaml | kubectl delete --ignore-not-found --wait=false -f -")
	})
	a := c.startArgoCD(product)
	for _, namespace := range []string{product, "tenant", "planes"} {
		a.createNamespace(namespace)
	}
	const values = labValues + "console: {enabled: true, kubevirtNamespace: kubevirt}\n"
	require.NoError(t, os.CopyFS(filepath.Join(a.shell.Dir, "site/chart"), os.DirFS(a.checkout("manifests/chart"))))
	a.write("site/values.yaml", values+"namespaces: [tenant]")
	a.commit()
	a.apply("argocd", fmt.Sprintf(chartApplication, a.repoURL))
	a.waitSynced()
	b := a.runServer()
	a.runController()
	patchVMs := func(namespace string) authorizationv1.ResourceAttributes {
		return authorizationv1.ResourceAttributes{Namespace: namespace, Verb: "patch", Group: "kubevirt.io", Resource: "virtualmachines"}
	}
	require.True(t, a.serverMay(patchVMs("tenant")))

	a.write("site/values.yaml", values+"namespaces: []")
	a.commit()
	a.waitSynced()
	require.False(t, a.serverMay(patchVMs("kube-system")))
	require.False(t, a.serverMay(patchVMs("tenant")))
	require.True(t, a.serverMay(authorizationv1.ResourceAttributes{Namespace: "kubevirt", Verb: "list", Resource: "pods"}), "for consoles")
	require.Equal(t, b.client.Header, a.login(product, product+"-admin"))

	t.Log("members need no entry in namespaces")
	a.apply("planes", a.read(planeExample))
	b.waitFor("planes.demo-0", "{.PowerState}", "On")
	a.waitFor(a.application, "{.status.sync.status} {.status.health.status}", "Synced Healthy")
}

func (c *cluster) serverMay(access authorizationv1.ResourceAttributes) bool {
	c.Helper()
	spec := authorizationv1.SubjectAccessReviewSpec{User: "system:serviceaccount:" + product + ":" + product, ResourceAttributes: &access}
	review, err := c.api.AuthorizationV1().SubjectAccessReviews().Create(c.Context(), &authorizationv1.SubjectAccessReview{Spec: spec}, metav1.CreateOptions{})
	require.NoError(c, err)
	return review.Status.Allowed
}
