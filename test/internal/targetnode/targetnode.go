// Package targetnode stands in for the kubelet in a member's guest, so that a lab can be its own target cluster.
package targetnode

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
)

const heartbeatInterval = 3 * time.Second

// Join registers a control plane node and keeps it ready until the test ends. systemUUID may be empty. If the test
// creates the pod kube-system/etcd-NAME, that is kept ready too.
func Join(t *testing.T, kube kubernetes.Interface, name, systemUUID string) {
	t.Helper()
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{"node-role.kubernetes.io/control-plane": ""}}}
	node.Status.NodeInfo.SystemUUID = systemUUID
	_, err := kube.CoreV1().Nodes().Create(t.Context(), node, metav1.CreateOptions{})
	require.NoError(t, err)
	var kubelet sync.WaitGroup
	t.Cleanup(kubelet.Wait)
	kubelet.Go(func() { keepReady(t.Context(), kube, name) })
}

// keepReady ignores errors, because the next heartbeat makes up for one that fails.
func keepReady(ctx context.Context, kube kubernetes.Interface, node string) {
	const ready = `{"status": {"conditions": [{"type": "Ready", "status": "True", %q: %q}]}}`
	for ctx.Err() == nil {
		now := time.Now().UTC().Format(time.RFC3339)
		_, _ = kube.CoreV1().Nodes().PatchStatus(ctx, node, fmt.Appendf(nil, ready, "lastHeartbeatTime", now))
		_, _ = kube.CoreV1().Pods(metav1.NamespaceSystem).Patch(ctx, "etcd-"+node, types.StrategicMergePatchType,
			fmt.Appendf(nil, ready, "lastProbeTime", now), metav1.PatchOptions{}, "status")
		select {
		case <-ctx.Done():
		case <-time.After(heartbeatInterval):
		}
	}
}
