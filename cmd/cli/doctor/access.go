package doctor

import (
	"context"
	"slices"

	"golang.org/x/sync/errgroup"
	authorizationv1 "k8s.io/api/authorization/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/permission"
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
	answers := make([]authorizationv1.SubjectAccessReviewStatus, len(permissions))
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(parallelReviews)
	for i, p := range permissions {
		var known bool
		if answers[i], known = in.reviews[access{p, account, namespace}]; !known {
			group.Go(func() (err error) { answers[i], err = in.review(ctx, access{p, account, namespace}); return err })
		}
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	for i, p := range permissions {
		if in.reviews[access{p, account, namespace}] = answers[i]; !answers[i].Allowed {
			denied = append(denied, p)
		}
	}
	return denied, nil
}

// granted returns the permissions that a ServiceAccount has cluster-wide or, given a namespace, only there.
func (in *installation) granted(ctx context.Context, account, namespace string, permissions []permission.Permission) (granted []access, err error) {
	if namespace != "" {
		if permissions, err = in.denied(ctx, account, "", permissions); err != nil {
			return nil, err
		}
	}
	denied, err := in.denied(ctx, account, namespace, permissions)
	if err != nil {
		return nil, err
	}
	for _, p := range permissions {
		if !slices.Contains(denied, p) {
			granted = append(granted, access{p, account, namespace})
		}
	}
	return granted, nil
}

func (in *installation) review(ctx context.Context, a access) (authorizationv1.SubjectAccessReviewStatus, error) {
	user, groups := install.Identity(in.namespace, a.account)
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{User: user, Groups: groups, ResourceAttributes: a.In(a.namespace)}}
	err := in.client.Create(ctx, review)
	return review.Status, err
}
