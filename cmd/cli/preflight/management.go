package preflight

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// ManagementOptions describes the hosted control planes that a management cluster will run as pods.
type ManagementOptions struct {
	// StorageClass is that of their etcd. If it is empty, a VirtualizedControlPlane is checked instead.
	StorageClass string
	// EtcdMembers counts the members of all of them, at most [MaxEtcdMembers].
	EtcdMembers int
}

// MaxEtcdMembers limits the Jobs and volumes that one mistyped number creates.
const MaxEtcdMembers = 150

// RunManagement checks a management cluster. It uses only the APIs of Kubernetes itself. It fails if it could measure
// nothing, because a report without its main check must not end in "passed".
func (p *Prober) RunManagement(ctx context.Context, namespace string) (preflight.Report, error) {
	var report preflight.Report
	report.Add("storage", p.checkClassExists(ctx)...)
	if len(report) == 0 {
		latency := judgeWriters(p.Management.StorageClass, p.runWriters(ctx, namespace))
		if len(latency.With(preflight.Passed, preflight.Failed)) == 0 && ctx.Err() == nil {
			return nil, fmt.Errorf("failed to measure the StorageClass %s: %s; %s", p.Management.StorageClass, strings.TrimSuffix(latency[0].Reason, "."), latency[0].Fix)
		}
		report.Add(checkStorageLatency, latency...)
	}
	report.Add(checkLoadBalancer, p.checkLoadBalancers(ctx, namespace)...)
	return report, ctx.Err()
}

// checkClassExists returns nothing unless the class is known to be missing. The Jobs would show that only by timing out.
func (p *Prober) checkClassExists(ctx context.Context) preflight.Report {
	var classes storagev1.StorageClassList
	if p.Client.List(ctx, &classes) != nil { // the Jobs need no such permission
		return nil
	}
	var names []string
	for _, class := range classes.Items {
		names = append(names, class.Name)
	}
	if slices.Contains(names, p.Management.StorageClass) {
		return nil
	}
	fix := "create a StorageClass for etcd"
	if len(names) > 0 {
		fix = "set --etcd-storage-class to one of " + text.Join(names, ", ", 20)
	}
	return preflight.Report{preflight.Failed.Because("The StorageClass %s does not exist.", p.Management.StorageClass).WithFix(fix)}
}

// writerRun is the outcome of the Job that stands for one etcd member. pod is nil if err is set.
type writerRun struct {
	pod *corev1.Pod
	err error
}

// runWriters leaves the choice of nodes to the scheduler, which knows where pods may run and where the class has volumes.
// Each writer has its own Job, because a Job stops its other pods when a slow one fails.
func (p *Prober) runWriters(ctx context.Context, namespace string) []writerRun {
	labels := map[string]string{"app.kubernetes.io/instance": "fsync-" + rand.String(8)}
	runs := make([]writerRun, p.Management.EtcdMembers)
	var jobs sync.WaitGroup
	for i := range runs {
		spec := p.newPodSpec(p.Management.StorageClass, 1)
		// On fast storage, a writer would otherwise be done before the next pod has started.
		spec.Containers[0].Args = append(spec.Containers[0].Args, "--repeat")
		spec.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{{
			TopologyKey: corev1.LabelHostname, MaxSkew: 1, WhenUnsatisfiable: corev1.ScheduleAnyway, LabelSelector: &metav1.LabelSelector{MatchLabels: maps.Clone(labels)},
		}}
		job := p.newJob(client.ObjectKey{Namespace: namespace, Name: "preflight"}, spec)
		job.Spec.Template.Labels = maps.Clone(labels) // the client decodes its response into the Job
		jobs.Go(func() { runs[i].pod, runs[i].err = p.runJob(ctx, job) })
	}
	jobs.Wait()
	return runs
}

// judgeWriters returns a result for each node, and says if the load was lower than planned.
func judgeWriters(class string, runs []writerRun) (report preflight.Report) {
	messages := map[string][]string{}
	var ended []*corev1.ContainerStateTerminated
	var errs []error
	for _, run := range runs {
		if run.err != nil {
			errs = append(errs, run.err)
			continue
		}
		messages[run.pod.Spec.NodeName] = append(messages[run.pod.Spec.NodeName], terminationMessages(run.pod)...)
		ended = append(ended, endedWriters(run.pod)...)
	}
	for _, node := range slices.Sorted(maps.Keys(messages)) {
		report = append(report, resultOn(class, node, len(messages[node]), latencyResult(messages[node], nil)))
	}
	if len(errs) > 0 {
		return append(report, latencyResult(nil, fmt.Errorf("%d of %d writers gave no result: %w", len(errs), len(runs), errs[0])))
	}
	if most := mostAtOnce(ended); most < len(runs) {
		report = append(report, preflight.Warning.Because("Only %d of %d writers ran at the same time, so the load was lower than planned.", most, len(runs)).
			WithFix("run the check again, now that the nodes have the image, and make room for 500m CPU per writer"))
	}
	return report
}

// mostAtOnce returns the largest number of containers that ran at the same time.
func mostAtOnce(containers []*corev1.ContainerStateTerminated) (most int) {
	for _, starting := range containers {
		running := 0
		for _, c := range containers {
			if !starting.StartedAt.Before(&c.StartedAt) && !c.FinishedAt.Before(&starting.StartedAt) {
				running++
			}
		}
		most = max(most, running)
	}
	return most
}
