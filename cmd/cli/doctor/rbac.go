package doctor

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/component-helpers/auth/rbac/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/permission"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// grant is a role of the embedded manifests that a workload needs in a namespace, or cluster-wide.
type grant struct {
	to         *install.Workload
	kind, role string
	namespace  string
	// required selects the permissions without which the workload cannot do its job. The others get a warning.
	required func(permission.Permission) bool
	// only, if set, selects the permissions to check.
	only func(permission.Permission) bool
	// needsLog is true if only the serial console log shows an installer's reboot. Reading it is then required too.
	needsLog bool
}

const clusterRole, role = "ClusterRole", "Role"

// The server's roles.
const (
	vmRole          = "kubevirt-redfish-role"
	importerRole    = "kubevirt-redfish-importer"
	consoleRole     = "kubevirt-redfish-console"
	reviewsRole     = "kubevirt-redfish-reviews"
	credentialsRole = "kubevirt-redfish-bmc-credentials" //nolint:gosec // a name, not a secret
	// membersRole combines the first three. The controller binds it if it has serverRoleFlag.
	membersRole    = "kubevirt-redfish-members"
	serverRoleFlag = "server-role"
)

func always(permission.Permission) bool { return true }
func never(permission.Permission) bool  { return false }

// requiredOnVMs is true if power, boot settings or virtual media do not work at all without p.
func requiredOnVMs(p permission.Permission) bool {
	return p.Resource == "virtualmachines" || p.Resource == "virtualmachineinstances" || p.Resource == "datavolumes" && p.Verb != "patch" && p.Verb != "delete"
}

// readsLog is true for the permissions with which the server finds and reads a VM's serial console log.
func readsLog(p permission.Permission) bool {
	return slices.Contains(slices.Concat(may("list", "", "pods"), may("get", "", "pods/log")), p)
}

func (in *installation) checkServerRBAC(ctx context.Context) report {
	membersLogIn := func(p permission.Permission) bool { return in.controller != nil && p.Name == markers.CredentialsSecret }
	grants := []grant{
		{to: in.server, kind: role, role: "kubevirt-redfish-own", namespace: in.namespace, required: membersLogIn},
		{to: in.server, kind: clusterRole, role: "kubevirt-redfish-identity", required: never},
	}
	if in.config.Authentication.Kubernetes.Enabled {
		grants = append(grants, grant{to: in.server, kind: clusterRole, role: reviewsRole, required: always})
	}
	needsLog := in.platform.LacksRebootPolicy()
	namespaces, incomplete := in.vmNamespaces()
	for _, namespace := range namespaces {
		grants = append(grants, grant{to: in.server, kind: clusterRole, role: vmRole, namespace: namespace, required: requiredOnVMs, needsLog: needsLog})
		if in.config.Console.Enabled {
			grants = append(grants, grant{to: in.server, kind: clusterRole, role: consoleRole, namespace: namespace, required: always})
		}
	}
	r := slices.Concat(in.checkGrants(ctx, grants...), in.checkAdminSecretAccess(ctx), incomplete)
	return orPassed(r, "ServiceAccount %s has its permissions.", in.server.ServiceAccount())
}

// checkAdminSecretAccess covers a rule that only the chart has. A missing password fails the check configuration.
func (in *installation) checkAdminSecretAccess(ctx context.Context) report {
	name := in.server.Flag("admin-password-secret")
	if name == "" {
		return nil
	}
	rule := rbacv1.PolicyRule{Verbs: []string{"get", "list", "watch", "update"}, APIGroups: []string{""}, Resources: []string{"secrets"}, ResourceNames: []string{name}}
	return in.checkChartRules(ctx, grant{to: in.server, kind: role, role: "kubevirt-redfish-own", namespace: in.namespace, required: never}, permission.Of(rule))
}

// checkChartRules is for permissions that the embedded manifests lack.
func (in *installation) checkChartRules(ctx context.Context, g grant, needed []permission.Permission) report {
	denied, err := in.denied(ctx, g.to.ServiceAccount(), g.namespace, needed)
	if err != nil {
		return in.notChecked(err)
	}
	if len(denied) == 0 {
		return nil
	}
	return report{g.report(denied).WithFix("run helm upgrade, which restores that role and its binding")}
}

