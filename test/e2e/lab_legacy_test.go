package e2e

import (
	_ "embed"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"
)

//go:embed testdata/documented-installation.yaml
var documentedInstallation string

// enabledVM is a uefiVM with the label that the documented configuration and the chart select.
func enabledVM() vmSpec {
	return vmSpec{mutate: func(vm *virtv1.VirtualMachine) {
		uefiVM().mutate(vm)
		metav1.SetMetaDataLabel(&vm.ObjectMeta, "redfish-enabled", "true")
	}}
}

func TestLabLegacyInstallationNeedsOnlyTheImage(t *testing.T) {
	const name = "kubevirt-redfish"
	yieldShippedRole(t)
	s := newEmptySpace(t)
	manifest := filepath.Join(t.TempDir(), "legacy.yaml")
	writeFile(t, manifest, strings.NewReplacer(
		"name: "+string(LegacyRole), "name: "+string(ShippedRole),
		"openshift-install", s.Name,
		// The lab's CDI downloads only from loopback, which the server refuses by default.
		"    datavolume:\n", "    datavolume:\n      sources: {networks: [127.0.0.1/32]}\n",
	).Replace(documentedRole+"---\n"+documentedInstallation))
	kubectl(t, "create", "-f", manifest)
	t.Cleanup(func() { kubectl(t, "delete", "-f", manifest) })
	kubectl(t, "set", "image", "-n", name, "deployment/"+name, name+"=registry.example.com/kubevirt-redfish:dev")
	b := s.createTestVM(t, "master-0", enabledVM())

	server := runDeployment(t, name, name)
	b.Product = server.redfish(t, "http", &http.Transport{})
	b.waitVisible(t)
	runAgentInstall(t, newFlowClient(t, b, s.hasRebootPolicy(t, b.name)))

	server.requireProbes(t)
	require.Zero(t, server.Terminate(t))
}

// waitVisible waits until a server that has just started serves the VM.
func (b *testVM) waitVisible(t *testing.T) {
	t.Helper()
	eventually(t, b.id()+" is served", func() bool {
		a := b.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/"+b.id(), nil)
		require.NotEqual(t, http.StatusUnauthorized, a.Status, a.Text)
		return a.Status == http.StatusOK
	})
}
