package doctor

import (
	"context"

	"golang.org/x/sync/errgroup"
	authorizationv1 "k8s.io/api/authorization/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/permission"
)

// access is a permission of a ServiceAccount in a namespace, or in all of them.
type access struct {
	permission.Permission
	account, namespace string
}

const parallelReviews = 8

// denied returns the permissions that a ServiceAccount lacks in a namespace. It asks for all namespaces first, so that
// a cluster-wide binding costs the same for any number of them.
func (in *installation) denied(ctx context.Context, account, namespace string, permissions []permission.Permission) (denied []permission.Permission, err error) {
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
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User:               "system:serviceaccount:" + in.namespace + ":" + a.account,
		Groups:             []string{"system:serviceaccounts", "system:serviceaccounts:" + in.namespace, "system:authenticated"},
		ResourceAttributes: a.In(a.namespace),
	}}
	err := in.client.Create(ctx, review)
	return review.Status.Allowed, err
}
