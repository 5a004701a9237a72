package doctor

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/permission"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// limit says where a workload should not have some permissions, and how to take them away.
type limit struct {
	// probes stand for a role. Any of them that is allowed is reported.
	probes []permission.Permission
	// applies is asked for each namespace with a binding, and with "" for all namespaces.
	applies func(namespace string) bool
	// because completes a sentence that starts with what the ServiceAccount may do.
	because         string
	helm, kustomize string
	// roles are the shipped ones whose bindings can simply be deleted.
	roles []string
}

func anywhere(string) bool              { return true }
func clusterWide(namespace string) bool { return namespace == "" }

// checkLimits returns a warning for each limit that a workload exceeds. Bindings only show in which namespaces to ask.
// The API server's reviews decide.
func (in *installation) checkLimits(ctx context.Context, w *install.Workload, limits ...limit) (r report) {
	for _, l := range limits {
		var excess []access
		for _, namespace := range append([]string{""}, in.boundNamespaces(w)...) {
			if !l.applies(namespace) {
				continue
			}
			granted, err := in.granted(ctx, w.ServiceAccount(), namespace, l.probes)
			if err != nil {
				return append(r, in.notChecked(err)...)
			}
			excess = append(excess, granted...)
		}
		if len(excess) > 0 {
			r = append(r, l.report(excess).WithFix(l.fix(distinct(excess, in.bindingOf))))
		}
	}
	return r
}

// boundNamespaces returns the namespaces with a RoleBinding for the workload's ServiceAccount or one of its groups.
func (in *installation) boundNamespaces(w *install.Workload) (namespaces []string) {
	user, groups := install.Identity(in.namespace, w.ServiceAccount())
	for i := range in.bindings {
		b := &in.bindings[i]
		matches := func(s rbacv1.Subject) bool {
			switch s.Kind {
			case rbacv1.ServiceAccountKind:
				return s.Name == w.ServiceAccount() && (s.Namespace == w.Namespace || s.Namespace == "" && b.Namespace == w.Namespace)
			case rbacv1.GroupKind:
				return slices.Contains(groups, s.Name)
			}
			return s.Name == user
		}
		if slices.ContainsFunc(b.Subjects, matches) {
			namespaces = append(namespaces, b.Namespace)
		}
	}
	slices.Sort(namespaces)
	return slices.Compact(namespaces)
}

// maxListed limits the namespaces in a reason. A fix names all.
const maxListed = 10

func (l limit) report(excess []access) result {
	namespaces := distinct(excess, func(a access) string { return a.namespace })
	where := "in " + describeNamespaces(namespaces)
	if slices.Contains(namespaces, "") {
		where = "cluster-wide"
	}
	what := permission.Describe(distinct(excess, func(a access) permission.Permission { return a.Permission }))
	if excess[0].Verb == rbacv1.VerbAll {
		what = "do anything"
	}
	return warning.Because("ServiceAccount %s may %s %s, %s.", excess[0].account, what, where, l.because)
}

func describeNamespaces(namespaces []string) string {
	switch len(namespaces) {
	case 0:
		return "no namespace"
	case 1:
		return "namespace " + namespaces[0]
	}
	return "namespaces " + text.Join(namespaces, ", ", maxListed)
}

// fix never deletes a binding of somebody else's role, which may have other subjects.
func (l limit) fix(bindings []binding) string {
	var foreign, deletions, steps []string
	for _, b := range bindings {
		switch {
		case !strings.HasPrefix(b.role, markers.Product+"-"):
			foreign = append(foreign, b.String())
		case slices.Contains(l.roles, b.role):
			deletions = append(deletions, b.deleteCommand())
		}
	}
	if len(foreign) > 0 {
		steps = append(steps, "remove the ServiceAccount from "+strings.Join(foreign, " and from "))
	}
	if len(foreign) < len(bindings) {
		steps = append(steps, "with Helm, "+l.helm, "with kustomize, "+l.kustomize)
	}
	if len(deletions) > 0 {
		steps = append(steps, "then delete what remains: "+strings.Join(deletions, " && "))
	}
	return strings.Join(steps, "; ")
}

// binding is what allowed a review. It is zero if the API server did not say.
type binding struct{ kind, name, namespace, role string }

// allowedBy matches the reason that the RBAC authorizer gives, if the names are safe in a shell command.
var allowedBy = regexp.MustCompile(`allowed by ((?:Cluster)?RoleBinding) "(\w[\w.:-]*)(?:/([\w-]+))?" of (?:Cluster)?Role "([\w.:-]+)"`)

func (in *installation) bindingOf(a access) binding {
	match := allowedBy.FindStringSubmatch(in.reviews[a].Reason)
	if match == nil {
		return binding{}
	}
	return binding{kind: match[1], name: match[2], namespace: match[3], role: match[4]}
}

func (b binding) String() string {
	if b.name == "" {
		return "the binding that grants this"
	}
	return fmt.Sprintf("%s %s (role %s)", b.kind, strings.TrimPrefix(b.namespace+"/"+b.name, "/"), b.role)
}

func (b binding) deleteCommand() string {
	command := fmt.Sprintf("kubectl delete --ignore-not-found %s %s", strings.ToLower(b.kind), b.name)
	if b.namespace != "" {
		command += " -n " + b.namespace
	}
	return command
}
