package doctor

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/permission"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

const importerBindingKey = "ClusterRoleBinding /kubevirt-redfish-importer"

func bindingTo(account, role string) string {
	return fmt.Sprintf("{roleRef: {kind: ClusterRole, name: %s}, subjects: [{kind: ServiceAccount, name: %s, namespace: kubevirt-redfish}]}", role, account)
}

func allows(group, resource, verb string) string {
	if group == "" {
		group = "''"
	}
	return fmt.Sprintf("rules: [{apiGroups: [%s], resources: [%s], verbs: [%s]}]", group, resource, verb)
}

// narrow confines the server and the controller to the namespace site, and unbinds the importer's role.
func narrow() objects {
	var controller rbacv1.ClusterRole
	must(must(readShipped()).decode(clusterRole, controllerName, &controller))
	rules := slices.DeleteFunc(controller.Rules, func(r rbacv1.PolicyRule) bool { return permission.PerNamespace(permission.Of(r)[0]) })
	return perNamespace.and(objects{
		importerBindingKey:               gone,
		controllerKey:                    controllerWith("--bmc-url=https://" + host + ", --namespaces=site"),
		"ClusterRole /" + controllerName: "rules: " + string(must(json.Marshal(rules))),
		"RoleBinding site/controller":    bindingTo(controllerName, permission.ControllerNamespaceRole),
	})
}

var credentialsInSite = objects{
	"ClusterRole /" + credentialsRole: allows("", "secrets", "get"), "RoleBinding site/credentials": bindingTo(serverName, credentialsRole),
}

func TestPermissionsInUseAreNotReported(t *testing.T) {
	for name, changes := range map[string]objects{
		"narrow":                 {},
		"consoles":               withConsoles,
		"importer":               oldCDI.and(objects{"RoleBinding site/importer": bindingTo(serverName, importerRole)}),
		"per-VM credentials":     credentialsInSite.and(objects{"VirtualMachine site/a": "metadata: {annotations: {" + markers.Credentials + ": login}}"}),
		"for fencing":            {"RoleBinding site/importer": bindingTo(serverName, importerRole)},
		"for future credentials": credentialsInSite,
		"a control plane's":      planeInOther(),
		"another account's":      {"RoleBinding other/vms": bindingTo("somebody", vmRole)},
		"a harmless binding":     {"RoleBinding other/x": bindingTo(serverName, "kubevirt-redfish-identity")},
		"for future members":     {configKey: configWith("chassis: null")},
	} {
		t.Run(name, func(t *testing.T) { require.Empty(t, problems(newCluster(narrow(), changes).runAll(t))) })
	}
}

func planeInOther() objects {
	return objects{
		controllerKey: controllerWith("--bmc-url=https://" + host + ", --namespaces=site, --namespaces=other"), "Namespace /other": "{}",
		"VirtualizedControlPlane other/prod": "{}", "RoleBinding other/vms": bindSite,
		"RoleBinding other/controller": bindingTo(controllerName, permission.ControllerNamespaceRole),
	}
}

func TestBaseGetsOneWarningForEachChoiceThatNarrowsIt(t *testing.T) {
	found := problems(newCluster().runAll(t))
	require.Equal(t, found, found.With(warning))
	require.Len(t, found, 2)
	for i, component := range []string{"server-namespaces", "controller-namespaces"} {
		require.Contains(t, found[i].Fix, "manifests/components/"+component)
		require.DirExists(t, "../../../manifests/components/"+component)
	}
}

