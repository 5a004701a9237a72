package administrator

import (
	"fmt"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/stretchr/testify/require"
	policyv1 "k8s.io/api/policy/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// controller is the product's controller, which also serves the guard.
type controller struct {
	proxy   *proxy
	service *service
	// standby is true if it has two replicas, which elect a leader.
	standby bool
	// replicas is empty while it is stopped. The oldest comes first.
	replicas []*harness.Process
	// answers is true once the API server has reached one of them.
	answers bool
	// paused is true while its processes are frozen.
	paused bool
	// steadyFrom is when it has got over its last start, or the last permission that it lacked.
	steadyFrom time.Time
	// rules holds its complete ClusterRole while a permission is withdrawn.
	rules []rbacv1.PolicyRule
}

const (
	// startUp is how long a controller whose guard answers may take to become the leader and reconcile everything.
	startUp = 5 * time.Second
	// maxBackoff is how long a watch may wait before it repeats a request that was denied.
	maxBackoff = time.Minute
)

func (c *controller) isIntact() bool { return c.answers && c.rules == nil }

func (c *controller) isSteady() bool { return c.isIntact() && time.Now().After(c.steadyFrom) }

func (c *controller) unsteadyFor(d time.Duration) {
	if end := time.Now().Add(d); end.After(c.steadyFrom) {
		c.steadyFrom = end
	}
}

// reacted returns the revision up to which a steady controller has had time to write what follows from all changes.
func (a *administrator) reacted() revision {
	return a.history.reachedBefore(time.Duration(a.slowness) * cacheLag)
}

// noteStored tells the observer how far the controller has come. Call it before whatever may keep it from going on.
func (a *administrator) noteStored() {
	if a.controller.isSteady() {
		reacted := a.reacted()
		a.history.note(func(o *observer) { o.stored = max(o.stored, reacted) })
	}
}

// awaitChecks waits until the observer no longer excuses the controller for missing what has happened to a control plane.
func (a *administrator) awaitChecks(args []string) {
	if !a.controller.isIntact() {
		return
	}
	now := a.mark()
	a.briefly(a.controller.isSteady)
	a.briefly(func() bool {
		return a.reacted() >= now && (!a.connected || a.history.observe(never).planes[args[0]].detected >= now)
	})
}

// loseGuard counts the guard as unreachable until it answers again.
func (a *administrator) loseGuard() {
	a.noteStored()
	a.history.note(func(o *observer) { o.guarded = never })
	a.controller.answers = false
}

// pauseController freezes all replicas, so that each call of the guard times out.
func (a *administrator) pauseController([]string) {
	a.loseGuard()
	a.signalReplicas(syscall.SIGSTOP)
	a.controller.paused = len(a.controller.replicas) > 0
}

func (a *administrator) signalReplicas(signal syscall.Signal) {
	for _, replica := range a.controller.replicas {
		_ = replica.Signal(signal) // one that lacks a permission may have exited
	}
}

// startController also ends a pause. It does not wait, because a controller that lacks a permission may never serve.
func (a *administrator) startController([]string) {
	if a.controller.paused && a.controller.standby { // the leader would exit, because its Lease has run out
		a.stopController(nil)
	}
	a.signalReplicas(syscall.SIGCONT)
	a.controller.paused = false
	for c := &a.controller; len(c.replicas) == 0 || c.standby && len(c.replicas) == 1; {
		address := harness.FreeAddress(a.T)
		c.service.add(address)
		replica := harness.Product(a).Listen(a, address, nil, "controller", "--kubeconfig", c.proxy.kubeconfig, fmt.Sprint("--leader-elect=", c.standby))
		c.replicas = append(c.replicas, replica.Process)
	}
}

func (a *administrator) stopController([]string) {
	for len(a.controller.replicas) > 0 {
		a.stopOldestReplica((*harness.Process).Kill)
	}
	// This stands in for the seconds until the Lease of a killed leader expires.
	a.accepted(a.dynamic.Resource(resources[kindLease]).Namespace(productNamespace).Delete(a.ctx(), controllerAccount, metav1.DeleteOptions{}))
}

// stopOldestReplica loses the guard, because the API server may be connected to that replica.
func (a *administrator) stopOldestReplica(stop func(*harness.Process)) {
	c := &a.controller
	a.loseGuard()
	c.service.removeOldest()
	stop(c.replicas[0])
	require.NotContains(a, c.replicas[0].Log.String(), "panic")
	c.replicas = c.replicas[1:]
}

func (a *administrator) restartController([]string) {
	a.stopController(nil)
	a.startController(nil)
}

// rollController replaces the oldest replica, as a rolling update does. Another one takes over meanwhile.
func (a *administrator) rollController([]string) {
	if len(a.controller.replicas) > 1 && !a.controller.paused {
		a.stopOldestReplica(func(p *harness.Process) {
			_ = p.Signal(syscall.SIGTERM) // it may have exited
			p.Exit(a.T)
		})
		a.startController(nil)
	}
}

// guardAnswers tells the observer when a new controller has begun to guard evictions. It sends the dry run that the
// product uses for the same purpose.
func (a *administrator) guardAnswers() bool {
	c := &a.controller
	if len(c.replicas) == 0 || c.paused || c.answers {
		return c.answers
	}
	err := a.kube.CoreV1().Pods(metav1.NamespaceDefault).EvictV1(a.ctx(), &policyv1.Eviction{
		ObjectMeta:    metav1.ObjectMeta{Name: "virt-launcher-guard-probe"},
		DeleteOptions: &metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}},
	})
	if c.answers = err != nil && strings.Contains(err.Error(), "denied the request"); c.answers {
		a.history.note(func(o *observer) { o.guarded = o.now })
		c.unsteadyFor(time.Duration(a.slowness) * startUp)
	}
	return c.answers
}

// permissions are those that the administrator may withdraw, as VERB:RESOURCE.
var permissions = []string{
	"list:virtualmachines", "get:virtualmachines", "create:virtualmachines", "patch:virtualmachines", "list:virtualmachineinstances",
	"list:datavolumes", "get:datavolumes", "list:persistentvolumeclaims", "patch:persistentvolumeclaims", "get:persistentvolumeclaims", "list:pods", "delete:pods",
	"create:pods/eviction", "patch:poddisruptionbudgets", "get:nodes", "patch:nodes", "get:secrets",
	"patch:virtualizedcontrolplanes", "update:virtualizedcontrolplanes/status",
}

func (a *administrator) withdraw(args []string) {
	verb, resource, _ := strings.Cut(args[0], ":")
	a.noteStored()
	a.history.note(func(o *observer) { o.withdrawn = true })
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
		a.controller.unsteadyFor(maxBackoff)
		a.wait(nil) // a reconcile that began without the permission may still write its status
		a.history.note(func(o *observer) { o.withdrawn, o.granted = false, o.now })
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
