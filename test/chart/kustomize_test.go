package chart

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// kustomizeOverlay builds a kustomization that is beside a copy of the directory manifests.
func kustomizeOverlay(t *testing.T, kustomization string) objects {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(filepath.Join(dir, "manifests"), os.DirFS(manifestsDir)))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "kustomization.yaml"), []byte(kustomization), 0o600))
	return kustomize(t, dir)
}

func TestAnOverlaySetsTheImage(t *testing.T) {
	for _, base := range []string{"manifests/base", "manifests/overlays/openshift, manifests/overlays/monitoring"} {
		all := kustomizeOverlay(t, "{resources: ["+base+"], images: [{name: kubevirt-redfish, newName: registry.example.com/bmc, newTag: v1}]}")
		requireValidTypes(t, all)
		for _, deployment := range []string{server, controller} {
			require.Equal(t, "registry.example.com/bmc:v1", all.get(t, deployment+" "+container+".image"), base)
		}
	}
}

// make verify compares the generated files. This also covers the kustomizations, the CRDs and the Route.
func TestChartAgreesWithTheOpenShiftOverlay(t *testing.T) {
	requireChartAgrees(t, kustomize(t, manifestsDir+"/overlays/openshift"), "{existingConfigSecret: kubevirt-redfish-secret, expose: {type: Route, host: redfish.example.com}}")
}

func requireChartAgrees(t *testing.T, overlay objects, values string) {
	t.Helper()
	delete(overlay, "Namespace/kubevirt-redfish")
	chart := render(t, values, "--namespace=kubevirt-redfish", "--set=image.repository=kubevirt-redfish")
	for key, o := range overlay {
		require.Equal(t, chart[key], o, key)
		delete(chart, key)
	}
	for key := range chart {
		require.Regexp(t, "/kubevirt-redfish-(maintainer|lint|doctor)$", key, "only the roles in manifests/rbac are missing from the base")
	}
}

func TestChartAgreesWithThePerNamespaceManifests(t *testing.T) {
	chart := render(t, "{namespaces: [a], console: {enabled: true, kubevirtNamespace: a}, rbac: {clusterWide: false, vmCredentialNamespaces: [a]}}", "--namespace=kubevirt-redfish")
	for _, name := range []string{"bind-namespace", "importer", "console", "console-restarts", "bmc-credentials"} {
		manifest, err := os.ReadFile(manifestsDir + "/rbac/" + name + ".yaml")
		require.NoError(t, err)
		for key, o := range collect(t, manifest) {
			o["metadata"].(map[string]any)["namespace"] = "a"
			require.Equal(t, chart[key+"@a"], o, key)
		}
	}
}
