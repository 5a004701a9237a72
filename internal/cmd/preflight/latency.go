package preflight

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// LatencyOptions configures the storage latency Jobs.
type LatencyOptions struct {
	// Image is this program's image. If empty, the check is skipped.
	Image string
	// Parallel limits how many nodes are measured at once. The default is spec.replicas.
	Parallel int
	// Clusters is the number of concurrent writers on each node, at most [MaxClusters]. The default is 1.
	Clusters int
	// Timeout is for each Job.
	Timeout time.Duration
}

// MaxClusters keeps each writer's result within its share of a pod's 12 KiB of termination messages.
const MaxClusters = 32

// checkLatency measures the class of the etcd disk, and that of the root disk, where etcd runs unless the guest mounts
// the etcd disk.
func (p *Prober) checkLatency(ctx context.Context, plane *v1alpha1.VirtualizedControlPlane, facts *preflight.Facts) preflight.Report {
	nodes, _ := facts.Hosts()
	if len(nodes) == 0 || facts.EtcdClass() == "" || facts.RootClass() == "" {
		return preflight.Report{preflight.NotChecked.Because("Found no node or StorageClass to measure.").WithFix("fix the hosts and storage checks first")}
	}
	report := p.measureClass(ctx, plane, facts, facts.EtcdClass())
	if facts.RootClass() == facts.EtcdClass() {
		return report
	}
	for _, result := range p.measureClass(ctx, plane, facts, facts.RootClass()) {
		report = append(report, rootDiskResult(result))
	}
	return report
}

// rootDiskResult is for a root disk beside an etcd disk. A slow one is only a warning, because the etcd disk makes up for
// it with installers that do not measure it.
func rootDiskResult(result preflight.Result) preflight.Result {
	if result.Status != preflight.Failed {
		return result
	}
	return preflight.Warning.Because("%s The Agent-based Installer and ZTP refuse such a root disk, even with an etcd disk.", result.Reason).
		WithFix("use a faster class for rootDisk; with other installers it is enough to mount the etcd disk as kubevirt-redfish snippets shows")
}

// measureClass runs one Job on each candidate node.
func (p *Prober) measureClass(ctx context.Context, plane *v1alpha1.VirtualizedControlPlane, facts *preflight.Facts, class string) preflight.Report {
	nodes, tolerations := facts.Hosts()
	load := ""
	if p.Latency.Clusters > 1 {
		load = fmt.Sprintf(", slowest of %d writers", p.Latency.Clusters)
	}
	report := make(preflight.Report, len(nodes))
	var jobs errgroup.Group
	jobs.SetLimit(cmp.Or(p.Latency.Parallel, int(plane.Spec.Replicas)))
	for i, node := range nodes {
		jobs.Go(func() error {
			report[i] = latencyResult(p.runJob(ctx, p.newJob(plane, p.newPodSpec(node, class, tolerations))))
			report[i].Reason = fmt.Sprintf("Class %s on %s%s: %s.", class, node, load, report[i].Reason)
			return nil
		})
	}
	_ = jobs.Wait()
	return report
}

// latencyResult judges the slowest writer. If one failed, the load was too low to tell.
func latencyResult(messages []string, err error) preflight.Result {
	const fix = "see the Events of the namespace, --latency-image and --latency-timeout"
	if err != nil {
		return preflight.NotChecked.Because("%v", err).WithFix(fix)
	}
	var slowest Latency
	for _, message := range messages {
		var l Latency
		if json.Unmarshal([]byte(message), &l) != nil || l.Writes == 0 {
			return preflight.NotChecked.Because("the probe ended with %q", message).WithFix(fix)
		}
		if l.P99 >= slowest.P99 {
			slowest = l
		}
	}
	if slowest.IsFast() {
		return preflight.Passed.Because("%s", slowest)
	}
	return preflight.Failed.Because("%s", slowest).WithFix("use a faster StorageClass for etcd, such as local NVMe")
}

