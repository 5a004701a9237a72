package permission

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

// A rule that is added to the cluster-wide role must pass this review, or move to the role for each namespace.
func TestLimitedControllerReadsNoSecretAndWritesLittleClusterWide(t *testing.T) {
	var writes []Permission
	for _, p := range shippedRoles().cluster {
		if PerNamespace(p) {
			continue
		}
		require.NotEqual(t, "secrets", p.Resource)
		if p.Verb != "get" && p.Verb != "list" && p.Verb != "watch" {
			writes = append(writes, p)
		}
	}
	require.Equal(t, "create, patch events.events.k8s.io; create priorityclasses.scheduling.k8s.io; patch hostmaintenances.kubevirt-redfish.io; "+
		"update hostmaintenances.kubevirt-redfish.io/status; patch nodes; create pods/eviction; "+
		"patch validatingwebhookconfigurations.admissionregistration.k8s.io kubevirt-redfish-guard", Describe(writes))
	require.Subset(t, shippedRoles().cluster, shippedRoles().perNamespace, "an unlimited controller has no other binding")
}

func TestListedNamespacesAreReportedButNeverPreventTheStart(t *testing.T) {
	a := &authorizer{bound: []string{"bound"}}
	c := newChecker(a)
	c.Namespaces = []string{"absent", "bound", "terminating", "unbound"}
	c.Live = fake.NewClientBuilder().WithObjects(
		&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "terminating", DeletionTimestamp: new(metav1.Now()), Finalizers: []string{"a"}}},
		&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "unbound"}},
	).Build()
	require.NotContains(t, c.needs(), need{Permission{"get", "", "secrets", ""}, ""})
	require.Contains(t, c.needs(), need{Permission{"get", "", "secrets", "kubevirt-redfish-guard"}, "ours"})

	require.NoError(t, c.Check(t.Context()))
	require.Empty(t, c.Missing())
	isOptional := func(p Permission) bool { return !RequiredByController(p) }
	require.Len(t, slices.DeleteFunc(slices.Clone(shippedRoles().perNamespace), isOptional), c.Count())
	require.Regexp(t, "^the controller cannot manage the control planes in unbound; .*; bind the ClusterRole "+ControllerNamespaceRole, c.Problem())

	a.bound = append(a.bound, "unbound")
	require.NoError(t, c.Check(t.Context()))
	require.Empty(t, c.Problem())
}
