package administrator

import (
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	policyv1 "k8s.io/api/policy/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
)

// controller is the product's controller, which also serves the guard.
type controller struct {
	proxy   *proxy
	address string
	// process is nil while it is stopped.
	process *e2e.Process
	// answers is true once the API server has reached this process.
	answers bool
	// rules holds its complete ClusterRole while a permission is withdrawn.
	rules []rbacv1.PolicyRule
}

// startController does not wait, because a controller that lacks a permission may never serve.
func (a *administrator) startController([]string) {
	if c := &a.controller; c.process == nil {
		c.process = e2e.Run(a.T, nil, "controller", "--kubeconfig", c.proxy.kubeconfig, "--leader-elect=false",
			"--listen", c.address, "--metrics-listen", e2e.FreeAddress(a.T))
	}
}

func (a *administrator) stopController([]string) {
	if c := &a.controller; c.process != nil {
		a.history.note(func(o *observer) { o.guarded = never })
		c.process.Kill()
		require.NotContains(a, c.process.Log.String(), "panic")
		c.process, c.answers = nil, false
	}
}

func (a *administrator) restartController([]string) {
	a.stopController(nil)
	a.startController(nil)
}

// guardAnswers tells the observer when a new controller has begun to guard evictions. It sends the dry run that the
// product uses for the same purpose.
func (a *administrator) guardAnswers() bool {
	c := &a.controller
	if c.process == nil || c.answers {
		return c.answers
	}
	err := a.kube.CoreV1().Pods(metav1.NamespaceDefault).EvictV1(a.ctx(), &policyv1.Eviction{
		ObjectMeta:    metav1.ObjectMeta{Name: "virt-launcher-guard-probe"},
		DeleteOptions: &metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}},
	})
	if c.answers = err != nil && strings.Contains(err.Error(), "denied the request"); c.answers {
		a.history.note(func(o *observer) { o.guarded = o.now })
	}
	return c.answers
}

// permissions are those that the administrator may withdraw, as VERB:RESOURCE.
var permissions = []string{
	"list:virtualmachines", "get:virtualmachines", "create:virtualmachines", "patch:virtualmachines", "list:virtualmachineinstances",
	"list:datavolumes", "get:datavolumes", "list:persistentvolumeclaims", "patch:persistentvolumeclaims", "list:pods", "delete:pods",
	"create:pods/eviction", "patch:poddisruptionbudgets", "get:nodes", "patch:nodes", "get:secrets",
	"patch:virtualizedcontrolplanes", "update:virtualizedcontrolplanes/status",
}

func (a *administrator) withdraw(args []string) {
	verb, resource, _ := strings.Cut(args[0], ":")
	a.changeRules(func(rules []rbacv1.PolicyRule) (reduced []rbacv1.PolicyRule) {
		if a.controller.rules == nil {
			a.controller.rules = rules
		}
		for _, rule := range rules {
			reduced = append(reduced, withoutPermission(rule, verb, resource)...)
		}
		return reduced
	})
}

// withoutPermission splits a rule into one for each resource, and leaves out the verb for one of them.
func withoutPermission(rule rbacv1.PolicyRule, verb, resource string) (rules []rbacv1.PolicyRule) {
	for _, name := range rule.Resources {
		single := *rule.DeepCopy()
		single.Resources = []string{name}
		single.Verbs = slices.DeleteFunc(single.Verbs, func(v string) bool { return v == verb && name == resource })
		if len(single.Verbs) > 0 {
			rules = append(rules, single)
		}
	}
	return rules
}

func (a *administrator) grantAll([]string) {
	if complete := a.controller.rules; complete != nil {
		a.changeRules(func([]rbacv1.PolicyRule) []rbacv1.PolicyRule { return complete })
		a.controller.rules = nil
	}
}

func (a *administrator) changeRules(change func([]rbacv1.PolicyRule) []rbacv1.PolicyRule) {
	roles := a.kube.RbacV1().ClusterRoles()
	role, err := roles.Get(a.ctx(), controllerAccount, metav1.GetOptions{})
	require.NoError(a, err)
	role.Rules = change(role.Rules)
	_, err = roles.Update(a.ctx(), role, metav1.UpdateOptions{})
	require.NoError(a, err)
}
