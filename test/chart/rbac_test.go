package chart

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/version"
)

// serverBindings returns the keys of the bindings of the server's roles for VMs and for the importer.
func (all objects) serverBindings(t *testing.T) []string {
	t.Helper()
	return slices.DeleteFunc(slices.Sorted(maps.Keys(all)), func(key string) bool {
		return all[key]["roleRef"] == nil || !slices.Contains([]string{"kubevirt-redfish-role", "kubevirt-redfish-importer"}, all.get(t, key+" .roleRef.name"))
	})
}

func boundIn(namespaces ...string) (keys []string) {
	for _, namespace := range namespaces {
		keys = append(keys, "RoleBinding/kubevirt-redfish@"+namespace, "RoleBinding/kubevirt-redfish-importer@"+namespace)
	}
	return keys
}

const membersRole = "ClusterRole/kubevirt-redfish-members"

func TestTheServerIsBoundWhereItServes(t *testing.T) {
	everywhere := []string{"ClusterRoleBinding/kubevirt-redfish-binding", "ClusterRoleBinding/kubevirt-redfish-importer"}
	for values, want := range map[string]struct {
		bindings     []string
		byController bool
		notes        string
	}{
		"": {nil, true, "namespaces: none. The controller adds"},
		"{namespaces: [], controller: {enabled: false}}":                            {nil, false, "namespaces: none."},
		"{namespaces: [a], existingConfigSecret: mine}":                             {everywhere, false, "ALL namespaces, because the chart cannot read the chassis"},
		"{namespaces: [a], rbac: {clusterWide: true}}":                              {everywhere, false, "ALL namespaces, because rbac.clusterWide is true"},
		"{namespaces: [a], config: {chassis: [{name: x, namespace: b}]}}":           {boundIn("a", "b"), true, "namespaces: a, b. The controller adds"},
		"{namespaces: [a], controller: {enabled: false, namespaces: [b]}}":          {boundIn("a"), false, "namespaces: a."},
		"{namespaces: [a], controller: {namespaces: [a, b]}}":                       {boundIn("a", "b"), false, "namespaces: a, b."},
		"{namespaces: [a], rbac: {clusterWide: false}}":                             {boundIn("a"), false, "namespaces: a."},
		"{namespaces: [a], rbac: {clusterWide: false}, existingConfigSecret: mine}": {boundIn("a"), false, "namespaces: a."},
		"{namespaces: [a], importer: {enabled: false}}":                             {boundIn("a")[:1], true, "namespaces: a."},
		"{importer: {enabled: false}, rbac: {clusterWide: true}}":                   {everywhere[:1], false, "ALL namespaces"},
		"{importer: null, rbac: {clusterWide: true, auditOnlyPolicies: null}}":      {everywhere, false, "ALL namespaces"}, // as with --reuse-values
	} {
		t.Run(values, func(t *testing.T) {
			t.Parallel()
			all := render(t, values)
			require.ElementsMatch(t, want.bindings, all.serverBindings(t))
			require.Equal(t, want.byController, all[membersRole] != nil)
			require.Contains(t, renderNotes(t, values), want.notes)
		})
	}
}

func TestMembersGetTheRolesOfOtherVMs(t *testing.T) {
	for values, roles := range map[string][]string{
		"{namespaces: [a]}": {"role", "importer"},
		"{namespaces: [a], importer: {enabled: false}, console: {enabled: true}}": {"role", "console"},
	} {
		all := render(t, values)
		var want []any
		for _, role := range roles {
			want = append(want, all["ClusterRole/kubevirt-redfish-"+role]["rules"].([]any)...)
		}
		require.Equal(t, want, all[membersRole]["rules"], values)
	}
}

const importerImage = `ClusterRole/kubevirt-redfish-importer .metadata.annotations.kubevirt-redfish\.io/importer-image`

func TestThePolicyKnowsTheImportersImage(t *testing.T) {
	for values, want := range map[string]string{
		"": "registry.example.com/bmc:" + version.Number(),
		"config: {datavolume: {importer_image: mirror.example.com/a:1}}":          "mirror.example.com/a:1",
		"{existingConfigSecret: mine, importer: {image: mirror.example.com/b:1}}": "mirror.example.com/b:1",
	} {
		require.Equal(t, want, render(t, values).get(t, importerImage), values)
	}
	overlay := kustomizeOverlay(t, "{resources: [manifests/base], images: [{name: kubevirt-redfish, newName: registry.example.com/bmc, newTag: v1}]}")
	require.Equal(t, "registry.example.com/bmc:v1", overlay.get(t, importerImage))
}

