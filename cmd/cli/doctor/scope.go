package doctor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/permission"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// may returns the permissions for verbs on resources of a group. Both lists are separated by spaces.
func may(verbs, group, resources string) []permission.Permission {
	return permission.Of(rbacv1.PolicyRule{Verbs: strings.Fields(verbs), APIGroups: []string{group}, Resources: strings.Fields(resources)})
}

var (
	everything  = may("*", "*", "*")
	getSecrets  = may("get", "", "secrets")
	listSecrets = may("list", "", "secrets")
	patchVMs    = may("patch", kubevirtv1.GroupVersion.Group, "virtualmachines")
	runImporter = slices.Concat(may("create delete", "", "pods persistentvolumeclaims"), may("patch", "", "persistentvolumeclaims"))
	openConsole = may("get", kubevirtv1.SubresourceGroupName, "virtualmachineinstances/console virtualmachineinstances/vnc")
	reviewUsers = slices.Concat(may("create", "authentication.k8s.io", "tokenreviews"), may("create", "authorization.k8s.io", "subjectaccessreviews"))

	// dangerous permissions lead to other accounts or data, and the admission policies do not expect them. The list has
	// samples of what the legacy role and the roles edit and admin grant.
	dangerous = slices.Concat(
		may("update", "", "secrets"),
		may("update", "", "configmaps services pods persistentvolumeclaims"),
		may("create", "", "pods/exec serviceaccounts/token"),
		may("get", "", "nodes/proxy"),
		may("impersonate", "", "users groups serviceaccounts"),
		may("create", "apps", "deployments"),
		may("bind escalate", rbacv1.GroupName, "clusterroles"),
		may("create", rbacv1.GroupName, "clusterrolebindings"),
	)
	createBindings = may("create", rbacv1.GroupName, "rolebindings")
)

// checkDangerous reports permissions that no shipped role of the workload has. They hide which roles are bound, so a
// caller reports nothing else until they are gone.
func (in *installation) checkDangerous(ctx context.Context, w *install.Workload, probes []permission.Permission) report {
	l := limit{
		probes: everything, applies: anywhere, because: "like an administrator",
		helm: "upgrade the release, which restores its roles", kustomize: "apply this version's manifests, after ejecting any media that the legacy product has inserted",
	}
	if r := in.checkLimits(ctx, w, l); len(r) > 0 {
		return r
	}
	l.probes, l.because = probes, "which it never needs"
	return in.checkLimits(ctx, w, l)
}

func (in *installation) checkServerScope(ctx context.Context) report {
	createVMs := may("create", kubevirtv1.GroupVersion.Group, "virtualmachines")
	if r := in.checkDangerous(ctx, in.server, slices.Concat(listSecrets, dangerous, createBindings, createVMs)); len(r) > 0 {
		return r
	}
	limits, err := in.serverLimits(ctx)
	if err != nil {
		return in.notChecked(err)
	}
	return orPassed(in.checkLimits(ctx, in.server, limits...), "ServiceAccount %s has no role that it does not use.", in.server.ServiceAccount())
}

// serverLimits reports an optional role that is in use together with the VMs' role, and else on its own.
func (in *installation) serverLimits(ctx context.Context) (limits []limit, err error) {
	used := patchVMs
	if in.config.DataVolume.BuiltInImporter { // even if CDI can do its imports, ForceOff may need to delete a pod
		used = slices.Concat(used, runImporter)
	} else {
		limits = append(limits, limit{
			probes: runImporter, applies: anywhere, because: "although the built-in importer is off", roles: []string{importerRole},
			helm: "set importer.enabled=false", kustomize: "add the component manifests/components/no-importer",
		})
	}
	if in.config.Console.Enabled {
		used = slices.Concat(used, openConsole)
	} else {
		limits = append(limits, limit{
			probes: openConsole, applies: anywhere, because: "although consoles are off", roles: []string{consoleRole},
			helm: "set console.enabled=false", kustomize: "remove the component manifests/components/console, or manifests/rbac/console.yaml",
		})
	}
	if !in.config.Authentication.Kubernetes.Enabled {
		limits = append(limits, limit{
			probes: reviewUsers, applies: clusterWide, because: "although authentication.kubernetes is off", roles: []string{reviewsRole},
			helm: "set rbac.tokenReviews=false", kustomize: "remove manifests/rbac/reviews.yaml",
		})
	}
	credentials, err := in.credentialsLimit(ctx)
	return slices.Concat(in.namespaceLimits(used), limits, []limit{credentials}), err
}

