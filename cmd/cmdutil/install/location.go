package install

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
)

const (
	// ServerName names the server's Deployment, Service and ServiceAccount in every kind of installation.
	ServerName = markers.Product
	// ControllerName names the controller's Deployment.
	ControllerName = markers.Product + "-controller"
	// TLSSecret holds the server's key pair unless the configuration names files.
	TLSSecret = "kubevirt-redfish-tls" //nolint:gosec // a name, not a secret
	// IdentityBinding is the ClusterRoleBinding that the chart and the manifests always create for the server.
	IdentityBinding = "kubevirt-redfish-identity"
	// legacyBinding is the only one of a legacy installation.
	legacyBinding = "kubevirt-redfish-binding"
)

// Location is where the server is installed.
type Location struct {
	// Namespace is empty if the caller sees no installation.
	Namespace string
	// Trusted is true if the server's ClusterRoleBinding names the namespace. Only a cluster administrator can write that,
	// whereas any tenant can create a Deployment with the server's name.
	Trusted bool
	// IsAbsent is true if the caller may list Deployments in all namespaces, and has found no sign of a server.
	IsAbsent bool
}

// ErrNotInstalled describes a [Location] that is absent.
var ErrNotInstalled = errors.New(markers.Product + " is not installed in this cluster")

// AmbiguousError lists the namespaces that have a server, none of which is trusted.
type AmbiguousError []string

func (e AmbiguousError) Error() string {
	return "there are installations in the namespaces " + strings.Join(e, ", ")
}

// Locate makes up to three requests, and takes what it may not read for absent.
func Locate(ctx context.Context, c client.Reader) (Location, error) {
	var servers appsv1.DeploymentList
	var seesAllServers bool
	var bound string
	err := parallel.Do(
		func() error {
			err := c.List(ctx, &servers, client.MatchingFields{"metadata.name": ServerName})
			if seesAllServers = err == nil; isFailure(err) {
				return err
			}
			return nil
		},
		func() (err error) {
			bound, err = boundNamespace(ctx, c)
			return err
		},
	)
	var namespaces []string
	for i := range servers.Items {
		namespaces = append(namespaces, servers.Items[i].Namespace)
	}
	switch {
	case err != nil:
		return Location{}, fmt.Errorf("failed to find the installation: %w", err)
	case len(namespaces) == 0, slices.Contains(namespaces, bound):
		return Location{Namespace: bound, Trusted: bound != "", IsAbsent: seesAllServers && bound == ""}, nil
	case len(namespaces) > 1:
		return Location{}, AmbiguousError(namespaces)
	default:
		return Location{Namespace: namespaces[0]}, nil
	}
}

// boundNamespace returns "" unless a binding has exactly one ServiceAccount with the server's name.
func boundNamespace(ctx context.Context, c client.Reader) (string, error) {
	for _, name := range []string{IdentityBinding, legacyBinding} {
		var binding rbacv1.ClusterRoleBinding
		if err := c.Get(ctx, client.ObjectKey{Name: name}, &binding); isFailure(err) {
			return "", err
		}
		servers := slices.DeleteFunc(binding.Subjects, func(s rbacv1.Subject) bool {
			return s.Kind != rbacv1.ServiceAccountKind || s.Name != ServerName
		})
		if len(servers) == 1 {
			return servers[0].Namespace, nil
		}
	}
	return "", nil
}

func isFailure(err error) bool { return err != nil && !isAbsent(err) && !apierrors.IsForbidden(err) }

func isAbsent(err error) bool { return apierrors.IsNotFound(err) || meta.IsNoMatchError(err) }