// runJob returns each writer's termination message. It deletes the Job, pod and PVCs even if ctx is canceled.
func (p *Prober) runJob(ctx context.Context, job *batchv1.Job) (messages []string, err error) {
	defer func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), requestTimeout)
		defer cancel()
		err = errors.Join(err, client.IgnoreNotFound(p.Client.Delete(ctx, job, client.PropagationPolicy(metav1.DeletePropagationBackground))))
	}()
	if err := p.Client.Create(ctx, job); err != nil {
		return nil, err
	}
	waiting, cancel := context.WithTimeout(ctx, p.Latency.Timeout)
	defer cancel()
	err = cmdutil.Wait{Interval: time.Second}.Until(waiting, func(ctx context.Context) (bool, error) {
		var pods corev1.PodList
		err := p.Client.List(ctx, &pods, client.InNamespace(job.Namespace), client.MatchingLabels{batchv1.JobNameLabel: job.Name})
		for i := range pods.Items {
			if messages = terminationMessages(&pods.Items[i]); len(messages) == len(job.Spec.Template.Spec.Containers) {
				return true, nil
			}
		}
		return false, err
	})
	if err != nil {
		return nil, fmt.Errorf("failed to wait for Job %s: %w", job.Name, err)
	}
	return messages, nil
}

// writerPrefix tells the writers from injected sidecars.
const writerPrefix = "probe-"

func terminationMessages(pod *corev1.Pod) (messages []string) {
	for _, c := range pod.Status.ContainerStatuses {
		if terminated := c.State.Terminated; terminated != nil && strings.HasPrefix(c.Name, writerPrefix) {
			messages = append(messages, cmp.Or(terminated.Message, terminated.Reason))
		}
	}
	return messages
}

// newJob sets a deadline and TTL, so that the Job is removed even if this process is killed.
func (p *Prober) newJob(plane *v1alpha1.VirtualizedControlPlane, pod corev1.PodSpec) *batchv1.Job {
	labels := map[string]string{markers.ManagedBy: markers.Product}
	return &batchv1.Job{
		ObjectMeta: metav1.ObjectMeta{Namespace: plane.Namespace, Name: plane.Name + "-fsync-" + rand.String(8), Labels: labels},
		Spec: batchv1.JobSpec{
			BackoffLimit: new(int32(0)), ActiveDeadlineSeconds: new(int64(p.Latency.Timeout.Seconds()) + 1), TTLSecondsAfterFinished: new(int32(120)),
			Template: corev1.PodTemplateSpec{Spec: pod},
		},
	}
}

// newPodSpec gives each writer its own volume, as each cluster has, in one pod so that they start together. It uses
// affinity, not nodeName: WaitForFirstConsumer volumes only bind through the scheduler.
func (p *Prober) newPodSpec(node, class string, tolerations []corev1.Toleration) corev1.PodSpec {
	security := &corev1.PodSecurityContext{RunAsNonRoot: new(true), SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault}}
	if _, err := p.Client.RESTMapper().RESTMapping(schema.GroupKind{Group: "security.openshift.io", Kind: "SecurityContextConstraints"}); err != nil {
		security.FSGroup = new(int64(65532)) // OpenShift assigns its own and rejects others
	}
	onNode := corev1.NodeSelectorTerm{MatchFields: []corev1.NodeSelectorRequirement{{Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpIn, Values: []string{node}}}}
	pvc := &corev1.PersistentVolumeClaimTemplate{Spec: corev1.PersistentVolumeClaimSpec{
		StorageClassName: &class, AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Resources: corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
	}}
	pod := corev1.PodSpec{
		RestartPolicy: corev1.RestartPolicyNever, AutomountServiceAccountToken: new(false), SecurityContext: security, Tolerations: tolerations,
		Affinity: &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{onNode}}}},
	}
	for i := range max(p.Latency.Clusters, 1) {
		name := writerPrefix + strconv.Itoa(i)
		pod.Volumes = append(pod.Volumes, corev1.Volume{Name: name, VolumeSource: corev1.VolumeSource{Ephemeral: &corev1.EphemeralVolumeSource{VolumeClaimTemplate: pvc}}})
		pod.Containers = append(pod.Containers, p.newWriter(name))
	}
	return pod
}

// newWriter returns a container that measures the volume of the same name.
func (p *Prober) newWriter(name string) corev1.Container {
	resources := corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("500m"), corev1.ResourceMemory: resource.MustParse("128Mi")}
	return corev1.Container{
		Name: name, Image: p.Latency.Image, TerminationMessagePolicy: corev1.TerminationMessageFallbackToLogsOnError,
		// Long enough to overlap with writers that start some seconds later.
		Args:         []string{"fsync-probe", "--dir=/scratch", "--size=512Mi", "--duration=1m", "--result-file=" + corev1.TerminationMessagePathDefault},
		VolumeMounts: []corev1.VolumeMount{{Name: name, MountPath: "/scratch"}},
		Resources:    corev1.ResourceRequirements{Requests: resources, Limits: resources},
		SecurityContext: &corev1.SecurityContext{
			AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true), Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		},
	}
}
