package chart

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const consoleRole = "kubevirt-redfish-console"

// consoleBindings returns the keys of the bindings of all roles that allow a console.
func (all objects) consoleBindings(t *testing.T) (keys []string) {
	t.Helper()
	allowsConsole := regexp.MustCompile(`/console|/vnc|\*`)
	for key, o := range all {
		if o["roleRef"] == nil {
			continue
		}
		role := all.get(t, key+" .roleRef.kind") + "/" + all.get(t, key+" .roleRef.name")
		if allowsConsole.MatchString(all.get(t, role+" .rules[*].resources")) {
			keys = append(keys, key)
		}
	}
	return keys
}

func TestConsolesAreAllowedOnlyWhereTheyAreTurnedOn(t *testing.T) {
	const perNamespace = "rbac: {clusterWide: false}, namespaces: [a], config: {chassis: [{name: x, namespace: b}]}"
	for values, want := range map[string][]string{
		"":                         nil,
		"console: null":            nil, // as after helm upgrade --reuse-values from a chart without the value
		"{" + perNamespace + "}":   nil,
		"console: {enabled: true}": nil,
		"{console: {enabled: true}, rbac: {clusterWide: true}}": {"ClusterRoleBinding/" + consoleRole},
		"{console: {enabled: true}, " + perNamespace + "}":      {"RoleBinding/" + consoleRole + "@a", "RoleBinding/" + consoleRole + "@b"},
	} {
		all := render(t, values)
		require.ElementsMatch(t, want, all.consoleBindings(t), values)
		require.Equal(t, strings.Contains(values, "enabled: true"), all.get(t, configFile+" .console.enabled") == "true", values)
		require.Equal(t, `["get"]`, all.get(t, "ClusterRole/"+consoleRole+" .rules[*].verbs"))
	}
	require.Empty(t, kustomize(t, manifestsDir+"/base").consoleBindings(t))
}

func TestKubeVirtsPodsAreListedOnlyForConsoles(t *testing.T) {
	const binding = "RoleBinding/kubevirt-redfish-console-restarts@virt"
	require.Contains(t, render(t, "console: {enabled: true, kubevirtNamespace: virt}"), binding)
	require.NotContains(t, render(t, "console: {kubevirtNamespace: virt}"), binding)
}

func TestChartAgreesWithTheConsoleComponent(t *testing.T) {
	overlay := kustomizeOverlay(t, "{resources: [manifests/base], components: [manifests/components/console]}")
	require.Equal(t, "true", overlay.get(t, env(server, "KUBEVIRT_REDFISH_CONSOLE_ENABLED")))
	require.Equal(t, []string{"ClusterRoleBinding/" + consoleRole}, overlay.consoleBindings(t))
	requireChartAgrees(t, overlay, "{existingConfigSecret: kubevirt-redfish-secret, console: {enabled: true}}")
}

// renderNotes returns the notes, as a JSON string. Only helm install prints them, and it needs a cluster. So they are rendered as
// the content of a ConfigMap.
func renderNotes(t *testing.T, values string) string {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(chartDir)))
	const template = `{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "notes"},
"data": {"text": {{ include (print .Template.BasePath "/NOTES.txt") . | toJson }} } }`
	require.NoError(t, os.WriteFile(filepath.Join(dir, "templates/notes.yaml"), []byte(template), 0o600))
	out, log, err := helm(t, values, "template", dir, setImage, "--namespace=default", "--kube-version=1.30.0", "--show-only=templates/notes.yaml")
	require.NoError(t, err, log)
	return out
}

func TestNotesPrintTheAddressOfTheUI(t *testing.T) {
	for values, want := range map[string]string{
		"": "https://localhost:8443/ui/, while that port-forward runs. To add the VMs' screens and serial consoles, set console.enabled=true.",
		"{expose: {type: Route, host: bmc.example.com}, console: {enabled: true}}": `https://bmc.example.com/ui/.\n`,
	} {
		require.Contains(t, renderNotes(t, values), "The web UI is at "+want)
	}
}

func TestNotesLeadToBoot(t *testing.T) {
	require.Regexp(t, `(?s)kubectl label vm -n site NAME.*kubevirt-redfish boot vm/NAME -n site --iso FILE\\n`, renderNotes(t, "namespaces: [site]"))
	require.Contains(t, renderNotes(t, "existingConfigSecret: mine"), "boot vm/NAME -n NAMESPACE --iso FILE --username USER")
}
