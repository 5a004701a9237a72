package controlplane

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// requireUndisturbed requires that all three launcher pods exist and none is terminating.
func (p plane) requireUndisturbed() {
	p.Helper()
	var pods corev1.PodList
	p.list(&pods, client.MatchingLabels{markers.Cluster: p.name}, client.MatchingFields{"status.phase": "Running"})
	require.Len(p, pods.Items, 3)
	for i := range pods.Items {
		require.Nil(p, pods.Items[i].DeletionTimestamp, pods.Items[i].Name)
	}
}

func TestMembersAreNotPreempted(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	class := e.create("{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: %s}, value: 1000}", e.namespace)
	t.Cleanup(func() { e.remove(class) })
	memory := e.node(p.host(0)).Status.Allocatable.Memory().Value() - 2<<30 // fits only without the member
	pod := e.create(`{apiVersion: v1, kind: Pod, metadata: {name: large}, spec: {priorityClassName: %s, nodeSelector: {kubernetes.io/hostname: %s},
	  containers: [{name: a, image: a, resources: {requests: {memory: "%d"}}}]}}`, e.namespace, p.host(0), memory)
	defer e.remove(pod)
	e.eventually("the scheduler has tried", func() bool { return len(get[corev1.Pod](e, "large").Status.Conditions) > 0 })
	require.Empty(t, get[corev1.Pod](e, "large").Status.NominatedNodeName)
	require.Empty(t, get[corev1.Pod](e, "large").Spec.NodeName)
	p.requireUndisturbed()
}

func TestMemberStaysOnAnUnreachableNodeUntilItIsOutOfService(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", toleratesSpare)
	before := p.waitPhase(0, v1alpha1.MemberHealthy)
	e.create(`{apiVersion: v1, kind: Pod, metadata: {name: ordinary}, spec: {nodeName: %s, tolerations: [{key: e2e-spare, operator: Exists}], containers: [{name: a, image: a}]}}`, before.Host)
	e.patch(e.node(before.Host), "metadata: {annotations: {%s: 'true'}}", guest.KeyNodeDown)
	e.eventually("a pod with the default tolerations is evicted", func() bool { return get[corev1.Pod](e, "ordinary").DeletionTimestamp != nil })
	harness.Consistently(e, 2*time.Second, func() bool { p.requireUndisturbed(); return true }, "the members stay")

	e.kubectl("taint", "node", before.Host, corev1.TaintNodeOutOfService+"=nodeshutdown:NoExecute").succeeds()
	defer func() { e.kubectl("taint", "node", before.Host, corev1.TaintNodeOutOfService+"-").succeeds() }()
	e.eventually("the member is healthy on another node", func() bool {
		m := p.object().Status.Members[0]
		return m.Phase == v1alpha1.MemberHealthy && m.Host != before.Host
	})
}

// The class and the quota are those of docs/guides/hosting-nodes.md.
func TestPreemptingClassGivesAMemberItsRoomBack(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	class := e.create("{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: %s}, value: 1000000000, preemptionPolicy: PreemptLowerPriority}", e.namespace)
	t.Cleanup(func() { e.remove(class) })
	host := p.host(0)
	memory := e.node(host).Status.Allocatable.Memory().Value() - 2<<30 // fits only without the member
	pod := e.create(`{apiVersion: v1, kind: Pod, metadata: {name: large}, spec: {nodeSelector: {kubernetes.io/hostname: %s},
	  containers: [{name: a, image: a, resources: {requests: {memory: "%d"}}}]}}`, host, memory)
	defer e.remove(pod)
	e.patch(e.vm("cp-0"), "spec: {runStrategy: Halted}")
	e.eventually("the pod has the room", func() bool { return get[corev1.Pod](e, "large").Spec.NodeName != "" })
	e.patch(e.vm("cp-0"), "spec: {runStrategy: Always}")
	p.waitCondition(v1alpha1.Placed, "False", "NoFreeHost")

	p.patchSpec("priorityClassName: " + e.namespace)
	p.waitCondition(v1alpha1.Progressing, "False", "UpToDate")
	p.waitHealthy()
	require.Equal(t, host, p.host(0))
	require.Empty(t, get[corev1.Pod](e, "large").Name)

	e.create(`{apiVersion: v1, kind: ResourceQuota, metadata: {name: no-preemption}, spec: {hard: {pods: "0"},
	  scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [%s]}]}}}`, e.namespace)
	e.eventually("the quota refuses the class", func() bool {
		_, err := e.tryCreate("{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {priorityClassName: "+e.namespace+", containers: [{name: a, image: a}]}}", client.DryRunAll)
		return err != nil && strings.Contains(err.Error(), "exceeded quota: no-preemption")
	})
}
