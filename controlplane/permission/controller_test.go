package permission

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// authorizer answers access reviews. It allows everything except the resource that it denies.
type authorizer struct {
	client.Writer
	denies string
	outage error
	// bound lists the namespaces in which a rules review finds all rules.
	bound []string
}

func (a *authorizer) Create(_ context.Context, o client.Object, _ ...client.CreateOption) error {
	if rules, ok := o.(*authorizationv1.SelfSubjectRulesReview); ok {
		if all := []string{"*"}; slices.Contains(a.bound, rules.Spec.Namespace) {
			rules.Status.ResourceRules = []authorizationv1.ResourceRule{{Verbs: all, APIGroups: all, Resources: all}}
		}
		return a.outage
	}
	review := o.(*authorizationv1.SelfSubjectAccessReview)
	review.Status.Allowed = a.outage == nil && review.Spec.ResourceAttributes.Resource != a.denies
	return a.outage
}

func newChecker(a *authorizer) *Checker {
	return &Checker{Client: a, Namespace: "ours", Logger: slog.New(slog.DiscardHandler)}
}

func TestControllerNeedsItsShippedRoles(t *testing.T) {
	require.Subset(t, newChecker(nil).needs(), []need{
		{Permission{"create", "", "pods/eviction", ""}, ""},
		{Permission{"patch", "", "persistentvolumeclaims", ""}, ""},
		{Permission{"update", "coordination.k8s.io", "leases", "kubevirt-redfish-evictions"}, "ours"},
		{Permission{"list", "coordination.k8s.io", "leases", "kubevirt-redfish-target-health"}, "ours"},
	})
}

func TestOnlyRequiredPermissionsAreMissed(t *testing.T) {
	for resource, want := range map[string]string{
		"nodes":              "the controller lacks permissions: get, list, watch, patch nodes; apply the manifests or the chart of its release",
		"events":             "",
		"machineconfigpools": "",
	} {
		c := newChecker(&authorizer{denies: resource})
		require.NoError(t, c.Check(t.Context()))
		require.Equal(t, want, c.Problem(), resource)
	}
}

func TestControllerNeedsItsWatchOfSecrets(t *testing.T) {
	needs := newChecker(nil).needs()
	for _, verb := range []string{"list", "watch"} {
		require.True(t, PerNamespace(Permission{verb, "", "secrets", ""}))
		require.Contains(t, needs, need{Permission{verb, "", "secrets", ""}, ""})
		require.Contains(t, needs, need{Permission{verb, "", "secrets", "kubevirt-redfish-bmc-credentials"}, "ours"})
	}
}

func TestOutageKeepsTheLastResult(t *testing.T) {
	a := &authorizer{}
	c := newChecker(a)
	for _, denied := range []string{"", "nodes", ""} {
		a.denies, a.outage = denied, nil
		require.NoError(t, c.Check(t.Context()))
		before := c.Missing()
		require.Equal(t, denied == "", len(before) == 0)

		a.outage = errors.New("connection refused")
		require.Error(t, c.Check(t.Context()))
		require.Equal(t, before, c.Missing())
	}
}