func (in *installation) checkControllerRBAC(ctx context.Context) report {
	if in.controller == nil {
		return nil
	}
	listed := in.controllerNamespaces()
	if len(listed) == 0 && in.hasLimitedControllerRole(ctx) { // the usual fix would widen that role again
		return report{failed.Because("ClusterRole %s is that of a controller that is limited to namespaces, but the Deployment has no --namespaces.", controllerName).
			WithFix(limitController)}
	}
	allNamespaces := func(p permission.Permission) bool { return len(listed) == 0 || !permission.PerNamespace(p) }
	r := in.checkGrants(ctx,
		grant{to: in.controller, kind: clusterRole, role: controllerName, required: permission.RequiredByController, only: allNamespaces},
		grant{to: in.controller, kind: role, role: controllerName, namespace: in.namespace, required: permission.RequiredByController},
		grant{to: in.controller, kind: clusterRole, role: "kubevirt-redfish-preflight", required: never},
	)
	for _, namespace := range listed {
		r = append(r, in.checkControllerNamespace(ctx, namespace)...)
	}
	if name := in.controller.Flag(serverRoleFlag); name != "" {
		needed := slices.Concat(createBindings, permission.Of(
			rbacv1.PolicyRule{Verbs: []string{"bind"}, APIGroups: []string{rbacv1.GroupName}, Resources: []string{"clusterroles"}, ResourceNames: []string{name}},
			rbacv1.PolicyRule{Verbs: []string{"list", "watch", "delete"}, APIGroups: []string{rbacv1.GroupName}, Resources: []string{"rolebindings"}, ResourceNames: []string{name}},
		))
		r = append(r, in.checkChartRules(ctx, grant{to: in.controller, kind: clusterRole, role: "kubevirt-redfish-server-binding", required: always}, needed)...)
	}
	return orPassed(r, "ServiceAccount %s has its permissions.", in.controller.ServiceAccount())
}

// limitController has the steps that go with the component controller-namespaces.
const limitController = "set --namespaces and apply manifests/rbac/controller-namespace.yaml in each of them"

// hasLimitedControllerRole reports whether the controller may cordon nodes, but neither read Secrets nor change VMs in
// all namespaces. It is false after a failed review, which checkGrants then reports.
func (in *installation) hasLimitedControllerRole(ctx context.Context) bool {
	perNamespace := slices.Concat(getSecrets, patchVMs)
	denied, err := in.denied(ctx, in.controller.ServiceAccount(), "", slices.Concat(may("patch", "", "nodes"), perNamespace))
	return err == nil && slices.Equal(denied, perNamespace)
}

func (in *installation) checkControllerNamespace(ctx context.Context, namespace string) report {
	switch err := in.client.Get(ctx, client.ObjectKey{Name: namespace}, &corev1.Namespace{}); {
	case isAbsent(err):
		return report{warning.Because("Namespace %s of the controller's --namespaces does not exist.", namespace).WithFix("create it, or remove it from that list")}
	case err != nil:
		return in.notChecked(err)
	}
	return in.checkGrants(ctx, grant{to: in.controller, kind: clusterRole, role: permission.ControllerNamespaceRole, namespace: namespace, required: permission.RequiredByController})
}

// checkGrants returns a result for each grant that is incomplete.
func (in *installation) checkGrants(ctx context.Context, grants ...grant) (r report) {
	for _, g := range grants {
		var want rbacv1.Role
		file, err := in.manifests.decode(g.kind, g.role, &want)
		if err != nil {
			return in.notChecked(err)
		}
		needed := slices.DeleteFunc(permission.Of(want.Rules...), func(p permission.Permission) bool { return g.only != nil && !g.only(p) })
		denied, err := in.denied(ctx, g.to.ServiceAccount(), g.namespace, needed)
		if err != nil {
			return append(r, in.notChecked(err)...)
		}
		if len(denied) > 0 {
			r = append(r, g.report(denied).WithFix(in.grantFix(ctx, g, rulesWith(want.Rules, denied), file)))
		}
	}
	return r
}

