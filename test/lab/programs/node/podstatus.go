package node

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	v1 "kubevirt.io/api/core/v1"
)

func isLauncher(p *corev1.Pod) bool { return p.Labels[v1.AppLabel] == "virt-launcher" }

func isTerminated(p *corev1.Pod) bool {
	return p.Status.Phase == corev1.PodSucceeded || p.Status.Phase == corev1.PodFailed
}

func containerStatuses(p *corev1.Pod, state corev1.ContainerState, ready bool) []corev1.ContainerStatus {
	var out []corev1.ContainerStatus
	for _, c := range p.Spec.Containers {
		out = append(out, corev1.ContainerStatus{
			Name: c.Name, Image: c.Image, ImageID: "lab://" + c.Image, ContainerID: "lab://" + string(p.UID), Ready: ready, Started: &ready, State: state,
		})
	}
	return out
}

// initStatuses reports init containers as completed, and sidecars, such as container disks, as running.
func initStatuses(p *corev1.Pod, running corev1.ContainerState) []corev1.ContainerStatus {
	var out []corev1.ContainerStatus
	done := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Reason: "Completed"}}
	for _, c := range p.Spec.InitContainers {
		sidecar := c.RestartPolicy != nil && *c.RestartPolicy == corev1.ContainerRestartPolicyAlways
		status := corev1.ContainerStatus{Name: c.Name, Image: c.Image, Ready: true, State: done}
		if sidecar {
			status.Started, status.State = &sidecar, running
		}
		out = append(out, status)
	}
	return out
}

func podConditionTrue(p *corev1.Pod, t corev1.PodConditionType) bool {
	for _, c := range p.Status.Conditions {
		if c.Type == t {
			return c.Status == corev1.ConditionTrue
		}
	}
	return false
}

// setPodCondition reports whether the condition changed.
func setPodCondition(p *corev1.Pod, c corev1.PodCondition) bool {
	c.LastTransitionTime = metav1.Now()
	for i, old := range p.Status.Conditions {
		if old.Type != c.Type {
			continue
		}
		if old.Status == c.Status {
			c.LastTransitionTime = old.LastTransitionTime
		}
		p.Status.Conditions[i] = c
		return old.Status != c.Status || old.Reason != c.Reason || old.Message != c.Message
	}
	p.Status.Conditions = append(p.Status.Conditions, c)
	return true
}

// readiness computes a running pod's ContainersReady and Ready conditions like the kubelet.
func readiness(p *corev1.Pod) (containers, pod corev1.PodCondition) {
	containers, pod = corev1.PodCondition{Type: corev1.ContainersReady, Status: corev1.ConditionTrue}, corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionTrue}
	var unready []string
	for _, c := range p.Status.ContainerStatuses {
		if !c.Ready {
			unready = append(unready, c.Name)
		}
	}
	if len(unready) > 0 {
		containers.Status, containers.Reason = corev1.ConditionFalse, "ContainersNotReady"
		containers.Message = fmt.Sprintf("containers with unready status: %s", unready)
		pod.Status, pod.Reason, pod.Message = containers.Status, containers.Reason, containers.Message
		return containers, pod
	}
	for _, gate := range p.Spec.ReadinessGates {
		if !podConditionTrue(p, gate.ConditionType) {
			pod.Status, pod.Reason = corev1.ConditionFalse, "ReadinessGatesNotReady"
			pod.Message = fmt.Sprintf("the status of pod readiness gate %q is not \"True\", but False", gate.ConditionType)
		}
	}
	return containers, pod
}
