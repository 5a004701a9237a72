//go:build linux

package main

import (
	"cmp"
	"context"
	"encoding/json"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

func (p *pod) reportStatus(ctx context.Context) error {
	status := p.status()
	if reflect.DeepEqual(status, p.reported) {
		return nil
	}
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"uid": p.UID}, "status": withExplicitReasons(status)})
	if err != nil {
		return err
	}
	if _, err := p.node.api.Pods(p.Namespace).Patch(ctx, p.Name, types.StrategicMergePatchType, patch, metav1.PatchOptions{}, "status"); err != nil {
		return err
	}
	p.reported = status
	return nil
}

// withExplicitReasons also encodes empty reasons, because a patch that omits one keeps the old reason.
func withExplicitReasons(status corev1.PodStatus) any {
	type condition struct {
		corev1.PodCondition
		Reason string `json:"reason"`
	}
	encoded := struct {
		corev1.PodStatus
		Conditions []condition `json:"conditions"`
	}{PodStatus: status}
	for _, c := range status.Conditions {
		encoded.Conditions = append(encoded.Conditions, condition{c, c.Reason})
	}
	return encoded
}

func (p *pod) status() corev1.PodStatus {
	s := corev1.PodStatus{Phase: p.phase(), PodIP: p.ip, PodIPs: []corev1.PodIP{{IP: p.ip}}, HostIP: p.node.ip(), StartTime: &p.started}
	var unready string // the reason
	for _, c := range p.containers {
		s.ContainerStatuses = append(s.ContainerStatuses, c.status)
		if !c.status.Ready {
			unready = "ContainersNotReady"
		}
	}
	for _, spec := range p.Spec.InitContainers {
		s.InitContainerStatuses = append(s.InitContainerStatuses, p.initStatus(spec))
	}
	var gated string
	if slices.ContainsFunc(p.Spec.ReadinessGates, func(g corev1.PodReadinessGate) bool { return !hasCondition(p.Pod, g.ConditionType) }) {
		gated = "ReadinessGatesNotReady"
	}
	s.Conditions = []corev1.PodCondition{p.condition(corev1.ContainersReady, unready), p.condition(corev1.PodReady, cmp.Or(unready, gated))}
	return s
}

// initStatus reports an init container that is not a sidecar as completed, although it never runs.
func (p *pod) initStatus(spec corev1.Container) corev1.ContainerStatus {
	for _, c := range p.sidecars {
		if c.spec.Name == spec.Name {
			status := c.status
			status.Started = new(status.State.Running != nil)
			return status
		}
	}
	state := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Reason: "Completed"}}
	return corev1.ContainerStatus{Name: spec.Name, Image: spec.Image, Ready: true, Started: new(false), State: state}
}

func (p *pod) phase() corev1.PodPhase {
	switch {
	case p.finished() && slices.ContainsFunc(p.containers, func(c *container) bool { return !c.succeeded() }):
		return corev1.PodFailed
	case p.finished():
		return corev1.PodSucceeded
	case slices.ContainsFunc(p.containers, func(c *container) bool { return c.starts == 0 }):
		return corev1.PodPending
	}
	return corev1.PodRunning
}

// condition is False if there is a reason: without one, a False Ready condition means that the node is lost. It keeps
// the transition time of a status that has not changed.
func (p *pod) condition(kind corev1.PodConditionType, reason string) corev1.PodCondition {
	status := corev1.ConditionFalse
	if reason == "" {
		status = corev1.ConditionTrue
	}
	for _, c := range p.reported.Conditions {
		if c.Type == kind && c.Status == status {
			c.Reason = reason
			return c
		}
	}
	return corev1.PodCondition{Type: kind, Status: status, Reason: reason, LastTransitionTime: metav1.Now()}
}

func hasCondition(p *corev1.Pod, kind corev1.PodConditionType) bool {
	return slices.ContainsFunc(p.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == kind && c.Status == corev1.ConditionTrue })
}
