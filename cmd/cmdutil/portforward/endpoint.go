package portforward

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
)

type endpoint struct {
	pod  string
	port int32
}

// endpoints returns the Service's ready pods in the API server's order, so that connections keep going to one replica.
func (d dialer) endpoints(ctx context.Context, core corev1client.CoreV1Interface) ([]endpoint, error) {
	service, err := core.Services(d.namespace).Get(ctx, d.service, metav1.GetOptions{})
	if err != nil {
		return nil, err
	}
	index := slices.IndexFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return p.Port == d.port })
	if index < 0 {
		return nil, fmt.Errorf("it has no port %d", d.port)
	}
	if len(service.Spec.Selector) == 0 {
		return nil, errors.New("it has no selector") // an empty one would list every pod
	}
	pods, err := core.Pods(d.namespace).List(ctx, metav1.ListOptions{LabelSelector: labels.Set(service.Spec.Selector).String()})
	if err != nil {
		return nil, err
	}
	var endpoints []endpoint
	for _, pod := range pods.Items {
		if port := targetPort(&pod, service.Spec.Ports[index]); port != 0 && isReady(&pod) {
			endpoints = append(endpoints, endpoint{pod: pod.Name, port: port})
		}
	}
	return endpoints, nil
}

// targetPort returns 0 if the Service names a port that the pod does not have.
func targetPort(pod *corev1.Pod, port corev1.ServicePort) int32 {
	if port.TargetPort.Type == intstr.Int {
		return cmp.Or(port.TargetPort.IntVal, port.Port)
	}
	for _, container := range pod.Spec.Containers {
		for _, p := range container.Ports {
			if p.Name == port.TargetPort.StrVal {
				return p.ContainerPort
			}
		}
	}
	return 0
}

func isReady(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp == nil && slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
	})
}
