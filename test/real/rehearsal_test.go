package real

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const rehearsedManifest = `
apiVersion: kubevirt-redfish.io/v1alpha1
kind: VirtualizedControlPlane
metadata: {name: prod}
spec:
  cpu: 1
  memory: 1Gi
  rootDisk: {size: 1Gi}
  bmc: {url: %q}
`

// The ISO is on a self-signed server, as Ironic's is, so it takes the built-in importer.
func TestRehearsalPassesAndLeavesNothing(t *testing.T) {
	for name, disabled := range map[string]gates{"gates on": gatesOn, "gates off": gatesOff} {
		t.Run(name, func(t *testing.T) {
			c := newClusterWithTrustedAddress(t, disabled)
			ca := kubectl(t, "-n", c.caNamespace, "get", "configmap", "ca", "-o", `jsonpath={.data.ca\.crt}`)
			manifest := fmt.Sprintf(rehearsedManifest, c.bmc)
			// On a fast machine the lab's installer reboots before the server counts it as started. This image keeps running.
			iso := strings.TrimSuffix(c.httpsISO, "installer.iso") + "system.iso"
			start := time.Now()
			report := shell.Run(t, "kubevirt-redfish", "preflight", "-n", c.namespace, "-f", harness.File(t, manifest),
				"--rehearse", "--iso", iso, "--ca-file", harness.File(t, ca), "--rehearsal-timeout", timeout.String())
			t.Logf("preflight took %s:\n%s", time.Since(start).Round(time.Second), report)
			require.Regexp(t, `(?:Passed +rehearsal-.*\n?){8}`, report)
			require.Empty(t, kubectl(t, "-n", c.namespace, "get", "vcp,vm,vmi,datavolumes,pvc,pods,secrets,pdb", "-o", "name"))
		})
	}
}

// newClusterWithTrustedAddress has the server generate a certificate for its cluster IP, because the tests cannot resolve the
// Service's name.
func newClusterWithTrustedAddress(t *testing.T, disabled gates) *cluster {
	t.Helper()
	skipWithoutLab(t)
	ip := kubectl(t, "-n", "kubevirt-redfish", "get", "service/kubevirt-redfish", "-o", "jsonpath={.spec.clusterIP}")
	kubectl(t, "-n", "kubevirt-redfish", "delete", "deployment/kubevirt-redfish", "--cascade=foreground")
	kubectl(t, "-n", "kubevirt-redfish", "delete", "secret/kubevirt-redfish-tls")
	return newClusterWithConfig(t, disabled, "datavolume: {allow_insecure_tls: true}\nserver: {tls: {hosts: ["+ip+"]}}\n")
}
