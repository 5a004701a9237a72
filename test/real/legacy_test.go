package real

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestLegacyInstallationNeedsOnlyTheImage(t *testing.T) {
	const name, vmNamespace = "kubevirt-redfish", "openshift-install"
	c := newClusterWithoutProduct(t, gatesOn)
	role, err := os.ReadFile("../e2e/testdata/documented-clusterrole.yaml")
	require.NoError(t, err)
	manifests := harness.File(t, strings.Replace(string(role), "name: documented", "name: kubevirt-redfish-role", 1)) + ",../e2e/testdata/documented-installation.yaml"
	kubectl(t, "create", "namespace", vmNamespace)
	t.Cleanup(func() { kubectl(t, "delete", "namespace", vmNamespace) })
	kubectl(t, "create", "-f", manifests)
	t.Cleanup(func() { kubectl(t, "delete", "-f", manifests) })

	kubectl(t, "-n", name, "set", "image", "deployment/"+name, name+"="+productImage+":dev")
	kubectl(t, "-n", name, "rollout", "status", "deployment/"+name, "--timeout", timeout.String())
	c.bmc, c.password = serviceURL(t, "http", name), "correct horse"
	v := c.newVM(t, vmOptions{namespace: vmNamespace})
	kubectl(t, "-n", vmNamespace, "label", "vm", v.name, "redfish-enabled=true")
	v.install(object{"Image": c.httpISO, "Inserted": true, "WriteProtected": true}, bios)
}
