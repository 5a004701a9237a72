package neighbours

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// identities is what a guest knows its machine by, in a list of VMs.
const identities = "{.items[*].spec.template.spec.domain.firmware.uuid} {.items[*].spec.template.spec.domain.devices.interfaces[*].macAddress}"

// No volume data is copied: the content of a disk on the lab is in its claim's annotations.
func TestVeleroRestoresANamespaceWithoutConfirmation(t *testing.T) {
	c := newCluster(t)
	t.Cleanup(func() { c.kubectl("delete", "namespace", "moved", "--wait=false", "--ignore-not-found") })
	b := c.install("site", "")
	c.startVelero()
	c.runController()
	c.apply("site", c.read(planeExample)+"  dataDisks: [{name: etcd, size: 1Gi}]")
	c.apply("site", c.tutorialVM("node-1"))
	b.waitFor("site.node-1", "{.PowerState}", "On")
	image := harness.ServeUnsharedImage(t, "os")
	b.send(http.MethodPost, "site.node-1"+insertMedia, `{"Image": "`+image+`"}`)
	b.waitFor("site.node-1"+cd, "{.Status.State}", "Enabled")
	c.waitSettled("site")
	member := &bmc{c, b.client.With(c.login("site", "demo-0-bmc"))}
	before := c.field(vmObject("site", ""), identities)

	c.standInForKubeVirtPlugin("site")
	c.velero("backup", "site", "--include-namespaces=site", "--exclude-resources=pods,virtualmachineinstances,events")
	restoreInto := func(namespace string) {
		c.kubectl("delete", "namespace", "site")
		c.velero("restore", namespace, "--from-backup=site", "--namespace-mappings=site:"+namespace, "--resource-modifier-configmap=cdi")
		c.waitSettled(namespace)
		require.Equal(t, before, c.field(vmObject(namespace, ""), identities))
		member.waitFor(namespace+".demo-0", "{.PowerState}", "On")
	}

	restoreInto("site")
	b.waitFor("site.node-1"+cd, "{.Inserted} {.Image}", "true "+image)
	vm := vmObject("site", "node-1")
	medium := c.field(vm, `{.spec.template.spec.volumes[?(@.name=="kubevirt-redfish-cd")].dataVolume.name}`)
	c.waitFor(dataVolumeObject("site", medium), "{.metadata.ownerReferences[*].uid}", c.field(vm, "{.metadata.uid}"))

	restoreInto("moved")
}

func TestVeleroDoesNotRepeatAFinishedMaintenance(t *testing.T) {
	c := newCluster(t)
	c.install("maintained", "")
	c.startVelero()
	c.runController()
	const maintenance, node = "/apis/kubevirt-redfish.io/v1alpha1/hostmaintenances/kernel", "node-4"
	harness.Product(t).Start(t, nil, "maintain", node, "--name=kernel", "--hold=1s", "--kubeconfig", c.lab.Kubeconfig).Finish(t, 0)
	c.waitFor(maintenance, "{.status.phase}", "Succeeded")

	c.velero("backup", "maintenances", "--include-resources=hostmaintenances")
	c.kubectl("delete", "hostmaintenance", "kernel")
	c.velero("restore", "maintenances", "--from-backup=maintenances")
	c.waitFor(maintenance, "{.status.phase}", "Aborted")
	require.Empty(t, c.field(maintenance, "{.status.hosts}"))
	require.Empty(t, c.field("/api/v1/nodes/"+node, "{.spec.unschedulable}"))
}

func (c *cluster) waitSettled(namespace string) {
	c.Helper()
	const state = `{.status.healthyMembers} {.status.conditions[?(@.type=="Progressing")].reason} {.status.conditions[?(@.type=="Provisioned")].reason}`
	c.waitFor(planeObject(namespace), state, "3 UpToDate Provisioned")
}

func dataVolumeObject(namespace, name string) object {
	return namespaced("cdi.kubevirt.io/v1beta1", "datavolumes", namespace, name)
}

// startVelero must follow install: Velero discovers new CRDs only every five minutes, and its backups omit them until then.
func (c *cluster) startVelero() {
	c.Helper()
	crds := c.moduleDir("github.com/vmware-tanzu/velero") + "/config/crd/"
	c.applyCRDs(crds+"v1/bases", crds+"v2alpha1/bases")
	c.createNamespace("velero")
	c.Cleanup(func() { // Velero has stopped by then
		for restore := range strings.FieldsSeq(c.kubectl("get", "restores", "-n", "velero", "-o", "name")) {
			c.kubectl("patch", restore, "-n", "velero", "--type=merge", "-p", "metadata: {finalizers: null}")
		}
	})
	c.kubectl("create", "deployment", "velero", "-n", "velero", "--image=velero", "--replicas=0") // a restore looks up Velero's image
	c.shell.Run(c, "velero", "backup-location", "create", "default", "--default", "--provider=kubevirt-redfish.io/folder", "--bucket=backups", "--config=dir="+c.TempDir())

	plugins := c.TempDir()
	require.NoError(c, os.Symlink(filepath.Join(os.Getenv("NEIGHBOURS"), "folderstore"), filepath.Join(plugins, "folderstore")))
	c.start(nil, "velero", "server", "--plugin-dir", plugins, "--log-level=warning")
	c.waitFor(namespaced("velero.io/v1", "backupstoragelocations", "velero", "default"), "{.status.phase}", "Available")
}

// velero creates a backup or a restore, and waits until it has completed without errors.
func (c *cluster) velero(kind, name string, flags ...string) {
	c.Helper()
	c.shell.Run(c, "velero", append([]string{kind, "create", name, "--wait"}, flags...)...)
	o := namespaced("velero.io/v1", kind+"s", "velero", name)
	require.Equal(c, "Completed", c.field(o, "{.status.phase}"), c.field(o, "{.status}"))
}

// standInForKubeVirtPlugin creates the resource modifiers cdi. Like KubeVirt's Velero plugin, which is not part of the
// tests, they annotate each DataVolume and its claim, so that CDI joins them instead of importing again.
func (c *cluster) standInForKubeVirtPlugin(namespace string) {
	c.Helper()
	const rule = `
- conditions: {groupResource: %[1]s, resourceNameRegex: "^%[3]s$"}
  mergePatches: [{patchData: '{"metadata": {"annotations": {"cdi.kubevirt.io/storage.%[2]s": "%[3]s"}}}'}]`
	var rules strings.Builder
	for name := range strings.FieldsSeq(c.field(dataVolumeObject(namespace, ""), "{.items[*].metadata.name}")) {
		fmt.Fprintf(&rules, rule, "datavolumes.cdi.kubevirt.io", "prePopulated", name)
		fmt.Fprintf(&rules, rule, "persistentvolumeclaims", "populatedFor", name)
	}
	c.kubectl("create", "configmap", "cdi", "-n", "velero", "--from-literal=rules=version: v1\nresourceModifierRules:"+rules.String())
}
