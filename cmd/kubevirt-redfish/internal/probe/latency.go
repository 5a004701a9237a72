package probe

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// LatencyOptions configures the storage latency Jobs.
type LatencyOptions struct {
	// Image is this program's image. If empty, the check is skipped.
	Image string
	// Parallel limits concurrent Jobs. The default is spec.replicas.
	Parallel int
	// Timeout is for each Job.
	Timeout time.Duration
}

func (p *Prober) checkLatency(ctx context.Context, plane *v1alpha1.VirtualizedControlPlane, facts *preflight.Facts) preflight.Report {
	nodes, tolerations := facts.Hosts()
	class := facts.EtcdClass()
	if len(nodes) == 0 || class == "" {
		return preflight.Report{preflight.NotChecked.Because("Found no node or StorageClass to measure.").WithFix("fix the hosts and storage checks first")}
	}
	report := make(preflight.Report, len(nodes))
	var jobs errgroup.Group
	jobs.SetLimit(cmp.Or(p.Latency.Parallel, int(plane.Spec.Replicas)))
	for i, node := range nodes {
		jobs.Go(func() error {
			report[i] = latencyResult(p.runJob(ctx, p.newJob(plane, p.newPodSpec(node, class, tolerations))))
			report[i].Reason = fmt.Sprintf("Class %s on %s: %s.", class, node, report[i].Reason)
			return nil
		})
	}
	_ = jobs.Wait()
	return report
}

func latencyResult(message string, err error) preflight.Result {
	const fix = "see the Events of the namespace, --latency-image and --latency-timeout"
	var l Latency
	switch {
	case err != nil:
		return preflight.NotChecked.Because("%v", err).WithFix(fix)
	case json.Unmarshal([]byte(message), &l) != nil || l.Writes == 0:
		return preflight.NotChecked.Because("the probe ended with %q", message).WithFix(fix)
	case l.IsFast():
		return preflight.Passed.Because("%s", l)
	default:
		return preflight.Failed.Because("%s", l).WithFix("use a faster StorageClass for etcd, such as local NVMe")
	}
}

// runJob returns the Job's termination message. It deletes the Job, pod and PVC even if ctx is canceled.
func (p *Prober) runJob(ctx context.Context, job *batchv1.Job) (message string, err error) {
	defer func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), requestTimeout)
		defer cancel()
		err = errors.Join(err, client.IgnoreNotFound(p.Client.Delete(ctx, job, client.PropagationPolicy(metav1.DeletePropagationBackground))))
	}()
	if err := p.Client.Create(ctx, job); err != nil {
		return "", err
	}
	err = wait.PollUntilContextTimeout(ctx, time.Second, p.Latency.Timeout, true, func(ctx context.Context) (bool, error) {
		var pods corev1.PodList
		err := p.Client.List(ctx, &pods, client.InNamespace(job.Namespace), client.MatchingLabels{batchv1.JobNameLabel: job.Name})
		for _, pod := range pods.Items {
			for _, c := range pod.Status.ContainerStatuses {
				if terminated := c.State.Terminated; terminated != nil && c.Name == "probe" {
					message = cmp.Or(terminated.Message, terminated.Reason)
					return true, nil
				}
			}
		}
		return false, err
	})
	if err != nil {
		return "", fmt.Errorf("failed to wait for Job %s: %w", job.Name, err)
	}
	return message, nil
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

// newPodSpec uses affinity, not nodeName: WaitForFirstConsumer volumes only bind through the scheduler.
func (p *Prober) newPodSpec(node, class string, tolerations []corev1.Toleration) corev1.PodSpec {
	security := &corev1.PodSecurityContext{RunAsNonRoot: new(true), SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault}}
	if _, err := p.Client.RESTMapper().RESTMapping(schema.GroupKind{Group: "security.openshift.io", Kind: "SecurityContextConstraints"}); err != nil {
		security.FSGroup = new(int64(65532)) // OpenShift assigns its own and rejects others
	}
	resources := corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("500m"), corev1.ResourceMemory: resource.MustParse("128Mi")}
	onNode := corev1.NodeSelectorTerm{MatchFields: []corev1.NodeSelectorRequirement{{Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpIn, Values: []string{node}}}}
	pvc := &corev1.PersistentVolumeClaimTemplate{Spec: corev1.PersistentVolumeClaimSpec{
		StorageClassName: &class, AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Resources: corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
	}}
	return corev1.PodSpec{
		RestartPolicy: corev1.RestartPolicyNever, AutomountServiceAccountToken: new(false), SecurityContext: security, Tolerations: tolerations,
		Affinity: &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{onNode}}}},
		Volumes:  []corev1.Volume{{Name: "scratch", VolumeSource: corev1.VolumeSource{Ephemeral: &corev1.EphemeralVolumeSource{VolumeClaimTemplate: pvc}}}},
		Containers: []corev1.Container{{
			Name: "probe", Image: p.Latency.Image, TerminationMessagePolicy: corev1.TerminationMessageFallbackToLogsOnError,
			// Long enough to overlap with Jobs that start some seconds later.
			Args:         []string{"fsync-probe", "--dir=/scratch", "--size=512Mi", "--duration=1m", "--result-file=" + corev1.TerminationMessagePathDefault},
			VolumeMounts: []corev1.VolumeMount{{Name: "scratch", MountPath: "/scratch"}},
			Resources:    corev1.ResourceRequirements{Requests: resources, Limits: resources},
			SecurityContext: &corev1.SecurityContext{
				AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true), Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
			},
		}},
	}
}
