package e2e

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// With rbac.clusterWide at auto, the chart asks the cluster which namespaces exist.
func TestLabAMissingNamespaceNeverWidensAnInstallation(t *testing.T) {
	yieldShippedRole(t)
	home, served := newEmptySpace(t).Name, newEmptySpace(t).Name
	deploy := func(namespaces string) (notes string, clusterWide bool) {
		notes = runHelm(t, home, "upgrade", "--install", releaseName, chartDir, "--set-json", "namespaces="+namespaces,
			"--set", "image.repository="+imageRepository+",controller.enabled=false,server.replicas=0")
		return notes, kubectl(t, "get", "clusterrolebinding/kubevirt-redfish-binding", "--ignore-not-found") != ""
	}
	t.Cleanup(func() { runHelm(t, home, "uninstall", releaseName) })
	for _, step := range []struct {
		namespaces, notes string
		clusterWide       bool
	}{
		{`["` + served + `", "later"]`, "in ALL namespaces, because these namespaces do not exist yet: later.", true},
		{`["` + served + `"]`, "in these namespaces: " + served + ".", false},
		{`["` + served + `", "later"]`, "WARNING: these namespaces do not exist: later.", false},
		{`[]`, "in these namespaces: none.", false},
	} {
		notes, clusterWide := deploy(step.namespaces)
		require.Contains(t, notes, step.notes)
		require.Equal(t, step.clusterWide, clusterWide, step.notes)
	}
}

// Another program may have written the members' credentials, which expose VMs in any namespace.
func TestLabServerStaysClusterWideForMembersWithoutAController(t *testing.T) {
	yieldShippedRole(t)
	home, served := newEmptySpace(t).Name, newEmptySpace(t).Name
	kubectl(t, "create", "secret", "generic", markers.CredentialsSecret, "-n", home, "--from-literal=uid={}")
	notes := runHelm(t, home, "install", releaseName, chartDir,
		"--set", "image.repository="+imageRepository+",controller.enabled=false,server.replicas=0,namespaces={"+served+"}")
	t.Cleanup(func() { runHelm(t, home, "uninstall", releaseName) })
	require.Contains(t, notes, "in ALL namespaces, because the Secret "+markers.CredentialsSecret)
	require.NotEmpty(t, kubectl(t, "get", "clusterrolebinding/kubevirt-redfish-binding"))
}

// Serial consoles resume after a restart of KubeVirt only if the server can list KubeVirt's pods.
func TestLabNarrowServerListsKubeVirtsPodsOnlyForConsoles(t *testing.T) {
	yieldShippedRole(t)
	home, served := newEmptySpace(t).Name, newEmptySpace(t).Name
	listsPods := func(namespace string) bool {
		access := authorizationv1.ResourceAttributes{Namespace: namespace, Verb: "list", Resource: "pods"}
		return allowed(t, "system:serviceaccount:"+home+":kubevirt-redfish", access)
	}
	t.Cleanup(func() { runHelm(t, home, "uninstall", releaseName) })
	for _, consoles := range []bool{true, false} {
		runHelm(t, home, "upgrade", "--install", releaseName, chartDir, "--set", "console.enabled="+strconv.FormatBool(consoles),
			"--set", "image.repository="+imageRepository+",controller.enabled=false,server.replicas=0,namespaces={"+served+"}")
		eventually(t, "the permission follows console.enabled", func() bool { return listsPods("kubevirt") == consoles })
		require.False(t, listsPods("default"))
	}
}