func TestEveryPolicyDeniesUnlessItIsAuditOnly(t *testing.T) {
	const relaxed = "kubevirt-redfish-vms"
	all := render(t, "{namespaces: [a], rbac: {auditOnlyPolicies: ["+relaxed+"]}}")
	require.Contains(t, all, "ValidatingAdmissionPolicy/"+relaxed)
	for key := range all {
		name, isPolicy := strings.CutPrefix(key, "ValidatingAdmissionPolicy/")
		if !isPolicy {
			continue
		}
		want := name + ` ["Deny"]`
		if name == relaxed {
			want = name + ` ["Warn","Audit"]`
		}
		require.Equal(t, want, all.get(t, "ValidatingAdmissionPolicyBinding/"+name+" .spec['policyName', 'validationActions']"))
	}
}

var (
	deletionPolicies = []string{"kubevirt-redfish-protected-control-planes", "kubevirt-redfish-protected-namespaces"}
	// alwaysEnforced are the policies that no mutating webhook can make deny a sound request.
	alwaysEnforced = append([]string{"kubevirt-redfish-maintainer"}, deletionPolicies...)
)

func TestDeletionProtectionComesAndGoesWithTheController(t *testing.T) {
	for values, want := range map[string]string{
		"{}": "Ignore", "controller: {namespaces: [a]}": "Ignore", "controller: {enabled: false}": "absent",
	} {
		all := render(t, values)
		for _, name := range deletionPolicies {
			require.Equal(t, want, all.get(t, "ValidatingAdmissionPolicy/"+name+" .spec.failurePolicy"), values)
			for _, kind := range []string{"ValidatingAdmissionPolicy/", "ValidatingAdmissionPolicyBinding/"} {
				require.NotContains(t, fmt.Sprint(all[kind+name]), "helm.sh/resource-policy", values)
			}
		}
	}
}

func TestEveryPolicyOfTheServiceAccountsCanBeAuditOnly(t *testing.T) {
	var names []string
	for key := range render(t, "namespaces: [a]") {
		if name, isPolicy := strings.CutPrefix(key, "ValidatingAdmissionPolicy/"); isPolicy && !slices.Contains(alwaysEnforced, name) {
			names = append(names, name)
		}
	}
	require.NotEmpty(t, names)
	all := render(t, "{namespaces: [a], rbac: {auditOnlyPolicies: ["+strings.Join(names, ", ")+"]}}")
	for _, name := range names {
		require.Equal(t, "Warn Audit", all.get(t, "ValidatingAdmissionPolicyBinding/"+name+" .spec.validationActions[*]"), name)
	}
}

func TestNotesWarnOfValuesThatWeakenProtection(t *testing.T) {
	for values, want := range map[string]string{
		"expose: {type: NodePort, host: a, loadBalancerSourceRanges: [192.0.2.0/24]}": "WARNING: expose.loadBalancerSourceRanges",
		"controller: {namespaces: [a, default]}":                                      "WARNING: controller.namespaces has the release's namespace",
		"logLevel: warn":                                                              "WARNING: with logLevel warn",
	} {
		require.Contains(t, renderNotes(t, values), want)
	}
	sound := "{expose: {type: LoadBalancer, host: a, loadBalancerSourceRanges: [192.0.2.0/24]}, controller: {namespaces: [a]}, logLevel: info}"
	require.NotContains(t, renderNotes(t, sound), "WARNING")
}

func TestKustomizeHasTheChartsChoices(t *testing.T) {
	for components, values := range map[string]string{
		"no-importer":       "importer: {enabled: false}",
		"server-namespaces": "rbac: {clusterWide: false}",
		"console, no-importer, server-namespaces": "importer: {enabled: false}, console: {enabled: true}, rbac: {clusterWide: false}",
	} {
		list := "manifests/components/" + strings.ReplaceAll(components, ", ", ", manifests/components/")
		overlay := kustomizeOverlay(t, "{resources: [manifests/base], components: ["+list+"]}")
		requireChartAgrees(t, overlay, "{existingConfigSecret: kubevirt-redfish-secret, "+values+"}")
	}
}

func TestAnOverlaySetsTheNamespace(t *testing.T) {
	overlay := kustomizeOverlay(t, "{resources: [manifests/base], namespace: bmc}")
	chart := render(t, "existingConfigSecret: kubevirt-redfish-secret", "--set=image.repository=kubevirt-redfish")
	require.Contains(t, overlay, "Namespace/bmc")
	delete(overlay, "Namespace/bmc")
	for key, o := range overlay {
		if strings.HasPrefix(key, "ValidatingAdmissionPolicy") {
			// kustomize does not know that these kinds are cluster-scoped. The API server ignores their namespace.
			delete(o["metadata"].(map[string]any), "namespace")
		}
		require.Equal(t, chart[key], o, key)
	}
}
