package controlplane

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

func (e *env) launcher(member string) *corev1.Pod {
	e.Helper()
	var pods corev1.PodList
	e.list(&pods, client.MatchingLabels{kubevirtv1.CreatedByLabel: string(e.vmi(member).UID)})
	require.Len(e, pods.Items, 1)
	return &pods.Items[0]
}

func (e *env) drainByDeletion(host string) *kubectl {
	return e.kubectl("drain", host, "--ignore-daemonsets", "--delete-emptydir-data", "--disable-eviction")
}

// createDegradedPlane returns a control plane that cannot spare cp-0 or cp-1.
func (e *env) createDegradedPlane() plane {
	e.Helper()
	p := e.createHealthyPlane("cp")
	e.patch(e.vm("cp-2"), "spec: {runStrategy: Halted}")
	e.waitDenied("cp-0", "member cp-2 of cp is off")
	return p
}

func TestDrainThatDeletesPodsKeepsQuorum(t *testing.T) {
	e := newEnv(t)
	p := e.createDegradedPlane()
	host, pod := p.host(0), e.launcher("cp-0")
	require.NoError(t, e.client.Delete(e.ctx(), pod, client.DryRunAll), "the node is not cordoned")

	drain := e.drainByDeletion(host)
	require.True(t, drain.fails())
	require.Contains(t, drain.Text(), "unless it is overridden: member cp-2 of cp is off")
	require.ErrorContains(t, e.client.DeleteAllOf(e.ctx(), pod, client.InNamespace(e.namespace), client.MatchingLabels(pod.Labels)), deniedByGuard)
	require.Nil(t, e.launcher("cp-0").DeletionTimestamp)
	for _, user := range []string{
		"system:kube-scheduler", "system:node:" + host, "system:serviceaccount:kube-system:generic-garbage-collector",
		"system:serviceaccount:kubevirt:kubevirt-controller", "system:serviceaccount:kubevirt:kubevirt-apiserver", // for a forced restart, before KubeVirt 1.9
		"system:serviceaccount:kubevirt-redfish:kubevirt-redfish", "system:serviceaccount:kubevirt-redfish:kubevirt-redfish-controller",
	} {
		e.kubectl("delete", "pod", pod.Name, "--dry-run=server", "--as="+user, "--as-group=system:masters").succeeds()
	}

	e.patch(e.vm("cp-2"), "spec: {runStrategy: Always}")
	p.waitHealthy()
	e.drainByDeletion(host).succeeds()

	second := p.host(1)
	require.True(t, e.drainByDeletion(second).fails())
	e.run(0, "override", second, "--control-plane", e.namespace+"/cp", "--reason", "kernel update")
	e.drainByDeletion(second).succeeds()
}

func TestCordonBlocksNeitherFencingNorCleanup(t *testing.T) {
	e := newEnv(t)
	p := e.createDegradedPlane()
	b := e.startBMC()
	e.kubectl("cordon", p.host(0), p.host(1)).succeeds()

	t.Log("ForceOff")
	b.reset("cp-0", "ForceOff")
	p.waitPhase(0, v1alpha1.MemberOff)

	t.Log("a lost node")
	pod := e.launcher("cp-1")
	require.ErrorContains(t, e.client.Delete(e.ctx(), pod, client.DryRunAll), deniedByGuard)
	e.patch(e.node(pod.Spec.NodeName), "metadata: {annotations: {%s: 'true'}}", guest.KeyNodeDown)
	p.waitPhase(1, v1alpha1.MemberLost)
	require.NoError(t, e.client.Delete(e.ctx(), pod, client.DryRunAll))
}

func TestCordonDoesNotBlockTheDeletionOfANamespace(t *testing.T) {
	e := newEnv(t)
	p := e.createDegradedPlane()
	e.kubectl("cordon", p.host(0), p.host(1)).succeeds()
	e.kubectl("delete", "namespace", e.namespace, "--timeout=3m").succeeds()
}
