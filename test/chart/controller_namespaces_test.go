package chart

import (
	"fmt"
	"maps"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	controllerRole          = "ClusterRole/kubevirt-redfish-controller"
	controllerNamespaceRole = "kubevirt-redfish-controller-namespace"
	// limitedOverlay is the overlay that the component's comment describes.
	limitedOverlay = `
resources: [manifests/base]
components: [manifests/components/controller-namespaces]
patches:
  - target: {kind: Deployment, name: kubevirt-redfish-controller}
    patch: '[{"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": "--namespaces=a,b"}]'
`
)

// An unlimited controller keeps all its rules in the role that earlier releases bind, so an upgrade leaves no gap.
func TestOnlyALimitedControllerLosesItsClusterWideWrites(t *testing.T) {
	limited := render(t, "controller: {namespaces: [a, b]}")
	perNamespace := limited["ClusterRole/"+controllerNamespaceRole]["rules"].([]any)
	require.NotContains(t, limited.get(t, controllerRole+" .rules[*].resources"), "secrets")
	require.Equal(t, controllerNamespaceRole, limited.get(t, "RoleBinding/"+controllerNamespaceRole+"@b .roleRef.name"))
	for _, values := range []string{"", "controller: {namespaces: null}"} {
		all := render(t, values)
		require.Equal(t, append(perNamespace, limited[controllerRole]["rules"].([]any)...), all[controllerRole]["rules"], values)
		require.NotContains(t, all.get(t, controller+" "+container+".args"), "--namespaces", values)
	}
}

func TestChartAgreesWithTheControllerNamespacesComponent(t *testing.T) {
	chart := render(t, "controller: {namespaces: [a, b]}", "--namespace=kubevirt-redfish", "--set=image.repository=kubevirt-redfish")
	overlay := kustomizeOverlay(t, limitedOverlay)
	maps.DeleteFunc(overlay, func(key string, _ map[string]any) bool {
		return !strings.Contains(key, "/kubevirt-redfish-controller") && !strings.HasSuffix(key, "/kubevirt-redfish-preflight")
	})
	require.Contains(t, overlay, controllerRole)
	for key, o := range overlay {
		require.Equal(t, chart[key], o, key)
	}

	manifest, err := os.ReadFile(manifestsDir + "/rbac/controller-namespace.yaml")
	require.NoError(t, err)
	binding := collect(t, manifest)["RoleBinding/"+controllerNamespaceRole]
	binding["metadata"].(map[string]any)["namespace"] = "a"
	require.Equal(t, chart["RoleBinding/"+controllerNamespaceRole+"@a"], binding)

	moved := kustomizeOverlay(t, limitedOverlay+"namespace: bmc")
	require.Equal(t, chart[controllerRole], moved[controllerRole])
	require.Equal(t, "bmc", moved.get(t, "ClusterRoleBinding/kubevirt-redfish-controller .subjects[*].namespace"))
}

func TestManagedNamespacesStandForTheThreeLists(t *testing.T) {
	const lists = "{namespaces: %s, controller: {namespaces: %s}, rbac: {vmCredentialNamespaces: %s}}"
	require.Equal(t, render(t, fmt.Sprintf(lists, "[a, b]", "[a, b]", "[a, b]")), render(t, "managedNamespaces: [a, b]"))
	require.Equal(t, render(t, fmt.Sprintf(lists, "[a, b]", "[a, c]", "[a]")),
		render(t, "{managedNamespaces: [a], namespaces: [b, a], controller: {namespaces: [c]}}"))
	require.Equal(t, render(t, ""), render(t, "managedNamespaces: null"))
}
