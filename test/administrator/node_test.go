package administrator

import (
	"slices"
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
	a.drains = append(a.drains, shell.Start(a, harness.Kubectl(a), "drain", node, "--ignore-daemonsets", "--delete-emptydir-data", "--force"))
	// kubectl starts slowly, and the next actions should meet a drain. A maintenance may uncordon the node at any time.
	for began := time.Now(); time.Since(began) < 3*time.Second && !a.history.latest(ref{kindNode, "", node}).cordoned; {
		time.Sleep(stepPause / 4)
	}
}

func (a *administrator) uncordonAll([]string) {
	for _, drain := range a.drains {
		drain.Kill()
	}
	a.drains = nil
	for _, node := range nodeNames {
		a.patch(ref{kindNode, "", node}, "spec: {unschedulable: null}")
	}
}

// loseNode also does what the node controller would do only after its grace period, which outlasts most scripts.
func (a *administrator) loseNode(args []string) {
	node := a.nodesOf(args[0])[0]
	a.lostNodes = append(a.lostNodes, node)
	a.patch(ref{kindNode, "", node}, "metadata: {annotations: {%s: 'true'}}", guest.KeyNodeDown)
	a.setReady(node, corev1.ConditionUnknown)
	if args[1] == "fence" {
		a.setOutOfService(node, true)
	}
}

func (a *administrator) recoverNodes([]string) {
	for _, node := range a.lostNodes {
		a.setOutOfService(node, false)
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

func (a *administrator) setOutOfService(name string, tainted bool) {
	require.NoError(a, retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		node, err := a.kube.CoreV1().Nodes().Get(a.ctx(), name, metav1.GetOptions{})
		if err != nil {
			return err
		}
		node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == corev1.TaintNodeOutOfService })
		if tainted {
			node.Spec.Taints = append(node.Spec.Taints, corev1.Taint{Key: corev1.TaintNodeOutOfService, Value: "nodeshutdown", Effect: corev1.TaintEffectNoExecute})
		}
		_, err = a.kube.CoreV1().Nodes().Update(a.ctx(), node, metav1.UpdateOptions{})
		return err
	}))
}