// namespaceLimits confine the permissions on VMs to the served namespaces.
func (in *installation) namespaceLimits(probes []permission.Permission) []limit {
	// The chart also binds the server where the controller may create members.
	served := slices.Concat(in.config.Exposure().Namespaces(), in.planeNamespaces(), in.controllerNamespaces())
	slices.Sort(served)
	served = slices.Compact(served)
	list := cmp.Or(strings.Join(served, ", "), "the namespaces to serve")
	roles := []string{vmRole, importerRole, consoleRole}
	return []limit{{
		probes: probes, applies: clusterWide, because: "although it serves " + describeNamespaces(served), roles: roles,
		helm: fmt.Sprintf("list %s in the value namespaces and set rbac.clusterWide=auto, or false with existingConfigSecret", list),
		kustomize: fmt.Sprintf("apply manifests/rbac/bind-namespace.yaml in %s, with importer.yaml and console.yaml if you use those, "+
			"and add the component manifests/components/server-namespaces", list),
	}, {
		probes: probes, because: "where it has no chassis and no control plane", roles: append(roles, membersRole),
		applies: func(namespace string) bool { return namespace != "" && !slices.Contains(served, namespace) },
		helm:    "remove each from the value namespaces", kustomize: "remove those bindings from your manifests",
	}}
}

// credentialsLimit allows reading Secrets only in a namespace with a chassis, or with a VM that names one.
func (in *installation) credentialsLimit(ctx context.Context) (limit, error) {
	needed := slices.Clone(in.config.Exposure().Namespaces())
	for _, namespace := range in.boundNamespaces(in.server) {
		granted, err := in.granted(ctx, in.server.ServiceAccount(), namespace, getSecrets)
		if err != nil {
			return limit{}, err
		}
		if len(granted) == 0 {
			continue
		}
		vms, err := in.listMetadata(ctx, kubevirtv1.GroupVersion.WithKind("VirtualMachineList"), namespace)
		if err != nil {
			return limit{}, err
		}
		if slices.ContainsFunc(vms, func(vm metav1.PartialObjectMetadata) bool { return vm.Annotations[markers.Credentials] != "" }) {
			needed = append(needed, namespace)
		}
	}
	return limit{
		probes: getSecrets, because: "which it needs only in a namespace whose VMs can have their own credentials", roles: []string{credentialsRole},
		applies: func(namespace string) bool { return !slices.Contains(needed, namespace) },
		helm:    "shorten rbac.vmCredentialNamespaces", kustomize: "remove manifests/rbac/bmc-credentials.yaml there",
	}, nil
}

func (in *installation) checkControllerScope(ctx context.Context) report {
	if in.controller == nil {
		return nil
	}
	probes := dangerous
	if in.controller.Flag(serverRoleFlag) == "" {
		probes = slices.Concat(probes, createBindings)
	}
	if r := in.checkDangerous(ctx, in.controller, probes); len(r) > 0 {
		return r
	}
	r := in.checkLimits(ctx, in.controller, in.controllerLimit(), in.ownNamespaceLimit())
	return orPassed(r, "ServiceAccount %s is limited to its namespaces.", in.controller.ServiceAccount())
}

// ownNamespaceLimit applies to a limited controller that also manages the namespace of the installation.
func (in *installation) ownNamespaceLimit() limit {
	listed := slices.Contains(in.controllerNamespaces(), in.namespace)
	return limit{
		probes: getSecrets, because: "which holds the server's passwords and private key", roles: []string{permission.ControllerNamespaceRole},
		applies: func(namespace string) bool { return listed && namespace == in.namespace },
		helm:    "remove it from controller.namespaces once it has no control plane", kustomize: "likewise from --namespaces",
	}
}

func (in *installation) controllerLimit() limit {
	const component = "add the component manifests/components/controller-namespaces"
	if listed := in.controllerNamespaces(); len(listed) > 0 {
		return limit{
			probes: slices.Concat(getSecrets, listSecrets, patchVMs), because: "although it is limited to " + describeNamespaces(listed),
			applies: func(namespace string) bool { return !slices.Contains(listed, namespace) }, roles: []string{permission.ControllerNamespaceRole},
			helm: "set controller.namespaces={" + strings.Join(listed, ",") + "}", kustomize: component + " and bind it only in those namespaces",
		}
	}
	planes := in.planeNamespaces()
	l := limit{probes: getSecrets, applies: clusterWide, because: "although control planes exist only in " + describeNamespaces(planes)}
	l.helm = "set controller.namespaces={" + strings.Join(planes, ",") + "}"
	l.kustomize = component + ", " + limitController
	if len(planes) == 0 {
		l.because = "although there is no control plane"
		l.helm = "list the namespaces of future ones in controller.namespaces, or set controller.enabled=false"
		l.kustomize += ", or install only manifests/base/server"
	}
	return l
}
