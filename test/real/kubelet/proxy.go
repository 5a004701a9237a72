//go:build linux

package main

import (
	"context"
	"fmt"
	"io"
	"net"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/podspec"
)

// proxy forwards TCP connections to Services. All cluster IPs are local addresses in the lab's network namespace.
type proxy struct {
	services  watched[*corev1.Service]
	pods      watched[*corev1.Pod]
	listening map[string]bool
}

func newProxy(ctx context.Context, api typedcorev1.CoreV1Interface, pods watched[*corev1.Pod]) *proxy {
	return &proxy{services: watch(ctx, api, "services", &corev1.Service{}), pods: pods, listening: map[string]bool{}}
}

type servicePort struct {
	service *corev1.Service
	port    corev1.ServicePort
}

func (p *proxy) portsByAddress() map[string]servicePort {
	ports := map[string]servicePort{}
	for _, s := range p.services.all() {
		if net.ParseIP(s.Spec.ClusterIP) == nil {
			continue
		}
		for _, port := range s.Spec.Ports {
			ports[net.JoinHostPort(s.Spec.ClusterIP, fmt.Sprint(port.Port))] = servicePort{s, port}
		}
	}
	return ports
}

func (p *proxy) sync(ctx context.Context) error {
	for address := range p.portsByAddress() {
		if p.listening[address] {
			continue
		}
		listener, err := new(net.ListenConfig).Listen(ctx, "tcp", address)
		if err != nil {
			return err
		}
		p.listening[address] = true
		go func() {
			for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
				go p.forward(ctx, conn)
			}
		}()
	}
	return nil
}

func (p *proxy) forward(ctx context.Context, client net.Conn) {
	defer func() { _ = client.Close() }()
	target, ok := p.portsByAddress()[client.LocalAddr().String()]
	if !ok {
		return
	}
	server, err := (&net.Dialer{Timeout: 5 * time.Second}).DialContext(ctx, "tcp", p.endpoint(target))
	if err != nil {
		return
	}
	go func() { _, _ = io.Copy(server, client); _ = server.Close() }()
	_, _ = io.Copy(client, server)
}

// endpoint always picks the same of the ready pods, which gives session affinity. It is empty when there is none.
func (p *proxy) endpoint(target servicePort) string {
	spec := target.service.Spec
	if spec.Selector == nil { // kube-apiserver
		return net.JoinHostPort("127.0.0.1", target.port.TargetPort.String())
	}
	var endpoints []string
	for _, pod := range p.pods.all() {
		selected := pod.Namespace == target.service.Namespace && labels.SelectorFromSet(spec.Selector).Matches(labels.Set(pod.Labels))
		running := pod.Status.Phase == corev1.PodRunning && pod.DeletionTimestamp == nil
		if selected && running && (spec.PublishNotReadyAddresses || hasCondition(pod, corev1.PodReady)) {
			endpoints = append(endpoints, podspec.Address(pod.Status.PodIP, &pod.Spec.Containers[0], target.port.TargetPort))
		}
	}
	if len(endpoints) == 0 {
		return ""
	}
	return slices.Min(endpoints)
}
