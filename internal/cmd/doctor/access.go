package doctor

import (
	"context"
	"strings"

	"golang.org/x/sync/errgroup"
	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/component-helpers/auth/rbac/validation"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// permission is one verb on one resource, which may be written as resource/subresource.
type permission struct{ verb, group, resource, name string }

func permissionsOf(rules ...rbacv1.PolicyRule) (all []permission) {
	for _, rule := range rules {
		for _, single := range validation.BreakdownRule(rule) {
			all = append(all, permission{single.Verbs[0], single.APIGroups[0], single.Resources[0], strings.Join(single.ResourceNames, "")})
		}
	}
	return all
}

// target is the permission without its verb.
func (p permission) target() string {
	resource, subresource, _ := strings.Cut(p.resource, "/")
	return strings.TrimSpace(strings.TrimSuffix(strings.TrimSuffix(resource+"."+p.group, ".")+"/"+subresource, "/") + " " + p.name)
}

// describe lists permissions as "list, watch pods; get secrets".
func describe(permissions []permission) string {
	var parts []string
	for _, target := range distinct(permissions, permission.target) {
		var verbs []string
		for _, p := range permissions {
			if p.target() == target {
				verbs = append(verbs, p.verb)
			}
		}
		parts = append(parts, strings.Join(verbs, ", ")+" "+target)
	}
	return text.Join(parts, "; ", 8)
}

// access is a permission of a ServiceAccount in a namespace, or in all of them.
type access struct {
	permission
	account, namespace string
}

const parallelReviews = 8

// denied returns the permissions that a ServiceAccount lacks in a namespace. It asks for all namespaces first, so that
// a cluster-wide binding costs the same for any number of them.
func (in *installation) denied(ctx context.Context, account, namespace string, permissions []permission) (denied []permission, err error) {
	if namespace != "" {
		if permissions, err = in.denied(ctx, account, "", permissions); err != nil {
			return nil, err
		}
	}
	allowed := make([]bool, len(permissions))
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(parallelReviews)
	for i, p := range permissions {
		var known bool
		if allowed[i], known = in.reviews[access{p, account, namespace}]; !known {
			group.Go(func() (err error) { allowed[i], err = in.review(ctx, access{p, account, namespace}); return err })
		}
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	for i, p := range permissions {
		if in.reviews[access{p, account, namespace}] = allowed[i]; !allowed[i] {
			denied = append(denied, p)
		}
	}
	return denied, nil
}

func (in *installation) review(ctx context.Context, a access) (bool, error) {
	resource, subresource, _ := strings.Cut(a.resource, "/")
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User:   "system:serviceaccount:" + in.namespace + ":" + a.account,
		Groups: []string{"system:serviceaccounts", "system:serviceaccounts:" + in.namespace, "system:authenticated"},
		ResourceAttributes: &authorizationv1.ResourceAttributes{
			Namespace: a.namespace, Verb: a.verb, Group: a.group, Resource: resource, Subresource: subresource, Name: a.name,
		},
	}}
	err := in.client.Create(ctx, review)
	return review.Status.Allowed, err
}
