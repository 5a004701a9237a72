package e2e

import (
	_ "embed"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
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

// legacyName names the legacy installation's namespace, Deployment, container and Service.
const legacyName = "kubevirt-redfish"

// installLegacy creates the documented objects and replaces the image. It returns a VM that they expose, and their server.
func installLegacy(t *testing.T) (*Space, *testVM, *localPod) {
	t.Helper()
	yieldShippedRole(t)
	s := newEmptySpace(t)
	manifest := harness.File(t, strings.NewReplacer(
		"name: "+string(LegacyRole), "name: "+string(ShippedRole),
		"openshift-install", s.Name,
		// The lab's CDI downloads only from loopback, which the server refuses by default.
		"    datavolume:\n", "    datavolume:\n      sources: {networks: [127.0.0.1/32]}\n",
	).Replace(documentedRole+"---\n"+documentedInstallation))
	kubectl(t, "create", "-f", manifest)
	t.Cleanup(func() { kubectl(t, "delete", "-f", manifest, "--ignore-not-found") })
	kubectl(t, "set", "image", "-n", legacyName, "deployment/"+legacyName, legacyName+"="+imageRepository+":dev")
	b := s.createTestVM(t, "master-0", enabledVM())
	return s, b, b.servePlainHTTP(t)
}

func (b *testVM) servePlainHTTP(t *testing.T) *localPod {
	t.Helper()
	server := newLocalPod(t, legacyName, legacyName).run(t)
	b.Product = server.redfish(t, "http", &http.Transport{})
	b.waitVisible(t)
	return server
}

func TestLabLegacyInstallationNeedsOnlyTheImage(t *testing.T) {
	s, b, server := installLegacy(t)
	runAgentInstall(t, newFlowClient(t, b, s.hasRebootPolicy(t, b.name)))
	server.requireProbes(t)
	require.Zero(t, server.Terminate(t))
}

// Follows docs/guides/migrate.md.
func TestLabLegacyInstallationMovesToHelm(t *testing.T) {
	s, b, server := installLegacy(t)
	b.reset(t, "On")
	uid := s.waitRunning(t, b.name).UID

	config := readSecret(t, legacyName, "kubevirt-redfish-secret")["config.yaml"]
	values := harness.File(t, "admin: {enabled: false}\nconfig:\n  "+strings.ReplaceAll(config, "\n", "\n  "))
	kubectl(t, "delete", "-n", legacyName, "deployment,service,serviceaccount", legacyName)
	kubectl(t, "delete", "-n", legacyName, "secret/kubevirt-redfish-secret", "clusterrole/kubevirt-redfish-role", "clusterrolebinding/kubevirt-redfish-binding")
	server.Terminate(t)
	runHelm(t, legacyName, "install", releaseName, chartDir, "-f", values, "--set", "controller.enabled=false,image.repository="+imageRepository)
	t.Cleanup(func() { runHelm(t, legacyName, "uninstall", releaseName) })

	b.servePlainHTTP(t)
	require.Equal(t, uid, s.vmiUID(b.name))
	b.reset(t, "ForceOff")
	s.waitStopped(t, b.name)
}

// waitVisible waits until a server that has just started serves the VM.
func (b *testVM) waitVisible(t *testing.T) {
	t.Helper()
	harness.Eventually(t, func() bool {
		a := b.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/"+b.id(), nil)
		require.NotEqual(t, http.StatusUnauthorized, a.Status, a.Text)
		return a.Status == http.StatusOK
	}, b.id()+" is served")
}
