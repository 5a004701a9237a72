package real

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const imageManifest = `
apiVersion: kubevirt-redfish.io/v1alpha1
kind: VirtualizedControlPlane
metadata: {name: %s}
spec:
  replicas: 1
  cpu: 1
  memory: 512Mi
  start: true
  rootDisk: {size: 1Gi, storageClassName: %s, %s}
  readiness: {initialDelaySeconds: 1, successThreshold: 1}
  health: {stabilization: 1s}
  deletionPolicy: Delete
`

func TestRootDiskComesFromAnImageOnlyOnce(t *testing.T) {
	c := newCluster(t, gatesOn)
	source := func(image string) string { return fmt.Sprintf("source: {http: {url: %q}}", c.iso(image)) }
	get := func(object, path string) string {
		return kubectl(t, "-n", c.namespace, "get", object, "--ignore-not-found", "-o", "jsonpath="+path)
	}
	awaitCondition := func(t *testing.T, plane, kind, want string) {
		read := func() string { return get("vcp/"+plane, `{.status.conditions[?(@.type=="`+kind+`")]}`) }
		await(t, want, read, func(condition string) bool { return strings.Contains(condition, want) })
	}
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(kubectl(t, "-n", c.namespace, "get", "vcp,datavolumes,pvc", "-o", "yaml"))
		}
	})

	t.Log("a failed import shows its cause, and a corrected source repairs it")
	classes := []string{"lab-rwo", "lab-local"}
	for _, class := range classes {
		create(t, c.namespace, fmt.Sprintf(imageManifest, class, class, source("missing")))
	}
	for _, class := range classes {
		awaitCondition(t, class, "Provisioned", "404")
		kubectl(t, "-n", c.namespace, "patch", "vcp", class, "--type=merge", "-p", "spec: {rootDisk: {"+source("system")+"}}")
	}
	for _, class := range classes {
		awaitCondition(t, class, "Available", `"reason":"Healthy"`)
	}

	t.Log("a clone through a DataSource")
	create(t, c.namespace, `{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, metadata: {name: golden},
  spec: {`+source("system")+`, storage: {storageClassName: lab-rwo, resources: {requests: {storage: 512Mi}}}}}`)
	create(t, c.namespace, `{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataSource, metadata: {name: golden},
  spec: {source: {pvc: {namespace: `+c.namespace+`, name: golden}}}}`)
	create(t, c.namespace, fmt.Sprintf(imageManifest, "clone", "lab-rwo", "sourceRef: {name: golden}"))
	awaitCondition(t, "clone", "Available", `"reason":"Healthy"`)

	t.Log("CDI does not put the image in place of a deleted claim")
	for _, plane := range []string{"lab-rwo", "clone"} {
		kubectl(t, "-n", c.namespace, "patch", "vm", plane+"-0", "--type=merge", "-p", "spec: {runStrategy: Halted}")
		kubectl(t, "-n", c.namespace, "delete", "pvc", plane+"-0-root", "--timeout", timeout.String())
		awaitCondition(t, plane, "Progressing", "gets a new disk from the image")
		await(t, "CDI to notice", func() string { return get("datavolume/"+plane+"-0-root", "{.status.phase}") }, func(phase string) bool { return phase != "Succeeded" })
		require.Empty(t, get("pvc/"+plane+"-0-root", "{.metadata.name}"))
	}
	kubectl(t, "-n", c.namespace, "delete", "vcp", "--all", "--timeout", timeout.String())
	require.Empty(t, get("pvc/lab-local-0-root", "{.metadata.name}"), "deletionPolicy covers an imported disk")
}
