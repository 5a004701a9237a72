package administrator

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// nodesOf returns the nodes of a member or a control plane, or the first node if none has one.
func (a *administrator) nodesOf(name string) (nodes []string) {
	for _, member := range membersOf(name) {
		if vmi := a.history.latest(memberRef(kindVMI, member)); vmi != nil && vmi.node != "" && !slices.Contains(nodes, vmi.node) {
			nodes = append(nodes, vmi.node)
		}
	}
	if len(nodes) == 0 {
		return nodeNames[:1]
	}
	return nodes
}

// evict sends one eviction, as a drain or a descheduler does.
func (a *administrator) evict(pod ref) error {
	eviction := &policyv1.Eviction{ObjectMeta: metav1.ObjectMeta{Name: pod.name}}
	request := a.tools.client.CoreV1().RESTClient().Post().Namespace(a.namespaces[pod.plane]).Resource("pods").Name(pod.name)
	return request.SubResource("eviction").MaxRetries(0).Body(eviction).Do(a.ctx()).Error()
}

func (a *administrator) evictMember(args []string) { a.accepted(a.evict(a.podOf(args[0]))) }

// drain runs until it has finished or the nodes are uncordoned.
func (a *administrator) drain(args []string) {
	node := a.nodesOf(args[0])[0]
	shell := a.Shell(a).With("KUBECONFIG=" + a.tools.kubeconfig)
	kubectl := shell.Start(a, harness.Kubectl(a), "drain", node, "--ignore-daemonsets", "--delete-emptydir-data", "--force")
	a.drains = append(a.drains, kubectl.Kill)
	a.awaitDraining(node)
}

// awaitDraining lets the next actions meet a drain. It gives up, because a maintenance may uncordon the node at any time.
func (a *administrator) awaitDraining(node string) {
	for began := time.Now(); time.Since(began) < 3*time.Second && !a.history.latest(ref{kindNode, "", node}).draining; {
		time.Sleep(stepPause / 4)
	}
}

// cordon stands in the place of a taint's key.
const cordon = "cordon"

// marks is the pattern for how a tool closes a node.
var marks = strings.Join(slices.Concat([]string{cordon}, drainTaints), "|")

func (a *administrator) closeNode(node, mark string) {
	if mark == cordon {
		a.patch(ref{kindNode, "", node}, "spec: {unschedulable: true}")
	} else {
		a.changeTaints(node, []string{mark}, corev1.Taint{Key: mark, Effect: corev1.TaintEffectNoSchedule})
	}
	if mark != otherTaint {
		a.awaitDraining(node)
	}
}

func (a *administrator) reopenNode(node string) {
	a.patch(ref{kindNode, "", node}, "spec: {unschedulable: null}")
	a.changeTaints(node, slices.Concat(drainTaints, []string{otherTaint}))
}

// retryInterval is that of [administrator.empty].
const retryInterval = 2 * time.Second

// empty is a tool other than kubectl. It closes a member's node with a cordon or a taint, and evicts or deletes the pods of its
// control plane there. It repeats that until the nodes are uncordoned. It leaves the neighbour's, whose refusals would hide the others.
func (a *administrator) empty(args []string) {
	node := a.nodesOf(args[0])[0]
	a.closeNode(node, args[1])
	ctx, cancel := context.WithCancel(a.Context())
	var running sync.WaitGroup
	a.drains = append(a.drains, func() {
		cancel()
		running.Wait()
	})
	running.Go(func() {
		for ctx.Err() == nil {
			a.removeLaunchers(node, planeOf(args[0]), removal(args[2]))
			select {
			case <-ctx.Done():
			case <-time.After(retryInterval):
			}
		}
	})
}

