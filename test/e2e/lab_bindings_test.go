package e2e

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// The cluster has all that Helm could look up and Argo CD could not: a previous release, KubeVirt and members' credentials.
func TestLabHelmGrantsWhatItRendersWithoutACluster(t *testing.T) {
	yieldShippedRole(t)
	home, served := newEmptySpace(t).Name, newEmptySpace(t).Name
	kubectl(t, "create", "secret", "generic", markers.CredentialsSecret, "-n", home, "--from-literal=uid={}")
	t.Cleanup(func() { runHelm(t, home, "uninstall", releaseName) })
	for _, namespaces := range []string{`["` + served + `"]`, `[]`} {
		args := []string{releaseName, chartDir, "--set-json", "namespaces=" + namespaces,
			"--set", "image.repository=" + imageRepository + ",controller.enabled=false,server.replicas=0,console.enabled=true"}
		notes := runHelm(t, home, append([]string{"upgrade", "--install"}, args...)...)
		offline := runHelm(t, home, append([]string{"template", "--kube-version=1.30.0"}, args...)...)
		require.Equal(t, offline, runHelm(t, home, "get", "manifest", releaseName))
		require.Contains(t, notes, "WARNING: the Secret "+markers.CredentialsSecret)
		require.Contains(t, notes, "set console.kubevirtNamespace=kubevirt.")
	}
}

func TestLabAMissingNamespaceNeverWidensAnInstallation(t *testing.T) {
	yieldShippedRole(t)
	home, served := newEmptySpace(t).Name, newEmptySpace(t).Name
	notes := runHelm(t, home, "install", releaseName, chartDir,
		"--set", "image.repository="+imageRepository+",controller.enabled=false,namespaces={"+served+",later}")
	t.Cleanup(func() { runHelm(t, home, "uninstall", releaseName) })
	require.Contains(t, notes, "in these namespaces: "+served+".")
	require.Contains(t, notes, "WARNING: these namespaces do not exist: later.")
	require.Empty(t, kubectl(t, "get", "clusterrolebinding/kubevirt-redfish-binding", "--ignore-not-found"))
	newLocalPod(t, home, "kubevirt-redfish").run(t) // it must become ready, or helm install --wait would hang
}
