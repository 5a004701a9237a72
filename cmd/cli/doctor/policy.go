package doctor

import (
	"context"
	"path"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
)

const (
	policyKind = "ValidatingAdmissionPolicy"
	// bindingsPolicy comes with --server-role. Only the chart sets that, so the embedded manifests lack this policy.
	bindingsPolicy = "kubevirt-redfish-controller-bindings"
)

// checkPolicies looks for the admission policies, without which each ServiceAccount can obtain other accounts' tokens,
// and spec.deletionProtection refuses nothing.
func (in *installation) checkPolicies(ctx context.Context) report {
	var policies admissionv1.ValidatingAdmissionPolicyList
	var bindings admissionv1.ValidatingAdmissionPolicyBindingList
	for _, list := range []client.ObjectList{&policies, &bindings} {
		if err := in.client.List(ctx, list); err != nil && !isAbsent(err) {
			return in.notChecked(err)
		}
	}
	expected, err := in.expectedPolicies(ctx)
	if err != nil {
		return in.notChecked(err)
	}
	var missing, unenforced []string
	for _, name := range expected {
		denies := func(b admissionv1.ValidatingAdmissionPolicyBinding) bool {
			return b.Spec.PolicyName == name && slices.Contains(b.Spec.ValidationActions, admissionv1.Deny)
		}
		if !slices.ContainsFunc(policies.Items, func(p admissionv1.ValidatingAdmissionPolicy) bool { return p.Name == name }) {
			missing = append(missing, name)
		} else if !slices.ContainsFunc(bindings.Items, denies) {
			unenforced = append(unenforced, name)
		}
	}
	r := in.checkAccountNames()
	if len(missing) > 0 {
		r = append(r, warning.Because("These admission policies do not exist, so only RBAC limits what they cover: %s.", strings.Join(missing, ", ")).
			WithFix("with Helm, upgrade the release to this version's chart; with kustomize, apply this version's manifests"))
	}
	if len(unenforced) > 0 {
		r = append(r, warning.Because("These admission policies have no binding with the action Deny: %s.", strings.Join(unenforced, ", ")).
			WithFix("with Helm, remove them from rbac.auditOnlyPolicies and upgrade the release; with kustomize, apply their bindings as this version has them"))
	}
	return orPassed(r, "Each admission policy exists and is bound with Deny.")
}

func (in *installation) expectedPolicies(ctx context.Context) (names []string, err error) {
	for _, m := range in.manifests {
		if m.GetKind() != policyKind {
			continue
		}
		expected, err := in.expects(ctx, m)
		if err != nil {
			return nil, err
		}
		if expected {
			names = append(names, m.GetName())
		}
	}
	if in.controller != nil && in.controller.Flag(serverRoleFlag) != "" {
		names = append(names, bindingsPolicy)
	}
	return names, nil
}

// expects reports whether what a policy restricts is installed. An optional role has the name of its policy.
func (in *installation) expects(ctx context.Context, policy manifest) (bool, error) {
	switch path.Dir(policy.file) {
	case "manifests/base/server":
		return true, nil
	case "manifests/base/controller":
		return in.controller != nil, nil
	}
	err := in.client.Get(ctx, client.ObjectKey{Name: policy.GetName()}, &rbacv1.ClusterRole{})
	return err == nil, client.IgnoreNotFound(err)
}

// checkAccountNames relies on each shipped ServiceAccount having the name of its Deployment.
func (in *installation) checkAccountNames() (r report) {
	for _, w := range []*install.Workload{in.server, in.controller} {
		if w != nil && w.ServiceAccount() != w.Name {
			r = append(r, warning.Because("Deployment %s uses the ServiceAccount %s, but the shipped policies apply only to one named %s.", w.Name, w.ServiceAccount(), w.Name).
				WithFix("use a ServiceAccount of that name"))
		}
	}
	return r
}