var excesses = map[preflight.Check]map[string]fault{
	"server-scope": {
		"all namespaces": {objects{vmBindingKey: bindSite}, warning,
			"patch virtualmachines.kubevirt.io cluster-wide, although it serves namespace site.*list site in.*kubectl delete --ignore-not-found clusterrolebinding kubevirt-redfish-binding$"},
		"consoles in all namespaces": {consolesOn.and(objects{"ClusterRoleBinding /c": bindingTo(serverName, consoleRole)}), warning, "vnc cluster-wide, although it serves"},
		"unserved namespaces": {objects{"RoleBinding a/vms": bindSite, "RoleBinding b/vms": bindSite}, warning,
			"in namespaces a, b, where it has no chassis.*rolebinding vms -n a && .* rolebinding vms -n b$"},
		"as a user": {objects{
			"ClusterRole /theirs": allows("kubevirt.io", "virtualmachines", "patch"),
			"RoleBinding site/ok": bindingTo(serverName, "theirs"),
			"RoleBinding a/all":   "{roleRef: {kind: ClusterRole, name: theirs}, subjects: [{kind: User, name: 'system:serviceaccount:kubevirt-redfish:kubevirt-redfish'}]}",
		}, warning, `in namespace a,.* remove the ServiceAccount from RoleBinding a/all \(role theirs\)$`},
		"unsafe name": {objects{"RoleBinding a/x;y": bindSite}, warning, "remove the ServiceAccount from the binding that grants this$"},
		"importer off": {oldCDI.and(objects{configKey: configWith("datavolume: {builtin_importer: false}"), importerBindingKey: bindingTo(serverName, importerRole)}),
			warning, "cluster-wide, although the built-in importer is off"},
		"the members' binding stays": {objects{
			configKey:                     configWith("datavolume: {builtin_importer: false}"),
			"ClusterRole /" + membersRole: allows("", "pods", "create"), "RoleBinding site/m": bindingTo(serverName, membersRole),
		},
			warning, "importer.enabled=false; with kustomize, [^;]*$"},
		"consoles": {objects{"RoleBinding site/console": bindingTo(serverName, consoleRole)}, warning, "consoles are off"},
		"reviews": {objects{"ClusterRole /" + reviewsRole: allows("authentication.k8s.io", "tokenreviews", "create"), "ClusterRoleBinding /r": bindingTo(serverName, reviewsRole)},
			warning, "rbac.tokenReviews=false"},
		"Secrets": {credentialsInSite.and(objects{configKey: configWith("chassis: null")}), warning, "get secrets in namespace site.*rbac.vmCredentialNamespaces"},
		"cluster-admin": {objects{"ClusterRole /cluster-admin": allows("'*'", "'*'", "'*'"), "ClusterRoleBinding /oops": bindingTo(serverName, "cluster-admin")},
			warning, `may do anything cluster-wide.*ClusterRoleBinding oops \(role cluster-admin\)$`},
		"legacy role": {objects{"ClusterRole /kubevirt-redfish-legacy": legacyRules(), "ClusterRoleBinding /legacy": bindingTo(serverName, "kubevirt-redfish-legacy")},
			warning, "list, update secrets.* cluster-wide, which it never needs.*after ejecting"},
		"tokens": {objects{"ClusterRole /t": allows("", "serviceaccounts/token", "create"), "RoleBinding ~/t": bindingTo(serverName, "t")},
			warning, "serviceaccounts/token in namespace kubevirt-redfish"},
	},
	"controller-scope": {
		"unlimited": {objects{
			controllerKey: controllerWith("--bmc-url=https://" + host), "VirtualizedControlPlane site/prod": "{}",
			"ClusterRoleBinding /c": bindingTo(controllerName, permission.ControllerNamespaceRole),
		}, warning, `get secrets cluster-wide, although control planes exist only in namespace site.*controller.namespaces=\{site\}`},
		"its own namespace": {objects{
			controllerKey: controllerWith("--bmc-url=https://" + host + ", --namespaces=site, --namespaces=kubevirt-redfish"), "Namespace /kubevirt-redfish": "{}",
			"RoleBinding ~/c": bindingTo(controllerName, permission.ControllerNamespaceRole),
		}, warning, "get secrets in namespace kubevirt-redfish, which holds the server's passwords"},
		"limited but bound everywhere": {objects{"ClusterRoleBinding /c": bindingTo(controllerName, permission.ControllerNamespaceRole)}, warning, "cluster-wide, although it is limited to namespace site"},
		"unlisted namespace":           {objects{"RoleBinding a/c": bindingTo(controllerName, permission.ControllerNamespaceRole)}, warning, "in namespace a,.*rolebinding c -n a$"},
		"bindings without --server-role": {objects{"ClusterRole /b": allows(rbacv1.GroupName, "rolebindings", "create"), "ClusterRoleBinding /b": bindingTo(controllerName, "b")},
			warning, "create rolebindings.*never needs"},
	},
}

func legacyRules() string {
	var role rbacv1.ClusterRole
	if err := yaml.Unmarshal(must(os.ReadFile("../../../test/e2e/testdata/documented-clusterrole.yaml")), &role); err != nil {
		panic(err)
	}
	return "rules: " + string(must(json.Marshal(role.Rules)))
}

func TestEachExcessGetsOneWarning(t *testing.T) {
	for check, cases := range excesses {
		for name, f := range cases {
			t.Run(string(check)+"/"+name, func(t *testing.T) {
				found := problems(newCluster(narrow(), f.changes).runAll(t))
				require.Len(t, found, 1)
				require.Equal(t, []any{check, f.status}, []any{found[0].Check, found[0].Status}, found)
				require.Regexp(t, f.says, found[0].Reason+" "+found[0].Fix)
			})
		}
	}
}

func TestControllerWithoutItsWatchOfSecretsFails(t *testing.T) {
	var shipped rbacv1.ClusterRole
	must(must(readShipped()).decode(clusterRole, permission.ControllerNamespaceRole, &shipped))
	for i := range shipped.Rules {
		shipped.Rules[i].Verbs = slices.DeleteFunc(shipped.Rules[i].Verbs, func(verb string) bool { return verb == "list" || verb == "watch" })
	}
	earlier := objects{"ClusterRole /" + permission.ControllerNamespaceRole: "rules: " + string(must(json.Marshal(shipped.Rules)))}
	found := problems(newCluster(narrow(), earlier).runAll(t))
	require.Equal(t, []preflight.Check{"controller-rbac"}, checksOf(found))
	require.Equal(t, failed, found[0].Status)
	require.Contains(t, found[0].Reason, "list, watch secrets")
}

func TestBindingOfAGroupIsFoundForBothAccounts(t *testing.T) {
	found := problems(newCluster(narrow(), objects{
		"ClusterRole /edit": allows("", "secrets", "list"),
		"RoleBinding a/all": "{roleRef: {kind: ClusterRole, name: edit}, subjects: [{kind: Group, name: 'system:serviceaccounts'}]}",
	}).runAll(t))
	require.Equal(t, []preflight.Check{"server-scope", "controller-scope"}, checksOf(found))
}
