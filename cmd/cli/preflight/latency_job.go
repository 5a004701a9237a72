package preflight

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// runJob returns the Job's pod once its writers have ended. It deletes the Job, pod and PVCs even if ctx is canceled.
func (p *Prober) runJob(ctx context.Context, job *batchv1.Job) (pod *corev1.Pod, err error) {
	createErr := p.Client.Create(ctx, job)
	if apierrors.IsForbidden(createErr) { // after other errors, the Job may exist
		return nil, createErr
	}
	defer func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), requestTimeout)
		defer cancel()
		err = errors.Join(err, client.IgnoreNotFound(p.Client.Delete(ctx, job, client.PropagationPolicy(metav1.DeletePropagationBackground))))
	}()
	if createErr != nil {
		return nil, createErr
	}
	waiting, cancel := context.WithTimeout(ctx, p.Latency.Timeout)
	defer cancel()
	err = cmdutil.Wait{Interval: time.Second}.Until(waiting, func(ctx context.Context) (bool, error) {
		var pods corev1.PodList
		err := p.Client.List(ctx, &pods, client.InNamespace(job.Namespace), client.MatchingLabels{batchv1.JobNameLabel: job.Name})
		for i := range pods.Items {
			if pod = &pods.Items[i]; len(endedWriters(pod)) == len(job.Spec.Template.Spec.Containers) {
				return true, nil
			}
		}
		return false, err
	})
	if err != nil {
		return nil, fmt.Errorf("failed to wait for Job %s: %w", job.Name, err)
	}
	return pod, nil
}

// writerPrefix tells the writers from injected sidecars.
const writerPrefix = "probe-"

// endedWriters accepts nil, which has none.
func endedWriters(pod *corev1.Pod) (ended []*corev1.ContainerStateTerminated) {
	if pod == nil {
		return nil
	}
	for _, c := range pod.Status.ContainerStatuses {
		if terminated := c.State.Terminated; terminated != nil && strings.HasPrefix(c.Name, writerPrefix) {
			ended = append(ended, terminated)
		}
	}
	return ended
}

func terminationMessages(pod *corev1.Pod) (messages []string) {
	for _, ended := range endedWriters(pod) {
		messages = append(messages, cmp.Or(ended.Message, ended.Reason))
	}
	return messages
}

// newJob begins the Job's name with that of key. It sets a deadline and TTL, so that the Job is removed even if this process is killed.
func (p *Prober) newJob(key client.ObjectKey, pod corev1.PodSpec) *batchv1.Job {
	labels := map[string]string{markers.ManagedBy: markers.Product}
	return &batchv1.Job{
		ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name + "-fsync-" + rand.String(8), Labels: labels},
		Spec: batchv1.JobSpec{
			BackoffLimit: new(int32(0)), ActiveDeadlineSeconds: new(int64(p.Latency.Timeout.Seconds()) + 1), TTLSecondsAfterFinished: new(int32(120)),
			Template: corev1.PodTemplateSpec{Spec: pod},
		},
	}
}

// affinityTo stands in for nodeName, because WaitForFirstConsumer volumes only bind through the scheduler.
func affinityTo(node string) *corev1.Affinity {
	onNode := corev1.NodeSelectorTerm{MatchFields: []corev1.NodeSelectorRequirement{{Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpIn, Values: []string{node}}}}
	required := &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{onNode}}
	return &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: required}}
}

// newPodSpec gives each writer its own volume, as each cluster has, in one pod so that they start together.
func (p *Prober) newPodSpec(class string, writers int) corev1.PodSpec {
	security := &corev1.PodSecurityContext{RunAsNonRoot: new(true), SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault}}
	if _, err := p.Client.RESTMapper().RESTMapping(schema.GroupKind{Group: "security.openshift.io", Kind: "SecurityContextConstraints"}); err != nil {
		security.FSGroup = new(int64(65532)) // OpenShift assigns its own and rejects others
	}
	pvc := &corev1.PersistentVolumeClaimTemplate{Spec: corev1.PersistentVolumeClaimSpec{
		StorageClassName: &class, AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Resources: corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
	}}
	pod := corev1.PodSpec{RestartPolicy: corev1.RestartPolicyNever, AutomountServiceAccountToken: new(false), SecurityContext: security}
	for i := range writers {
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
