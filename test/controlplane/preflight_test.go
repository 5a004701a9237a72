package controlplane

import (
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	podresource "k8s.io/component-helpers/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func TestPreflightChecksAManifestBeforeAndAfterItIsApplied(t *testing.T) {
	e := newEnv(t)
	// Two such members do not fit on one node.
	const large = "{memory: 80Gi, networks: [{name: machines, networkAttachmentDefinition: machines}], bmc: {url: 'http://127.0.0.1:1'}}"
	check := func(status int, spec string, flags ...string) string {
		return e.run(status, append([]string{"preflight", "-n", e.namespace, "-f", e.file(e.manifest("prod", installedSpec, large, spec))}, flags...)...)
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

func TestPreflightMeasuresStorageOnEachHostAndLeavesNothing(t *testing.T) {
	e := newEnv(t)
	e.patch(get[corev1.Namespace](e, e.namespace), "metadata: {labels: {pod-security.kubernetes.io/enforce: restricted}}")
	command := e2e.Run(t, nil, "preflight", "--kubeconfig", e.kubeconfig, "-n", e.namespace, "--latency-image", "kubevirt-redfish",
		"-f", e.file(e.manifest("prod", "dataDisks: [{name: etcd, storageClassName: lab-local}]")))
	var pods corev1.PodList
	e.eventually("three probes run at once", func() bool {
		e.list(&pods, client.MatchingFields{"status.phase": "Running"})
		return len(pods.Items) == 3
	})

	// The test acts as the kubelet. It runs one container's command for real and accepts any result.
	result := e.file("")
	e2e.Run(t, nil, append(pods.Items[0].Spec.Containers[0].Args, "--dir", t.TempDir(), "--size=23000", "--result-file", result)...).Exit(t)
	measured, err := os.ReadFile(result)
	require.NoError(t, err)
	messages := map[string]string{"node-1": string(measured), "node-2": `{"writes": 9, "p99Ms": 25}`, "node-3": `{"writes": 9, "p99Ms": 2}`}
	for _, pod := range pods.Items {
		ended := pod.DeepCopy()
		ended.Status.Phase = corev1.PodSucceeded
		ended.Status.ContainerStatuses[0].State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: messages[pod.Spec.NodeName]}}
		require.NoError(t, e.client.Status().Patch(e.ctx(), ended, client.MergeFrom(&pod)))
	}

	require.Equal(t, 3, command.Exit(t))
	for _, line := range []string{"lab-local on node-1: .* 10 writes", "Failed .*node-2: .*too slow", "Passed .*node-3: .*fast enough"} {
		require.Regexp(t, line, command.Out.String())
	}
	e.eventually("Jobs, pods and PVCs are deleted", func() bool { return e.kubectl("get", "jobs,pods,pvc", "-o", "name").succeeds() == "" })
}
