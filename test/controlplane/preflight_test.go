package controlplane

import (
	"fmt"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	podresource "k8s.io/component-helpers/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func TestPreflightChecksAManifestBeforeAndAfterItIsApplied(t *testing.T) {
	e := newEnv(t)
	// Two such members do not fit on one node.
	const large = "{memory: 80Gi, networks: [{name: machines, networkAttachmentDefinition: machines}], bmc: {url: 'http://127.0.0.1:1'}}"
	check := func(status int, spec string, flags ...string) string {
		return e.run(status, append([]string{"preflight", "-n", e.namespace, "-f", harness.File(e, e.manifest("prod", installedSpec, large, spec))}, flags...)...)
	}
	e.create("{apiVersion: v1, kind: ResourceQuota, metadata: {name: room}, spec: {hard: {requests.memory: 250Gi, requests.storage: 450Gi}}}")
	require.Contains(t, check(0, toleratesSpare), "4 domains")
	require.Contains(t, check(3, "{}", "--strict"), "no spare node")
	require.Regexp(t, `(?s)3 of 5 members.*room lacks.*"verdict": "Failed"`, check(3, "replicas: 5", "-o", "json"))
	require.Contains(t, check(1, "cpus: 2"), `unknown field "spec.cpus"`)
	require.Empty(t, plane{e, "prod"}.object().Name)

	p := e.createHealthyPlane("prod", large)
	var pods corev1.PodList
	e.list(&pods, client.MatchingLabels(vmpolicy.LauncherLabels("prod")))
	actual := podresource.PodRequests(&pods.Items[0], podresource.PodResourcesOptions{})
	require.Contains(t, check(0, "{}"), fmt.Sprintf("requests %s CPU and %.4gGi", actual.Cpu(), actual.Memory().AsApproximateFloat64()/(1<<30)))
	require.Contains(t, check(3, "memory: 128Gi"), "0 of 3 members")
	require.EqualValues(t, "80Gi", p.object().Spec.Memory)
}

func TestPreflightMeasuresBothClassesUnderLoadAndLeavesNothing(t *testing.T) {
	e := newEnv(t)
	e.patch(get[corev1.Namespace](e, e.namespace), "metadata: {labels: {pod-security.kubernetes.io/enforce: restricted}}")
	command := harness.Product(t).Start(t, nil, "preflight", "--kubeconfig", e.kubeconfig, "-n", e.namespace, "--latency-image", "kubevirt-redfish", "--latency-clusters=2",
		"-f", harness.File(e, e.manifest("prod", "dataDisks: [{name: etcd, storageClassName: lab-local}]")))

	// The test acts as the kubelet. It runs one container's command for real and accepts any result.
	const fast, slow = `{"writes": 9, "p99Ms": 2}`, `{"writes": 9, "p99Ms": 25}`
	pods, result := e.runningProbes(true), harness.File(e, "")
	harness.Product(t).Start(t, nil, append(pods[0].Spec.Containers[0].Args, "--dir", t.TempDir(), "--size=23000", "--result-file", result)...).Exit(t)
	measured, err := os.ReadFile(result)
	require.NoError(t, err)
	var pvcs corev1.PersistentVolumeClaimList
	e.list(&pvcs)
	require.Len(t, pvcs.Items, 6, "one for each writer")
	e.endProbes(pods, map[string][]string{"node-1": {string(measured), string(measured)}, "node-2": {fast, slow}, "node-3": {fast, fast}})
	e.endProbes(e.runningProbes(false), map[string][]string{"node-1": {slow, fast}, "node-2": {fast, fast}, "node-3": {fast, fast}})

	require.Equal(t, 3, command.Exit(t))
	for _, line := range []string{
		"lab-local on node-1, slowest of 2 writers: .* 10 writes", "Failed .*lab-local on node-2.*too slow", "Passed .*lab-local on node-3.*fast enough",
		"Warning .* on node-1.*too slow.*root disk",
	} {
		require.Regexp(t, line, command.Out.String())
	}
	e.eventually("Jobs, pods and PVCs are deleted", func() bool { return e.kubectl("get", "jobs,pods,pvc", "-o", "name").succeeds() == "" })
}

// runningProbes waits for three latency pods on the local class, or on another.
func (e *env) runningProbes(local bool) []corev1.Pod {
	var pods corev1.PodList
	e.eventually("three probes run at once", func() bool {
		e.list(&pods, client.MatchingFields{"status.phase": "Running"})
		pods.Items = slices.DeleteFunc(pods.Items, func(p corev1.Pod) bool {
			return (*p.Spec.Volumes[0].Ephemeral.VolumeClaimTemplate.Spec.StorageClassName == "lab-local") != local
		})
		return len(pods.Items) == 3
	})
	return pods.Items
}

// endProbes terminates each pod's containers with the messages for its node.
func (e *env) endProbes(pods []corev1.Pod, messages map[string][]string) {
	for _, pod := range pods {
		ended := pod.DeepCopy()
		ended.Status.Phase = corev1.PodSucceeded
		for i, message := range messages[pod.Spec.NodeName] {
			ended.Status.ContainerStatuses[i].State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: message}}
		}
		require.NoError(e, e.client.Status().Patch(e.ctx(), ended, client.MergeFrom(&pod)))
	}
}
