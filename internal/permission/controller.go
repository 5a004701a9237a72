package permission

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/manifests"
)

const controllerRoles = "base/controller/rbac.yaml"

// RequiredByController reports whether the controller cannot work without a permission of its two main roles. Events
// and the detection of other operators' drains are optional.
func RequiredByController(p Permission) bool {
	listsAllLeases := p.Resource == "leases" && p.Verb == "list" && p.Name == ""
	return p.Resource != "events" && p.Resource != "machineconfigpools" && !listsAllLeases
}

// need is a permission in a namespace, or in all of them.
type need struct {
	Permission
	namespace string
}

// controllerNeeds returns the required permissions of a controller that runs in the namespace.
func controllerNeeds(namespace string) (needs []need, err error) {
	file, err := manifests.Files.ReadFile(controllerRoles)
	if err != nil {
		return nil, err
	}
	for document := range bytes.SplitSeq(file, []byte("\n---\n")) {
		var role rbacv1.Role // objects of other kinds have no rules
		if err := yaml.Unmarshal(document, &role); err != nil {
			return nil, fmt.Errorf("failed to read embedded manifest %s: %w", controllerRoles, err)
		}
		scope := ""
		if role.Kind == "Role" {
			scope = namespace
		}
		for _, p := range Of(role.Rules...) {
			needs = append(needs, need{p, scope})
		}
	}
	return slices.DeleteFunc(needs, func(n need) bool { return !RequiredByController(n.Permission) }), nil
}

// IsAllowed asks the API server whether the client's own user has the permission in the namespace.
func IsAllowed(ctx context.Context, c client.Writer, p Permission, namespace string) (bool, error) {
	review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: p.In(namespace)}}
	if err := c.Create(ctx, review); err != nil {
		return false, fmt.Errorf("failed to check permissions: %w", err)
	}
	return review.Status.Allowed, nil
}

// Checker knows which required permissions the controller lacks. All exported fields are required.
type Checker struct {
	// Client acts as the controller, which runs in Namespace.
	Client    client.Writer
	Namespace string
	Logger    *slog.Logger

	missing atomic.Pointer[[]Permission]
}

// Missing returns the result of the last check that succeeded.
func (c *Checker) Missing() []Permission {
	if missing := c.missing.Load(); missing != nil {
		return *missing
	}
	return nil
}

// Problem names the missing permissions and the remedy, or is "".
func (c *Checker) Problem() string {
	missing := c.Missing()
	if len(missing) == 0 {
		return ""
	}
	return "the controller lacks permissions: " + Describe(missing) + "; apply the manifests or the chart of its release"
}

const (
	parallelReviews = 8
	checkTimeout    = 30 * time.Second
)

// Check makes one API call for each permission, and logs a change. An error leaves the last result in place, so an
// outage of the API server does not look like a missing permission.
func (c *Checker) Check(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	missing, err := c.review(ctx)
	if err != nil || slices.Equal(missing, c.Missing()) {
		return err
	}
	c.missing.Store(&missing)
	if len(missing) > 0 {
		c.Logger.Error("permissions are missing", "err", c.Problem())
	} else {
		c.Logger.Info("permissions are complete")
	}
	return nil
}

func (c *Checker) review(ctx context.Context) (missing []Permission, err error) {
	needs, err := controllerNeeds(c.Namespace)
	if err != nil {
		return nil, err
	}
	allowed := make([]bool, len(needs))
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(parallelReviews)
	for i, n := range needs {
		group.Go(func() (err error) {
			allowed[i], err = IsAllowed(ctx, c.Client, n.Permission, n.namespace)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	for i, n := range needs {
		if !allowed[i] {
			missing = append(missing, n.Permission)
		}
	}
	return missing, nil
}
