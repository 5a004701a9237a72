package permission

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/manifests"
)

const controllerRoles = "base/controller/rbac.yaml"

// ControllerNamespaceRole is the ClusterRole that a controller with --namespaces needs in each of them. Any other has
// the same rules in its cluster-wide role.
const ControllerNamespaceRole = "kubevirt-redfish-controller-namespace"

// RequiredByController reports whether the controller cannot work without a permission of its two main roles. Events
// and the detection of other operators' drains are optional. So is what only images and OpenShift's SCC check need: a
// condition shows that denial.
func RequiredByController(p Permission) bool {
	listsAllLeases := p.Resource == "leases" && p.Verb == "list" && p.Name == ""
	sealsImports := p.Resource == "datavolumes" && p.Verb == "patch"
	isOptional := slices.Contains([]string{"events", "machineconfigpools", "datasources", "securitycontextconstraints"}, p.Resource)
	return !isOptional && !listsAllLeases && !sealsImports
}

// need is a permission in a namespace, or in all of them.
type need struct {
	Permission
	namespace string
}

// roles holds the permissions of the controller's shipped roles.
type roles struct {
	// cluster includes perNamespace. own applies in the controller's namespace.
	cluster, perNamespace, own []Permission
}

// shippedRoles panics if the embedded manifest is malformed, which any test of this package shows.
var shippedRoles = sync.OnceValue(func() (all roles) {
	file, err := manifests.Files.ReadFile(controllerRoles)
	utilruntime.Must(err)
	for document := range bytes.SplitSeq(file, []byte("\n---\n")) {
		var role rbacv1.Role // objects of other kinds have no rules
		utilruntime.Must(yaml.Unmarshal(document, &role))
		switch {
		case role.Kind == "Role":
			all.own = append(all.own, Of(role.Rules...)...)
		case role.Name == ControllerNamespaceRole:
			all.perNamespace = append(all.perNamespace, Of(role.Rules...)...)
		default:
			all.cluster = append(all.cluster, Of(role.Rules...)...)
		}
	}
	return all
})

// PerNamespace reports whether a controller with --namespaces needs the permission only in those.
func PerNamespace(p Permission) bool { return slices.Contains(shippedRoles().perNamespace, p) }

// needs returns the permissions without which the controller does not start.
func (c *Checker) needs() (needs []need) {
	for _, p := range shippedRoles().cluster {
		if len(c.Namespaces) == 0 || !PerNamespace(p) {
			needs = append(needs, need{p, ""})
		}
	}
	for _, p := range shippedRoles().own {
		needs = append(needs, need{p, c.Namespace})
	}
	return slices.DeleteFunc(needs, func(n need) bool { return !RequiredByController(n.Permission) })
}

// IsAllowed asks the API server whether the client's own user has the permission in the namespace.
func IsAllowed(ctx context.Context, c client.Writer, p Permission, namespace string) (bool, error) {
	review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: p.In(namespace)}}
	if err := c.Create(ctx, review); err != nil {
		return false, fmt.Errorf("failed to check permissions: %w", err)
	}
	return review.Status.Allowed, nil
}

// Checker knows which required permissions the controller lacks. Exported fields are required unless noted.
type Checker struct {
	// Client acts as the controller, which runs in Namespace.
	Client    client.Writer
	Namespace string
	Logger    *slog.Logger
	// Namespaces, if set, are those that the controller is limited to. Live must then read them from the API server.
	Namespaces []string
	Live       client.Reader

	last atomic.Pointer[result]
}

// result is the outcome of a check.
type result struct {
	missing []Permission
	gaps    []gap
}

func (c *Checker) result() result {
	if last := c.last.Load(); last != nil {
		return *last
	}
	return result{}
}

// Missing returns the result of the last check that succeeded. It leaves out what is missing in one of c.Namespaces,
// because one tenant's namespace must not keep the guard from starting.
func (c *Checker) Missing() []Permission { return c.result().missing }

// Count returns the number of missing permissions, including those in c.Namespaces.
func (c *Checker) Count() int {
	r := c.result()
	count := len(r.missing)
	for _, g := range r.gaps {
		count += len(g.missing)
	}
	return count
}

// Problem names the missing permissions and the remedy, or is "".
func (c *Checker) Problem() string {
	r := c.result()
	if len(r.missing) == 0 {
		return describeGaps(r.gaps)
	}
	return "the controller lacks permissions: " + Describe(r.missing) + "; apply the manifests or the chart of its release"
}

const (
	parallelReviews = 8
	checkTimeout    = 30 * time.Second
)

// Check makes one API call for each permission and up to two for each of c.Namespaces, and logs a change. An error leaves
// the last result in place, so an outage of the API server does not look like a missing permission.
func (c *Checker) Check(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	missing, err := c.review(ctx)
	if err != nil {
		return err
	}
	next := result{missing: missing}
	if len(missing) == 0 { // finding gaps needs one of the cluster-wide permissions
		if next.gaps, err = c.findGaps(ctx); err != nil {
			return err
		}
	}
	before := c.Problem()
	c.last.Store(&next)
	switch problem := c.Problem(); problem {
	case before:
	case "":
		c.Logger.Info("permissions are complete")
	default:
		c.Logger.Error("permissions are missing", "err", problem)
	}
	return nil
}

func (c *Checker) review(ctx context.Context) (missing []Permission, err error) {
	needs := c.needs()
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
