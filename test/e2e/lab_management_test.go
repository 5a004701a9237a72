package e2e

import (
	"context"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// These are results of fsync-probe.
const (
	fastProbe = `{"writes": 90000, "p50Ms": 0.6, "p99Ms": 2, "p999Ms": 4, "iops": 1500}`
	slowProbe = `{"writes": 5000, "p50Ms": 8, "p99Ms": 25, "p999Ms": 40, "iops": 83}`
)

// The user has only the permissions that the manual names.
func TestLabPreflightChecksAManagementClusterWithoutKubeVirt(t *testing.T) {
	cluster := startLabWithoutKubeVirt(t)
	kube := kubernetes.NewForConfigOrDie(cluster.Config)
	for _, command := range []string{
		"create namespace clusters", "label namespace clusters pod-security.kubernetes.io/enforce=restricted",
		"create role jobs -n clusters --verb=create,delete --resource=jobs", "create rolebinding jobs -n clusters --role=jobs --user=planner",
		"create role lists -n clusters --verb=list --resource=pods,services", "create rolebinding lists -n clusters --role=lists --user=planner",
		"create service loadbalancer api -n clusters --tcp=6443",
		"cordon node-3",
	} {
		cluster.Kubectl(t, strings.Fields(command)...)
	}
	check := func(code int, results ...string) string {
		t.Helper()
		endProbes(t, kube, "clusters", results)
		command := harness.Product(t).Start(t, nil, "preflight", "--kubeconfig", cluster.Kubeconfig, "--as=planner", "-n", "clusters",
			"--etcd-storage-class=lab-local", "--etcd-members=4", "--latency-image=kubevirt-redfish")
		command.Finish(t, code)
		harness.Eventually(t, func() bool {
			return cluster.Kubectl(t, "get", "jobs,pods,pvc,pv", "-n", "clusters", "-o", "name") == ""
		}, "the Jobs and their volumes are deleted")
		return command.Out.String()
	}

	out := check(0, fastProbe, fastProbe, fastProbe, fastProbe)
	require.Equal(t, []string{"node-1", "node-2"}, regexp.MustCompile(`node-\d`).FindAllString(out, -1))
	require.Contains(t, out, "load-balancer: The LoadBalancer Service api has no address.")
	require.Contains(t, out, "Failed: 0, warnings: 1, not checked: 0, passed: 2.")

	out = check(3, fastProbe, slowProbe, fastProbe, fastProbe)
	require.Regexp(t, `Failed +storage-latency: Class lab-local on node-\d.* p99 25.000 ms.*too slow`, out)
	require.Contains(t, out, "Failed: 1, warnings: 1, not checked: 0, passed: 1.")
}

// startLabWithoutKubeVirt removes KubeVirt and CDI from a lab of its own, which has never had the product.
func startLabWithoutKubeVirt(t *testing.T) *harness.Lab {
	t.Helper()
	sharedLab(t)
	cluster, err := harness.StartLab()
	require.NoError(t, err)
	t.Cleanup(func() { // the other tests need its CPU and memory
		_, err := harness.LabCommand("down", "--state", cluster.State())
		require.NoError(t, err)
	})
	cluster.Kubectl(t, "delete", "validatingwebhookconfigurations,mutatingwebhookconfigurations", "--all")
	for name := range strings.FieldsSeq(cluster.Kubectl(t, "get", "apiservices", "-o", "name")) {
		if strings.HasSuffix(name, "subresources.kubevirt.io") {
			cluster.Kubectl(t, "delete", name)
		}
	}
	cluster.Kubectl(t, "delete", "customresourcedefinitions", "--all")
	harness.Eventually(t, func() bool { return !strings.Contains(cluster.Kubectl(t, "api-versions"), "kubevirt") })
	return cluster
}

// endProbes does the work of the kubelets in the background, because the lab runs no containers. It waits until there are as many
// running pods as results, and then ends each with one.
func endProbes(t *testing.T, kube kubernetes.Interface, namespace string, results []string) {
	t.Helper()
	pods := kube.CoreV1().Pods(namespace)
	endAll := func(ctx context.Context) (done bool, err error) {
		running, err := pods.List(ctx, metav1.ListOptions{FieldSelector: "status.phase=Running"})
		if err != nil || len(running.Items) != len(results) {
			return false, err
		}
		for i, pod := range running.Items {
			pod.ResourceVersion = ""
			pod.Status.Phase = corev1.PodSucceeded
			pod.Status.ContainerStatuses[0].State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: results[i]}}
			if _, err := pods.UpdateStatus(ctx, &pod, metav1.UpdateOptions{}); err != nil {
				return false, err
			}
		}
		return true, nil
	}
	var kubelets sync.WaitGroup
	t.Cleanup(kubelets.Wait)
	kubelets.Go(func() {
		if err := wait.PollUntilContextCancel(t.Context(), 200*time.Millisecond, true, endAll); err != nil {
			t.Errorf("failed to end %d probes that run at once: %v", len(results), err)
		}
	})
}