func (g grant) report(denied []permission.Permission) result {
	lack := fmt.Sprintf("ServiceAccount %s lacks permissions of %s %s %s: %s.", g.to.ServiceAccount(), g.kind, g.role, g.where(), permission.Describe(denied))
	if g.needsLog && slices.ContainsFunc(denied, readsLog) {
		return failed.Because("%s KubeVirt lacks RebootPolicy and the server cannot read the serial console log, so an installer on a used disk runs again at every reboot.", lack)
	}
	if slices.ContainsFunc(denied, g.required) {
		return failed.Because("%s", lack)
	}
	return warning.Because("%s It works with fallbacks or fewer features.", lack)
}

func (g grant) where() string {
	if g.namespace == "" {
		return "cluster-wide"
	}
	return "in namespace " + g.namespace
}

// rulesWith returns the rules that grant any of the permissions.
func rulesWith(rules []rbacv1.PolicyRule, permissions []permission.Permission) []rbacv1.PolicyRule {
	return slices.DeleteFunc(slices.Clone(rules), func(rule rbacv1.PolicyRule) bool {
		return !slices.ContainsFunc(permission.Of(rule), func(p permission.Permission) bool { return slices.Contains(permissions, p) })
	})
}

// grantFix binds the cluster's role if that has the rules, and else adds them. It never replaces a role, because the
// legacy one has the same name and further rules that are still in use.
func (in *installation) grantFix(ctx context.Context, g grant, rules []rbacv1.PolicyRule, file string) string {
	live, err := in.readRules(ctx, g)
	if err != nil { // the finding stands without them
		return fmt.Sprintf("create %s %s as in %s, and bind it %s to ServiceAccount %s/%s", g.kind, g.role, file, g.where(), in.namespace, g.to.ServiceAccount())
	}
	var patch []any
	for _, rule := range rules {
		if covered, _ := validation.Covers(live, []rbacv1.PolicyRule{rule}); !covered {
			patch = append(patch, addition("/rules/-", rule))
		}
	}
	switch {
	case patch == nil:
		return g.bindCommand()
	case g.kind == role:
		return patchCommand("role "+g.role+" -n "+g.namespace, patch...)
	}
	return patchCommand("clusterrole "+g.role, patch...)
}

func (in *installation) readRules(ctx context.Context, g grant) ([]rbacv1.PolicyRule, error) {
	if g.kind == role {
		var live rbacv1.Role
		err := in.get(ctx, g.role, &live)
		return live.Rules, err
	}
	var live rbacv1.ClusterRole
	err := in.client.Get(ctx, client.ObjectKey{Name: g.role}, &live)
	return live.Rules, err
}

// bindCommand uses a name that no manifest has, so it conflicts with neither a wrong binding nor a later helm upgrade.
func (g grant) bindCommand() string {
	flags := fmt.Sprintf("--%s=%s --serviceaccount=%s:%s", strings.ToLower(g.kind), g.role, g.to.Namespace, g.to.ServiceAccount())
	switch {
	case g.namespace == "":
		return fmt.Sprintf("kubectl create clusterrolebinding %s-manual %s", g.role, flags)
	case g.role == permission.ControllerNamespaceRole: // the webhook knows this binding by its name, so a wrong one is corrected
		return fmt.Sprintf("kubectl create rolebinding %s -n %s %s --dry-run=client -o yaml | kubectl apply -f -", g.role, g.namespace, flags)
	default:
		return fmt.Sprintf("kubectl create rolebinding %s-manual -n %s %s", g.role, g.namespace, flags)
	}
}

func addition(path string, value any) any {
	return map[string]any{"op": "add", "path": path, "value": value}
}

// patchCommand returns a shell command that applies a JSON patch.
func patchCommand(object string, operations ...any) string {
	patch, _ := json.Marshal(operations) // they hold only API types and strings
	return fmt.Sprintf("kubectl patch %s --type=json -p '%s'", object, strings.ReplaceAll(string(patch), "'", `\u0027`))
}
