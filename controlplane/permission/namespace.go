package permission

import (
	"context"
	"fmt"
	"slices"

	"golang.org/x/sync/errgroup"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/component-helpers/auth/rbac/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// gap is what a limited controller lacks in one of its namespaces.
type gap struct {
	namespace string
	missing   []Permission
}

func describeGaps(gaps []gap) string {
	if len(gaps) == 0 {
		return ""
	}
	var namespaces []string
	for _, g := range gaps {
		namespaces = append(namespaces, g.namespace)
	}
	return fmt.Sprintf("the controller cannot manage the control planes in %s; in %s it lacks: %s; bind the ClusterRole %s of its release in each",
		text.Join(namespaces, ", ", 8), gaps[0].namespace, Describe(gaps[0].missing), ControllerNamespaceRole)
}

func (c *Checker) findGaps(ctx context.Context) ([]gap, error) {
	gaps := make([]gap, len(c.Namespaces))
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(parallelReviews)
	for i, namespace := range c.Namespaces {
		gaps[i].namespace = namespace
		group.Go(func() (err error) {
			gaps[i].missing, err = c.missingIn(ctx, namespace)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	return slices.DeleteFunc(gaps, func(g gap) bool { return len(g.missing) == 0 }), nil
}

// missingIn asks for all rules at once, because there may be hundreds of namespaces. Nothing is missing in a namespace
// that does not exist or is being deleted.
func (c *Checker) missingIn(ctx context.Context, namespace string) ([]Permission, error) {
	review := &authorizationv1.SelfSubjectRulesReview{Spec: authorizationv1.SelfSubjectRulesReviewSpec{Namespace: namespace}}
	if err := c.Client.Create(ctx, review); err != nil {
		return nil, fmt.Errorf("failed to check permissions in namespace %s: %w", namespace, err)
	}
	var granted []rbacv1.PolicyRule
	for _, r := range review.Status.ResourceRules {
		granted = append(granted, rbacv1.PolicyRule{Verbs: r.Verbs, APIGroups: r.APIGroups, Resources: r.Resources, ResourceNames: r.ResourceNames})
	}
	missing := slices.DeleteFunc(slices.Clone(shippedRoles().perNamespace), func(p Permission) bool {
		covered, _ := validation.Covers(granted, []rbacv1.PolicyRule{{Verbs: []string{p.Verb}, APIGroups: []string{p.Group}, Resources: []string{p.Resource}}})
		return covered || !RequiredByController(p)
	})
	if len(missing) == 0 {
		return nil, nil
	}
	var n corev1.Namespace
	if err := c.Live.Get(ctx, client.ObjectKey{Name: namespace}, &n); err != nil || n.DeletionTimestamp != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return missing, nil
}
