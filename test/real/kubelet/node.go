//go:build linux

package main

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
)

const capacity = `{"cpu": "32", "memory": "128Gi", "pods": "110", "ephemeral-storage": "500Gi", "devices.kubevirt.io/tun": "1k"}`

type node struct {
	number      int
	handlerPort string
	api         typedcorev1.CoreV1Interface
	pods        watched[*corev1.Pod]
	started     sets.Set[types.UID]
}

func (n *node) name() string { return fmt.Sprintf("node-%d", n.number) }
func (n *node) ip() string   { return fmt.Sprintf("127.0.1.%d", n.number) }

// heartbeat reports the node as ready, and registers it if need be.
func (n *node) heartbeat(ctx context.Context) error {
	_, err := n.api.Nodes().PatchStatus(ctx, n.name(), fmt.Appendf(nil,
		`{"status": {"capacity": %s, "allocatable": %[1]s, "conditions": [{"type": "Ready", "status": "True", "lastHeartbeatTime": %q}],
		"addresses": [{"type": "InternalIP", "address": %q}]}}`,
		capacity, time.Now().Format(time.RFC3339), n.ip()))
	if !apierrors.IsNotFound(err) {
		return err
	}
	labels := map[string]string{
		corev1.LabelHostname: n.name(), corev1.LabelOSStable: "linux", corev1.LabelArchStable: "amd64",
		// KubeVirt's node labeller is off. A migration's target must have the VM's CPU model, and the version that q35 stood for.
		"cpu-model.node.kubevirt.io/qemu64":         "true",
		"machine-type.node.kubevirt.io/q35":         "true",
		"machine-type.node.kubevirt.io/pc-q35-10.0": "true",
	}
	if _, err := n.api.Nodes().Create(ctx, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: n.name(), Labels: labels}}, metav1.CreateOptions{}); err != nil {
		return err
	}
	return n.heartbeat(ctx)
}

// startPods gives each new pod of the node an address and a goroutine. Addresses are not reused, so no ARP entry is ever stale.
func (n *node) startPods(ctx context.Context) error {
	for _, p := range n.pods.all() {
		if p.Spec.NodeName != n.name() || n.started.Has(p.UID) {
			continue
		}
		host := n.number<<9 + n.started.Len()
		if n.started.Len() == 1<<9 {
			return fmt.Errorf("%s has no pod addresses left: restart the lab", n.name())
		}
		n.started.Insert(p.UID)
		go newPod(n, p, fmt.Sprintf("10.244.%d.%d", host>>8, host&0xff)).run(ctx)
	}
	return nil
}

// acceptDevicePlugins answers every gRPC call with an empty message. virt-handler keeps its node unschedulable until its device plugins
// are registered.
func acceptDevicePlugins(ctx context.Context) error {
	const socket = "/var/lib/kubelet/device-plugins/kubelet.sock"
	_ = os.Remove(socket)
	listener, err := new(net.ListenConfig).Listen(ctx, "unix", socket)
	if err != nil {
		return err
	}
	server := http.Server{Protocols: new(http.Protocols), Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		w.Header().Set("Content-Type", "application/grpc")
		_, _ = w.Write(make([]byte, 5)) // not compressed, length 0
		w.Header().Set(http.TrailerPrefix+"Grpc-Status", "0")
	})}
	server.Protocols.SetUnencryptedHTTP2(true)
	return server.Serve(listener)
}