// removeLaunchers runs in the background. It drops the responses, which the proxy records.
func (a *administrator) removeLaunchers(node, plane string, how removal) {
	var requests sync.WaitGroup
	for _, pod := range a.launchersOn(node, plane) {
		switch {
		case pod.terminating:
		case how == byEviction:
			requests.Go(func() { _ = a.evict(pod.ref) })
		case a.history.latest(ref{kindNode, "", node}).draining:
			requests.Go(func() {
				_ = a.tools.client.CoreV1().Pods(a.namespaces[plane]).Delete(a.ctx(), pod.name, metav1.DeleteOptions{})
			})
		}
	}
	requests.Wait()
}

// uncordonAll ends all drains, and also removes their taints.
func (a *administrator) uncordonAll([]string) {
	for _, end := range a.drains {
		end()
	}
	a.drains = nil
	for _, node := range nodeNames {
		a.reopenNode(node)
	}
}

// awaitPending gives a member time to leave its node, and the controller time to see that it finds no other.
func (a *administrator) awaitPending(args []string) {
	a.briefly(func() bool { return a.history.observe(never).member(args[0]).standing.waiting != never })
	a.awaitChecks([]string{planeOf(args[0])})
}

// addSlowWebhook delays the removals of a control plane's pods, for less than [webhookTimeout].
func (a *administrator) addSlowWebhook(args []string) {
	a.removeSlowWebhook(args)
	delay, err := time.ParseDuration(args[2])
	require.NoError(a, err)
	webhook := harness.SlowWebhook{Delay: delay, Namespace: a.namespaces[args[0]]}
	webhook.Deletions, webhook.Evictions = args[1] != "evictions", args[1] != "deletions"
	a.slowWebhooks[args[0]] = webhook.Install(a, a.Lab)
}

func (a *administrator) removeSlowWebhook(args []string) {
	if remove := a.slowWebhooks[args[0]]; remove != nil {
		remove()
		delete(a.slowWebhooks, args[0])
	}
}

// linger lets more time pass than an allowed eviction counts for.
func (a *administrator) linger([]string) { time.Sleep(evictionTime + time.Second) }

var outOfService = []string{corev1.TaintNodeOutOfService}

// loseNode also does what the node controller would do only after its grace period, which outlasts most scripts.
func (a *administrator) loseNode(args []string) {
	node := a.nodesOf(args[0])[0]
	a.lostNodes = append(a.lostNodes, node)
	a.patch(ref{kindNode, "", node}, "metadata: {annotations: {%s: 'true'}}", guest.KeyNodeDown)
	a.setReady(node, corev1.ConditionUnknown)
	if args[1] == "fence" {
		a.changeTaints(node, outOfService, corev1.Taint{Key: outOfService[0], Value: "nodeshutdown", Effect: corev1.TaintEffectNoExecute})
	}
}

func (a *administrator) recoverNodes([]string) {
	for _, node := range a.lostNodes {
		a.changeTaints(node, outOfService)
		a.patch(ref{kindNode, "", node}, "metadata: {annotations: {%s: null}}", guest.KeyNodeDown)
		a.setReady(node, corev1.ConditionTrue)
	}
	a.lostNodes = nil
}

func (a *administrator) setReady(node string, status corev1.ConditionStatus) {
	now := time.Now().Format(time.RFC3339)
	patch := a.json("status: {conditions: [{type: Ready, status: %q, lastTransitionTime: %q}]}", status, now)
	_, err := a.kube.CoreV1().Nodes().PatchStatus(a.ctx(), node, patch)
	require.NoError(a, err)
}

func (a *administrator) changeTaints(name string, remove []string, add ...corev1.Taint) {
	require.NoError(a, retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		node, err := a.kube.CoreV1().Nodes().Get(a.ctx(), name, metav1.GetOptions{})
		if err != nil {
			return err
		}
		node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, func(t corev1.Taint) bool { return slices.Contains(remove, t.Key) })
		node.Spec.Taints = append(node.Spec.Taints, add...)
		_, err = a.kube.CoreV1().Nodes().Update(a.ctx(), node, metav1.UpdateOptions{})
		return err
	}))
}
