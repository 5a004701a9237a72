package manifests_test

import (
	"bytes"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/manifests"
)

// object holds the manifest fields that these tests check.
type object struct {
	Kind     string `json:"kind"`
	Metadata struct {
		Name      string `json:"name"`
		Namespace string `json:"namespace"`
	} `json:"metadata"`
	Rules    []rbacv1.PolicyRule `json:"rules"`
	RoleRef  rbacv1.RoleRef      `json:"roleRef"`
	Subjects []rbacv1.Subject    `json:"subjects"`
}

func objects(t *testing.T) []object {
	t.Helper()
	names, err := fs.Glob(manifests.Files, "rbac/*.yaml")
	require.NoError(t, err)
	base, err := fs.Glob(manifests.Files, "base/*/*.yaml")
	require.NoError(t, err)
	var all []object
	for _, name := range append(names, base...) {
		text, err := manifests.Files.ReadFile(name)
		require.NoError(t, err)
		for document := range bytes.SplitSeq(text, []byte("\n---\n")) {
			var o object
			require.NoError(t, yaml.Unmarshal(document, &o), name)
			all = append(all, o)
		}
	}
	return all
}

// A compromised server must not expose the cluster. No rule has a wildcard, and the server reads Secrets only by name
// in its own namespace. Elsewhere it can only create them, or get them where the optional Role is bound. The controller
// can read Secrets, and an admission policy limits its changes to those it generated.
func TestRBACIsLeastPrivilege(t *testing.T) {
	for _, o := range objects(t) {
		for _, rule := range o.Rules {
			require.Empty(t, rule.NonResourceURLs, o.Metadata.Name)
			for _, part := range [][]string{rule.APIGroups, rule.Resources, rule.Verbs, rule.ResourceNames} {
				require.NotContains(t, part, "*", o.Metadata.Name)
			}
			for _, verb := range rule.Verbs {
				require.NotContains(t, []string{"escalate", "bind", "impersonate", "deletecollection"}, verb, o.Metadata.Name)
			}
			if slices.Contains(rule.Resources, "secrets") {
				if slices.Equal(rule.Verbs, []string{"create"}) {
					continue
				}
				if o.Kind == "ClusterRole" && strings.HasPrefix(o.Metadata.Name, "kubevirt-redfish-controller") {
					require.Subset(t, []string{"get", "list", "watch", "create", "patch", "delete"}, rule.Verbs)
					continue
				}
				require.Equal(t, "Role", o.Kind)
				if o.Metadata.Name == "kubevirt-redfish-bmc-credentials" {
					require.Empty(t, o.Metadata.Namespace, "the Role must be applicable to any namespace")
					require.Equal(t, []string{"get"}, rule.Verbs)
					continue
				}
				require.Equal(t, "kubevirt-redfish", o.Metadata.Namespace)
				require.NotEmpty(t, rule.ResourceNames, "secrets by name only")
				require.Subset(t, []string{"get", "list", "watch", "update", "patch"}, rule.Verbs)
			}
		}
	}
}

func TestLintRoleCanOnlyList(t *testing.T) {
	all := objects(t)
	i := slices.IndexFunc(all, func(o object) bool { return o.Metadata.Name == "kubevirt-redfish-lint" })
	require.GreaterOrEqual(t, i, 0)
	for _, rule := range all[i].Rules {
		require.Equal(t, []string{"list"}, rule.Verbs)
		require.NotContains(t, rule.Resources, "secrets")
	}
}

func TestBindingsReferenceExistingObjects(t *testing.T) {
	all := objects(t)
	exists := func(kind, namespace, name string) bool {
		return slices.ContainsFunc(all, func(o object) bool {
			return o.Kind == kind && o.Metadata.Namespace == namespace && o.Metadata.Name == name
		})
	}
	var bound int
	for _, o := range all {
		isForTeam := len(o.Subjects) == 1 && o.Subjects[0].Name == "team-a" // the test of its guide uses those
		if o.RoleRef.Name == "" || isForTeam {
			continue
		}
		bound++
		namespace := map[string]string{"Role": o.Metadata.Namespace}[o.RoleRef.Kind]
		require.True(t, exists(o.RoleRef.Kind, namespace, o.RoleRef.Name), "%s %s binds a missing role", o.Kind, o.Metadata.Name)
		require.Len(t, o.Subjects, 1)
		require.True(t, exists("ServiceAccount", o.Subjects[0].Namespace, o.Subjects[0].Name), "%s binds a missing service account", o.Metadata.Name)
	}
	require.Equal(t, 14, bound)
}
